package io.craton.hsm.core.mechanism;

import static io.craton.hsm.core.mechanism.BackendOrder.BC;
import static io.craton.hsm.core.mechanism.BackendOrder.CURVES;
import static io.craton.hsm.core.mechanism.BackendOrder.EVERY;
import static io.craton.hsm.core.mechanism.BackendOrder.NATIVE;
import static io.craton.hsm.core.mechanism.Operation.DECAPSULATE;
import static io.craton.hsm.core.mechanism.Operation.DECRYPT;
import static io.craton.hsm.core.mechanism.Operation.DERIVE;
import static io.craton.hsm.core.mechanism.Operation.ENCAPSULATE;
import static io.craton.hsm.core.mechanism.Operation.ENCRYPT;
import static io.craton.hsm.core.mechanism.Operation.GENERATE;
import static io.craton.hsm.core.mechanism.Operation.GENERATE_KEY_PAIR;
import static io.craton.hsm.core.mechanism.Operation.SIGN;
import static io.craton.hsm.core.mechanism.Operation.SIGN_RECOVER;
import static io.craton.hsm.core.mechanism.Operation.UNWRAP;
import static io.craton.hsm.core.mechanism.Operation.VERIFY;
import static io.craton.hsm.core.mechanism.Operation.VERIFY_RECOVER;
import static io.craton.hsm.core.mechanism.Operation.WRAP;

import io.craton.hsm.core.mechanism.MechanismParameters.Kind;
import java.util.Optional;

/**
 * Defines each algorithm once: its name, standard, operations, keys, parameters, output length, backends and approval
 * status. A {@link Mechanism} is an algorithm or a variant of it, for example with a certain hash. Approved mode, the
 * security policy, the rules of the client library and the reference pages are derived from these definitions.
 */
public enum Algorithm {
    DIGEST(
            "Hash",
            "FIPS 180-4, FIPS 202",
            Definition.of(Operation.DIGEST)
                    .output(Output.FIXED)
                    .multiPart()
                    .approved()
                    .inApprovedMode(ApprovedUse.HASH)),
    HMAC("HMAC", "FIPS 198-1", mac(KeyType.GENERIC_SECRET).approved().inApprovedMode(ApprovedUse.MAC)),
    /** This and other signatures are approved as a whole only in the variants that hash the message. */
    RSA_PKCS1(
            "RSA PKCS#1 v1.5",
            "RFC 8017, sections 7.2 and 8.2",
            rsa(ENCRYPT, DECRYPT, SIGN, VERIFY, SIGN_RECOVER, VERIFY_RECOVER, WRAP, UNWRAP)
                    .sizes(KeySizes.RSA_VERIFICATION)
                    .inApprovedMode(ApprovedUse.SIGNATURE)),
    RSA_PSS(
            "RSA PSS",
            "RFC 8017, section 8.1",
            rsa(SIGN, VERIFY)
                    .sizes(KeySizes.RSA_VERIFICATION)
                    .parameters(Kind.PSS)
                    .inApprovedMode(ApprovedUse.SIGNATURE)),
    /** SP 800-56B approves it for keying material. A module cannot tell that from other data. */
    RSA_OAEP(
            "RSA OAEP",
            "RFC 8017, section 7.1",
            rsa(ENCRYPT, DECRYPT, WRAP, UNWRAP, ENCAPSULATE, DECAPSULATE)
                    .parameters(Kind.OAEP)
                    .approved()
                    .inApprovedMode(ApprovedUse.KEY_ENCAPSULATION)),
    RSA_RAW(
            "RSA without padding",
            "RFC 8017, section 5",
            rsa(ENCRYPT, DECRYPT, SIGN, VERIFY, SIGN_RECOVER, VERIFY_RECOVER).sizes(KeySizes.RSA_VERIFICATION)),
    ECDSA(
            "ECDSA",
            "FIPS 186-5, section 6",
            Definition.of(SIGN, VERIFY)
                    .keys(KeyType.EC)
                    .output(Output.TWO_ORDERS)
                    .on(CURVES)
                    .inApprovedMode(ApprovedUse.SIGNATURE)),
    AES_ECB(
            "AES-ECB",
            "SP 800-38A, section 6.1",
            aes(Kind.NONE, Output.SAME).multiPart().approved()),
    AES_CBC(
            "AES-CBC",
            "SP 800-38A, section 6.2",
            aesWrap(Kind.IV_16, Output.SAME)
                    .multiPart()
                    .on(EVERY)
                    .approvedOnlyTo(ENCRYPT, DECRYPT)
                    .inApprovedMode(ApprovedUse.ENCRYPTION)),
    AES_CBC_PAD(
            "AES-CBC with padding",
            "SP 800-38A, section 6.2; PKCS#7",
            aesWrap(Kind.IV_16, Output.PADDED).multiPart().on(EVERY).approved().inApprovedMode(ApprovedUse.ENCRYPTION)),
    AES_CTR(
            "AES-CTR",
            "SP 800-38A, section 6.5",
            aes(Kind.COUNTER, Output.SAME).multiPart().approved().inApprovedMode(ApprovedUse.ENCRYPTION)),
    /** Encryption is approved only if the module generates the IV (FIPS 140-3 IG C.H). For GMAC it never does. */
    AES_GCM(
            "AES-GCM",
            "SP 800-38D",
            aesWrap(Kind.GCM, Output.TAGGED)
                    .multiPart()
                    .on(EVERY)
                    .approvedOnlyTo(ENCRYPT, DECRYPT, UNWRAP)
                    .inApprovedMode(ApprovedUse.AUTHENTICATED_ENCRYPTION)),
    AES_CCM(
            "AES-CCM",
            "SP 800-38C",
            aesWrap(Kind.CCM, Output.TAGGED)
                    .multiPart()
                    .approved()
                    .inApprovedMode(ApprovedUse.AUTHENTICATED_ENCRYPTION)),
    CHACHA20_POLY1305(
            "ChaCha20-Poly1305",
            "RFC 8439, section 2.8",
            Definition.of(ENCRYPT, DECRYPT)
                    .keys(KeyType.CHACHA20)
                    .parameters(Kind.POLY1305)
                    .output(Output.TAGGED)
                    .multiPart()),
    AES_CMAC("AES-CMAC", "SP 800-38B", mac(KeyType.AES).on(EVERY).approved().inApprovedMode(ApprovedUse.MAC)),
    AES_GMAC(
            "AES-GMAC",
            "SP 800-38D, section 3",
            mac(KeyType.AES)
                    .parameters(Kind.IV_12)
                    .on(EVERY)
                    .approvedOnlyTo(VERIFY)
                    .inApprovedMode(ApprovedUse.MAC)),
    AES_KW(
            "AES-KW",
            "SP 800-38F, section 6.2",
            aesWrap(Kind.ICV_8, Output.WRAPPED).approved().inApprovedMode(ApprovedUse.KEY_WRAPPING)),
    AES_KWP(
            "AES-KWP",
            "SP 800-38F, section 6.3",
            aesWrap(Kind.ICV_4, Output.WRAPPED).approved().inApprovedMode(ApprovedUse.KEY_WRAPPING)),
    AES_KW_PKCS7(
            "AES-KW with the padding of PKCS#7",
            "PKCS#11 3.2, section 6.16",
            Definition.of(WRAP, UNWRAP).keys(KeyType.AES).parameters(Kind.ICV_8)),
    /** The sizes range from X25519 to P-521. */
    ECDH(
            "ECDH",
            "SP 800-56A, section 5.7.1.2; SP 800-56C; ANSI X9.63",
            Definition.of(DERIVE, ENCAPSULATE, DECAPSULATE)
                    .keys(KeyType.EC)
                    .orKeys(KeyType.EC_MONTGOMERY)
                    .sizes(KeySizes.bits(255, 521))
                    .parameters(Kind.ECDH)
                    .on(CURVES)
                    .approved()
                    .inApprovedMode(ApprovedUse.KEY_AGREEMENT)),
    HKDF(
            "HKDF",
            "RFC 5869",
            Definition.of(DERIVE)
                    .keys(KeyType.GENERIC_SECRET)
                    .orKeys(KeyType.HKDF)
                    .parameters(Kind.HKDF)
                    .on(NATIVE)
                    .approved()
                    .inApprovedMode(ApprovedUse.KEY_DERIVATION)),
    /** The RSA key may be on any backend, but the AES key wrap needs the JDK. */
    RSA_AES_KW(
            "RSA OAEP and AES-KWP",
            "PKCS#11 3.2, section 6.1",
            Definition.of(WRAP, UNWRAP)
                    .keys(KeyType.RSA)
                    .parameters(Kind.RSA_AES)
                    .approved()
                    .inApprovedMode(ApprovedUse.HYBRID_KEY_TRANSPORT)),
    COUNTER_KDF(
            "KDF in counter mode",
            "SP 800-108, section 4.1",
            derivation().parameters(Kind.COUNTER_KDF).approved().inApprovedMode(ApprovedUse.KEY_DERIVATION)),
    /** SP 800-132 approves it for keys that protect stored data. */
    PBKDF2(
            "PBKDF2",
            "RFC 8018, section 5.2",
            Definition.of(GENERATE)
                    .keys(KeyType.GENERIC_SECRET)
                    .parameters(Kind.PASSWORD)
                    .slow(GENERATE)
                    .on(NATIVE)
                    .approved()
                    .inApprovedMode(ApprovedUse.PASSWORD_DERIVATION)),
    HASHED_KEY("Hash of a key", "PKCS#11 3.2, section 6.21", derivation()),
    SHAKE_128_KEY("SHAKE128 of a key", "FIPS 202, section 6.2", derivation()),
    SHAKE_256_KEY("SHAKE256 of a key", "FIPS 202, section 6.2", derivation()),
    CONCATENATED_KEY(
            "Concatenation of keys", "PKCS#11 3.2, section 6.43", derivation().parameters(Kind.DATA)),
    XORED_KEY("Exclusive or of keys", "PKCS#11 3.2, section 6.43", derivation().parameters(Kind.DATA)),
    EXTRACTED_KEY("Part of a key", "PKCS#11 3.2, section 6.43", derivation().parameters(Kind.FIRST_BIT)),
    AES_ECB_DATA(
            "AES-ECB of data as a key",
            "PKCS#11 3.2, section 6.15",
            Definition.of(DERIVE).keys(KeyType.AES).parameters(Kind.BLOCKS)),
    AES_CBC_DATA(
            "AES-CBC of data as a key",
            "PKCS#11 3.2, section 6.15",
            Definition.of(DERIVE).keys(KeyType.AES).parameters(Kind.IV_AND_BLOCKS)),
    AES_CTS("AES-CBC-CS1", "SP 800-38A, addendum", aes(Kind.IV_16, Output.SAME).approved()),
    /** A master secret and an RSA premaster secret have 48 bytes (RFC 5246, sections 8.1 and 7.4.7.1). */
    TLS_PRF(
            "TLS 1.2 KDF",
            "RFC 5246, section 5",
            Definition.of(DERIVE)
                    .keys(KeyType.GENERIC_SECRET)
                    .sizes(KeySizes.bytes(48, 48))
                    .on(NATIVE)
                    .approved()),
    SECRET_KEY(
            "Secret key generation",
            "SP 800-133",
            Definition.of(GENERATE).on(EVERY).approved().inApprovedMode(ApprovedUse.KEY_GENERATION)),
    RSA_KEY_PAIR(
            "RSA key pair generation",
            "FIPS 186-5, appendix A.1",
            Definition.of(GENERATE_KEY_PAIR)
                    .keys(KeyType.RSA)
                    .slow(GENERATE_KEY_PAIR)
                    .on(NATIVE)
                    .approved()
                    .inApprovedMode(ApprovedUse.KEY_PAIR_GENERATION)),
    EC_KEY_PAIR(
            "EC key pair generation",
            "FIPS 186-5, appendix A.2",
            Definition.of(GENERATE_KEY_PAIR)
                    .keys(KeyType.EC)
                    .on(CURVES)
                    .approved()
                    .inApprovedMode(ApprovedUse.KEY_PAIR_GENERATION)),
    EDDSA(
            "EdDSA",
            "RFC 8032; FIPS 186-5, section 7",
            octetSignature(KeyType.EC_EDWARDS, Kind.EDDSA).approved()),
    ML_KEM("ML-KEM", "FIPS 203", kem(KeyType.ML_KEM).approved()),
    XWING("X-Wing", "draft-connolly-cfrg-xwing-kem-10", kem(KeyType.CRATON_XWING)),
    ML_DSA(
            "ML-DSA",
            "FIPS 204",
            octetSignature(KeyType.ML_DSA, Kind.SIGNING_CONTEXT).approved()),
    SLH_DSA(
            "SLH-DSA",
            "FIPS 205",
            octetSignature(KeyType.SLH_DSA, Kind.SIGNING_CONTEXT).slow(SIGN).approved()),
    /** SP 800-208 approves generating keys and signatures only in hardware modules. The same holds for XMSS. */
    HSS(
            "HSS and LMS",
            "RFC 8554; SP 800-208",
            statefulSignature(KeyType.HSS).inApprovedMode(ApprovedUse.SIGNATURE_VERIFICATION)),
    /** Approved mode does not verify these signatures, because the validated module lacks the algorithm. */
    XMSS("XMSS and XMSS^MT", "RFC 8391; SP 800-208", statefulSignature(KeyType.XMSS)),
    STATEFUL_KEY_PAIR(
            "Key pair generation for stateful signatures",
            "SP 800-208, sections 6 and 7",
            Definition.of(GENERATE_KEY_PAIR).slow(GENERATE_KEY_PAIR).on(BC)),
    OCTET_KEY_PAIR(
            "Key pair generation for Edwards, Montgomery and post-quantum keys",
            "The standard of the key type",
            Definition.of(GENERATE_KEY_PAIR).on(BC).approved());

    private final String displayName;
    private final String standard;
    private final Definition definition;

    Algorithm(String displayName, String standard, Definition definition) {
        this.displayName = displayName;
        this.standard = standard;
        this.definition = definition;
    }

    private static Definition mac(KeyType keyType) {
        return Definition.of(SIGN, VERIFY).keys(keyType).output(Output.FIXED).multiPart();
    }

    private static Definition rsa(Operation... operations) {
        return Definition.of(operations)
                .keys(KeyType.RSA)
                .output(Output.KEY_SIZE)
                .on(NATIVE);
    }

    private static Definition aes(Kind parameters, Output output) {
        return Definition.of(ENCRYPT, DECRYPT)
                .keys(KeyType.AES)
                .parameters(parameters)
                .output(output);
    }

    private static Definition aesWrap(Kind parameters, Output output) {
        return aes(parameters, output).operations(ENCRYPT, DECRYPT, WRAP, UNWRAP);
    }

    private static Definition derivation() {
        return Definition.of(DERIVE).anySecretKey();
    }

    private static Definition octetSignature(KeyType keyType, Kind parameters) {
        return Definition.of(SIGN, VERIFY)
                .keys(keyType)
                .parameters(parameters)
                .output(Output.KEY_SIZE)
                .multiPart()
                .on(BC);
    }

    private static Definition statefulSignature(KeyType keyType) {
        return octetSignature(keyType, Kind.NONE).slow(SIGN).approvedOnlyTo(VERIFY);
    }

    private static Definition kem(KeyType keyType) {
        return Definition.of(ENCAPSULATE, DECAPSULATE)
                .keys(keyType)
                .output(Output.KEY_SIZE)
                .on(BC);
    }

    /** A copy of the definition, for a mechanism to adjust. */
    Definition variant() {
        return definition.copyFor(this);
    }

    Definition with(Hash hash) {
        return variant().hashing(hash);
    }

    Definition with(Kind parameters) {
        return variant().parameters(parameters);
    }

    Definition with(KeyType keyType) {
        return variant().keys(keyType);
    }

    public String displayName() {
        return displayName;
    }

    /** The document that specifies the algorithm. */
    public String standard() {
        return standard;
    }

    /** Empty if approved mode does not serve the algorithm. */
    public Optional<ApprovedUse> approvedUse() {
        return Optional.ofNullable(definition.approvedUse);
    }

    /** Whether an attacker who unwraps modified copies of a wrapped key learns nothing about it. */
    public boolean unwrapsSafely() {
        return switch (this) {
            case AES_KW, AES_KWP, AES_GCM, AES_CCM, RSA_OAEP, RSA_AES_KW -> true;
            default -> false;
        };
    }

    /** Whether decryption refuses a ciphertext that was not made with the key. */
    public boolean isAuthenticated() {
        return unwrapsSafely() || this == CHACHA20_POLY1305;
    }

    /** Whether a derived key contains all or part of its base key, so that one reveals the other. */
    public boolean containsBaseKey() {
        return this == CONCATENATED_KEY || this == XORED_KEY || this == EXTRACTED_KEY;
    }
}
