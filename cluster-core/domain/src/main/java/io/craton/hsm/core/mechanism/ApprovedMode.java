package io.craton.hsm.core.mechanism;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.MechanismParameters.Oaep;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rules of approved mode. It serves fewer mechanisms than FIPS 140-3 approves: only algorithms that have an {@link
 * ApprovedUse}.
 */
final class ApprovedMode {
    private static final Set<Integer> RSA_BITS = Set.of(2048, 3072, 4096);

    static final Set<NamedCurve> CURVES = Set.of(NamedCurve.P_256, NamedCurve.P_384);

    private static final KeySizes RSA_SIZES = KeySizes.bits(2048, 4096);
    private static final KeySizes EC_SIZES = KeySizes.bits(256, 384);

    /** SP 800-131A, section 10: 112 bits. */
    static final int MIN_SECRET_BYTES = 14;

    /** SP 800-107, section 5.3.3. */
    private static final int MIN_HMAC_BYTES = 4;

    /** SP 800-38B, appendix A.2. */
    private static final int MIN_CMAC_BYTES = 8;

    /** SP 800-132, sections 5.1 and 5.2. */
    private static final int MIN_SALT_BYTES = 16;

    private static final int MIN_ITERATIONS = 1000;

    /** Iterations times blocks of output. A validated module cannot be interrupted when the caller gives up. */
    private static final int MAX_PBKDF2_STEPS = 2_000_000;

    /** BC-FJA takes about twenty times as long for a step with SHA-3. */
    private static final int MAX_PBKDF2_STEPS_WITH_SHA3 = MAX_PBKDF2_STEPS / 20;

    private static final Set<Hash> SHA_3 = Set.of(Hash.SHA3_224, Hash.SHA3_256, Hash.SHA3_384, Hash.SHA3_512);

    private ApprovedMode() {}

    /** Why the operation is refused, or null if it is served. */
    static @Nullable ModeRestriction blocks(Mechanism mechanism, Operation operation, boolean prehashed) {
        if (mechanism.algorithm() != Algorithm.DIGEST && isOfSha1(mechanism)) {
            return ModeRestriction.SHA_1;
        }
        if (operation != Operation.VERIFY
                && mechanism.keyType().filter(KeyType::isStateful).isPresent()) {
            return ModeRestriction.STATEFUL_SIGNING;
        }
        return switch (mechanism.algorithm().approvedUse().orElse(null)) {
            case null -> ModeRestriction.ALGORITHM;
            case HASH,
                    MAC,
                    SIGNATURE_VERIFICATION,
                    KEY_WRAPPING,
                    KEY_ENCAPSULATION,
                    HYBRID_KEY_TRANSPORT,
                    KEY_AGREEMENT,
                    KEY_DERIVATION,
                    PASSWORD_DERIVATION,
                    KEY_PAIR_GENERATION -> null;
            case KEY_GENERATION -> isFor(mechanism, KeyType.CHACHA20) ? ModeRestriction.ALGORITHM : null;
            case ENCRYPTION, AUTHENTICATED_ENCRYPTION ->
                operation == Operation.WRAP || operation == Operation.UNWRAP ? ModeRestriction.KEY_TRANSPORT : null;
            case SIGNATURE ->
                switch (operation) {
                    case SIGN, VERIFY ->
                        prehashed || mechanism.hash().isPresent() ? null : ModeRestriction.HASHED_OUTSIDE;
                    case SIGN_RECOVER, VERIFY_RECOVER -> ModeRestriction.ALGORITHM;
                    default -> ModeRestriction.KEY_TRANSPORT;
                };
        };
    }

    private static boolean isOfSha1(Mechanism mechanism) {
        return mechanism.hash().filter(Hash.SHA_1::equals).isPresent() || isFor(mechanism, KeyType.SHA_1_HMAC);
    }

    private static boolean isFor(Mechanism mechanism, KeyType keyType) {
        return mechanism.keyType().filter(keyType::equals).isPresent();
    }

    /** Whether any setting serves the mechanism. */
    static boolean serves(Mechanism mechanism) {
        return mechanism.operations().stream().anyMatch(operation -> blocks(mechanism, operation, true) == null);
    }

    static KeySizes keySizes(Mechanism mechanism) {
        KeySizes sizes = mechanism.keySizes();
        return switch (mechanism.keyType().orElse(null)) {
            case null -> sizes;
            case RSA -> RSA_SIZES;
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

            default -> keySizes(mechanism).allows(size);
        };
    }

    /** Whether approved mode accepts parameters that are valid for the mechanism. */
    static boolean takes(Mechanism mechanism, MechanismParameters parameters) {
        return switch (parameters) {
            // FIPS 186-5, section 5.4: the mask uses the same hash, and the salt is no longer than the digest.
            case MechanismParameters.Pss(Hash hash, Hash mask, int saltBytes) ->
                hash != Hash.SHA_1 && hash == mask && saltBytes <= hash.bytes();
            // SP 800-38F fixes the integrity check value, and a validated module ignores any other.
            case MechanismParameters.Iv _ ->
                mechanism.algorithm() != Algorithm.AES_KW && mechanism.algorithm() != Algorithm.AES_KWP;
            case Oaep oaep -> isWithoutSha1(oaep);
            case MechanismParameters.RsaAes(int _, Oaep oaep) -> isWithoutSha1(oaep);
            case MechanismParameters.Ecdh ecdh -> ecdh.kdf() != Hash.SHA_1;
            case MechanismParameters.Hkdf hkdf -> hkdf.hash() != Hash.SHA_1;
            case MechanismParameters.CounterKdf kdf -> kdf.hash() != Hash.SHA_1;
            case MechanismParameters.Password(Hash hash, Octets salt, int iterations) ->
                hash != Hash.SHA_1 && salt.length() >= MIN_SALT_BYTES && iterations >= MIN_ITERATIONS;
            default -> true;
        };
    }

    private static boolean isWithoutSha1(Oaep oaep) {
        return oaep.hash() != Hash.SHA_1 && oaep.mask() != Hash.SHA_1;
    }

    static boolean isFastEnough(MechanismParameters.Password parameters, int keyBytes) {
        long blocks = Math.ceilDiv(keyBytes, parameters.hash().bytes());
        int maxSteps = SHA_3.contains(parameters.hash()) ? MAX_PBKDF2_STEPS_WITH_SHA3 : MAX_PBKDF2_STEPS;
        return blocks * parameters.iterations() <= maxSteps;
    }

    /** The indicator of a served operation, as far as it depends on the parameters. */
    static ServiceIndicator indicator(Mechanism mechanism, Operation operation, MechanismParameters parameters) {
        if (parameters instanceof MechanismParameters.Derived derived) {
            return indicator(mechanism, operation, derived.inner());
        }
        if ((mechanism == Mechanism.AES_GCM && operation == Operation.ENCRYPT)
                || (mechanism == Mechanism.AES_GMAC && operation == Operation.SIGN)) {
            return parameters instanceof MechanismParameters.GcmNewIv
                    ? ServiceIndicator.APPROVED
                    : ServiceIndicator.EXTERNAL_IV;
        }
        boolean approved = switch (parameters) {
            // SP 800-56A, section 5.8: a shared secret must not be used as a key.
            case MechanismParameters.Ecdh ecdh -> ecdh.kdf() != null;
            case MechanismParameters.Hkdf hkdf -> hkdf.extracts() && hkdf.expands();
            case MechanismParameters.MacLength(int bytes) ->
                bytes >= (mechanism.algorithm() == Algorithm.HMAC ? MIN_HMAC_BYTES : MIN_CMAC_BYTES);
            default -> true;
        };
        return approved ? ServiceIndicator.APPROVED : ServiceIndicator.PARAMETERS;
    }
}
