package io.craton.hsm.crypto.seal;

import io.craton.hsm.core.FifoCache;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.secret.Secret;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Seals with AES-256-GCM under keys derived from one root key. A blob is version (1) | purpose (1) | salt (16) | nonce
 * (12) | ciphertext | tag (16). Blobs under a cluster key are marked: they have version 2, and the root key ID
 * (8) follows the purpose. The header and the caller's
 * context are authenticated.
 *
 * <p>The key is derived with HKDF-SHA256 from the root key, the salt and the purpose. Each sealer has a random salt and
 * uses a counter as the nonce (SP 800-38D, section 8.2.1), so no nonce repeats under a key, even across restarts, and
 * no state needs to be persisted. A validated module generates random nonces instead (section 8.2.2). Thread-safe; takes
 * a lock only to change the salt.
 */
final class RootSealer implements Sealer, AutoCloseable {
    static final int NONCE_BYTES = 12;

    private static final byte UNMARKED = 1;
    private static final byte MARKED = 2;
    private static final int ID_OFFSET = 2;
    private static final int SALT_BYTES = 16;
    private static final int TAG_BYTES = 16;

    /** The size difference between an unmarked blob and its plaintext. */
    static final int OVERHEAD_BYTES = ID_OFFSET + SALT_BYTES + NONCE_BYTES + TAG_BYTES;

    /** The most blobs per key (SP 800-38D, section 8.3). After that, a new salt gives a new key. */
    private static final long MAX_SEALS_PER_KEY = 1L << 32;

    /**
     * The size of the key cache for blobs from other sealers. Every node restart adds a salt. An evicted key takes
     * microseconds to derive again.
     */
    static final int MAX_FOREIGN_KEYS = 256;

    private final Secret root;
    private final byte purpose;
    private final byte[] info;
    private final @Nullable KeyId id;
    private final long maxSealsPerKey;
    private final FifoCache<Octets, SealKey> foreign = new FifoCache<>(MAX_FOREIGN_KEYS);
    private volatile CurrentKey currentKey;
    private volatile boolean closed;

    /** The current sealing key and the number of blobs that it has sealed. */
    private record CurrentKey(Octets salt, SealKey key, AtomicLong seals) {}

    /** The caller keeps ownership of {@code root}. */
    RootSealer(Secret root, byte purpose, String use) {
        this(root, purpose, use, null, MAX_SEALS_PER_KEY);
    }

    /** @param id the ID of the root key, for marked blobs */
    RootSealer(Secret root, byte purpose, String use, KeyId id) {
        this(root, purpose, use, id, MAX_SEALS_PER_KEY);
    }

    RootSealer(Secret root, byte purpose, String use, @Nullable KeyId id, long maxSealsPerKey) {
        this.root = root;
        this.id = id;
        this.purpose = purpose;
        this.info = ("craton-hsm seal v1 " + use + " " + purpose).getBytes(StandardCharsets.US_ASCII);
        this.maxSealsPerKey = maxSealsPerKey;
        this.currentKey = newKey();
    }

    private CurrentKey newKey() {
        Octets salt = Octets.wrap(StorageCrypto.random(SALT_BYTES));
        return new CurrentKey(salt, derive(salt), new AtomicLong());
    }

    private SealKey derive(Octets salt) {
        return SealKey.of(root.withBytes(bytes -> StorageCrypto.hkdf(bytes, salt.toByteArray(), info, 32)));
    }

    @Override
    public Octets seal(byte[] plain, byte[] context) {
        requireOpen();
        byte[] beginning = id == null ? new byte[] {UNMARKED, purpose} : beginning(purpose, id);
        return seal(Arrays.copyOf(beginning, beginning.length + SALT_BYTES + NONCE_BYTES), plain, context);
    }

    /** The bytes before the salt in a marked blob. */
    static byte[] beginning(byte purpose, KeyId root) {
        byte[] beginning = new byte[ID_OFFSET + KeyId.BYTES];
        beginning[0] = MARKED;
        beginning[1] = purpose;
        root.value().copyTo(beginning, ID_OFFSET);
        return beginning;
    }

    private Octets seal(byte[] header, byte[] plain, byte[] context) {
        int nonceOffset = header.length - NONCE_BYTES;
        SealKey key = nextNonce(header, nonceOffset);
        return Octets.wrap(key.seal(header, plain, context));
    }

    /** Writes the current salt and its next nonce into the header, and returns the key for that salt. */
    private SealKey nextNonce(byte[] header, int nonceOffset) {
        while (true) {
            CurrentKey current = currentKey;
            long sequence = current.seals.getAndIncrement();
            if (sequence < maxSealsPerKey) {
                current.salt.copyTo(header, nonceOffset - SALT_BYTES);
                ByteBuffer.wrap(header).putLong(nonceOffset + NONCE_BYTES - Long.BYTES, sequence);
                return current.key;
            }
            replace(current);
        }
    }

    private synchronized void replace(CurrentKey spent) {
        if (currentKey == spent) {
            currentKey = newKey();
        }
    }

    /** Whether the length and the purpose byte match a blob for this purpose. */
    static boolean isOf(byte purpose, Octets blob) {
        return blob.length() >= OVERHEAD_BYTES && blob.at(1) == purpose;
    }

    /** The root key ID in a blob, or empty if the blob is unmarked. */
    static Optional<KeyId> keyOf(Octets blob) {
        if (blob.length() < OVERHEAD_BYTES + KeyId.BYTES || blob.at(0) != MARKED) {
            return Optional.empty();
        }
        byte[] id = new byte[KeyId.BYTES];
        for (int i = 0; i < id.length; i++) {
            id[i] = blob.at(ID_OFFSET + i);
        }
        return Optional.of(new KeyId(Octets.wrap(id)));
    }

    @Override
    public Optional<byte[]> open(Octets blob, byte[] context) {
        requireOpen();
        if (!isOf(purpose, blob)) {
            return Optional.empty();
        }
        Optional<KeyId> named = keyOf(blob);
        if (named.isEmpty() && blob.at(0) != UNMARKED
                || named.isPresent() && !named.get().equals(id)) {
            return Optional.empty();
        }
        byte[] bytes = blob.toByteArray();
        int saltOffset = named.isPresent() ? ID_OFFSET + KeyId.BYTES : ID_OFFSET;
        int nonceOffset = saltOffset + SALT_BYTES;
        return key(Octets.copyOf(bytes, saltOffset, SALT_BYTES)).open(bytes, nonceOffset + NONCE_BYTES, context);
    }

    @Override
    public boolean isFormer(Octets blob) {
        return false;
    }

    private SealKey key(Octets salt) {
        CurrentKey current = currentKey;
        if (current.salt.equals(salt)) {
            return current.key;
        }
        SealKey key = foreign.get(salt);
        if (key == null) {
            key = derive(salt);
            foreign.put(salt, key);
        }
        return key;
    }

    int foreignKeys() {
        return foreign.values().size();
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the sealer is closed");
        }
    }

    /** Wipes the derived keys. The owner of the root key closes it separately. */
    @Override
    public void close() {
        closed = true;
        currentKey.key.destroy();
        foreign.values().forEach(SealKey::destroy);
        foreign.clear();
    }

    @Override
    public String toString() {
        return "Sealer[purpose " + purpose + "]";
    }
}
