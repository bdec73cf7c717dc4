package io.craton.hsm.core.limit;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The limits and counters of a key at one moment.
 *
 * @param counts for each operation that has or had a limit
 * @param day today in cluster time, counted from the epoch in UTC
 * @param oneTimeKeysUsed by a stateful key
 * @param isIndexLost whether a stateful key can never sign again because its token was restored
 */
public record LimitStatus(KeyLimits limits, List<Count> counts, int day, long oneTimeKeysUsed, boolean isIndexLost) {

    /** PKCS#11 3.2, section 6.65.3. */
    private static final long MAX_KEYS_REMAINING = 0xffff_ffffL;
    /**
     * @param reserved uses that nodes hold and have not reported; any of them may have been used
     * @param isBlocked whether the operation is refused until an operator sets the counts
     */
    public record Count(
            LimitedOperation operation, long total, long today, long reserved, long reservedToday, boolean isBlocked) {}

    public LimitStatus {
        counts = List.copyOf(counts);
    }

    public Count count(LimitedOperation operation) {
        return counts.stream()
                .filter(count -> count.operation() == operation)
                .findFirst()
                .orElseGet(() -> new Count(operation, 0, 0, 0, 0, false));
    }

    public long used(Limit limit) {
        Count count = count(limit.operation());
        return limit.isDaily() ? count.today() : count.total();
    }

    public long reserved(Limit limit) {
        Count count = count(limit.operation());
        return limit.isDaily() ? count.reservedToday() : count.reserved();
    }

    /** The uses that the limit still allows for certain. */
    public long left(Limit limit) {
        return count(limit.operation()).isBlocked() ? 0 : Math.max(0, limit.max() - used(limit) - reserved(limit));
    }

    public long oneTimeKeysLeft() {
        return isIndexLost ? 0 : limits.oneTimeKeys() - oneTimeKeysUsed;
    }

    /** Whether a restore has blocked the key for some operation. */
    public boolean isBlocked() {
        return isIndexLost || counts.stream().anyMatch(Count::isBlocked);
    }

    /** Whether the value of an attribute comes from the counters. */
    public static boolean determines(AttributeType type) {
        return type == AttributeType.VENDOR_USAGE_COUNTS || type == AttributeType.HSS_KEYS_REMAINING;
    }

    /** The attributes of the key with those that come from its counters. */
    public Attributes addedTo(Attributes key) {
        Attributes.Builder counted = key.toBuilder()
                .put(AttributeType.VENDOR_USAGE_COUNTS, Octets.wrap(countsText().getBytes(StandardCharsets.US_ASCII)));
        if (limits.oneTimeKeys() > 0) {
            counted.put(AttributeType.HSS_KEYS_REMAINING, Math.min(oneTimeKeysLeft(), MAX_KEYS_REMAINING));
        }
        return counted.build();
    }

    /** The value of CKA_VENDOR_USAGE_COUNTS: the text of the limits, with the count in place of each maximum. */
    public String countsText() {
        return Stream.concat(
                        limits.limits().stream().map(limit -> limit.text(used(limit))),
                        limits.oneTimeKeys() == 0
                                ? Stream.empty()
                                : Stream.of(KeyLimits.ONE_TIME_KEYS + "=" + oneTimeKeysUsed))
                .collect(Collectors.joining(","));
    }
}
