package io.craton.hsm.gateway.request;

import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.session.CommittedVersion;
import io.craton.hsm.core.session.Receipt;
import io.craton.hsm.gateway.wire.Ckr;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.Request;
import io.craton.hsm.gateway.wire.Wire;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Passes receipts of session objects to clients and takes them back. Thread-safe. */
final class ReceiptRequests {
    private final HsmService hsm;

    ReceiptRequests(HsmService hsm) {
        this.hsm = hsm;
    }

    /**
     * The reply says nothing about sessions that the application cannot see here. It keeps their receipts, because
     * another node may admit it to their slot.
     */
    Outcome<Reply> present(Call call, Request.PresentReceipts request, Predicate<SessionHandle> isVisible) {
        List<Receipt> receipts = request.receipts().stream()
                .map(ReceiptRequests::read)
                .filter(receipt -> isVisible.test(receipt.session()))
                .toList();
        return hsm.ask(call, new HsmRequest.PresentReceipts(receipts))
                .map(presented -> new Reply.PresentReceipts(
                        presented.committed().stream()
                                .map(ReceiptRequests::write)
                                .toList(),
                        presented.restored()));
    }

    /** Adds the receipt of this call to a successful answer, and says which receipts the client may drop. */
    static WireResult withUpdate(WireResult answer, Call call, Request request) {
        if (answer.code() != Ckr.OK || !call.receipts().isAccepted()) {
            return answer;
        }
        Optional<CommittedVersion> committed = request instanceof Request.CloseSession close
                ? Optional.of(CommittedVersion.ofEnded(new SessionHandle(close.session())))
                : call.receipts().committed();
        Wire.ReceiptUpdate update = new Wire.ReceiptUpdate(
                call.receipts().receipt().map(ReceiptRequests::write).stream().toList(),
                committed.map(ReceiptRequests::write).stream().toList());
        return update.issued().isEmpty() && update.committed().isEmpty() ? answer : answer.with(update);
    }

    private static Receipt read(Wire.Receipt receipt) {
        return new Receipt(
                new SessionHandle(receipt.session()), receipt.version(), MechanismReader.octets(receipt.sealed()));
    }

    private static Wire.Receipt write(Receipt receipt) {
        return new Wire.Receipt(
                receipt.session().value(),
                receipt.version(),
                Slice.of(receipt.sealed().toByteArray()));
    }

    private static Wire.CommittedVersion write(CommittedVersion committed) {
        return new Wire.CommittedVersion(committed.session().value(), committed.version());
    }
}
