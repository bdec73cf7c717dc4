package io.craton.hsm.kmip.crypto;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.keys.explicit.CipherChoice;
import io.craton.hsm.keys.explicit.Padding;
import io.craton.hsm.keys.use.MechanismChoice;
import io.craton.hsm.kmip.material.KeyAlgorithms;
import io.craton.hsm.kmip.object.KmipObject;
import io.craton.hsm.kmip.ttlv.Enumerated;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.BlockCipherMode;
import io.craton.hsm.kmip.ttlv.value.CryptographicAlgorithm;
import io.craton.hsm.kmip.ttlv.value.DigitalSignatureAlgorithm;
import io.craton.hsm.kmip.ttlv.value.MaskGenerator;
import io.craton.hsm.kmip.ttlv.value.PaddingMethod;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Translates the Cryptographic Parameters of one use of an object. One structure can describe all uses of a key, so each
 * method reads only the fields that concern its operation.
 */
record CryptoParameters(Ttlv fields, KmipObject object) {
    private static final int NONCE_BYTES = 12;
    private static final int MIN_GCM_TAG_BYTES = 12;

    /** RFC 8017, appendix A.2.3, has both the number and the byte that it stands for. */
    private static final Set<Integer> PSS_TRAILERS = Set.of(1, 0xbc);

    private static final Map<BlockCipherMode, Algorithm> MODES = Map.of(
            BlockCipherMode.ECB,
            Algorithm.AES_ECB,
            BlockCipherMode.CBC,
            Algorithm.AES_CBC,
            BlockCipherMode.CTR,
            Algorithm.AES_CTR,
            BlockCipherMode.GCM,
            Algorithm.AES_GCM,
            BlockCipherMode.CCM,
            Algorithm.AES_CCM,
            BlockCipherMode.NIST_KEY_WRAP,
            Algorithm.AES_KW,
            BlockCipherMode.AES_KEY_WRAP_PADDING,
            Algorithm.AES_KWP);
    private static final Map<PaddingMethod, Padding> BLOCK_PADDINGS = Map.of(
            PaddingMethod.NONE,
            Padding.NONE,
            PaddingMethod.PKCS5,
            Padding.PKCS7,
            PaddingMethod.ANSI_X923,
            Padding.X923);
    private static final Map<PaddingMethod, Algorithm> RSA_CIPHERS =
            Map.of(PaddingMethod.OAEP, Algorithm.RSA_OAEP, PaddingMethod.PKCS1v15, Algorithm.RSA_PKCS1);
    private static final Map<PaddingMethod, Algorithm> RSA_SIGNATURES =
            Map.of(PaddingMethod.PSS, Algorithm.RSA_PSS, PaddingMethod.PKCS1v15, Algorithm.RSA_PKCS1);

    /** Those in a payload or another structure, or else the first ones of the object. */
    static CryptoParameters of(Ttlv holder, KmipObject object) {
        return new CryptoParameters(
                holder.find(Tag.CRYPTOGRAPHIC_PARAMETERS)
                        .filter(it -> !it.items().isEmpty())
                        .or(() -> object.attribute(Tag.CRYPTOGRAPHIC_PARAMETERS))
                        .orElseGet(() -> Tag.CRYPTOGRAPHIC_PARAMETERS.of()),
                object);
    }

    /** With this mode, or with OAEP for an RSA key, unless the fields have chosen one. */
    CryptoParameters orWrappingWith(BlockCipherMode mode) {
        Ttlv usual = keyType() == KeyType.RSA ? PaddingMethod.OAEP.item() : mode.item();
        return fields.has(usual.tag())
                ? this
                : new CryptoParameters(
                        fields.withItems(Stream.concat(Stream.of(usual), fields.items().stream())
                                .toList()),
                        object);
    }

    /** A copy of a byte string that is not secret; empty if it is missing. */
    static Octets octets(Ttlv holder, Tag tag) {
        return holder.find(tag).map(it -> Octets.copyOf(it.bytes())).orElse(Octets.EMPTY);
    }

    /**
     * @param payload has the IV, the additional data and the tag, if there are any
     * @param mayMakeIv whether a missing IV is generated
     */
    CipherChoice cipher(Ttlv payload, boolean mayMakeIv) {
        Algorithm algorithm = cipherAlgorithm();
        boolean isAuthenticated = Set.of(Algorithm.AES_GCM, Algorithm.AES_CCM, Algorithm.CHACHA20_POLY1305)
                .contains(algorithm);
        Octets aad = octets(payload, Tag.AUTHENTICATED_ENCRYPTION_ADDITIONAL_DATA);
        if (!isAuthenticated && !aad.isEmpty()) {
            throw bad(algorithm.displayName() + " does not authenticate additional data.");
        }
        Octets given = octets(payload, Tag.IV_COUNTER_NONCE);
        boolean needsIv = isAuthenticated || algorithm == Algorithm.AES_CBC || algorithm == Algorithm.AES_CTR;
        if (!needsIv && !given.isEmpty()) {
            throw bad(algorithm.displayName() + " takes no IV.");
        }
        Octets random = needsIv && given.isEmpty()
                ? randomIv(mayMakeIv, isAuthenticated ? NONCE_BYTES : Mechanism.AES_BLOCK_BYTES)
                : Octets.EMPTY;
        Octets iv = given.isEmpty() ? random : given;
        if (needsIv
                && fields.has(Tag.INITIAL_COUNTER_VALUE)
                && !(isAuthenticated && number(Tag.INITIAL_COUNTER_VALUE, 1) == 1)) {
            throw bad("This Initial Counter Value is not supported. For CTR, give the whole first block as the IV.");
        }
        MechanismParameters parameters = switch (algorithm) {
            case AES_CBC -> new MechanismParameters.Iv(iv);
            case AES_CTR ->
                new MechanismParameters.Counter(number(Tag.COUNTER_LENGTH, Mechanism.AES_BLOCK_BYTES * Byte.SIZE), iv);
            case AES_GCM, CHACHA20_POLY1305 -> new MechanismParameters.Gcm(iv, aad, gcmTagBytes() * Byte.SIZE);
            case AES_CCM -> new MechanismParameters.Ccm(0, iv, aad, number(Tag.TAG_LENGTH, Mechanism.AES_BLOCK_BYTES));
            case RSA_OAEP -> oaep();
            default -> MechanismParameters.None.NONE;
        };
        Padding padding = algorithm == Algorithm.AES_ECB || algorithm == Algorithm.AES_CBC
                ? fields.find(Tag.PADDING_METHOD)
                        .map(it -> row(BLOCK_PADDINGS, it))
                        .orElse(Padding.NONE)
                : Padding.NONE;
        return algorithm == Algorithm.AES_CBC && padding == Padding.PKCS7
                ? new CipherChoice(Algorithm.AES_CBC_PAD, parameters, Padding.NONE, random)
                : new CipherChoice(algorithm, parameters, padding, random);
    }

    private Algorithm cipherAlgorithm() {
        return switch (keyType()) {
            case AES -> row(MODES, fields.get(Tag.BLOCK_CIPHER_MODE));
            case RSA -> row(RSA_CIPHERS, fields.get(Tag.PADDING_METHOD));
            case CHACHA20 -> {
                Optional<Ttlv> mode = fields.find(Tag.BLOCK_CIPHER_MODE);
                if (!mode.map(it -> it.is(BlockCipherMode.AEAD))
                        .orElseGet(() -> algorithm()
                                .filter(it -> it.is(CryptographicAlgorithm.CHACHA20))
                                .isEmpty())) {
                    throw ResultReason.UNSUPPORTED_CRYPTOGRAPHIC_PARAMETERS.because(
                            "The algorithm ChaCha20 is not supported without Poly1305.");
                }
                yield Algorithm.CHACHA20_POLY1305;
            }
            default -> throw bad("Only AES, ChaCha20 and RSA keys encrypt.");
        };
    }

    private Octets randomIv(boolean isWanted, int usualBytes) {
        if (!isWanted) {
            // The profiles require this reason also of versions that have a more exact one.
            throw ResultReason.INVALID_MESSAGE.because("This mode needs an IV/Counter/Nonce, or Random IV to encrypt.");
        }
        int bits = number(Tag.IV_LENGTH, usualBytes * Byte.SIZE);
        if (bits % Byte.SIZE != 0 || number(Tag.FIXED_FIELD_LENGTH, 0) != 0) {
            throw bad("A random IV has no Fixed Field Length, and its IV Length is a multiple of 8 bits.");
        }
        return CipherChoice.newIv(bits / Byte.SIZE);
    }

    private int gcmTagBytes() {
        int bytes = number(Tag.TAG_LENGTH, Mechanism.AES_BLOCK_BYTES);
        if (bytes < MIN_GCM_TAG_BYTES || bytes > Mechanism.AES_BLOCK_BYTES) {
            // The reason is that of the profiles.
            throw ResultReason.GENERAL_FAILURE.because("The Tag Length must be between 12 and 16 bytes.");
        }
        return bytes;
    }

    private MechanismParameters oaep() {
        Hash hash = hash().orElse(Hash.SHA_1);
        return new MechanismParameters.Oaep(hash, maskHash().orElse(hash), octets(fields, Tag.P_SOURCE));
    }

    /** Empty if the fields say nothing about the mask. KMIP 1.4, section 3.6, makes SHA-1 the default of MGF1. */
    Optional<Hash> maskHash() {
        Optional<Hash> usual = fields.find(MaskGenerator.class).map(_ -> Hash.SHA_1);
        return fields.find(Tag.MASK_GENERATOR_HASHING_ALGORITHM)
                .map(CryptoParameters::hashIn)
                .or(() -> usual);
    }

    /** @param usualSalt of PSS, unless the fields have one */
    MechanismChoice signature(int usualSalt) {
        KeyType type = keyType();
        Optional<Ttlv> named = fields.find(Tag.DIGITAL_SIGNATURE_ALGORITHM);
        if (named.isPresent() && !named.get().valueName().contains(type == KeyType.EC ? "ECDSA" : type.name())) {
            throw unsupported(named.get());
        }
        Optional<Ttlv> withHash = named.filter(it -> !it.is(DigitalSignatureAlgorithm.RSASSA_PSS));
        Optional<Hash> hash = agreed(withHash.map(CryptoParameters::hashIn));
        if (type != KeyType.RSA) {
            return new MechanismChoice(null, hash.orElse(null)).withDer(true);
        }
        Algorithm algorithm = fields.find(Tag.PADDING_METHOD)
                .map(it -> row(RSA_SIGNATURES, it))
                .orElse(withHash.isPresent() ? Algorithm.RSA_PKCS1 : Algorithm.RSA_PSS);
        MechanismChoice choice = new MechanismChoice(algorithm, hash.orElse(Hash.SHA_256));
        if (algorithm != Algorithm.RSA_PSS) {
            return choice;
        }
        if (!PSS_TRAILERS.contains(number(Tag.TRAILER_FIELD, 1))) {
            throw bad("PSS needs the standard Trailer Field.");
        }
        return choice.withSalt(number(Tag.SALT_LENGTH, usualSalt))
                .withPssMask(maskHash().orElse(null));
    }

    /** HMAC if the fields or the key name one or a hash, and otherwise CMAC. */
    MechanismChoice mac() {
        Optional<Hash> hash = agreed(fields.find(Tag.CRYPTOGRAPHIC_ALGORITHM)
                .filter(CryptoParameters::isHmac)
                .map(CryptoParameters::hashIn));
        boolean isAes = keyType() == KeyType.AES;
        Optional<Ttlv> mode = fields.find(Tag.BLOCK_CIPHER_MODE);
        // With these modes, the Tag Length is meant for encrypting.
        boolean isOfCipher = mode.filter(it -> it.is(BlockCipherMode.GCM) || it.is(BlockCipherMode.CCM))
                .isPresent();
        int bytes = isOfCipher ? 0 : number(Tag.TAG_LENGTH, 0);
        if (!isAes
                || (hash.isPresent()
                        && mode.filter(it -> it.is(BlockCipherMode.CMAC)).isEmpty())) {
            return new MechanismChoice(Algorithm.HMAC, hash.orElse(null)).withMacLength(isAes ? 0 : bytes);
        }
        if (mode.isPresent() && !mode.get().is(BlockCipherMode.CMAC)) {
            throw unsupported(mode.get());
        }
        return new MechanismChoice(Algorithm.AES_CMAC, null).withMacLength(bytes);
    }

    /** The Hashing Algorithm, or else that of an HMAC algorithm. */
    Optional<Hash> hash() {
        return agreed(Optional.empty())
                .or(() -> algorithm().filter(CryptoParameters::isHmac).map(CryptoParameters::hashIn));
    }

    /** The Hashing Algorithm, which must equal the one that another field implies. */
    private Optional<Hash> agreed(Optional<Hash> implied) {
        Optional<Hash> named = fields.find(Tag.HASHING_ALGORITHM).map(CryptoParameters::hashIn);
        if (named.isPresent() && implied.isPresent() && !named.equals(implied)) {
            throw bad("The Cryptographic Parameters name two different hashes.");
        }
        return named.or(() -> implied);
    }

    /** The hash in the name of a hashing, HMAC or signature algorithm, such as ECDSA with SHA256. */
    static Hash hashIn(Ttlv algorithm) {
        String name = letters(algorithm.valueName()).replaceAll("^HMAC|^ECDSAWITH|WITHRSAENCRYPTION$", "");
        return Stream.of(Hash.values())
                .filter(it -> letters(it.name()).equals(name))
                .findFirst()
                .orElseThrow(() -> unsupported(algorithm));
    }

    private static String letters(String name) {
        return name.replace("_", "");
    }

    private static boolean isHmac(Ttlv algorithm) {
        return algorithm.valueName().startsWith("HMAC");
    }

    private Optional<Ttlv> algorithm() {
        return fields.find(Tag.CRYPTOGRAPHIC_ALGORITHM).or(() -> object.attribute(Tag.CRYPTOGRAPHIC_ALGORITHM));
    }

    /** Also checks that the fields name no algorithm of another type of key. */
    private KeyType keyType() {
        if (object.isStoredOnly()) {
            throw ResultReason.FEATURE_NOT_SUPPORTED.because(
                    "The token only stores such objects, and cannot compute with them. Fetch the object with Get.");
        }
        KeySpec spec = object.spec()
                .orElseThrow(
                        () -> ResultReason.INVALID_OBJECT_TYPE.because("The object is not a key of a supported type."));
        for (Ttlv named : fields.all(Tag.CRYPTOGRAPHIC_ALGORITHM)) {
            if (!KeyAlgorithms.fits(named, spec)
                    && !(isHmac(named) && spec.type().isSecret())) {
                throw unsupported(named);
            }
        }
        return spec.type();
    }

    private int number(Tag tag, int usual) {
        Optional<Integer> given = fields.find(tag).map(Ttlv::integer);
        if (given.orElse(0) < 0) {
            throw bad(fields.get(tag) + " must not be negative.");
        }
        return given.orElse(usual);
    }

    private static <T> T row(Map<? extends Enumerated, T> table, Ttlv item) {
        return table.entrySet().stream()
                .filter(it -> item.is(it.getKey()))
                .findFirst()
                .orElseThrow(() -> unsupported(item))
                .getValue();
    }

    static KmipError unsupported(Ttlv item) {
        return ResultReason.UNSUPPORTED_CRYPTOGRAPHIC_PARAMETERS.because(
                item + " " + item.valueName() + " is not supported for this operation and key.");
    }

    static KmipError bad(String text) {
        return ResultReason.BAD_CRYPTOGRAPHIC_PARAMETERS.because(text);
    }
}
