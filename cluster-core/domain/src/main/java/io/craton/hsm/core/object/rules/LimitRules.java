package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;

/** What applications may do with the usage limits of a key. */
final class LimitRules {
    private LimitRules() {}

    /** Only tokens count uses, so a session key cannot have limits. */
    static boolean canBeCounted(Attributes key) {
        return !KeyLimits.areOn(key) || key.flag(AttributeType.TOKEN);
    }

    static boolean tightens(Attributes key, AttributeValue limits) {
        return limits instanceof AttributeValue.Bytes(Octets text)
                && KeyLimits.parse(text)
                        .filter(next -> next.tighten(KeyLimits.of(key)))
                        .isPresent();
    }

    /**
     * Whether a change of the usages evades a limit. A further use could do the work of the limited one, and without the
     * limited usage, the others would no longer count against it.
     */
    static boolean evades(Attributes before, Attributes after) {
        return KeyLimits.areOn(before)
                && (LimitedOperation.anyGained(before, after)
                        || KeyLimits.of(after).limits().stream()
                                .anyMatch(it -> it.operation().isPermittedBy(before)
                                        && !it.operation().isPermittedBy(after)));
    }
}
