package io.craton.hsm.kms.aws;

import io.craton.hsm.core.aws.AwsKeySpec;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.keys.use.MechanismChoice;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The algorithms of the KMS API, under their names in it. */
enum AwsAlgorithm {
    SYMMETRIC_DEFAULT(Usage.ENCRYPT_DECRYPT, Algorithm.AES_GCM, null),
    RSAES_OAEP_SHA_1(Usage.ENCRYPT_DECRYPT, Algorithm.RSA_OAEP, Hash.SHA_1),
    RSAES_OAEP_SHA_256(Usage.ENCRYPT_DECRYPT, Algorithm.RSA_OAEP, Hash.SHA_256),
    RSASSA_PKCS1_V1_5_SHA_256(Usage.SIGN_VERIFY, Algorithm.RSA_PKCS1, Hash.SHA_256),
    RSASSA_PKCS1_V1_5_SHA_384(Usage.SIGN_VERIFY, Algorithm.RSA_PKCS1, Hash.SHA_384),
    RSASSA_PKCS1_V1_5_SHA_512(Usage.SIGN_VERIFY, Algorithm.RSA_PKCS1, Hash.SHA_512),
    RSASSA_PSS_SHA_256(Usage.SIGN_VERIFY, Algorithm.RSA_PSS, Hash.SHA_256),
    RSASSA_PSS_SHA_384(Usage.SIGN_VERIFY, Algorithm.RSA_PSS, Hash.SHA_384),
    RSASSA_PSS_SHA_512(Usage.SIGN_VERIFY, Algorithm.RSA_PSS, Hash.SHA_512),
    ECDSA_SHA_256(Usage.SIGN_VERIFY, Algorithm.ECDSA, Hash.SHA_256),
    ECDSA_SHA_384(Usage.SIGN_VERIFY, Algorithm.ECDSA, Hash.SHA_384),
    ECDSA_SHA_512(Usage.SIGN_VERIFY, Algorithm.ECDSA, Hash.SHA_512),
    HMAC_SHA_224(Usage.GENERATE_VERIFY_MAC, Algorithm.HMAC, Hash.SHA_224),
    HMAC_SHA_256(Usage.GENERATE_VERIFY_MAC, Algorithm.HMAC, Hash.SHA_256),
    HMAC_SHA_384(Usage.GENERATE_VERIFY_MAC, Algorithm.HMAC, Hash.SHA_384),
    HMAC_SHA_512(Usage.GENERATE_VERIFY_MAC, Algorithm.HMAC, Hash.SHA_512),
    ED25519_SHA_512(Usage.SIGN_VERIFY, Algorithm.EDDSA, null),
    ED25519_PH_SHA_512(Usage.SIGN_VERIFY, new MechanismChoice(Algorithm.EDDSA, null).withPrehashedEddsa(true)),
    ML_DSA_SHAKE_256(Usage.SIGN_VERIFY, Algorithm.ML_DSA, null),
    ECDH(Usage.KEY_AGREEMENT, Algorithm.ECDH, null);

    /** A key that has several is described with the first. */
    enum Usage {
        SIGN_VERIFY(KeyPurpose.SIGN),
        ENCRYPT_DECRYPT(KeyPurpose.ENCRYPT),
        GENERATE_VERIFY_MAC(KeyPurpose.SIGN),
        KEY_AGREEMENT(KeyPurpose.DERIVE);

        final KeyPurpose purpose;

        Usage(KeyPurpose purpose) {
            this.purpose = purpose;
        }

        /** @param purposes some of those of the type */
        static List<Usage> of(AwsKeySpec spec, List<KeyPurpose> purposes) {
            List<Usage> usages = new ArrayList<>(purposes.size());
            for (KeyPurpose purpose : purposes) {
                usages.add(
                        switch (purpose) {
                            case SIGN -> spec.spec.type().isSecret() ? GENERATE_VERIFY_MAC : SIGN_VERIFY;
                            case ENCRYPT -> ENCRYPT_DECRYPT;
                            case DERIVE -> KEY_AGREEMENT;
                            default -> throw new IllegalArgumentException("AWS KMS has no usage " + purpose);
                        });
            }
            return usages;
        }
    }

    private static final List<AwsAlgorithm> OF_RSA =
            Stream.of(values()).filter(it -> it.name().startsWith("RSA")).toList();

    final Usage usage;

    @SuppressWarnings("ImmutableEnumChecker") // It is immutable.
    final MechanismChoice choice;

    AwsAlgorithm(Usage usage, Algorithm algorithm, @Nullable Hash hash) {
        this(usage, new MechanismChoice(algorithm, hash).withDer(true));
    }

    AwsAlgorithm(Usage usage, MechanismChoice choice) {
        this.usage = usage;
        this.choice = choice;
    }

    static List<AwsAlgorithm> of(AwsKeySpec spec) {
        return switch (spec) {
            case SYMMETRIC_DEFAULT -> List.of(SYMMETRIC_DEFAULT);
            case RSA_2048, RSA_3072, RSA_4096 -> OF_RSA;
            case ECC_NIST_P256 -> List.of(ECDSA_SHA_256, ECDH);
            case ECC_NIST_P384 -> List.of(ECDSA_SHA_384, ECDH);
            case ECC_NIST_P521 -> List.of(ECDSA_SHA_512, ECDH);
            case ECC_SECG_P256K1 -> List.of(ECDSA_SHA_256);
            case ECC_NIST_EDWARDS25519 -> List.of(ED25519_SHA_512, ED25519_PH_SHA_512);
            case ML_DSA_44, ML_DSA_65, ML_DSA_87 -> List.of(ML_DSA_SHAKE_256);
            case HMAC_224 -> List.of(HMAC_SHA_224);
            case HMAC_256 -> List.of(HMAC_SHA_256);
            case HMAC_384 -> List.of(HMAC_SHA_384);
            case HMAC_512 -> List.of(HMAC_SHA_512);
        };
    }
}
