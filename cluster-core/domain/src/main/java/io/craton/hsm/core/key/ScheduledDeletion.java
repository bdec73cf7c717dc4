package io.craton.hsm.core.key;

import io.craton.hsm.core.usage.UserAndTime;

/**
 * When all versions of a key are destroyed.
 *
 * @param dueMillis in cluster time
 * @param epoch the number of restores of the token's Raft group when it was scheduled
 * @param isPurgeable whether an application may end the waiting period with {@link KeyChange.Purge}
 */
public record ScheduledDeletion(long dueMillis, UserAndTime by, long epoch, boolean isPurgeable) {
    /** No Raft group has this epoch. */
    public static final long HELD = -1;

    /**
     * Whether the key was restored since. The deletion is then not carried out until it is scheduled again, because it
     * may have been cancelled after the backup, or be the reason for the restore.
     */
    public boolean isHeld() {
        return epoch == HELD;
    }

    /** Whether the key can be gone sooner with this deletion than with the other one. */
    public boolean shortens(ScheduledDeletion other) {
        return dueMillis < other.dueMillis || (isPurgeable && !other.isPurgeable);
    }

    /** This deletion as it applies in an epoch of the token's Raft group. */
    public ScheduledDeletion inEpoch(long current) {
        return epoch == current ? this : new ScheduledDeletion(dueMillis, by, HELD, isPurgeable);
    }
}
