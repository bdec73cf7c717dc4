package io.craton.hsm.core.key;

import io.craton.hsm.core.id.ObjectHandle;
import java.util.Optional;

/**
 * The place of a main part among the versions of a key.
 *
 * @param series the same in all versions: the handle of the first one, which may have been destroyed
 * @param number from 1
 * @param sinceMillis the cluster time at which it entered its stage; 0 for a first version that is still current
 * @param schedule only the current version has one
 * @param lastNumber in the current version, the highest number that the key has had, so that none is used twice
 */
public record VersionRecord(
        ObjectHandle key,
        ObjectHandle series,
        int number,
        Key.Stage stage,
        Key.Content content,
        long sinceMillis,
        Optional<RotationSchedule> schedule,
        int lastNumber) {
    public VersionRecord {
        lastNumber = Math.max(lastNumber, number);
    }

    /** A key that was never rotated in this token. */
    public static VersionRecord first(ObjectHandle key, int number) {
        return new VersionRecord(key, key, number, Key.Stage.CURRENT, Key.Content.VALUE, 0, Optional.empty(), number);
    }

    public VersionRecord with(Optional<RotationSchedule> changed) {
        return new VersionRecord(key, series, number, stage, content, sinceMillis, changed, lastNumber);
    }

    public VersionRecord with(Key.Content changed) {
        return new VersionRecord(key, series, number, stage, changed, sinceMillis, schedule, lastNumber);
    }

    public boolean hasValue() {
        return content == Key.Content.VALUE;
    }

    /** This entry, knowing the numbers that another one knows. */
    VersionRecord counting(VersionRecord other) {
        return new VersionRecord(
                key, series, number, stage, content, sinceMillis, schedule, Math.max(lastNumber, other.lastNumber));
    }

    /** The entry of a new version in the same series. */
    public VersionRecord successor(ObjectHandle handle, int next) {
        return new VersionRecord(
                handle, series, next, Key.Stage.STAGED, Key.Content.VALUE, 0, Optional.empty(), lastNumber);
    }

    /** A forged backup can have any number, but the journal takes only positive ones. */
    public boolean hasValidNumber() {
        return number >= 1 && lastNumber < Integer.MAX_VALUE / 2;
    }

    /** The cluster time of the scheduled rotation. */
    public Optional<Long> dueMillis() {
        return schedule.map(RotationSchedule::dueMillis);
    }

    VersionRecord entering(Key.Stage next, long nowMillis) {
        return new VersionRecord(key, series, number, next, content, nowMillis, Optional.empty(), lastNumber);
    }
}
