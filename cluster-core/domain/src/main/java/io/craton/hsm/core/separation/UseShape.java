package io.craton.hsm.core.separation;

import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.KeyDerivation;

/** The differences between the parameters and inputs of one algorithm that matter to the {@link UseTable}. */
enum UseShape {
    /** If the algorithm has an IV, the caller chooses it. */
    USUAL,
    /** The token chooses the IV. */
    TOKEN_IV,
    /** The check of a MAC or tag that is short enough to be guessed. */
    SHORT_TAG,
    /** A signature of more data than any DigestInfo has, with a fixed padding. */
    LONG_INPUT,
    /** A derivation with AES-CMAC instead of HMAC. */
    WITH_CMAC,
    /** HKDF with the key only as the input of the extraction, and not as the key of an HMAC. */
    EXTRACTING,
    /** An HMAC with the separate HMAC key of a version. */
    HMAC_KEY;

    /** The shortest MACs of IPsec and SSH, and the shortest tag of AES-GCM. */
    private static final int MIN_UNGUESSABLE_TAG_BYTES = 12;

    /** The length of the DigestInfo of SHA-512. */
    private static final int MAX_DIGEST_INFO_BYTES = 83;

    /** There is no default case, so a new type of parameters does not compile until it has a shape. */
    static UseShape of(
            Attributes key, Operation operation, Mechanism mechanism, MechanismParameters parameters, int inputBytes) {
        boolean signs = operation == Operation.SIGN || operation == Operation.SIGN_RECOVER;
        boolean opens = operation == Operation.DECRYPT || operation == Operation.UNWRAP;
        return switch (parameters) {
            case MechanismParameters.None _ ->
                signs && mechanism == Mechanism.RSA_PKCS && inputBytes > MAX_DIGEST_INFO_BYTES ? LONG_INPUT : USUAL;
            case MechanismParameters.GcmNewIv _ -> operation == Operation.ENCRYPT ? TOKEN_IV : USUAL;
            case MechanismParameters.Derived it ->
                operation == Operation.ENCRYPT && KeyDerivation.of(key) == KeyDerivation.CONVERGENT
                        ? TOKEN_IV
                        : of(key, operation, mechanism, it.inner(), inputBytes);
            case MechanismParameters.HmacKey _ -> HMAC_KEY;
            case MechanismParameters.MacLength it -> operation == Operation.VERIFY ? ofTag(it.bytes()) : USUAL;
            case MechanismParameters.TlsFinished it -> operation == Operation.VERIFY ? ofTag(it.bytes()) : USUAL;
            case MechanismParameters.Ccm it -> opens ? ofTag(it.tagBytes()) : USUAL;
            case MechanismParameters.CounterKdf it -> it.hash() == null ? WITH_CMAC : USUAL;
            case MechanismParameters.Hkdf it -> it.extracts() && it.saltKey() == null ? EXTRACTING : USUAL;
            case MechanismParameters.Gcm _,
                    MechanismParameters.Iv _,
                    MechanismParameters.Counter _,
                    MechanismParameters.ValueAsHmacKey _,
                    MechanismParameters.Pss _,
                    MechanismParameters.Oaep _,
                    MechanismParameters.RsaAes _,
                    MechanismParameters.Ecdh _,
                    MechanismParameters.Eddsa _,
                    MechanismParameters.SigningContext _,
                    MechanismParameters.DigestContext _,
                    MechanismParameters.Leaf _,
                    MechanismParameters.Data _,
                    MechanismParameters.IvAndData _,
                    MechanismParameters.OtherKey _,
                    MechanismParameters.FirstBit _,
                    MechanismParameters.Password _,
                    MechanismParameters.TlsMaster _,
                    MechanismParameters.TlsExtendedMaster _,
                    MechanismParameters.TlsKeys _,
                    MechanismParameters.TlsExport _ -> USUAL;
        };
    }

    private static UseShape ofTag(int bytes) {
        return bytes < MIN_UNGUESSABLE_TAG_BYTES ? SHORT_TAG : USUAL;
    }
}
