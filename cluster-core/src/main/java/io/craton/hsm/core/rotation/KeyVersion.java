package io.craton.hsm.core.rotation;

import io.craton.hsm.core.id.ObjectHandle;
import java.util.Optional;

/**
 * The place of a private or secret key among the versions of a rotated key.
 *
 * @param series the same in all versions: the handle of the first one, which may have been destroyed
 * @param number from 1
 * @param sinceMillis the cluster time at which it entered its stage; 0 for a first version that is still current
 * @param schedule only the current version has one
 */
public record KeyVersion(
        ObjectHandle key,
        ObjectHandle series,
        int number,
        Stage stage,
        long sinceMillis,
        Optional<RotationSchedule> schedule) {

    /** A series has at most one staged and one current version. */
    public enum Stage {
        /** Generated, and waiting for an operator to make it current. */
        STAGED,
        /** Has the label without a version suffix. */
        CURRENT,
        PREVIOUS
    }

    /** A key that was never rotated in this token. */
    public static KeyVersion first(ObjectHandle key, int number) {
        return new KeyVersion(key, key, number, Stage.CURRENT, 0, Optional.empty());
    }

    public KeyVersion with(Optional<RotationSchedule> changed) {
        return new KeyVersion(key, series, number, stage, sinceMillis, changed);
    }

    /** The entry of a new version in the same series. */
    public KeyVersion successor(ObjectHandle handle, int next) {
        return new KeyVersion(handle, series, next, Stage.STAGED, 0, Optional.empty());
    }

    /** A forged backup can have any number, but the journal takes only positive ones. */
    public boolean hasValidNumber() {
        return number >= 1 && number < Integer.MAX_VALUE / 2;
    }

    /** The cluster time of the scheduled rotation. */
    public Optional<Long> dueMillis() {
        return schedule.map(RotationSchedule::dueMillis);
    }

    KeyVersion entering(Stage next, long nowMillis) {
        return new KeyVersion(key, series, number, next, nowMillis, Optional.empty());
    }
}
