package io.craton.hsm.core.access;

import io.craton.hsm.core.Printable;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.util.Optional;

/**
 * The tenant to which an object belongs (docs/concepts/access.md). An owner chooses its names freely, so a name says
 * nothing about such an object. An object without an owner is <em>shared</em>. As the reason of a refusal, this says
 * whose object the request has met.
 *
 * @param text CKA_VENDOR_OWNER, made safe for messages
 */
public record Owner(String text) implements Reason.WithFault {
    public static Optional<Owner> of(Attributes object) {
        return isShared(object)
                ? Optional.empty()
                : Optional.of(new Owner(Printable.shortened(object.text(AttributeType.VENDOR_OWNER))));
    }

    public static boolean isShared(Attributes object) {
        return !object.has(AttributeType.VENDOR_OWNER);
    }

    /** Whether both objects have the same owner, or both are shared. */
    public static boolean isSame(Attributes one, Attributes other) {
        return one.get(AttributeType.VENDOR_OWNER).equals(other.get(AttributeType.VENDOR_OWNER));
    }

    @Override
    public Fault fault() {
        return Fault.ACTION_PROHIBITED;
    }

    @Override
    public String name() {
        return "OTHER_OWNER";
    }
}
