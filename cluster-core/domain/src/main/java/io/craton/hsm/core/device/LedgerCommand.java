package io.craton.hsm.core.device;

import io.craton.hsm.core.id.SessionHandle;
import java.util.List;
import java.util.Optional;

/** A change of the pending keys of a {@link DeviceLedger}. Each can be repeated. */
public sealed interface LedgerCommand {
    /**
     * Must be committed before the device is asked to create the key.
     *
     * @param patienceMillis how long the sender will work on it
     * @param session present for a session key
     */
    record Intend(String label, DeviceBinding device, long patienceMillis, Optional<SessionHandle> session)
            implements LedgerCommand {}

    /** The sender has no further use for a key that it intended. It becomes a tombstone unless a token object has it. */
    record Release(String label, DeviceBinding device) implements LedgerCommand {}

    /** These intents have expired, and no instance of the device has the other keys. Keys that have changed are skipped. */
    record Advance(List<PendingKey> keys) implements LedgerCommand {}
}
