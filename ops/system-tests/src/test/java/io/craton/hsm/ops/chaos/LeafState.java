package io.craton.hsm.ops.chaos;

import java.util.Optional;

/** A one-time key of an HSS key. It may create the same signature again, but never a different one. */
record LeafState(Optional<Long> signature) implements ReplicatedState {
    static final LeafState START = new LeafState(Optional.empty());

    @Override
    public Optional<ReplicatedState> after(Observation seen) {
        LeafState used = new LeafState(Optional.of(seen.value()));
        return signature.isEmpty() || equals(used) ? Optional.of(used) : Optional.empty();
    }
}
