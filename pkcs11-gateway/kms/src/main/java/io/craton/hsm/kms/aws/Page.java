package io.craton.hsm.kms.aws;

import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyGroup;
import io.craton.hsm.keys.KeyScan;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.kms.KmsRequest;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A part of a list. The marker of the next part is null at its end. */
record Page<T>(List<T> items, @Nullable String next) {
    private static final int DEFAULT_LIMIT = 100;
    private static final int MAX_LIMIT = 1_000;

    /** A name and an ARN. */
    private static final int ITEM_BYTES = 1_024;

    interface Wanted extends AwsMessage {
        @Nullable
        Integer limit();

        @Nullable
        String marker();
    }

    record OfToken(@Nullable Integer limit, @Nullable String marker) implements Wanted {}

    record OfKey(
            @Required String keyId,
            @Nullable Integer limit,
            @Nullable String marker) implements Wanted {}

    boolean isTruncated() {
        return next != null;
    }

    static <T> Page<T> of(List<T> all, Wanted wanted) {
        int from = Math.clamp(position(wanted, 0), 0, all.size());
        int to = Math.min(from + limit(wanted), all.size());
        return new Page<>(all.subList(from, to), to < all.size() ? Integer.toString(to) : null);
    }

    /** @param item empty for the objects that are not listed */
    static <T> Page<T> ofKeys(KeyService keys, Wanted wanted, Function<Key, Optional<T>> item) {
        int limit = limit(wanted);
        ObjectHandle after = new ObjectHandle(position(wanted, FoundObjects.START.value()));
        int[] count = {0};
        KmsRequest.reserveResult(KmsRequest.PAGE_BYTES);
        KeyScan<T> found = KeyScan.of(keys, KeyGroup.WITH_VACANT.brief(), "", after, limit, key -> {
            KmsRequest.reserveResult(KmsRequest.PAGE_BYTES + (long) Math.min(limit, count[0]++) * ITEM_BYTES);
            return item.apply(key).stream();
        });
        return new Page<>(found.items(), found.next().map(KeyWording::handle).orElse(null));
    }

    private static int limit(Wanted wanted) {
        return AwsMessage.inRange("Limit", Objects.requireNonNullElse(wanted.limit(), DEFAULT_LIMIT), 1, MAX_LIMIT);
    }

    private static long position(Wanted wanted, long start) {
        try {
            return wanted.marker() == null ? start : Long.parseUnsignedLong(wanted.marker());
        } catch (NumberFormatException _) {
            throw AwsError.INVALID_MARKER.because("Marker must be the NextMarker of the previous response.");
        }
    }
}
