package io.craton.hsm.core.mechanism;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Golden;
import io.craton.hsm.core.Repository;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The catalogue agrees with itself, and the reference page with the catalogue. */
final class MechanismTableTest {
    private static final Set<Operation> MAKES_KEYS = EnumSet.of(Operation.GENERATE, Operation.GENERATE_KEY_PAIR);

    @Test
    void theReferencePageShowsTheCatalogue() {
        String rows =
                Arrays.stream(Mechanism.values()).map(MechanismTableTest::row).collect(Collectors.joining());
        Golden.verify(Repository.resolve("docs/reference/mechanisms.md"), HEAD + rows + FOOT + algorithms() + curves());
    }

    @ParameterizedTest
    @EnumSource
    void everyEntryIsWholeAndWithoutContradiction(Mechanism mechanism) {
        assertThat(mechanism.operations()).isNotEmpty();
        assertThat(mechanism.backends()).isNotEmpty().doesNotHaveDuplicates();
        assertThat(mechanism.keyType().isEmpty()).isEqualTo(mechanism.does(Operation.DIGEST));
        assertThat(mechanism.keySizes().min())
                .isLessThanOrEqualTo(mechanism.keySizes().max());
        boolean makesKeys = mechanism.operations().stream().anyMatch(MAKES_KEYS::contains);
        if (makesKeys) {
            assertThat(mechanism.operations()).hasSize(1);
            assertThat(mechanism.isMultiPart()).isFalse();
            assertThat(mechanism.parameters())
                    .isEqualTo(
                            mechanism.algorithm() == Algorithm.PBKDF2
                                    ? MechanismParameters.Kind.PASSWORD
                                    : MechanismParameters.Kind.NONE);
        }
        assertThat(mechanism.does(Operation.SIGN)).isEqualTo(mechanism.does(Operation.VERIFY));
        assertThat(mechanism.does(Operation.SIGN_RECOVER)).isEqualTo(mechanism.does(Operation.VERIFY_RECOVER));
        assertThat(mechanism.does(Operation.WRAP)).isEqualTo(mechanism.does(Operation.UNWRAP));
        assertThat(mechanism.does(Operation.ENCAPSULATE)).isEqualTo(mechanism.does(Operation.DECAPSULATE));
        assertThat(mechanism.does(Operation.ENCRYPT)).isEqualTo(mechanism.does(Operation.DECRYPT));
    }

    @Test
    void keyPairsOfRsaHashBasedSignaturesAndPasswordKeysAreSlow() {
        Set<String> slow = Arrays.stream(Mechanism.values())
                .flatMap(mechanism -> mechanism.operations().stream()
                        .filter(operation -> mechanism.pace(operation) == Pace.SLOW)
                        .map(operation -> operation + " " + mechanism.algorithm()))
                .collect(Collectors.toSet());
        assertThat(slow)
                .containsExactlyInAnyOrder(
                        "GENERATE_KEY_PAIR RSA_KEY_PAIR",
                        "GENERATE_KEY_PAIR OCTET_KEY_PAIR",
                        "SIGN SLH_DSA",
                        "GENERATE_KEY_PAIR STATEFUL_KEY_PAIR",
                        "SIGN HSS",
                        "SIGN XMSS",
                        "GENERATE PBKDF2");
        assertThat(Mechanism.ML_DSA_KEY_PAIR_GEN.pace(Operation.GENERATE_KEY_PAIR))
                .isEqualTo(Pace.QUICK);
    }

    private static String algorithms() {
        return ALGORITHMS
                + Arrays.stream(Algorithm.values())
                        .map(algorithm -> "| %s | %s |\n".formatted(algorithm.displayName(), algorithm.standard()))
                        .collect(Collectors.joining());
    }

    private static String curves() {
        return CURVES
                + Arrays.stream(NamedCurve.values())
                        .map(curve -> "| %s | `%s` | %d bits | %s | %s |\n"
                                .formatted(
                                        curve,
                                        curve.ecParams().toHex(),
                                        curve.bits(),
                                        curve.family() == NamedCurve.Family.NIST ? "yes" : "no",
                                        String.join(", ", curve.backends())))
                        .collect(Collectors.joining());
    }

    private static String row(Mechanism mechanism) {
        List<String> cells = List.of(
                "`CKM_" + mechanism + "`",
                mechanism.operations().stream().map(MechanismTableTest::words).collect(Collectors.joining(", ")),
                mechanism.keyType().map(type -> "`CKK_" + type + "`").orElse("none"),
                mechanism.keyType().isEmpty() ? "" : sizes(mechanism.keySizes()),
                parameters(mechanism.parameters()),
                mechanism.isMultiPart() ? "yes" : "no",
                approval(mechanism),
                String.join(", ", mechanism.backends()));
        return "| " + String.join(" | ", cells) + " |\n";
    }

    private static String approval(Mechanism mechanism) {
        if (mechanism.approvedFor().isEmpty()) {
            return "no";
        }
        return mechanism.approvedFor().equals(mechanism.operations())
                ? "yes"
                : "to "
                        + mechanism.approvedFor().stream()
                                .map(MechanismTableTest::words)
                                .collect(Collectors.joining(", "));
    }

    static String words(Operation operation) {
        return switch (operation) {
            case ENCRYPT -> "encrypt";
            case DECRYPT -> "decrypt";
            case DIGEST -> "digest";
            case SIGN -> "sign";
            case VERIFY -> "verify";
            case GENERATE -> "generate key";
            case GENERATE_KEY_PAIR -> "generate key pair";
            case SIGN_RECOVER -> "sign with recovery";
            case VERIFY_RECOVER -> "verify with recovery";
            case WRAP -> "wrap";
            case UNWRAP -> "unwrap";
            case DERIVE -> "derive";
            case ENCAPSULATE -> "encapsulate";
            case DECAPSULATE -> "decapsulate";
        };
    }

    private static String sizes(KeySizes sizes) {
        String unit = switch (sizes.unit()) {
            case BITS -> "bits";
            case BYTES -> "bytes";
        };
        return sizes.min() + "–" + sizes.max() + " " + unit;
    }

    private static String parameters(MechanismParameters.Kind kind) {
        return switch (kind) {
            case NONE -> "none";
            case IV_16 -> "IV, 16 bytes";
            case IV_12 -> "IV, 12 bytes";
            case ICV_8 -> "none, or an initial value of 8 bytes";
            case ICV_4 -> "none, or the initial value `A65959A6`";
            case COUNTER -> "`CK_AES_CTR_PARAMS`";
            case CCM -> "`CK_CCM_PARAMS`: nonce 7–13 bytes, additional data up to 64 KiB, tag 4–16 bytes in steps of 2";
            case POLY1305 -> "`CK_SALSA20_CHACHA20_POLY1305_PARAMS`: nonce 12 bytes, additional data up to 64 KiB";
            case MAC_LENGTH -> "`CK_MAC_GENERAL_PARAMS`: from 1 byte to the whole MAC";
            case PSS -> "`CK_RSA_PKCS_PSS_PARAMS`";
            case OAEP -> "`CK_RSA_PKCS_OAEP_PARAMS`: label up to 64 KiB";
            case ECDH -> "`CK_ECDH1_DERIVE_PARAMS`: no KDF, X9.63 or SP 800-56C with a hash";
            case EDDSA -> "none, or `CK_EDDSA_PARAMS`: context up to 255 bytes";
            case SIGNING_CONTEXT -> "none, or `CK_SIGN_ADDITIONAL_CONTEXT`: context up to 255 bytes";
            case DIGEST_CONTEXT -> "`CK_HASH_SIGN_ADDITIONAL_CONTEXT`: context up to 255 bytes";
            case HKDF -> "`CK_HKDF_PARAMS`: salt as data, as a key, or none";
            case RSA_AES -> "`CK_RSA_AES_KEY_WRAP_PARAMS`: AES keys of 128, 192 or 256 bits";
            case DATA -> "`CK_KEY_DERIVATION_STRING_DATA`: up to 64 KiB";
            case BLOCKS -> "`CK_KEY_DERIVATION_STRING_DATA`: whole blocks up to 64 KiB";
            case IV_AND_BLOCKS -> "`CK_AES_CBC_ENCRYPT_DATA_PARAMS`: whole blocks up to 64 KiB";
            case OTHER_KEY -> "`CK_OBJECT_HANDLE`";
            case FIRST_BIT -> "`CK_EXTRACT_PARAMS`";
            case COUNTER_KDF -> "`CK_SP800_108_KDF_PARAMS`: one key, up to 32 fields";
            case PASSWORD -> "`CK_PKCS5_PBKD2_PARAMS` or `..._PARAMS2`: up to 5 000 000 iterations";
            case TLS_MASTER -> "`CK_TLS12_MASTER_KEY_DERIVE_PARAMS`";
            case TLS_EXTENDED_MASTER -> "`CK_TLS12_EXTENDED_MASTER_KEY_DERIVE_PARAMS`";
            case TLS_KEYS -> "`CK_TLS12_KEY_MAT_PARAMS`: key lengths of standard cipher suites";
            case TLS_EXPORT -> "`CK_TLS_KDF_PARAMS`: any label that TLS itself does not use";
            case TLS_FINISHED -> "`CK_TLS_MAC_PARAMS`: from 12 bytes to the whole hash";
            case GCM -> "`CK_GCM_PARAMS`: IV 1–256 bytes, additional data up to 64 KiB, tag 96–128 bits in steps of 8";
        };
    }

    private static final String HEAD = """
            # Mechanisms

            This page lists every mechanism that a token supports. `MechanismTableTest` generates it from the
            enums `Algorithm` and `Mechanism`; do not edit it.

            | Mechanism | Operations | Key type | Key sizes | Parameters | Multi-part | Approved | Backends, preferred first |
            |---|---|---|---|---|---|---|---|
            """;

    private static final String ALGORITHMS = """

            ## Standards

            | Algorithm | Specified in |
            |---|---|
            """;

    private static final String CURVES = """

            ## Curves

            ECDSA and ECDH support these curves. Approved mode allows only P-256 and P-384.

            | Curve | `CKA_EC_PARAMS` | Size | Approved | Backends |
            |---|---|---|---|---|
            """;

    private static final String FOOT = """

            - Key sizes are those that `C_GetMechanismInfo` reports, in the unit that PKCS#11 specifies.
            - *Approved* says whether FIPS 140-3 approves the mechanism (SP 800-140C, SP 800-131A). An operation
              is not approved if the caller computes the hash or chooses the IV of an AES-GCM encryption. This
              column is for information only. [Approved mode](../operate/approved-mode.md) allows
              [fewer mechanisms](../fips/mechanisms.md), and only approved mode uses the backend `bcfips`.
              `libcrypto` is used only [if you select it](../fips/libcrypto.md), and its library may lack mechanisms.
            - Generated RSA keys have 2048, 3072, 4096, 6144 or 8192 bits.
              The public exponent must be odd, above 65536 and
              at most 256 bits long; the default is 65537. You can import RSA keys of any size in the range.
              Below 2048 bits, you can import only public keys, and they can only verify.
            - PSS and OAEP accept every hash in the table except SHA-512/224 and SHA-512/256. The mask may use a
              different hash than the data.
            - ECDSA and ECDH support [these curves](#curves). `CKA_EC_PARAMS` must contain the curve's object
              identifier. Other curves return `CKR_CURVE_NOT_SUPPORTED`.
            - The Edwards curves are edwards25519 and edwards448. The Montgomery curves are curve25519 and
              curve448; their keys work with `CKM_ECDH1_DERIVE`. Select them by object identifier or by name.
            - `CKA_PARAMETER_SET` accepts every parameter set of FIPS 203, 204 and 205. Post-quantum, Edwards
              and Montgomery keys need the backend `bc`.
            - `CKM_CRATON_XWING` is X-Wing, a hybrid of X25519 and ML-KEM-768 ([constants](../deviations.md)).
            - HSS and XMSS keys are [stateful](../advanced/stateful-signatures.md), and need the backend `bc`.
            - AES keys have 16, 24 or 32 bytes.
            - Each HMAC also accepts keys of its own type, such as `CKK_SHA256_HMAC`. HKDF also accepts
              `CKK_HKDF`.
            - The TLS 1.2 mechanisms support SHA-256, SHA-384 and SHA-512.
            - Any secret key can be the base key of a derivation by hash, concatenation, XOR or extraction, and
              of `CKM_SP800_108_COUNTER_KDF` with HMAC. With AES-CMAC, the base key must be an AES key.
            - `CKM_PKCS5_PBKD2` generates secret keys of any type.
            """;
}
