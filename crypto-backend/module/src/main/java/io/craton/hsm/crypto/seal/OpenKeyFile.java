package io.craton.hsm.crypto.seal;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.secret.Secret;
import java.util.List;
import java.util.Optional;

/**
 * The keys of a protected file that has been opened. They open every key file of the same cluster that has one of
 * them. Close it to wipe them.
 */
public final class OpenKeyFile implements AutoCloseable {
    private final KeyRing ring;

    OpenKeyFile(KeyRing ring) {
        this.ring = ring;
    }

    KeyRing ring() {
        return ring;
    }

    /** As {@link ClusterKey#answer}. */
    public Optional<Secret> answer(List<Octets> challenges) {
        return ProtectedKeyFile.answer(ring, challenges);
    }

    @Override
    public void close() {
        ring.close();
    }
}
