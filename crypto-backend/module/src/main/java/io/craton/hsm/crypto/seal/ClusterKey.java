package io.craton.hsm.crypto.seal;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.keyring.KeyProtection;
import io.craton.hsm.core.keyring.ProtectionMethod;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.memory.Secrets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The key that all nodes of a cluster share: 32 random bytes in a file on each node. It is used only to derive a key
 * per purpose, and these keys seal what the nodes store and send. During rotation there is a key ring: the active key
 * seals, and any key can open ({@code docs/adr/0007}). Thread-safe.
 */
public final class ClusterKey implements AutoCloseable {
    /** The length of a key. */
    public static final int BYTES = 32;

    /** The file that this node writes; null if there is none. */
    private final @Nullable KeyRingFile file;

    /** Null unless the operator provides the keys. */
    private final @Nullable ProvidedKeys provided;

    private final Map<Purpose, Sealer> sealers = new EnumMap<>(Purpose.class);

    /** Replaced only while holding this object's monitor. */
    private volatile KeyRing ring;

    private volatile boolean activeKnown = true;

    /**
     * Keys that were removed from the ring. They are wiped later, when no thread can still be using them. Guarded by
     * this.
     */
    private List<RootKey> dropped = List.of();

    /** What this node writes the file with. Changed only while holding this object's monitor. */
    private volatile KeyProtection protection = KeyProtection.NONE;

    private volatile KeyDevice.Finder devices = KeyDevice.Finder.NONE;

    private ClusterKey(@Nullable KeyRingFile file, @Nullable ProvidedKeys provided, KeyRing ring) {
        this.file = file;
        this.provided = provided;
        this.ring = ring;
        for (Purpose purpose : Purpose.values()) {
            sealers.put(purpose, new RingSealer(purpose, () -> this.ring));
        }
    }

    /** Creates a key from 32 bytes and wipes the array. */
    public static ClusterKey of(byte[] key) {
        if (key.length != BYTES) {
            Secrets.wipe(key);
            throw new ClusterKeyException("a cluster key has " + BYTES + " bytes, not " + key.length);
        }
        return new ClusterKey(null, null, KeyRing.of(RootKey.of(key)));
    }

    /**
     * Reads the key file, which holds either a single key or a key ring written by a node.
     *
     * @throws ClusterKeyException if the file is unreadable, has neither format, or is accessible to other users
     */
    public static ClusterKey load(Path keyFile) {
        KeyRingFile file = new KeyRingFile(keyFile);
        return new ClusterKey(file, null, file.read().ring());
    }

    /**
     * Reads the key file of a node. If the node cannot replace the file, or the operator has appended a next key to it,
     * the keys are {@linkplain #isProvided provided}.
     *
     * @param dataDirectory where the node records which of the provided keys is active
     * @throws ClusterKeyException as {@link #load(Path)} does, or if the file lacks the active key
     */
    public static ClusterKey load(Path keyFile, Path dataDirectory) {
        return load(keyFile, dataDirectory, Optional.empty(), KeyDevice.Finder.NONE);
    }

    /**
     * As {@link #load(Path, Path)}, for a file that may be protected.
     *
     * @param opened required for a protected file; the caller keeps ownership
     */
    public static ClusterKey load(
            Path keyFile, Path dataDirectory, Optional<OpenKeyFile> opened, KeyDevice.Finder devices) {
        KeyRingFile file = new KeyRingFile(keyFile);
        KeyRingFile.Contents contents = file.read(opened.map(OpenKeyFile::ring));
        ClusterKey key = load(file, contents, dataDirectory, file.isReplaceable());
        key.protection = contents.protection();
        key.devices = devices;
        return key;
    }

    static ClusterKey load(KeyRingFile file, Path dataDirectory, boolean isReplaceable) {
        return load(file, file.read(), dataDirectory, isReplaceable);
    }

    private static ClusterKey load(
            KeyRingFile file, KeyRingFile.Contents contents, Path dataDirectory, boolean isReplaceable) {
        ProvidedKeys provided = new ProvidedKeys(file, dataDirectory);
        if (isReplaceable && !contents.hasNextKey()) {
            provided.forget();
            return new ClusterKey(file, null, contents.ring());
        }
        ProvidedKeys.Loaded loaded = provided.load(contents);
        ClusterKey key = new ClusterKey(null, provided, loaded.ring());
        key.activeKnown = loaded.isActiveKnown();
        return key;
    }

    /** Copies the keys, with which the key file can be loaded again without unsealing it. The caller closes the copy. */
    public synchronized OpenKeyFile copyKeys() {
        List<RootKey> copies = ring.keys().stream()
                .map(key -> key.bytes().withBytes(bytes -> RootKey.of(bytes.clone())))
                .toList();
        return new OpenKeyFile(new KeyRing(copies, copies.get(ring.keys().indexOf(ring.active())), List.of()));
    }

    /**
     * Copies the active key and the other keys that are not {@code omitted}. The copy has no file, and does not follow
     * a rotation. The caller closes it.
     */
    public synchronized ClusterKey copyWithout(Collection<KeyId> omitted) {
        List<RootKey> kept = ring.keys().stream()
                .filter(key -> key == ring.active() || !omitted.contains(key.id()))
                .toList();
        List<RootKey> copies = kept.stream()
                .map(key -> key.bytes().withBytes(bytes -> RootKey.of(bytes.clone())))
                .toList();
        return new ClusterKey(null, null, new KeyRing(copies, copies.get(kept.indexOf(ring.active())), List.of()));
    }

    /** Whether the operator provides every key in the key file. The node then never writes a key to disk. */
    public boolean isProvided() {
        return provided != null;
    }

    /** The key that the operator has appended to the key file, sealed for distribution; empty if none is new. */
    public synchronized Optional<SealedKey> sealNextKey() {
        if (provided != null && !protection.isPlain()) {
            throw new ClusterKeyException("a protected key file cannot get a new key while it is read-only;"
                    + " move it to a writable directory on every node");
        }
        return provided == null ? Optional.empty() : provided.sealNextKey(ring, this);
    }

    /**
     * False if the key file has a next key and this node has no record of which key is active, for example because it
     * lost its disk. Other nodes may be unable to open what it seals until {@link #activate} has been called.
     */
    public boolean isActiveKeyKnown() {
        return activeKnown;
    }

    /** Whether these are the contents of a key file to which a next key was appended. */
    public static boolean hasNextKey(byte[] keyFile) {
        return KeyRingFile.hasNextKey(keyFile);
    }

    /** Whether a key file may have this length. */
    public static boolean isFileLength(long bytes) {
        return KeyRingFile.isLength(bytes);
    }

    /** The keys this node has, oldest first. */
    public List<KeyId> ids() {
        return ring.keys().stream().map(RootKey::id).toList();
    }

    /** The ID of the key that is used for sealing. */
    public KeyId active() {
        return ring.active().id();
    }

    /**
     * Seals a new ring key for distribution to nodes that have the active key.
     *
     * @param key 32 bytes, which the caller must wipe
     */
    public SealedKey seal(byte[] key) {
        KeyId id = KeyId.of(key);
        return new SealedKey(id, sealer(Purpose.RING).seal(key, context(id)));
    }

    /** A key that is sealed for transfer to other nodes. */
    public record SealedKey(KeyId id, Octets sealed) {}

    /**
     * Adds a key to the ring and syncs the file to disk. Does nothing if the ring already has the key.
     *
     * @return false if no key in the ring can open it
     * @throws IOException if the file cannot be written, or is provided and lacks the key; the ring is then unchanged
     */
    public synchronized boolean add(SealedKey key) throws IOException {
        if (ring.find(key.id()).isPresent()) {
            return true;
        }
        if (provided != null) {
            provided.require(key.id());
        }
        Optional<byte[]> opened = sealer(Purpose.RING).open(key.sealed(), context(key.id()));
        if (opened.isEmpty()) {
            return false;
        }
        RootKey added = RootKey.of(opened.get());
        if (!added.id().equals(key.id())) {
            added.close();
            return false;
        }
        change(all -> all.with(added));
        return true;
    }

    /**
     * Makes a key of the ring the active key, and persists the choice. Does nothing if it is already active.
     *
     * @return false if the ring has no such key
     * @throws IOException if the file cannot be written; the ring is then unchanged
     */
    public synchronized boolean activate(KeyId id) throws IOException {
        Optional<RootKey> key = ring.find(id);
        if (key.isPresent() && (ring.active() != key.get() || !activeKnown)) {
            change(all -> all.activating(key.get()));
            activeKnown = true;
        }
        return key.isPresent();
    }

    /**
     * Removes all other keys from the ring and its file. Blobs sealed under them can no longer be opened, but proofs
     * issued to applications under them remain valid. Removed keys are wiped by the next call, even if that call
     * removes nothing.
     *
     * @param ids must include the active key
     * @return whether keys were removed
     * @throws IOException if the file cannot be written; the ring is then unchanged
     */
    public synchronized boolean keepOnly(Collection<KeyId> ids) throws IOException {
        dropped.forEach(RootKey::close);
        dropped = List.of();
        KeyRing before = ring;
        if (ids.containsAll(ids())) {
            return false;
        }
        change(all -> (provided == null ? all : all.withoutUnused(ids)).keeping(ids));
        dropped = before.keys().stream().filter(key -> !ids.contains(key.id())).toList();
        return true;
    }

    /** Applies a change, after merging any keys that another node on this machine has added to the file. */
    private void change(UnaryOperator<KeyRing> next) throws IOException {
        KeyRingFile target = file;
        if (target == null) {
            KeyRing changed = next.apply(ring);
            if (provided != null) {
                provided.save(changed);
            }
            ring = changed;
            return;
        }
        ring = target.locked(() -> {
            KeyRingFile.Contents found = readAgain(target);
            if (found.protection().generation() > protection.generation()) {
                protection = found.protection();
            }
            KeyRing changed = next.apply(ring.withAll(found.ring()));
            target.write(changed, protection, devices);
            return changed;
        });
    }

    /** Someone who can only write the file must not be able to slip in a key, which would then open it. */
    private KeyRingFile.Contents readAgain(KeyRingFile target) throws IOException {
        KeyRingFile.Contents found = target.read(Optional.of(ring));
        if (!protection.isPlain() && found.protection().isPlain()) {
            found.ring().close();
            throw new IOException("cluster key file " + target.path() + " is no longer protected");
        }
        return found;
    }

    /** The protection that this node has found in its file at the start, or has applied since. */
    public KeyProtection protection() {
        return protection;
    }

    /**
     * Rewrites the key file with a protection. Does nothing if the file has it, and its device opens it.
     *
     * @return whether the file was rewritten
     * @throws IOException if the file cannot be written, or the device fails; the file is then unchanged
     */
    public synchronized boolean protect(KeyProtection wanted) throws IOException {
        KeyRingFile target = file;
        if (target == null) {
            if (wanted.isMetBy(protection)) {
                return false;
            }
            throw notWritable();
        }
        boolean isRewritten = target.locked(() -> rewrite(target, wanted));
        protection = wanted;
        return isRewritten;
    }

    /** Checks that {@link #protect} could use a method, without changing anything. */
    public void requireProtectable(ProtectionMethod method) throws IOException {
        if (file == null) {
            throw notWritable();
        }
        if (method.usesDevice()) {
            ProtectedKeyFile.requireUsable(devices.of(method));
        }
    }

    private static IOException notWritable() {
        return new IOException("its cluster key file is read-only, or has a key appended to it;"
                + " set cluster.key-file to a copy in a writable directory");
    }

    private boolean rewrite(KeyRingFile target, KeyProtection wanted) throws IOException {
        KeyRingFile.Contents found = target.read(Optional.of(ring));
        try (KeyRing keys = found.ring()) {
            if (wanted.isMetBy(found.protection()) && (!wanted.method().usesDevice() || deviceOpens(target))) {
                return false;
            }
            // Keys in a plain file that replaced a protected one may be anyone's.
            boolean isTrusted = protection.isPlain() || !found.protection().isPlain();
            target.write(isTrusted ? keys : ring, wanted, devices);
            return true;
        }
    }

    private boolean deviceOpens(KeyRingFile target) {
        try (OpenKeyFile _ = target.readProtected().orElseThrow().openWithDevice(devices)) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * The file key for the {@linkplain ProtectedKeyFile#challenges challenges} of a protected file. It unseals the node
     * that has this file. Empty if the file has no key of this ring.
     */
    public Optional<Secret> answer(List<Octets> challenges) {
        return ProtectedKeyFile.answer(ring, challenges);
    }

    /** The prefix of every blob for this purpose that is sealed under the active key and includes its ID. */
    public byte[] beginning(Purpose purpose) {
        return RootSealer.beginning(purpose.id(), active());
    }

    private static byte[] context(KeyId id) {
        return ("cluster key " + id).getBytes(StandardCharsets.US_ASCII);
    }

    /** The sealer for a purpose. One instance is shared for the life of the process. */
    public Sealer sealer(Purpose purpose) {
        return Objects.requireNonNull(sealers.get(purpose));
    }

    /** HMAC-SHA256 of a message, under a key that is derived from the active key for this purpose. */
    public byte[] authenticate(Purpose purpose, byte[] message) {
        return ring.active().authenticate(purpose, message);
    }

    /**
     * Checks in constant time whether {@code tag} is the result of {@link #authenticate} under any key of the ring. For
     * {@link Purpose#RESUME}, removed keys are accepted too.
     */
    public boolean verify(Purpose purpose, byte[] message, byte[] tag) {
        boolean found = false;
        KeyRing present = ring;
        for (RootKey key : present.keys()) {
            found |= MessageDigest.isEqual(key.authenticate(purpose, message), tag);
        }
        if (purpose == Purpose.RESUME) {
            for (RetiredMacKey former : present.retiredMacKeys()) {
                found |= MessageDigest.isEqual(former.authenticate(message), tag);
            }
        }
        return found;
    }

    /** Wipes the keys and all derived keys. */
    @Override
    public synchronized void close() {
        dropped.forEach(RootKey::close);
        ring.close();
    }

    @Override
    public String toString() {
        return "ClusterKey";
    }
}
