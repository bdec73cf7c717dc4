package io.craton.hsm.kmip.server;

import io.craton.hsm.core.fault.Refusal;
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

    /** @throws KmipError if nothing was carried out, because the option Undo could not be followed */
    void run(KmipCall call, KmsAccess access, Operations operations, long deadlineNanos) {
        BatchRunner runner = new BatchRunner(call, access, operations, response);
        BatchErrorContinuationOption onError =
                header.find(BatchErrorContinuationOption.class).orElse(BatchErrorContinuationOption.STOP);
        if (onError == BatchErrorContinuationOption.UNDO) {
            new UndoBatch(items, runner).run(deadlineNanos);
            return;
        }
        EarlierResults earlier = new EarlierResults(call);
        for (Ttlv item : items) {
            try {
                runner.run(item, earlier, deadlineNanos);
            } catch (KmipError | Refusal e) {
                response.fail(item, e);
                earlier.failed(item.get(Tag.OPERATION));
                if (onError == BatchErrorContinuationOption.STOP
                        || (e instanceof KmipError error && error.reason() == ResultReason.RESPONSE_TOO_LARGE)) {
                    return;
                }
            }
        }
    }
}
