package io.craton.hsm.core.limit;

import io.craton.hsm.core.id.ObjectHandle;

/** A change of a {@link LimitLedger}. */
public sealed interface LimitEvent {
    /** @param revokes whether nodes must drop the key, and the blocks that they hold for it */
    record KeyUpdated(ObjectHandle handle, LimitedKey key, boolean revokes) implements LimitEvent {}

    /** Another version has become the current one; see {@link LimitLedger#moved}. */
    record Moved(ObjectHandle from, ObjectHandle to) implements LimitEvent {}

    /** The token's group was restored or recovered; see {@link LimitLedger#inEpoch}. */
    record EpochBegan(long epoch) implements LimitEvent {}

    /** An operator has turned signing with stateful keys on or off. */
    record StatefulSigningSet(boolean isOn) implements LimitEvent {}
}
