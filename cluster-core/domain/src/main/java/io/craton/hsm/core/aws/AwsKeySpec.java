package io.craton.hsm.core.aws;

import static io.craton.hsm.core.key.KeyPurpose.DERIVE;
import static io.craton.hsm.core.key.KeyPurpose.ENCRYPT;
import static io.craton.hsm.core.key.KeyPurpose.SIGN;

import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.Attributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The types of key of the KMS API, under their names in it. */
@SuppressWarnings("ImmutableEnumChecker") // The fields are immutable.
public enum AwsKeySpec {
    SYMMETRIC_DEFAULT("aes-256", ENCRYPT),
    RSA_2048("rsa-2048", SIGN, ENCRYPT),
    RSA_3072("rsa-3072", SIGN, ENCRYPT),
    RSA_4096("rsa-4096", SIGN, ENCRYPT),
    ECC_NIST_P256("ec-p-256", SIGN, DERIVE),
    ECC_NIST_P384("ec-p-384", SIGN, DERIVE),
    ECC_NIST_P521("ec-p-521", SIGN, DERIVE),
    ECC_SECG_P256K1("ec-secp256k1", SIGN),
    ECC_NIST_EDWARDS25519("ed25519", SIGN),
    ML_DSA_44("ml-dsa-44", SIGN),
    ML_DSA_65("ml-dsa-65", SIGN),
    ML_DSA_87("ml-dsa-87", SIGN),
    HMAC_224("generic-secret-224", SIGN),
    HMAC_256("generic-secret-256", SIGN),
    HMAC_384("generic-secret-384", SIGN),
    HMAC_512("generic-secret-512", SIGN);

    private static final Map<String, AwsKeySpec> BY_DESCRIPTION =
            Stream.of(values()).collect(Collectors.toUnmodifiableMap(it -> it.spec.toString(), it -> it));

    /** For secret keys from other interfaces, whose lengths or types AWS does not have. */
    private static final Map<KeyType, AwsKeySpec> BY_TYPE = Map.of(
            KeyType.AES, SYMMETRIC_DEFAULT,
            KeyType.GENERIC_SECRET, HMAC_256,
            KeyType.SHA224_HMAC, HMAC_224,
            KeyType.SHA256_HMAC, HMAC_256,
            KeyType.SHA384_HMAC, HMAC_384,
            KeyType.SHA512_HMAC, HMAC_512);

    public final KeySpec spec;

    /** A key that has several is described with the first. */
    public final List<KeyPurpose> purposes;

    AwsKeySpec(String spec, KeyPurpose... purposes) {
        this.spec = KeySpec.named(spec);
        this.purposes = List.of(purposes);
    }

    /** Signatures, MACs and RSA ciphertexts name no version, so each version of their key has an ARN of its own. */
    public boolean hasArnPerVersion() {
        return this != SYMMETRIC_DEFAULT;
    }

    static Optional<AwsKeySpec> of(KeySpec spec) {
        return Optional.ofNullable(BY_DESCRIPTION.get(spec.toString()));
    }

    public static Optional<AwsKeySpec> of(Attributes key) {
        return Optional.ofNullable(BY_DESCRIPTION.get(KeySpec.describe(key)))
                .or(() -> key.keyType().map(BY_TYPE::get));
    }
}
