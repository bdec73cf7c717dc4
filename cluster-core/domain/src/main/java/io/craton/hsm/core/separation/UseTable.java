package io.craton.hsm.core.separation;

import static io.craton.hsm.core.mechanism.Operation.DECAPSULATE;
import static io.craton.hsm.core.mechanism.Operation.DECRYPT;
import static io.craton.hsm.core.mechanism.Operation.DERIVE;
import static io.craton.hsm.core.mechanism.Operation.DIGEST;
import static io.craton.hsm.core.mechanism.Operation.ENCAPSULATE;
import static io.craton.hsm.core.mechanism.Operation.ENCRYPT;
import static io.craton.hsm.core.mechanism.Operation.SIGN;
import static io.craton.hsm.core.mechanism.Operation.SIGN_RECOVER;
import static io.craton.hsm.core.mechanism.Operation.UNWRAP;
import static io.craton.hsm.core.mechanism.Operation.VERIFY;
import static io.craton.hsm.core.mechanism.Operation.VERIFY_RECOVER;
import static io.craton.hsm.core.mechanism.Operation.WRAP;
import static io.craton.hsm.core.separation.UseEffects.NONE;
import static io.craton.hsm.core.separation.UseShape.EXTRACTING;
import static io.craton.hsm.core.separation.UseShape.HMAC_KEY;
import static io.craton.hsm.core.separation.UseShape.LONG_INPUT;
import static io.craton.hsm.core.separation.UseShape.SHORT_TAG;
import static io.craton.hsm.core.separation.UseShape.TOKEN_IV;
import static io.craton.hsm.core.separation.UseShape.USUAL;
import static io.craton.hsm.core.separation.UseShape.WITH_CMAC;

import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.Attributes;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lists every permitted use of a key, by algorithm, operation and {@link UseShape}, with the other operations that it
 * amounts to. A use without a row is refused. Rights, usage limits, states and forbidden operations all follow from
 * the rows, so that none is a way around another (docs/concepts/access.md).
 *
 * <p>Computing a MAC also checks one. No row says so, because the right to sign would then be useless by itself.
 */
public final class UseTable {
    private static final Set<Algorithm> KEY_WRAPS = Set.of(Algorithm.AES_KW, Algorithm.AES_KWP, Algorithm.AES_KW_PKCS7);
    private static final Set<Algorithm> OAEP = Set.of(Algorithm.RSA_OAEP, Algorithm.RSA_AES_KW);
    private static final Set<Algorithm> GCM = Set.of(Algorithm.AES_GCM, Algorithm.AES_GMAC);
    private static final Set<Algorithm> CCM = Set.of(Algorithm.AES_CCM);

    private static final Set<Algorithm> ON_RSA =
            Set.of(Algorithm.RSA_RAW, Algorithm.RSA_PKCS1, Algorithm.RSA_PSS, Algorithm.RSA_OAEP, Algorithm.RSA_AES_KW);

    private static final Set<Algorithm> ON_HMAC =
            Set.of(Algorithm.HMAC, Algorithm.HKDF, Algorithm.COUNTER_KDF, Algorithm.TLS_PRF);

    private static final Set<Algorithm> ON_AES = Set.of(
            Algorithm.AES_ECB,
            Algorithm.AES_CBC,
            Algorithm.AES_CBC_PAD,
            Algorithm.AES_CTS,
            Algorithm.AES_CTR,
            Algorithm.AES_GCM,
            Algorithm.AES_CCM,
            Algorithm.AES_KW,
            Algorithm.AES_KWP,
            Algorithm.AES_KW_PKCS7,
            Algorithm.AES_CMAC,
            Algorithm.AES_GMAC,
            Algorithm.AES_ECB_DATA,
            Algorithm.AES_CBC_DATA,
            Algorithm.COUNTER_KDF);

    /**
     * A MAC is the AES of a block that a secret mask hides. The mask follows from the encryption of a zero block, and
     * for GMAC from two MACs with one IV. With it, the caller computes every other mode that the key has.
     */
    private static final UseEffects MASKED_AES = NONE.imitates(ON_AES, ENCRYPT, DECRYPT, SIGN, WRAP, UNWRAP, DERIVE);

    /** The caller learns the AES of blocks of its choice, which are the key stream of any message in GCM, CCM or CTR. */
    private static final UseEffects AES = MASKED_AES.always(ENCRYPT, DECRYPT);

    /** The caller inverts AES on blocks of its choice. Working backwards gives a CBC ciphertext for any text. */
    private static final UseEffects INVERSE_AES =
            NONE.always(DECRYPT).imitates(ON_AES, UNWRAP).partly(ENCRYPT).partlyImitates(ON_AES, SIGN, WRAP);

    /** The caller applies the private key to numbers of its choice. */
    private static final UseEffects RSA = NONE.always(SIGN, DECRYPT).imitates(ON_RSA, UNWRAP, DECAPSULATE);

    /** The refusals do the same in many steps (Bleichenbacher, Crypto 1998). */
    private static final UseEffects RSA_PADDING_ORACLE =
            NONE.always(DECRYPT).imitates(ON_RSA, SIGN, UNWRAP, DECAPSULATE);

    /** The caller computes HMACs of data of its choice, which are also the output of these derivations. */
    private static final UseEffects HMAC = NONE.imitates(ON_HMAC, SIGN, DERIVE);

    /** The result contains the key, and has the usages that the caller chooses. */
    private static final UseEffects EVERYTHING = NONE.always(ENCRYPT, DECRYPT, SIGN, VERIFY, WRAP, UNWRAP, DERIVE);

    private static final Map<Algorithm, Rows> TABLE = new EnumMap<>(Algorithm.class);

    static {
        for (Algorithm algorithm : Algorithm.values()) {
            TABLE.put(algorithm, rowsOf(algorithm, new Rows()));
        }
    }

    private UseTable() {}

    /** There is no default case, so a new algorithm does not compile until it has rows. */
    private static Rows rowsOf(Algorithm algorithm, Rows rows) {
        return switch (algorithm) {
            case AES_ECB, AES_CTS -> rows.add(AES, ENCRYPT).add(INVERSE_AES, DECRYPT);
            // The refusals of unwrapping are a padding oracle (Vaudenay, Eurocrypt 2002).
            case AES_CBC, AES_CBC_PAD ->
                rows.add(AES, ENCRYPT).add(AES.always(UNWRAP), WRAP).add(INVERSE_AES, DECRYPT, UNWRAP);
            case AES_CTR -> rows.add(AES, ENCRYPT, DECRYPT);
            // The tag of an empty message is a GMAC.
            case AES_GCM ->
                rows.add(TOKEN_IV, NONE.imitates(GCM, WRAP, SIGN), ENCRYPT)
                        .add(AES, ENCRYPT)
                        .add(AES.always(UNWRAP), WRAP)
                        .add(opens(GCM).imitates(GCM, VERIFY), DECRYPT, UNWRAP);
            case AES_CCM ->
                rows.add(AES, ENCRYPT)
                        .add(AES.always(UNWRAP), WRAP)
                        .add(opens(CCM), DECRYPT, UNWRAP)
                        .add(SHORT_TAG, opens(CCM).partlyImitates(CCM, ENCRYPT, WRAP), DECRYPT, UNWRAP);
            // Without an IV, an encryption confirms a guess of another caller's plaintext.
            case AES_KW, AES_KWP, AES_KW_PKCS7 ->
                rows.add(NONE.imitates(KEY_WRAPS, WRAP).partly(DECRYPT), ENCRYPT)
                        .add(NONE.imitates(KEY_WRAPS, ENCRYPT).partlyImitates(KEY_WRAPS, DECRYPT), WRAP)
                        .add(opens(KEY_WRAPS), DECRYPT, UNWRAP);
            case CHACHA20_POLY1305 ->
                rows.add(TOKEN_IV, NONE, ENCRYPT)
                        .add(NONE.always(DECRYPT), ENCRYPT)
                        .add(NONE, DECRYPT);
            // Verifying ever longer prefixes of a MAC finds the whole MAC, one byte at a time.
            case AES_CMAC ->
                rows.add(MASKED_AES, SIGN).add(NONE, VERIFY).add(SHORT_TAG, MASKED_AES.always(SIGN), VERIFY);
            case AES_GMAC -> rows.add(MASKED_AES, SIGN).add(NONE, VERIFY);
            case HMAC ->
                rows.add(HMAC, SIGN)
                        .add(NONE, VERIFY)
                        .add(SHORT_TAG, HMAC.always(SIGN), VERIFY)
                        .add(HMAC_KEY, NONE, SIGN, VERIFY);
            case TLS_PRF -> rows.add(HMAC, SIGN, DERIVE).add(NONE, VERIFY).add(SHORT_TAG, HMAC.always(SIGN), VERIFY);
            case HKDF -> rows.add(HMAC, DERIVE).add(EXTRACTING, NONE, DERIVE);
            case COUNTER_KDF -> rows.add(HMAC, DERIVE).add(WITH_CMAC, MASKED_AES, DERIVE);
            case AES_ECB_DATA, AES_CBC_DATA -> rows.add(AES, DERIVE);
            case CONCATENATED_KEY, XORED_KEY, EXTRACTED_KEY -> rows.add(EVERYTHING, DERIVE);
            // The key rules refuse the hashes that HMAC would accept in place of the key.
            case HASHED_KEY, SHAKE_128_KEY, SHAKE_256_KEY -> rows.add(NONE, DERIVE);
            case DIGEST -> rows.add(NONE, DIGEST);
            // Anyone can do what a public key does.
            case RSA_RAW -> rows.add(RSA, SIGN, SIGN_RECOVER, DECRYPT).add(NONE, ENCRYPT, VERIFY, VERIFY_RECOVER);
            // Two signatures of long inputs decrypt any ciphertext (Girault and Misarsky, Eurocrypt 1997).
            case RSA_PKCS1 ->
                rows.add(NONE, SIGN, SIGN_RECOVER, ENCRYPT, WRAP, VERIFY, VERIFY_RECOVER)
                        .add(LONG_INPUT, RSA, SIGN, SIGN_RECOVER)
                        .add(RSA_PADDING_ORACLE, DECRYPT, UNWRAP);
            case RSA_OAEP ->
                rows.add(NONE, ENCRYPT, WRAP, ENCAPSULATE)
                        .add(opens(OAEP).imitates(OAEP, DECAPSULATE), DECRYPT, UNWRAP, DECAPSULATE);
            case RSA_AES_KW -> rows.add(NONE, WRAP, UNWRAP);
            case ECDH ->
                rows.add(NONE.imitates(Set.of(algorithm), DECAPSULATE), DERIVE)
                        .add(NONE.always(DERIVE), DECAPSULATE)
                        .add(NONE, ENCAPSULATE);
            case RSA_PSS, ECDSA, EDDSA, ML_DSA, SLH_DSA, HSS, XMSS -> rows.add(NONE, SIGN, VERIFY);
            case ML_KEM, XWING -> rows.add(NONE, ENCAPSULATE, DECAPSULATE);
            // These use no key.
            case SECRET_KEY, PBKDF2, RSA_KEY_PAIR, EC_KEY_PAIR, OCTET_KEY_PAIR, STATEFUL_KEY_PAIR -> rows;
        };
    }

    /** A ciphertext does not show whether it holds data or a key. */
    private static UseEffects opens(Set<Algorithm> algorithms) {
        return NONE.imitates(algorithms, DECRYPT, UNWRAP);
    }

    /** Whether the use has a row. */
    public static boolean lists(
            Attributes key, Operation operation, Mechanism mechanism, MechanismParameters parameters) {
        return row(key, operation, mechanism, parameters, 0) != null;
    }

    /**
     * What a use amounts to. The key rules refuse a use without a row, with a more exact fault than a missing right.
     *
     * @param inputBytes 0 unless the operation has its whole input
     */
    public static UseEffects effects(
            Attributes key, Operation operation, Mechanism mechanism, MechanismParameters parameters, int inputBytes) {
        UseEffects row = row(key, operation, mechanism, parameters, inputBytes);
        if (row != null) {
            return row;
        }
        return lists(key, operation, mechanism, parameters) ? EVERYTHING : NONE;
    }

    private static @Nullable UseEffects row(
            Attributes key, Operation operation, Mechanism mechanism, MechanismParameters parameters, int inputBytes) {
        Rows rows = TABLE.get(mechanism.algorithm());
        Map<UseShape, UseEffects> shapes = rows == null ? null : rows.byOperation.get(operation);
        return shapes == null ? null : shapes.get(UseShape.of(key, operation, mechanism, parameters, inputBytes));
    }

    /** The rows of one algorithm. They do not change after the table is built. */
    private static final class Rows {
        private final Map<Operation, Map<UseShape, UseEffects>> byOperation = new EnumMap<>(Operation.class);

        Rows add(UseEffects effects, Operation... operations) {
            return add(USUAL, effects, operations);
        }

        Rows add(UseShape shape, UseEffects effects, Operation... operations) {
            for (Operation operation : operations) {
                byOperation
                        .computeIfAbsent(operation, _ -> new EnumMap<>(UseShape.class))
                        .put(shape, effects.besides(operation == SIGN_RECOVER ? SIGN : operation));
            }
            return this;
        }
    }
}
