package io.craton.hsm.crypto.seal;

import io.craton.hsm.core.Octets;
import java.util.Optional;
import java.util.function.Supplier;

/** Seals under the currently active key of the ring, and opens blobs sealed under any of its keys. Thread-safe. */
final class RingSealer implements Sealer {
    private final Purpose purpose;
    private final Supplier<KeyRing> ring;

    RingSealer(Purpose purpose, Supplier<KeyRing> ring) {
        this.purpose = purpose;
        this.ring = ring;
    }

    @Override
    public Octets seal(byte[] plain, byte[] context) {
        return ring.get().active().sealer(purpose).seal(plain, context);
    }

    @Override
    public Optional<byte[]> open(Octets blob, byte[] context) {
        return RootSealer.keyOf(blob)
                .flatMap(ring.get()::find)
                .flatMap(key -> key.sealer(purpose).open(blob, context));
    }

    @Override
    public boolean isFormer(Octets blob) {
        return RootSealer.isOf(purpose.id(), blob)
                && RootSealer.keyOf(blob)
                        .filter(ring.get().active().id()::equals)
                        .isEmpty();
    }

    @Override
    public String toString() {
        return "Sealer[" + purpose + "]";
    }
}
