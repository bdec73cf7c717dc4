package io.craton.hsm.crypto.seal;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.backend.Pbkdf2;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.memory.Secrets;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;
import javax.crypto.Mac;
import javax.crypto.SecretKey;

/**
 * Wraps random secrets under a PIN, using an AES-256-GCM key derived with PBKDF2-HMAC-SHA256. Deliberately costs about
 * 0.5 s of CPU at the default iteration count, so never call it on a thread that others wait for. Thread-safe.
 */
public final class PinWrap {
    public static final int DEFAULT_ITERATIONS = 600_000;

    /** The minimum for wrapping and unwrapping, regardless of the configuration or a stored record. */
    public static final int MIN_ITERATIONS = 100_000;

    /** The maximum, which keeps a stored record from occupying a thread for minutes. */
    public static final int MAX_ITERATIONS = 10_000_000;

    private static final int SALT_BYTES = 32;
    private static final int KEY_BYTES = 32;

    /** Precedes the PIN, because validated modules refuse passwords as short as a PIN. It adds no strength. */
    private static final byte[] LABEL = "craton-hsm pin v1 ".getBytes(StandardCharsets.US_ASCII);

    private static final byte[] BYTE_ORDER_MARK = "\uFEFF".getBytes(StandardCharsets.UTF_8);

    /** Needs no open module. */
    public static final PinWrap DEFAULT = new PinWrap(StorageCrypto::hmac);

    private final Function<SecretKey, Mac> hmac;

    /** @param hmac returns HMAC-SHA256, initialised with the given key; unused if a validated module derives the key */
    public PinWrap(Function<SecretKey, Mac> hmac) {
        this.hmac = hmac;
    }

    /**
     * A wrapped secret.
     *
     * @param salt 32 random bytes; the key is derived from the salt and the PIN
     * @param iterations the PBKDF2 iteration count
     * @param blob nonce (12 bytes), ciphertext and tag
     */
    public record WrappedKey(Octets salt, int iterations, Octets blob) {}

    public WrappedKey wrap(DataKey key, Secret pin, int iterations) {
        return wrapSecret(key.bytes(), pin, iterations);
    }

    /** The data key, or empty if the PIN is wrong or the record was modified. */
    public Optional<DataKey> unwrap(WrappedKey wrapped, Secret pin) {
        return unwrapSecret(wrapped, pin).filter(PinWrap::isDataKey).map(DataKey::of);
    }

    private static boolean isDataKey(Secret secret) {
        boolean fits = secret.length() == DataKey.BYTES;
        if (!fits) {
            secret.close();
        }
        return fits;
    }

    /** As {@link #wrap} for any random secret. */
    public WrappedKey wrapSecret(Secret secret, Secret pin, int iterations) {
        if (!isAllowed(iterations)) {
            throw new IllegalArgumentException("PBKDF2 iterations must be from " + MIN_ITERATIONS + " to "
                    + MAX_ITERATIONS + ", not " + iterations);
        }
        return seal(secret, pin, iterations);
    }

    /** Does not check the iteration count. */
    WrappedKey seal(Secret secret, Secret pin, int iterations) {
        Octets salt = Octets.wrap(StorageCrypto.random(SALT_BYTES));
        SealKey key = key(salt, iterations, pin);
        try {
            byte[] nonce = new byte[RootSealer.NONCE_BYTES];
            byte[] blob = secret.withBytes(bytes -> key.seal(nonce, bytes, context(salt, iterations)));
            return new WrappedKey(salt, iterations, Octets.wrap(blob));
        } finally {
            key.destroy();
        }
    }

    /**
     * As {@link #unwrap} for any secret. A PIN also opens what was wrapped under a byte order mark and that PIN: version
     * 1.0.0 took the mark of a file as part of the PIN, and nothing in a record shows that. Both are tried here, so
     * that callers count one attempt. A wrong PIN therefore costs two derivations.
     */
    public Optional<Secret> unwrapSecret(WrappedKey wrapped, Secret pin) {
        if (!isAllowed(wrapped.iterations())
                || wrapped.salt().length() != SALT_BYTES
                || wrapped.blob().length() < RootSealer.NONCE_BYTES + 16) {
            return Optional.empty();
        }
        return open(wrapped, pin).or(() -> {
            try (Secret marked = SecretMemory.ofProcess().take(prefixed(BYTE_ORDER_MARK, pin))) {
                return open(wrapped, marked);
            }
        });
    }

    /** The caller wipes the result. */
    private static byte[] prefixed(byte[] prefix, Secret pin) {
        return pin.withBytes(bytes -> ByteBuffer.allocate(prefix.length + bytes.length)
                .put(prefix)
                .put(bytes)
                .array());
    }

    /** Does not check the iteration count. */
    Optional<Secret> open(WrappedKey wrapped, Secret pin) {
        SealKey key = key(wrapped.salt(), wrapped.iterations(), pin);
        try {
            byte[] context = context(wrapped.salt(), wrapped.iterations());
            return key.open(wrapped.blob().toByteArray(), RootSealer.NONCE_BYTES, context)
                    .map(SecretMemory.ofProcess()::take);
        } finally {
            key.destroy();
        }
    }

    private static boolean isAllowed(int iterations) {
        return iterations >= MIN_ITERATIONS && iterations <= MAX_ITERATIONS;
    }

    private SealKey key(Octets salt, int iterations, Secret pin) {
        byte[] password = prefixed(LABEL, pin);
        try {
            return SealKey.of(
                    StorageCrypto.isValidated()
                            ? StorageCrypto.pbkdf2(password, salt.toByteArray(), iterations, KEY_BYTES)
                            : Pbkdf2.derive(
                                            hmac.apply(StorageCrypto.hmacKey(password)),
                                            salt.toByteArray(),
                                            iterations,
                                            KEY_BYTES,
                                            Pbkdf2.TO_THE_END)
                                    .orElseThrow());
        } finally {
            Secrets.wipe(password);
        }
    }

    private static byte[] context(Octets salt, int iterations) {
        ByteBuffer context = ByteBuffer.allocate(SALT_BYTES + Integer.BYTES);
        return context.put(salt.toByteArray()).putInt(iterations).array();
    }
}
