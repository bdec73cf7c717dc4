package io.craton.hsm.core.lifecycle;

import io.craton.hsm.core.mechanism.Operation;
import java.util.List;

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
 * @param awaitsDeletion whether the deletion of its key is scheduled. This is never stored with the version.
 */
public record VersionConstraints(
        long notBeforeMillis,
        long expiresMillis,
        long processStartMillis,
        long deletionMillis,
        boolean isDeleted,
        List<Operation> permitted,
        Minimum minimum,
        boolean needsApproval,
        boolean awaitsDeletion) {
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

    public VersionConstraints(
            long notBeforeMillis,
            long expiresMillis,
            long processStartMillis,
            long deletionMillis,
            boolean isDeleted,
            List<Operation> permitted,
            Minimum minimum,
            boolean needsApproval) {
        this(
                notBeforeMillis,
                expiresMillis,
                processStartMillis,
                deletionMillis,
                isDeleted,
                permitted,
                minimum,
                needsApproval,
                false);
    }

    public VersionConstraints deleted() {
        return new VersionConstraints(
                notBeforeMillis,
                expiresMillis,
                processStartMillis,
                deletionMillis,
                true,
                permitted,
                minimum,
                needsApproval,
                awaitsDeletion);
    }

    public VersionConstraints awaitingDeletion() {
        return new VersionConstraints(
                notBeforeMillis,
                expiresMillis,
                processStartMillis,
                deletionMillis,
                isDeleted,
                permitted,
                minimum,
                needsApproval,
                true);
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
                needsApproval || other.needsApproval,
                awaitsDeletion || other.awaitsDeletion);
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
}
