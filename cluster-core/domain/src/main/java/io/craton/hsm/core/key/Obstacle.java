package io.craton.hsm.core.key;

import io.craton.hsm.core.lifecycle.KeyHold;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A reason why a key cannot do everything that its attributes allow. See {@link Availability}. */
public enum Obstacle {
    COMPROMISED("It is marked as compromised."),
    DEACTIVATED("It was deactivated."),
    EXPIRED("Its end date, its expiry, or the end of its overlap after a rotation has passed."),
    PRE_ACTIVE("Its start date has not come yet."),
    NOT_YET_VALID("The period that an application has set has not begun."),
    BEFORE_PROCESS_START("Its Process Start Date has not come yet."),
    SUSPENDED("It is suspended."),
    DISABLED_BY_OPERATOR("An operator has disabled the key."),
    DISABLED_BY_APPLICATION("An application has disabled the key."),
    VERSION_DISABLED("An application has disabled this version."),
    ARCHIVED("A KMIP client has archived it."),
    PENDING_DELETION("An application has deleted the key, which can still be recovered."),
    DELETION_SCHEDULED("Its deletion is scheduled."),
    SOFT_DELETED("An application has deleted this version, which can still be recovered."),
    BELOW_MINIMUM_VERSION("It is older than the minimum decryption version of the key."),
    BELOW_ENCRYPTION_VERSION("It is older than the minimum encryption version of the key."),
    ORIGINAL_DISABLED("It is a copy of a key that is disabled."),
    ORIGINAL_NEEDS_APPROVAL("It is a copy of a key that needs approval for each use."),
    NO_VALUE("It has no value yet, or its value was destroyed."),
    UNEXTRACTABLE("It is a secret that must not be read."),
    NO_USAGE("All its usages are switched off."),
    OPERATION_FORBIDDEN("Some of its operations are forbidden."),
    EXHAUSTED("A usage limit is used up."),
    IVS_USED_UP("It has reached the limit of encryptions with AES-GCM or ChaCha20-Poly1305. Rotate it."),
    BLOCKED("The counts of its usage limits are unknown after a restore."),
    STATEFUL_SIGNING_OFF("Its token does not let stateful keys sign."),
    NOT_APPROVED("It was created in standard mode, and this node is in approved mode."),
    APPROVED_ONLY("It was created in approved mode, and this node is in standard mode."),
    TIME_UNKNOWN("It has dates, and this node does not know the cluster time."),
    DEVICE_DOWN("This node cannot reach the device that keeps it."),
    LOST_IN_DEVICE("Its device no longer has it."),
    MAYBE_LOST_IN_DEVICE("Its device has lost more keys than a node lists, and this one may be among them.");

    private final String text;

    Obstacle(String text) {
        this.text = text;
    }

    /** The reason that a hold gives. */
    public static Obstacle of(KeyHold hold) {
        return switch (hold) {
            case OPERATOR -> DISABLED_BY_OPERATOR;
            case APPLICATION -> DISABLED_BY_APPLICATION;
            case DELETION -> PENDING_DELETION;
            case VERSION -> VERSION_DISABLED;

            case ARCHIVE -> ARCHIVED;
        };
    }

    /** Whether someone has switched the key off, and can switch it on again. */
    public boolean isHold() {
        return this == ORIGINAL_DISABLED || Stream.of(KeyHold.values()).anyMatch(hold -> of(hold) == this);
    }

    /** The name in the APIs, such as {@code lost-in-device}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<Obstacle> named(String word) {
        return Stream.of(values()).filter(it -> it.word().equals(word)).findFirst();
    }

    /** A sentence about the version that has it. */
    public String text() {
        return text;
    }
}
