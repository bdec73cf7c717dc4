package io.craton.hsm.kmip.server;

import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.keys.explicit.OperationStreams;
import io.craton.hsm.kmip.ttlv.ItemType;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.TtlvCodec;
import io.craton.hsm.kmip.ttlv.value.BatchErrorContinuationOption;
import io.craton.hsm.kmip.ttlv.value.ResultStatus;
import io.craton.hsm.kms.KmsRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A response message while it grows. Closing wipes its secrets. Not thread-safe. */
final class Response implements AutoCloseable {
    /** The longest result of a cipher, and room for the other fields. */
    private static final int MAX_BYTES = OperationStreams.MAX_AUTHENTICATED_BYTES + (4 << 10);

    /** A status, and a payload with a type and two of the token's identifiers. */
    private static final int IDENTIFIERS_BYTES = 128;

    /** Stands for the batch item of a request that could not be read. */
    static final Ttlv NO_ITEM = Tag.BATCH_ITEM.of();

    /** Asks for the service indicator. Only such requests get it, because many clients cannot read extensions. */
    private static final Ttlv INDICATOR = Tag.VENDOR_IDENTIFICATION.of("craton.fips_approved");

    private final ProtocolVersion version;
    private final List<Ttlv> items = new ArrayList<>();
    private final List<Ttlv> correlation = new ArrayList<>();
    private final List<Ttlv> toWipe = new ArrayList<>();
    private int maxBytes = MAX_BYTES;
    private int itemBytes;
    private boolean isUndoable;

    Response(ProtocolVersion version) {
        this.version = version;
    }

    ProtocolVersion version() {
        return version;
    }

    /** Takes over what the header of the request says about the response. */
    void follow(Ttlv header) {
        isUndoable = header.items().contains(BatchErrorContinuationOption.UNDO.item());
        // Some clients send 0 for no limit.
        header.find(Tag.MAXIMUM_RESPONSE_SIZE)
                .map(Ttlv::integer)
                .filter(it -> it > 0)
                .ifPresent(it -> maxBytes = Math.min(maxBytes, it));
        header.find(Tag.CLIENT_CORRELATION_VALUE)
                .filter(it -> version.knows(it.tag()))
                .ifPresent(it -> correlation.add(it.tag().of(it.text())));
    }

    /** Not earlier, because requests and results can share arrays. */
    void wipeOnClose(Ttlv item) {
        toWipe.add(item);
    }

    int bytes() {
        return TtlvCodec.HEADER_BYTES + TtlvCodec.size(header()) + itemBytes;
    }

    /** @throws KmipError if the payload is too long, or cannot be expressed in this version */
    void succeed(Ttlv request, Ttlv payload, boolean isApproved) {
        wipeOnClose(payload);
        Ttlv shown = request.flag(Tag.EPHEMERAL) ? payload.withItems(payload.all(Tag.UNIQUE_IDENTIFIER)) : payload;
        Ttlv item = item(request, isApproved, ResultStatus.SUCCESS.item(), new VersionFilter(version).payload(shown));
        if (bytes() + TtlvCodec.size(item) > maxBytes) {
            throw tooLarge();
        }
        add(item);
    }

    /** @throws KmipError unless an operation that answers with identifiers is sure to fit */
    void requireRoomForIdentifiers(Ttlv request) {
        Ttlv named = Tag.RESPONSE_PAYLOAD.of(request.get(Tag.REQUEST_PAYLOAD).all(Tag.UNIQUE_IDENTIFIER));
        if (bytes() + TtlvCodec.size(item(request, false, named)) + IDENTIFIERS_BYTES > maxBytes) {
            throw tooLarge();
        }
    }

    private KmipError tooLarge() {
        return ResultReason.RESPONSE_TOO_LARGE.because(
                (isUndoable ? "The" : "Carried out, but the") + " response exceeds " + maxBytes + " bytes.");
    }

    /** The number of batch items so far. */
    int size() {
        return items.size();
    }

    void keepFirst(int count) {
        while (items.size() > count) {
            itemBytes -= TtlvCodec.size(items.removeLast());
        }
    }

    /** @param position of an operation that has succeeded */
    void markUndone(int position) {
        Ttlv item = items.get(position);
        items.set(
                position,
                item.withItems(item.items().stream()
                        .map(it -> it.is(Tag.RESULT_STATUS) ? ResultStatus.OPERATION_UNDONE.item() : it)
                        .toList()));
    }

    /** @param failure a KmipError or a Refusal */
    void fail(Ttlv request, RuntimeException failure) {
        fail(request, failure, "");
    }

    void fail(Ttlv request, RuntimeException failure, String note) {
        KmipError error = failure instanceof Refusal refusal ? Refusals.inKmip(refusal) : (KmipError) failure;
        KmsRequest.countAs(failure instanceof Refusal refusal ? refusal.kind() : ProblemKind.REFUSED);
        // PyKMIP cannot read other characters.
        String text = (error.text() + note).replace("…", "...").replaceAll("[^ -~]", "?");
        add(item(
                request,
                false,
                ResultStatus.OPERATION_FAILED.item(),
                error.reason().in(version).item(),
                Tag.RESULT_MESSAGE.of(text)));
    }

    private Ttlv item(Ttlv request, boolean isApproved, Ttlv... result) {
        List<Ttlv> fields = new ArrayList<>();
        request.find(Tag.OPERATION)
                .filter(new VersionFilter(version)::knowsValue)
                .ifPresent(fields::add);
        request.find(Tag.UNIQUE_BATCH_ITEM_ID).ifPresent(fields::add);
        fields.addAll(List.of(result));
        if (request.all(Tag.MESSAGE_EXTENSION).stream()
                .anyMatch(it -> it.type() == ItemType.STRUCTURE && it.items().contains(INDICATOR))) {
            fields.add(Tag.MESSAGE_EXTENSION.of(
                    INDICATOR,
                    Tag.CRITICALITY_INDICATOR.of(false),
                    Tag.VENDOR_EXTENSION.of(Tag.ATTRIBUTE_VALUE.of(isApproved))));
        }
        return Tag.BATCH_ITEM.of(fields);
    }

    private void add(Ttlv item) {
        items.add(item);
        itemBytes += TtlvCodec.size(item);
    }

    private Ttlv header() {
        List<Ttlv> fields = new ArrayList<>(List.of(version.item(), Tag.TIME_STAMP.of(TimeOfDay.CLOCK.instant())));
        fields.addAll(correlation);
        fields.add(Tag.BATCH_COUNT.of(items.size()));
        return Tag.RESPONSE_HEADER.of(fields);
    }

    byte[] encoded() {
        return TtlvCodec.encode(Tag.RESPONSE_MESSAGE.of(
                Stream.concat(Stream.of(header()), items.stream()).toList()));
    }

    @Override
    public void close() {
        toWipe.forEach(Ttlv::wipe);
    }
}
