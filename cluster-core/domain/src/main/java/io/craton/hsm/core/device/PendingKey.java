package io.craton.hsm.core.device;

import io.craton.hsm.core.id.SessionHandle;
import java.util.Optional;

/**
 * A key that may be in a device, and that no token object refers to.
 *
 * @param dueMillis cluster time at which an intent expires, or a swept key is swept for the last time
 * @param epoch of the Raft group when the intent was recorded
 * @param session the owner of a session key, whose intent lasts as long as the session
 */
public record PendingKey(
        String label, DeviceBinding device, Stage stage, long dueMillis, long epoch, Optional<SessionHandle> session) {
    /** The names are stored. */
    public enum Stage {
        /** A node may create the key, and an object may then refer to it. */
        INTENDED,
        /** No object can ever refer to the key again. */
        TOMBSTONE,
        /** No instance of the device had the key, but a late creation or refill may still bring it back. */
        SWEPT
    }

    public static PendingKey tombstone(String label, DeviceBinding device) {
        return new PendingKey(label, device, Stage.TOMBSTONE, 0, 0, Optional.empty());
    }

    public PendingKey sweptUntil(long millis) {
        return new PendingKey(label, device, Stage.SWEPT, millis, 0, Optional.empty());
    }
}
