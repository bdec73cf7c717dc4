package io.craton.hsm.kms.aws;

import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.keys.use.MechanismChoice;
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
    }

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
}
