package io.craton.hsm.core.access;

import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Reason;
import java.util.Locale;
import java.util.Optional;

/**
 * Why an {@link AccessPolicy} refused a call. docs/concepts/access.md describes each reason. Denials are never sent
 * between nodes.
 */
public enum Denial implements Reason {
    SLOT_NOT_GRANTED,
    OBJECT_NOT_GRANTED,
    USE_NOT_GRANTED,
    EXPORT_NOT_GRANTED,
    CREATE_NOT_GRANTED,
    DESTROY_NOT_GRANTED,
    CHANGE_NOT_GRANTED,
    LIFECYCLE_NOT_GRANTED,
    SO_NOT_GRANTED,
    NAME_IN_USE,
    APPROVAL_PENDING,
    /** A request for another call with the key must be decided first. */
    APPROVAL_QUEUED,
    APPROVAL_DENIED,
    APPROVAL_LIMIT_REACHED,
    SIGNATURE_RATE_EXCEEDED,
    OPERATION_RATE_EXCEEDED;

    /** Present if the policy of the caller is the cause of a refusal. */
    public static Optional<Denial> of(Outcome<?> outcome) {
        return Optional.ofNullable(
                switch (outcome.reason().orElse(null)) {
                    case Denial it -> it;
                    case MissingRight it -> it.denial();
                    case MissingApproval it -> it.denial();
                    case null, default -> null;
                });
    }

    /** The name in the audit log and in the documentation, such as {@code use-not-granted}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The prefix tells the client library that this is not a rule of the key policy. */
    @Override
    public String wireName() {
        return "access-" + label();
    }

    /** Whether the call is refused only until approvers have decided. */
    public boolean awaitsApprovers() {
        return this == APPROVAL_PENDING || this == APPROVAL_QUEUED;
    }

    public boolean isRateLimit() {
        return this == SIGNATURE_RATE_EXCEEDED || this == OPERATION_RATE_EXCEEDED;
    }

    @Override
    public boolean isConcealed() {
        return this == SLOT_NOT_GRANTED || this == OBJECT_NOT_GRANTED;
    }
}
