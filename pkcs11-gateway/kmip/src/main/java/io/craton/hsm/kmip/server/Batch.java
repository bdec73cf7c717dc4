package io.craton.hsm.kmip.server;

import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.IndicatorMark;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.ttlv.ItemType;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.BatchErrorContinuationOption;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kms.KmsAccess;
import io.craton.hsm.kms.KmsRequest;
import java.util.List;

/** The operations of one request message, which are carried out in their order. Not thread-safe. */
final class Batch {
    /** Bounds the work of one message, and the length of its error messages. */
    static final int MAX_ITEMS = 256;

    private final Ttlv header;
    private final List<Ttlv> items;
    private final Response response;

    /** @throws KmipError if the message is not a request */
    Batch(Ttlv message, Response response) {
        if (!message.is(Tag.REQUEST_MESSAGE)) {
            throw ResultReason.INVALID_MESSAGE.because("The message is not a request.");
        }
        this.header = message.get(Tag.REQUEST_HEADER);
        this.items = message.all(Tag.BATCH_ITEM);
        this.response = response;
        if (items.isEmpty()
                || items.size() > MAX_ITEMS
                || header.get(Tag.BATCH_COUNT).integer() != items.size()) {
            throw ResultReason.INVALID_MESSAGE.because(
                    "A request has 1 to " + MAX_ITEMS + " batch items, as many as its Batch Count says.");
        }
        for (Ttlv item : items) {
            item.get(Tag.OPERATION).checkType(ItemType.ENUMERATION);
            item.get(Tag.REQUEST_PAYLOAD).checkType(ItemType.STRUCTURE);
            item.find(Tag.UNIQUE_BATCH_ITEM_ID).ifPresent(it -> it.checkType(ItemType.BYTE_STRING));
            item.find(Tag.EPHEMERAL).ifPresent(it -> it.checkType(ItemType.BOOLEAN));
        }
        response.follow(header);
    }

    /** @throws KmipError if the request asks for something that rules out all its operations */
    void checkOptions() {
        // A newer client may find out what to speak.
        if (!header.get(Tag.PROTOCOL_VERSION).equals(response.version().item())
                && !items.stream().allMatch(it -> it.get(Tag.OPERATION).is(Operation.DISCOVER_VERSIONS))) {
            throw ResultReason.UNSUPPORTED_PROTOCOL_VERSION.because(
                    "The server speaks the versions " + List.of(ProtocolVersion.values()) + ".");
        }

        if (items.stream()
                .flatMap(it -> it.all(Tag.MESSAGE_EXTENSION).stream())
                .anyMatch(it -> it.flag(Tag.CRITICALITY_INDICATOR))) {
            throw ResultReason.UNKNOWN_MESSAGE_EXTENSION.because("Critical message extensions are not supported.");
        }
    }

    boolean onlyReverses() {
        return items.stream()
                .map(it -> it.get(Tag.OPERATION))
                .allMatch(it ->
                        it.is(Operation.DECRYPT) || it.is(Operation.SIGNATURE_VERIFY) || it.is(Operation.MAC_VERIFY));
    }

    /** Answers a request of which nothing was carried out. */
    void refuse(RuntimeException failure) {
        items.forEach(it -> response.fail(it, failure));
    }

    /** Each operation gets an audit record of its own. */
    void run(KmipCall call, KmsAccess access, Operations operations, long deadlineNanos) {
        BatchErrorContinuationOption onError =
                header.find(BatchErrorContinuationOption.class).orElse(BatchErrorContinuationOption.STOP);
        EarlierResults earlier = new EarlierResults(call);
        for (Ttlv item : items) {
            try {
                if (System.nanoTime() - deadlineNanos > 0) {
                    throw new Refusal(ProblemKind.UNAVAILABLE, "The batch has run out of time before this operation.");
                }
                KmsRequest.reserveResult(response.bytes());
                Ttlv operation = item.get(Tag.OPERATION);
                IndicatorMark mark = new IndicatorMark();
                Ttlv result = access.audited(
                        traceOf(call),
                        () -> mark.collect(() -> carryOut(call, operations, earlier, item)),
                        response::wipeOnClose);
                response.succeed(item, result, mark.isApproved());
                earlier.succeeded(operation, result);
            } catch (KmipError | Refusal e) {
                // The AES-XTS profile asks for Undo even with Destroy. It works as Stop, and no result says "undone".
                response.fail(
                        item,
                        e,
                        onError == BatchErrorContinuationOption.UNDO
                                ? " Earlier operations of the batch were not undone."
                                : "");
                earlier.failed(item.get(Tag.OPERATION));
                if (onError != BatchErrorContinuationOption.CONTINUE
                        || (e instanceof KmipError error && error.reason() == ResultReason.RESPONSE_TOO_LARGE)) {
                    return;
                }
            }
        }
    }

    private static Ttlv carryOut(KmipCall call, Operations operations, EarlierResults earlier, Ttlv item) {
        Ttlv operation = item.get(Tag.OPERATION);
        RequestTrace.noteCall(operation.valueName());
        try {
            return Tag.RESPONSE_PAYLOAD.of(operations
                    .handler(operation, call.version())
                    .handle(call, earlier.resolved(item.get(Tag.REQUEST_PAYLOAD))));
        } catch (KmipError error) {
            RequestTrace.noteFailure(error.reason().name());
            throw error;
        }
    }

    private static RequestTrace traceOf(KmipCall call) {
        RequestTrace trace = new RequestTrace(ApplicationInterface.KMIP.text());
        trace.madeBy(
                call.application().peer().caller(),
                call.application().credential(),
                call.application().subject());
        return trace;
    }
}
