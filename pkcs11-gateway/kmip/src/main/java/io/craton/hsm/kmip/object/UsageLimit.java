package io.craton.hsm.kmip.object;

import io.craton.hsm.core.limit.Limit;
import io.craton.hsm.core.limit.LimitStatus;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.managed.ManagedObject;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.UsageLimitsUnit;
import java.util.Comparator;
import java.util.Optional;

/**
 * The attribute Usage Limits, as a view of one total limit of the token.
 *
 * @param left the Usage Limits Count
 */
public record UsageLimit(Limit limit, long left) {
    /** Shows the limit that KMIP can set, or else the one on a protecting operation that ends first. Asks the token. */
    static Optional<UsageLimit> of(KeyService keys, ManagedObject object) {
        if (object.limits().limits().stream().noneMatch(UsageLimit::canShow)) {
            return Optional.empty();
        }
        LimitStatus status = keys.limits().status(object.object());
        return status.limits().limits().stream()
                .filter(UsageLimit::canShow)
                .map(it -> new UsageLimit(it, status.left(it)))
                .min(Comparator.comparing(
                                (UsageLimit it) -> !it.limit.operation().isGroup())
                        .thenComparingLong(UsageLimit::left));
    }

    private static boolean canShow(Limit limit) {
        return !limit.isDaily() && (limit.operation().isGroup() || LimitedOperation.PROTECT.counts(limit.operation()));
    }

    /** The limit that a client asks for. The token's highest limit stands for any higher one. */
    static Limit parse(Ttlv attribute) {
        AttributeTable.check(attribute);
        return new Limit(
                attribute.get(UsageLimitsUnit.class) == UsageLimitsUnit.BYTE
                        ? LimitedOperation.PROTECT_BYTES
                        : LimitedOperation.PROTECT,
                false,
                Math.min(attribute.get(Tag.USAGE_LIMITS_TOTAL).longInteger(), Limit.MAX));
    }

    /** A new key counts from zero, so it gets what was left of an exported limit as its total. */
    public static Ttlv remainderOf(Ttlv attribute) {
        long total = attribute.get(Tag.USAGE_LIMITS_TOTAL).longInteger();
        long left =
                attribute.find(Tag.USAGE_LIMITS_COUNT).map(Ttlv::longInteger).orElse(total);
        return Tag.USAGE_LIMITS.of(
                Tag.USAGE_LIMITS_TOTAL.longInteger(Math.min(total, left)), attribute.get(Tag.USAGE_LIMITS_UNIT));
    }

    Ttlv item() {
        UsageLimitsUnit unit =
                limit.operation() == LimitedOperation.PROTECT_BYTES ? UsageLimitsUnit.BYTE : UsageLimitsUnit.OBJECT;
        return Tag.USAGE_LIMITS.of(
                Tag.USAGE_LIMITS_TOTAL.longInteger(limit.max()), Tag.USAGE_LIMITS_COUNT.longInteger(left), unit.item());
    }
}
