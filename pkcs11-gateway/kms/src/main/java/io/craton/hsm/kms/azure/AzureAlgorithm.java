package io.craton.hsm.kms.azure;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.explicit.CipherChoice;
import io.craton.hsm.keys.explicit.Padding;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.keys.use.MechanismChoice;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The table of the algorithms (RFC 7518), with the keys that each one needs. */
enum AzureAlgorithm {
    RS256(Algorithm.RSA_PKCS1, Hash.SHA_256, "RSA"),
    RS384(Algorithm.RSA_PKCS1, Hash.SHA_384, "RSA"),
    RS512(Algorithm.RSA_PKCS1, Hash.SHA_512, "RSA"),
    PS256(Algorithm.RSA_PSS, Hash.SHA_256, "RSA"),
    PS384(Algorithm.RSA_PSS, Hash.SHA_384, "RSA"),
    PS512(Algorithm.RSA_PSS, Hash.SHA_512, "RSA"),
    RSNULL(Algorithm.RSA_PKCS1, null, "RSA"),
    ES256(Algorithm.ECDSA, Hash.SHA_256, "EC P-256"),
    ES384(Algorithm.ECDSA, Hash.SHA_384, "EC P-384"),
    ES512(Algorithm.ECDSA, Hash.SHA_512, "EC P-521"),
    ES256K(Algorithm.ECDSA, Hash.SHA_256, "EC secp256k1"),
    /** From the preview of EC keys. Azure still takes it. */
    ECDSA256(Algorithm.ECDSA, Hash.SHA_256, "EC secp256k1", "EC P-256"),
    HS256(Algorithm.HMAC, Hash.SHA_256, "Secret"),
    HS384(Algorithm.HMAC, Hash.SHA_384, "Secret"),
    HS512(Algorithm.HMAC, Hash.SHA_512, "Secret"),
    RSA1_5(Algorithm.RSA_PKCS1, null, "RSA"),
    RSA_OAEP(Algorithm.RSA_OAEP, Hash.SHA_1, "RSA"),
    RSA_OAEP_256(Algorithm.RSA_OAEP, Hash.SHA_256, "RSA"),
    A128GCM(Algorithm.AES_GCM, null, "AES 128"),
    A192GCM(Algorithm.AES_GCM, null, "AES 192"),
    A256GCM(Algorithm.AES_GCM, null, "AES 256"),
    A128CBC(Algorithm.AES_CBC, null, "AES 128"),
    A192CBC(Algorithm.AES_CBC, null, "AES 192"),
    A256CBC(Algorithm.AES_CBC, null, "AES 256"),
    A128CBCPAD(Algorithm.AES_CBC_PAD, null, "AES 128"),
    A192CBCPAD(Algorithm.AES_CBC_PAD, null, "AES 192"),
    A256CBCPAD(Algorithm.AES_CBC_PAD, null, "AES 256"),
    A128KW(Algorithm.AES_KW, null, "AES 128"),
    A192KW(Algorithm.AES_KW, null, "AES 192"),
    A256KW(Algorithm.AES_KW, null, "AES 256"),
    A256KWP(Algorithm.AES_KWP, null, "AES 256");

    /** What the caller sends to be signed. */
    enum Signed {
        MESSAGE,
        DIGEST,
        DIGEST_INFO
    }

    private static final Map<String, AzureAlgorithm> BY_NAME =
            Stream.of(values()).collect(Collectors.toMap(AzureAlgorithm::toString, it -> it));

    private final Algorithm algorithm;
    private final @Nullable Hash hash;

    /** Each is the start of {@link KeySpec#describe}. */
    @SuppressWarnings("ImmutableEnumChecker") // From List.of.
    private final List<String> keyTypes;

    AzureAlgorithm(Algorithm algorithm, @Nullable Hash hash, String... keyTypes) {
        this.algorithm = algorithm;
        this.hash = hash;
        this.keyTypes = List.of(keyTypes);
    }

    /** The key service refuses an algorithm that does not fit the operation. */
    static AzureAlgorithm named(@Nullable String name) {
        String given = AzureCall.require("alg", name);
        AzureAlgorithm found = BY_NAME.get(given);
        if (found == null) {
            throw Refusal.of(
                    Fault.MECHANISM_INVALID,
                    "The algorithm " + Printable.shortened(given) + " is not supported. These are: " + List.of(values())
                            + ".");
        }
        return found;
    }

    boolean is(Algorithm wanted) {
        return algorithm == wanted;
    }

    Signed signed() {
        if (this == RSA1_5) {
            throw Refusal.of(Fault.MECHANISM_INVALID, "The algorithm " + this + " does not sign.");
        }
        return is(Algorithm.HMAC) ? Signed.MESSAGE : this == RSNULL ? Signed.DIGEST_INFO : Signed.DIGEST;
    }

    /** Whether it is one of the older ciphers, which the key service never chooses by itself. */
    boolean isExplicit() {
        return this == RSA1_5 || isCbc();
    }

    boolean isCbc() {
        return is(Algorithm.AES_CBC) || is(Algorithm.AES_CBC_PAD);
    }

    /** Only if it {@link #isExplicit}. */
    CipherChoice cipher(byte[] iv) {
        MechanismParameters parameters =
                isCbc() ? new MechanismParameters.Iv(Octets.copyOf(iv)) : MechanismParameters.None.NONE;
        return new CipherChoice(algorithm, parameters, Padding.NONE, Octets.EMPTY);
    }

    /** @throws Refusal if the version has another type, size or curve */
    KeyOperations with(KeyService keys, Key.Version version) {
        String actual = KeySpec.describe(version.main().attributes());
        if (keyTypes.stream().noneMatch(actual::startsWith)) {
            throw Refusal.of(
                    Fault.MECHANISM_INVALID,
                    "The algorithm " + this + " needs a key of the type " + String.join(" or ", keyTypes)
                            + ", but this one is " + actual + ".");
        }
        return keys.operations().using(new MechanismChoice(algorithm, hash));
    }

    @Override
    public String toString() {
        return this == RSA1_5 ? name() : name().replace('_', '-');
    }
}
