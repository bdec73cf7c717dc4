package io.craton.hsm.crypto.seal;

import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.memory.SecretMemory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The 32-byte random key that seals the private objects of a token. Owns its secret. Thread-safe. */
public final class DataKey implements AutoCloseable {
    public static final int BYTES = 32;

    /** Differs from every {@link Purpose} of the cluster key. */
    private static final byte SEAL_PURPOSE = 0x40;

    private static final byte[] TERM_INFO = "craton-hsm search terms v1".getBytes(StandardCharsets.US_ASCII);

    private final Secret bytes;
    private final RootSealer sealer;

    /** Derived on first use. Guarded by this. */
    private @Nullable Secret termKey;

    private DataKey(Secret bytes) {
        this.bytes = bytes;
        this.sealer = new RootSealer(bytes, SEAL_PURPOSE, "token");
    }

    /** @param random fills an array from the module's random generator */
    public static DataKey generate(Consumer<byte[]> random) {
        byte[] key = new byte[BYTES];
        random.accept(key);
        return new DataKey(SecretMemory.ofProcess().take(key));
    }

    /**
     * Takes ownership of a key that was previously sealed or wrapped. Closes it and throws if it has the wrong length.
     */
    public static DataKey of(Secret bytes) {
        if (bytes.length() != BYTES) {
            int length = bytes.length();
            bytes.close();
            throw new IllegalArgumentException("a data key has " + BYTES + " bytes, not " + length);
        }
        return new DataKey(bytes);
    }

    /** One sealer for the life of the key. */
    public Sealer sealer() {
        return sealer;
    }

    /** Hides a search term of a private object: the first 8 bytes of its HMAC-SHA256 under a derived key. */
    public synchronized long blind(long term) {
        if (termKey == null) {
            termKey = SecretMemory.ofProcess()
                    .take(bytes.withBytes(key -> StorageCrypto.hkdf(key, new byte[0], TERM_INFO, BYTES)));
        }
        return ByteBuffer.wrap(StorageCrypto.authenticate(
                        termKey, ByteBuffer.allocate(Long.BYTES).putLong(term).array()))
                .getLong();
    }

    /** The key value, for sealing or wrapping. This object keeps ownership. */
    public Secret bytes() {
        return bytes;
    }

    /** Compares in constant time. */
    public boolean isSameAs(DataKey other) {
        return bytes.withBytes(mine -> other.bytes.withBytes(theirs -> MessageDigest.isEqual(mine, theirs)));
    }

    @Override
    public synchronized void close() {
        if (termKey != null) {
            termKey.close();
        }
        sealer.close();
        bytes.close();
    }

    @Override
    public String toString() {
        return "DataKey";
    }
}
