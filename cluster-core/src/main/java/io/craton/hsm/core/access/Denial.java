package io.craton.hsm.core.access;

import java.util.Locale;

/**
 * Why an {@link AccessPolicy} refused a call. docs/concepts/access.md describes each reason. Denials are never
 * persisted or sent between nodes.
 */
public enum Denial {
    SLOT_NOT_GRANTED,
    OBJECT_NOT_GRANTED,
    USE_NOT_GRANTED,
    CREATE_NOT_GRANTED,
    DESTROY_NOT_GRANTED,
    CHANGE_NOT_GRANTED,
    SO_NOT_GRANTED,
    NAME_IN_USE,
    SIGNATURE_RATE_EXCEEDED,
    OPERATION_RATE_EXCEEDED;

    /** The name in the audit log and in the documentation, such as {@code use-not-granted}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean isRateLimit() {
        return this == SIGNATURE_RATE_EXCEEDED || this == OPERATION_RATE_EXCEEDED;
    }

    /** Whether the reason must be kept from the application, because it would reveal that something exists. */
    public boolean isConcealed() {
        return this == SLOT_NOT_GRANTED || this == OBJECT_NOT_GRANTED;
    }
}
