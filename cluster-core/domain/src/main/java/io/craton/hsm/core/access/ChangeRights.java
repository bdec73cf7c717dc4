package io.craton.hsm.core.access;

import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The rights that a change of the attributes of a token object needs. */
public final class ChangeRights {
    private ChangeRights() {}

    /**
     * A change can take a key from its users like a destruction, and give it to others like a creation. It must not
     * give the application a right that it did not have on the object, not even together with a concurrent change.
     */
    public static boolean areGranted(AccessPolicy policy, SlotId slot, Attributes before, Attributes after) {
        boolean mayTurnOff = !policy.permitsOneOf(Right.USE, slot, before)
                || RequiredRights.toTurnOff(before, after).stream()
                        .allMatch(right -> policy.permits(right, slot, before));
        Predicate<Right> isGained =
                right -> policy.permits(right, slot, after) || policy.bringsCloserTo(right, slot, before, after);
        return policy.permits(Right.DESTROY, slot, before)
                && policy.permits(Right.CREATE, slot, before)
                && policy.permits(Right.CREATE, slot, after)
                && mayTurnOff
                && Stream.of(Right.values())
                        .filter(right -> !policy.permits(right, slot, before))
                        .noneMatch(isGained);
    }

    /** Whether it also needs {@link Right#LIFECYCLE}. The dates of a key decide its state, and a limit can stop it. */
    public static boolean includeLifecycle(Attributes before, Attributes after) {
        return Stream.of(
                        AttributeType.START_DATE,
                        AttributeType.END_DATE,
                        AttributeType.VENDOR_START_TIME,
                        AttributeType.VENDOR_END_TIME,
                        AttributeType.VENDOR_USAGE_LIMITS)
                .anyMatch(type -> !before.get(type).equals(after.get(type)));
    }
}
