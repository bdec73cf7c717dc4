package io.craton.hsm.core.token;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.rotation.Successor;
import io.craton.hsm.core.usage.KeyUser;
import java.util.List;

/** A change of the versions of a key. The sender has checked the operator's permission and login. */
public sealed interface RotationCommand {
    ObjectHandle key();

    /** Whether a successor waits for an operator before it becomes current. */
    enum Staging {
        /** If the key has a certificate or is trusted, because its successor would not be usable in its place. */
        IF_NEEDED,
        ALWAYS,
        NEVER
    }

    /**
     * Adds the successor of the current version {@code key}. A repetition, which has the same objects, changes nothing.
     * Of several commands for the same version, only the first is accepted.
     *
     * @param isScheduled true to take the overlap and the staging from the schedule, which must be due
     * @param plan what the objects were generated from
     * @param objects the private or secret key first, sealed for transit
     */
    record Rotate(
            ObjectHandle key,
            boolean isScheduled,
            long overlapMillis,
            Staging staging,
            Successor plan,
            List<NewObject> objects,
            KeyUser by)
            implements RotationCommand {}

    /**
     * Makes the staged version {@code key} current. Idempotent.
     *
     * @param force even if it lacks the certificate, the trust or the limits of the current version
     */
    record Complete(ObjectHandle key, long overlapMillis, boolean force, KeyUser by) implements RotationCommand {}

    /** @param firstMillis the time until the first rotation */
    record SetSchedule(ObjectHandle key, long everyMillis, long overlapMillis, boolean isStaged, long firstMillis)
            implements RotationCommand {}

    /** Idempotent. */
    record RemoveSchedule(ObjectHandle key) implements RotationCommand {}
}
