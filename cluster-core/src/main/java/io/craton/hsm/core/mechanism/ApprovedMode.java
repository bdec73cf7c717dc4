package io.craton.hsm.core.mechanism;

import io.craton.hsm.core.mechanism.MechanismParameters.Oaep;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rules of approved mode. It serves fewer mechanisms than FIPS 140-3 approves: only algorithms that have an {@link
 * ApprovedUse}.
 */
final class ApprovedMode {
    private static final Set<Integer> RSA_BITS = Set.of(2048, 3072, 4096);

    /** P-256 and P-384. */
    private static final Set<Integer> EC_BITS = Set.of(256, 384);

    private static final KeySizes EC_SIZES = KeySizes.bits(256, 384);

    /** SP 800-131A, section 10: 112 bits. */
    private static final int MIN_SECRET_BYTES = 14;

    private ApprovedMode() {}

    /** Why the operation is refused, or null if it is served. */
    static @Nullable Blocked blocks(Mechanism mechanism, Operation operation) {
        if (mechanism.algorithm() != Algorithm.DIGEST && isOfSha1(mechanism)) {
            return Blocked.SHA_1;
        }
        if (operation != Operation.VERIFY
                && mechanism.keyType().filter(KeyType::isStateful).isPresent()) {
            return Blocked.STATEFUL_SIGNING;
        }
        return switch (mechanism.algorithm().approvedUse().orElse(null)) {
            case null -> mechanism.algorithm() == Algorithm.RSA_RAW ? blocksRaw(operation) : Blocked.ALGORITHM;
            case HASH, MAC, SIGNATURE_VERIFICATION, KEY_WRAPPING, HYBRID_KEY_TRANSPORT, KEY_PAIR_GENERATION -> null;
            case KEY_GENERATION ->
                isFor(mechanism, KeyType.HKDF) || isFor(mechanism, KeyType.CHACHA20) ? Blocked.ALGORITHM : null;
            case ENCRYPTION, AUTHENTICATED_ENCRYPTION -> isTransport(operation) ? Blocked.KEY_TRANSPORT : null;
            case KEY_ENCAPSULATION -> isTransport(operation) ? null : Blocked.KEY_TRANSPORT;
            case SIGNATURE -> mechanism.hash().isPresent() ? null : blocksRaw(operation);
        };
    }

    private static boolean isOfSha1(Mechanism mechanism) {
        return mechanism.hash().filter(Hash.SHA_1::equals).isPresent() || isFor(mechanism, KeyType.SHA_1_HMAC);
    }

    private static boolean isFor(Mechanism mechanism, KeyType keyType) {
        return mechanism.keyType().filter(keyType::equals).isPresent();
    }

    private static boolean isTransport(Operation operation) {
        return switch (operation) {
            case WRAP, UNWRAP, ENCAPSULATE, DECAPSULATE -> true;
            default -> false;
        };
    }

    private static Blocked blocksRaw(Operation operation) {
        return switch (operation) {
            case SIGN, VERIFY, SIGN_RECOVER, VERIFY_RECOVER -> Blocked.HASHED_OUTSIDE;
            default -> Blocked.KEY_TRANSPORT;
        };
    }

    static boolean serves(Mechanism mechanism) {
        return mechanism.operations().stream().anyMatch(operation -> blocks(mechanism, operation) == null);
    }

    static KeySizes keySizes(Mechanism mechanism) {
        KeySizes sizes = mechanism.keySizes();
        return switch (mechanism.keyType().orElse(null)) {
            case null -> sizes;
            case RSA -> KeySizes.RSA;
            case EC -> EC_SIZES;
            case AES, HSS -> sizes;
            default -> new KeySizes(MIN_SECRET_BYTES, sizes.max(), sizes.unit());
        };
    }

    /** Whether a key of this size, in the unit of the mechanism, is allowed. */
    static boolean allows(Mechanism mechanism, int size) {
        return switch (mechanism.keyType().orElse(null)) {
            case null -> true;
            case RSA -> RSA_BITS.contains(size);
            case EC -> EC_BITS.contains(size);
            default -> keySizes(mechanism).allows(size);
        };
    }

    /** Whether approved mode accepts parameters that are valid for the mechanism. */
    static boolean takes(Mechanism mechanism, MechanismParameters parameters) {
        return switch (parameters) {
            // FIPS 186-5, section 5.4: the mask uses the same hash, and the salt is no longer than the digest.
            case MechanismParameters.Pss(Hash hash, Hash mask, int saltBytes) ->
                hash == mask && saltBytes <= hash.bytes();
            // SP 800-38F fixes the integrity check value, and a validated module ignores any other.
            case MechanismParameters.Iv _ ->
                mechanism.algorithm() != Algorithm.AES_KW && mechanism.algorithm() != Algorithm.AES_KWP;
            case Oaep oaep -> isWithoutSha1(oaep);
            case MechanismParameters.RsaAes(int _, Oaep oaep) -> isWithoutSha1(oaep);
            default -> true;
        };
    }

    private static boolean isWithoutSha1(Oaep oaep) {
        return oaep.hash() != Hash.SHA_1 && oaep.mask() != Hash.SHA_1;
    }
}
