package io.craton.hsm.kms.aws;

import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.kms.aws.AwsAlgorithm.Usage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The types of key of the KMS API, under their names in it. */
@SuppressWarnings("ImmutableEnumChecker") // The fields are immutable.
enum AwsKeySpec {
    SYMMETRIC_DEFAULT("aes-256", AwsAlgorithm.SYMMETRIC_DEFAULT),
    RSA_2048("rsa-2048", rsa()),
    RSA_3072("rsa-3072", rsa()),
    RSA_4096("rsa-4096", rsa()),
    ECC_NIST_P256("ec-p-256", AwsAlgorithm.ECDSA_SHA_256, AwsAlgorithm.ECDH),
    ECC_NIST_P384("ec-p-384", AwsAlgorithm.ECDSA_SHA_384, AwsAlgorithm.ECDH),
    ECC_NIST_P521("ec-p-521", AwsAlgorithm.ECDSA_SHA_512, AwsAlgorithm.ECDH),
    ECC_SECG_P256K1("ec-secp256k1", AwsAlgorithm.ECDSA_SHA_256),
    ECC_NIST_EDWARDS25519("ed25519", AwsAlgorithm.ED25519_SHA_512, AwsAlgorithm.ED25519_PH_SHA_512),
    ML_DSA_44("ml-dsa-44", AwsAlgorithm.ML_DSA_SHAKE_256),
    ML_DSA_65("ml-dsa-65", AwsAlgorithm.ML_DSA_SHAKE_256),
    ML_DSA_87("ml-dsa-87", AwsAlgorithm.ML_DSA_SHAKE_256),
    HMAC_224("generic-secret-224", AwsAlgorithm.HMAC_SHA_224),
    HMAC_256("generic-secret-256", AwsAlgorithm.HMAC_SHA_256),
    HMAC_384("generic-secret-384", AwsAlgorithm.HMAC_SHA_384),
    HMAC_512("generic-secret-512", AwsAlgorithm.HMAC_SHA_512);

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

    final KeySpec spec;
    final List<AwsAlgorithm> algorithms;
    final List<Usage> usages;

    AwsKeySpec(String spec, AwsAlgorithm... algorithms) {
        this.spec = KeySpec.named(spec);
        this.algorithms = List.of(algorithms);
        this.usages =
                Stream.of(algorithms).map(it -> it.usage).distinct().sorted().toList();
    }

    private static AwsAlgorithm[] rsa() {
        return Stream.of(AwsAlgorithm.values())
                .filter(it -> it.name().startsWith("RSA"))
                .toArray(AwsAlgorithm[]::new);
    }

    static Optional<AwsKeySpec> of(KeySpec spec) {
        return Optional.ofNullable(BY_DESCRIPTION.get(spec.toString()));
    }

    static Optional<AwsKeySpec> of(Attributes key) {
        return Optional.ofNullable(BY_DESCRIPTION.get(KeySpec.describe(key)))
                .or(() -> key.keyType().map(BY_TYPE::get));
    }
}
