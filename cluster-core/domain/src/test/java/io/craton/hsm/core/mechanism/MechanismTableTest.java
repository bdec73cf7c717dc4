package io.craton.hsm.core.mechanism;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Golden;
import io.craton.hsm.core.Repository;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
        Golden.verify(
                Repository.resolve("docs/reference/mechanisms.md"), HEAD + tables() + FOOT + curves() + algorithms());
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

    /** One table for each family. Mechanisms that differ only in their name share a row. */
    private static String tables() {
        Map<String, Map<String, String>> families = new LinkedHashMap<>();
        for (Mechanism mechanism : Mechanism.values()) {
            families.computeIfAbsent(family(mechanism), _ -> new LinkedHashMap<>())
                    .merge(cells(mechanism), "`CKM_" + mechanism + "`", (a, b) -> a + ", " + b);
        }
        StringBuilder text = new StringBuilder();
        families.forEach((family, rows) -> {
            text.append(TABLE.formatted(family));
            rows.forEach((cells, names) -> text.append("| %s | %s |\n".formatted(names, cells)));
        });
        return text.toString();
    }

    private static String family(Mechanism mechanism) {
        return mechanism
                .keyType()
                .map(type -> switch (type) {
                    case RSA -> "RSA";
                    case EC, EC_EDWARDS, EC_MONTGOMERY -> "Elliptic curves: ECDSA, EdDSA and ECDH";
                    case AES, CHACHA20 -> "AES and ChaCha20";
                    case ML_KEM, ML_DSA, SLH_DSA, HSS, XMSS, XMSSMT, CRATON_XWING -> "Post-quantum algorithms";
                    default -> "HMAC and key derivation";
                })
                .orElse("Hashes");
    }

    private static String cells(Mechanism mechanism) {
        List<String> cells = List.of(
                mechanism.operations().stream().map(MechanismTableTest::words).collect(Collectors.joining(", ")),
                mechanism
                        .keyType()
                        .map(type -> "`CKK_" + type + "`" + sizes(mechanism.keySizes()))
                        .orElse("none"),
                parameters(mechanism.parameters()),
                mechanism.isMultiPart() ? "yes" : "no",
                approval(mechanism),
                String.join(", ", mechanism.backends()));
        return String.join(" | ", cells);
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
        if (sizes.max() == 0) {
            return "";
        }
        return ", " + (sizes.min() == sizes.max() ? "" : sizes.min() + "–") + sizes.max() + " " + unit;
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
            # Supported algorithms and PKCS#11 mechanisms

            <!-- Generated by MechanismTableTest from Algorithm and Mechanism. Do not edit. -->

            Look here to find out whether Craton HSM supports an algorithm, key size or curve. The tables use
            the names of PKCS#11, which calls an algorithm a mechanism.

            - **Key** has the key type, and the sizes that `C_GetMechanismInfo` reports.
            - **Multi-part** says whether you can pass the input in pieces, for example with `C_SignUpdate`.
            - **Approved** says whether FIPS 140-3 approves the algorithm (SP 800-140C, SP 800-131A). An
              operation is not approved if your program computes the hash or chooses the IV of AES-GCM.
              [Approved mode](../operate/approved-mode.md) allows [fewer mechanisms](../fips/mechanisms.md).
            - **Backends** are the cryptographic libraries that implement the mechanism, with the preferred one
              first. Only approved mode uses `bcfips`. Nodes use `libcrypto` only
              [if you select it](../fips/libcrypto.md), and your version of it may lack some mechanisms.
            """;

    private static final String TABLE = """

            ## %s

            | Mechanisms | Operations | Key | Parameters | Multi-part | Approved | Backends |
            |---|---|---|---|---|---|---|
            """;

    private static final String ALGORITHMS = """

            ## Standards

            | Algorithm | Specified in |
            |---|---|
            """;

    private static final String CURVES = """

            ## Curves

            ECDSA and ECDH support these curves. Give the curve's object identifier in `CKA_EC_PARAMS`. Other
            curves return `CKR_CURVE_NOT_SUPPORTED`. Approved mode allows only P-256 and P-384.

            | Curve | `CKA_EC_PARAMS` | Size | Approved | Backends |
            |---|---|---|---|---|
            """;

    private static final String FOOT = """

            ## Key sizes and parameters

            - **RSA** keys are generated with 2048, 3072, 4096, 6144 or 8192 bits. You can import any size in
              between. Below 2048 bits you can import only public keys, and they can only verify. The public
              exponent is 65537 by default. It must be odd, above 65536 and at most 256 bits long.
            - **PSS and OAEP** accept every hash above except SHA-512/224 and SHA-512/256. The mask may use a
              different hash than the data.
            - **Ed25519, Ed448, X25519 and X448** keys use the curves edwards25519, edwards448, curve25519 and
              curve448. Select a curve by its object identifier or its name. The last two work with
              `CKM_ECDH1_DERIVE`.
            - **ML-KEM, ML-DSA and SLH-DSA** accept every parameter set of FIPS 203, 204 and 205.
            - **X-Wing** is a hybrid of X25519 and ML-KEM-768, with
              [vendor-defined numbers](deviations.md#encapsulation).
            - **HSS and XMSS** keys are [stateful](../advanced/stateful-signatures.md).
            - **AES** keys have 16, 24 or 32 bytes.
            - **HMAC** also accepts keys of its own type, such as `CKK_SHA256_HMAC`. HKDF also accepts `CKK_HKDF`.
            - **TLS 1.2** mechanisms support SHA-256, SHA-384 and SHA-512.
            - **Key derivation** by hash, concatenation, XOR or extraction takes any secret key as its base. So
              does `CKM_SP800_108_COUNTER_KDF` with HMAC, but with AES-CMAC it needs an AES key.
              `CKM_PKCS5_PBKD2` generates secret keys of any type.
            """;
}
