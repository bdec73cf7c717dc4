package io.craton.hsm.crypto.seal;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.file.AtomicFiles;
import io.craton.hsm.crypto.memory.Secrets;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A key ring whose keys the operator provides in a file that the node never writes ({@code docs/adr/0007}). A state
 * file in the data directory has the rest of the ring, but no cluster key: the ID of the active key (8), followed by
 * the IDs and MAC keys of the removed keys, sealed under the active key. Not thread-safe.
 */
final class ProvidedKeys {
    private static final byte[] CONTEXT = "cluster key state v1".getBytes(StandardCharsets.US_ASCII);

    /** Well above the size with {@link KeyRing#MAX_RETIRED_MAC_KEYS}. */
    private static final int MAX_STATE_BYTES = 4096;

    /** @param isActiveKnown false if the file has a next key, and nothing says whether it has been activated */
    record Loaded(KeyRing ring, boolean isActiveKnown) {}

    private final KeyRingFile keys;
    private final Path state;

    ProvidedKeys(KeyRingFile keys, Path dataDirectory) {
        this.keys = keys;
        this.state = dataDirectory.resolve("cluster-key.state");
    }

    /**
     * Applies the state file to the contents of the key file, and takes ownership of their keys.
     *
     * @throws ClusterKeyException if the key file lacks the active key, or the state file is unreadable
     */
    Loaded load(KeyRingFile.Contents contents) {
        KeyRing provided = contents.ring();
        if (!Files.exists(state)) {
            return new Loaded(provided, !contents.hasNextKey());
        }
        try (InputStream in = Files.newInputStream(state)) {
            return new Loaded(restored(provided, in.readNBytes(MAX_STATE_BYTES)), true);
        } catch (IOException e) {
            provided.close();
            throw new ClusterKeyException(state + " cannot be read: " + e.getMessage(), e);
        } catch (ClusterKeyException e) {
            provided.close();
            throw e;
        }
    }

    private KeyRing restored(KeyRing provided, byte[] saved) {
        if (saved.length <= KeyId.BYTES) {
            throw damaged();
        }
        KeyId id = new KeyId(Octets.copyOf(saved, 0, KeyId.BYTES));
        RootKey active = provided.find(id)
                .orElseThrow(() -> new ClusterKeyException("cluster key file " + keys.path() + " lacks the active key "
                        + id + "; provide the key that was activated last"));
        byte[] plain = active.sealer(Purpose.RING)
                .open(Octets.wrap(Arrays.copyOfRange(saved, KeyId.BYTES, saved.length)), CONTEXT)
                .orElseThrow(this::damaged);
        try {
            KeyRing ring = provided.activating(active);
            for (RetiredMacKey retired : RetiredMacKey.readAll(plain, 0)) {
                ring = ring.with(retired);
            }
            return withoutRemovedKeys(ring);
        } finally {
            Secrets.wipe(plain);
        }
    }

    /** The file still has a removed key until the operator updates it. */
    private static KeyRing withoutRemovedKeys(KeyRing ring) {
        List<RootKey> left = new ArrayList<>();
        for (RootKey key : ring.keys()) {
            if (key != ring.active() && ring.hasRetired(key.id())) {
                key.close();
            } else {
                left.add(key);
            }
        }
        return new KeyRing(left, ring.active(), ring.retiredMacKeys());
    }

    private ClusterKeyException damaged() {
        return new ClusterKeyException(
                state + " is damaged; delete it, and the node asks the cluster for the active key");
    }

    /** Writes the state file and syncs it to disk. */
    void save(KeyRing ring) throws IOException {
        byte[] plain = new byte[ring.retiredMacKeys().size() * RetiredMacKey.BYTES];
        try {
            ByteBuffer retired = ByteBuffer.wrap(plain);
            ring.retiredMacKeys().forEach(key -> key.writeTo(retired));
            byte[] sealed =
                    ring.active().sealer(Purpose.RING).seal(plain, CONTEXT).toByteArray();
            AtomicFiles.replace(
                    state,
                    ByteBuffer.allocate(KeyId.BYTES + sealed.length)
                            .put(ring.active().id().value().toByteArray())
                            .put(sealed)
                            .array());
        } finally {
            Secrets.wipe(plain);
        }
    }

    /** Deletes the state file, which becomes outdated once the node writes the key file itself. */
    void forget() {
        try {
            Files.deleteIfExists(state);
        } catch (IOException e) {
            throw new ClusterKeyException(state + " cannot be deleted: " + e.getMessage(), e);
        }
    }

    /** Reads the key file again, and checks that the node would find the key there after a restart. */
    void require(KeyId id) throws IOException {
        try (KeyRing provided = keys.read().ring()) {
            if (provided.find(id).isEmpty()) {
                throw new IOException("cluster key file " + keys.path() + " lacks key " + id
                        + ", and this node does not write the file; provide the same file as on the other nodes");
            }
        }
    }

    /** Reads the key file again, and seals its next key. Empty if there is none that {@code ring} has never used. */
    Optional<ClusterKey.SealedKey> sealNextKey(KeyRing ring, ClusterKey sealer) {
        KeyRingFile.Contents contents = keys.read();
        try (KeyRing provided = contents.ring()) {
            RootKey next = provided.keys().getLast();
            boolean isNew =
                    contents.hasNextKey() && !next.id().equals(ring.active().id()) && !ring.hasRetired(next.id());
            return isNew ? Optional.of(next.bytes().withBytes(sealer::seal)) : Optional.empty();
        }
    }
}
