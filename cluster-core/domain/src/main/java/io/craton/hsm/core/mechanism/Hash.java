package io.craton.hsm.core.mechanism;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A hash function (FIPS 180-4, FIPS 202) that mechanisms are named after or take as a parameter. */
public enum Hash {
    SHA_1("SHA-1", 20, BackendOrder.EVERY, KeyType.SHA_1_HMAC),
    SHA_224("SHA-224", 28, BackendOrder.JDK, KeyType.SHA224_HMAC),
    SHA_256("SHA-256", 32, BackendOrder.EVERY, KeyType.SHA256_HMAC),
    SHA_384("SHA-384", 48, BackendOrder.EVERY, KeyType.SHA384_HMAC),
    SHA_512("SHA-512", 64, BackendOrder.EVERY, KeyType.SHA512_HMAC),
    SHA_512_224("SHA-512/224", 28, BackendOrder.JDK, KeyType.SHA512_224_HMAC),
    SHA_512_256("SHA-512/256", 32, BackendOrder.JDK, KeyType.SHA512_256_HMAC),
    SHA3_224("SHA3-224", 28, BackendOrder.JDK, KeyType.SHA3_224_HMAC),
    SHA3_256("SHA3-256", 32, BackendOrder.JDK, KeyType.SHA3_256_HMAC),
    SHA3_384("SHA3-384", 48, BackendOrder.JDK, KeyType.SHA3_384_HMAC),
    SHA3_512("SHA3-512", 64, BackendOrder.JDK, KeyType.SHA3_512_HMAC),
    /** The first 256 bits of output, as used by pre-hash signatures (FIPS 204, section 5.4.1). */
    SHAKE_128("SHAKE128-256", 32, BackendOrder.JDK, null),
    /** The first 512 bits. */
    SHAKE_256("SHAKE256-512", 64, BackendOrder.JDK, null);

    private final String standardName;
    private final int bytes;
    private final List<String> backends;
    private final @Nullable KeyType hmacKey;

    Hash(String standardName, int bytes, List<String> backends, @Nullable KeyType hmacKey) {
        this.standardName = standardName;
        this.bytes = bytes;
        this.backends = backends;
        this.hmacKey = hmacKey;
    }

    /** The name in the standard, which is also the JCA name. */
    public String standardName() {
        return standardName;
    }

    /** The length of a digest. */
    public int bytes() {
        return bytes;
    }

    /** The key type for HMAC with this hash. SHAKE has none. */
    KeyType hmacKey() {
        return Objects.requireNonNull(hmacKey);
    }

    /** The names of the backends that implement the hash, in order of preference. */
    public List<String> backends() {
        return BackendOrder.andLibcrypto(BackendOrder.andApproved(backends));
    }

    /** The names of the backends that implement HMAC with this hash, in order of preference. */
    public List<String> hmacBackends() {
        return BackendOrder.andLibcrypto(BackendOrder.andApproved(standardHmacBackends()));
    }

    /** The backends for the hash outside of approved mode. */
    List<String> standardBackends() {
        return backends;
    }

    /** The backends for HMAC outside of approved mode. */
    List<String> standardHmacBackends() {
        return backends.equals(BackendOrder.EVERY) ? BackendOrder.NATIVE : backends;
    }

    /** The length of an input block. HMAC replaces a longer key by its digest (FIPS 198-1, section 4). */
    public int blockBytes() {
        return switch (this) {
            case SHA_1, SHA_224, SHA_256 -> 64;
            case SHA_384, SHA_512, SHA_512_224, SHA_512_256 -> 128;
            case SHA3_224 -> 144;
            case SHA3_256, SHAKE_256 -> 136;
            case SHA3_384 -> 104;
            case SHA3_512 -> 72;
            case SHAKE_128 -> 168;
        };
    }
}
