package io.craton.hsm.core.lifecycle;

import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.rules.KeyRule;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What applications have set for one version of a key or secret. Unlike a change of state, each of these can be undone.
 * Times are cluster time in milliseconds since the epoch. Immutable.
 *
 * @param notBeforeMillis before this, a key protects no data, which does not affect a secret; or {@link #ALWAYS}
 * @param expiresMillis the same from this time on; or {@link #NEVER}
 * @param processStartMillis before this, a key does not decrypt, verify or unwrap; or {@link #ALWAYS}
 * @param deletionMillis from this time on, the version counts as deleted but keeps its value; or {@link #NEVER}
 * @param isDeleted whether it counts as deleted whatever a node's clock says
 * @param permitted some of {@link #OPERATIONS}, in their order
 * @param minimum follows from the {@link KeyConstraints}; it is recorded here because copies follow this record
 * @param needsApproval the same
 */
public record VersionConstraints(
        long notBeforeMillis,
        long expiresMillis,
        long processStartMillis,
        long deletionMillis,
        boolean isDeleted,
        List<Operation> permitted,
        Minimum minimum,
        boolean needsApproval) {
    /** The start of a period that has no start. */
    public static final long ALWAYS = Long.MIN_VALUE;

    /** The end of a period that has no end. */
    public static final long NEVER = Long.MAX_VALUE;

    /** The operations that can be permitted. Their positions are persisted. */
    public static final List<Operation> OPERATIONS = List.of(
            Operation.SIGN,
            Operation.VERIFY,
            Operation.ENCRYPT,
            Operation.DECRYPT,
            Operation.WRAP,
            Operation.UNWRAP,
            Operation.DERIVE);

    public static final VersionConstraints NONE =
            new VersionConstraints(ALWAYS, NEVER, ALWAYS, NEVER, false, OPERATIONS, Minimum.MET, false);

    /** Where a version stands in relation to the minimum versions of its key. The ordinals are persisted. */
    public enum Minimum {
        MET,
        /** It only decrypts, verifies and unwraps. */
        BELOW_ENCRYPTION,
        /** It is not used, but its value can be read, because a plaintext backup of its key must be complete. */
        KEPT_FOR_BACKUPS,
        /** It is neither used nor read. */
        BELOW_DECRYPTION;

        public boolean isOutOfUse() {
            return this == KEPT_FOR_BACKUPS || this == BELOW_DECRYPTION;
        }
    }

    public VersionConstraints {
        permitted = OPERATIONS.stream().filter(permitted::contains).toList();
    }

    /** These constraints, with what follows from those of the key for the version with this number. */
    public VersionConstraints following(KeyConstraints key, int number) {
        return new VersionConstraints(
                notBeforeMillis,
                expiresMillis,
                processStartMillis,
                deletionMillis,
                isDeleted,
                permitted,
                key.minimumFor(number),
                key.needsApproval());
    }

    /** The restrictions of both. */
    public VersionConstraints and(VersionConstraints other) {
        if (other.equals(NONE)) {
            return this;
        }
        return new VersionConstraints(
                Math.max(notBeforeMillis, other.notBeforeMillis),
                Math.min(expiresMillis, other.expiresMillis),
                Math.max(processStartMillis, other.processStartMillis),
                Math.min(deletionMillis, other.deletionMillis),
                isDeleted || other.isDeleted,
                permitted.stream().filter(other.permitted::contains).toList(),
                minimum.compareTo(other.minimum) >= 0 ? minimum : other.minimum,
                needsApproval || other.needsApproval);
    }

    public boolean dependsOnTime() {
        return notBeforeMillis != ALWAYS
                || expiresMillis != NEVER
                || processStartMillis != ALWAYS
                || (deletionMillis != NEVER && !isDeleted);
    }

    public boolean isDeletedAt(long millis) {
        return isDeleted || millis >= deletionMillis;
    }

    /** Whether some operations are not permitted. */
    public boolean narrowsOperations() {
        return permitted.size() < OPERATIONS.size();
    }

    /** Whether the list of operations has this one, or the one that it is a variant of. */
    public boolean permits(Operation operation) {
        return permitted.contains(
                switch (operation) {
                    case SIGN_RECOVER -> Operation.SIGN;
                    case VERIFY_RECOVER -> Operation.VERIFY;
                    case ENCAPSULATE -> Operation.WRAP;
                    case DECAPSULATE -> Operation.UNWRAP;
                    case DIGEST -> Operation.DERIVE;
                    case SIGN, VERIFY, ENCRYPT, DECRYPT, WRAP, UNWRAP, DERIVE, GENERATE, GENERATE_KEY_PAIR -> operation;
                });
    }

    /** The rule that forbids every use, if any. */
    Optional<KeyRule> checkEnabled(long millis) {
        if (minimum.isOutOfUse()) {
            return Optional.of(KeyRule.BELOW_MINIMUM_VERSION);
        }
        return isDeletedAt(millis) ? Optional.of(KeyRule.KEY_DISABLED) : Optional.empty();
    }

    /** The rule that forbids protecting new data, if any. */
    Optional<KeyRule> checkProtects(long millis) {
        if (minimum == Minimum.BELOW_ENCRYPTION) {
            return Optional.of(KeyRule.BELOW_MINIMUM_VERSION);
        }
        boolean isInPeriod = millis >= notBeforeMillis && millis < expiresMillis;
        return isInPeriod ? checkEnabled(millis) : Optional.of(KeyRule.KEY_OUTSIDE_PERIOD);
    }

    /**
     * The rule that forbids one of the further operations that a use amounts to, if any. The end of the period does not,
     * because the use may be the only way to read existing data.
     */
    public Optional<KeyRule> checkEffects(Set<Operation> operations, long millis) {
        for (Operation operation : operations) {
            if (!permits(operation)) {
                return Optional.of(KeyRule.OPERATION_NOT_PERMITTED);
            }
            if (millis < processStartMillis && KeyState.RESTRICTED.permits(operation)) {
                return Optional.of(KeyRule.KEY_OUTSIDE_PERIOD);
            }
        }
        return Optional.empty();
    }

    /** The rule that forbids the operation, if any. */
    public Optional<KeyRule> checkUse(Operation operation, long millis) {
        if (!permits(operation)) {
            return Optional.of(KeyRule.OPERATION_NOT_PERMITTED);
        }
        if (!KeyState.RESTRICTED.permits(operation)) {
            return checkProtects(millis);
        }
        return millis >= processStartMillis ? checkEnabled(millis) : Optional.of(KeyRule.KEY_OUTSIDE_PERIOD);
    }
}
