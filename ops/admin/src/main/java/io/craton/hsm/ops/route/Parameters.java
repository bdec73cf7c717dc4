package io.craton.hsm.ops.route;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import java.util.Optional;

/**
 * Parses identifiers in paths and queries. Handles are decimal and application IDs hexadecimal; anything else is
 * treated as not found.
 */
public final class Parameters {
    /** The parameter that {@link TokenResolver} adds to a call. */
    public static final String SLOT = "slot";

    private Parameters() {}

    public static Optional<SlotId> slot(String text) {
        return text.matches("\\d{1,3}") && Integer.parseInt(text) < SlotId.MAX_SLOTS
                ? Optional.of(new SlotId(Integer.parseInt(text)))
                : Optional.empty();
    }

    /** The slot of the call's token. Throws a {@link Refusal} if there is no such slot. */
    public static SlotId slot(ApiCall<?> call) {
        return slot(call.parameter(SLOT)).orElseThrow(() -> noSuch("slot"));
    }

    public static Optional<ApplicationId> application(String text) {
        return text.matches("[0-9a-f]{" + 2 * ApplicationId.BYTES + "}")
                ? Optional.of(new ApplicationId(Octets.ofHex(text)))
                : Optional.empty();
    }

    public static Optional<SessionHandle> session(String text) {
        return number(text).map(SessionHandle::new).filter(SessionHandle::isWellFormed);
    }

    public static Optional<ObjectHandle> object(String text) {
        return number(text).map(ObjectHandle::new).filter(ObjectHandle::isWellFormed);
    }

    private static Optional<Long> number(String text) {
        try {
            return text.matches("\\d{1,20}") ? Optional.of(Long.parseUnsignedLong(text)) : Optional.empty();
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    public static Refusal noSuch(String what) {
        return new Refusal(ProblemKind.NOT_FOUND, "There is no such " + what + ".");
    }
}
