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
 * @param usedElsewhere the units that were used before the key was imported
 */
public record UsageLimit(Limit limit, long left, long usedElsewhere) {
    /** Shows the limit that KMIP can set, or else the one on a protecting operation that ends first. Asks the token. */
    static Optional<UsageLimit> of(KeyService keys, ManagedObject object, long usedElsewhere) {
        if (object.limits().limits().stream().noneMatch(UsageLimit::canShow)) {
            return Optional.empty();
        }
        return of(keys.limits().status(object.object()), usedElsewhere);
    }

    static Optional<UsageLimit> of(LimitStatus status, long usedElsewhere) {
        return status.limits().limits().stream()
                .filter(UsageLimit::canShow)
                .map(it -> new UsageLimit(it, status.left(it), usedElsewhere))
                .min(Comparator.comparing(
                                (UsageLimit it) -> !it.limit.operation().isGroup())
                        .thenComparingLong(UsageLimit::left));
    }

    private static boolean canShow(Limit limit) {
        return !limit.isDaily() && (limit.operation().isGroup() || LimitedOperation.PROTECT.counts(limit.operation()));
    }

    /** The limit that a client asks for. The token's highest limit stands for any higher one. */
    static Limit parse(Ttlv attribute, long usedElsewhere) {
        AttributeTable.check(attribute);
        return new Limit(
                attribute.get(UsageLimitsUnit.class) == UsageLimitsUnit.BYTE
                        ? LimitedOperation.PROTECT_BYTES
                        : LimitedOperation.PROTECT,
                false,
                Math.clamp(attribute.get(Tag.USAGE_LIMITS_TOTAL).longInteger() - usedElsewhere, 0, Limit.MAX));
    }

    /** The note for an exported attribute. The token counts from zero, so it gets only what was left as its limit. */
    public static Ttlv usedOf(Ttlv attribute) {
        AttributeTable.check(attribute);
        long total = attribute.get(Tag.USAGE_LIMITS_TOTAL).longInteger();
        long left =
                attribute.find(Tag.USAGE_LIMITS_COUNT).map(Ttlv::longInteger).orElse(total);
        return RecordedAttributes.USED_ELSEWHERE.longInteger(total - Math.clamp(left, 0, total));
    }

    public Ttlv item() {
        UsageLimitsUnit unit =
                limit.operation() == LimitedOperation.PROTECT_BYTES ? UsageLimitsUnit.BYTE : UsageLimitsUnit.OBJECT;
        long total = limit.max() + Math.min(usedElsewhere, Long.MAX_VALUE - limit.max());
        return Tag.USAGE_LIMITS.of(
                Tag.USAGE_LIMITS_TOTAL.longInteger(total), Tag.USAGE_LIMITS_COUNT.longInteger(left), unit.item());
    }
}
