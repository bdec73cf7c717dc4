package io.craton.hsm.core.object.rules;

import static io.craton.hsm.core.object.rules.Samples.object;
import static io.craton.hsm.core.object.rules.Samples.octets;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Golden;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KdfField;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismParameters.Hedge;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.rules.Samples.Kind;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

final class KeyUseTest {
    /** They share a record. */
    private static final Set<MechanismParameters.Kind> AEAD =
            Set.of(MechanismParameters.Kind.GCM, MechanismParameters.Kind.POLY1305);

    private static final Set<MechanismParameters.Kind> OPTIONAL = EnumSet.of(
            MechanismParameters.Kind.ICV_8,
            MechanismParameters.Kind.ICV_4,
            MechanismParameters.Kind.EDDSA,
            MechanismParameters.Kind.SIGNING_CONTEXT);

    private static final List<AttributeType> USAGES = List.of(
            AttributeType.ENCRYPT,
            AttributeType.DECRYPT,
            AttributeType.SIGN,
            AttributeType.VERIFY,
            AttributeType.SIGN_RECOVER,
            AttributeType.VERIFY_RECOVER,
            AttributeType.WRAP,
            AttributeType.UNWRAP,
            AttributeType.DERIVE);

    /** Every object, with all usages on, in every operation of every mechanism; rows that are all MECHANISM_INVALID are left out. */
    @Test
    void everyObjectAnswersForEveryUseAsTheTableSpecifies() {
        StringBuilder table = new StringBuilder("mechanism | operation");
        for (Kind kind : Kind.values()) {
            table.append(" | ").append(kind);
        }
        table.append('\n');
        for (Mechanism mechanism : Mechanism.values()) {
            for (Operation operation : Operation.values()) {
                if (mechanism.does(operation)) {
                    table.append(mechanism).append(" | ").append(operation);
                    for (Kind kind : Kind.values()) {
                        table.append(" | ").append(fault(ObjectRules.usable(allUsages(kind), operation, mechanism)));
                    }
                    table.append('\n');
                } else {
                    assertThat(ObjectRules.usable(allUsages(Kind.AES), operation, mechanism))
                            .isEqualTo(Outcome.refused(Fault.MECHANISM_INVALID));
                }
            }
        }
        Golden.verify(Path.of("src/test/resources/io/craton/hsm/core/object/rules/key-use.txt"), table.toString());
    }

    @ParameterizedTest
    @CsvSource({
        "RSA_PRIVATE, SIGN, SHA256_RSA_PKCS",
        "RSA_PUBLIC, VERIFY, RSA_PKCS",
        "RSA_PRIVATE, SIGN_RECOVER, RSA_PKCS",
        "EC_PRIVATE, SIGN, ECDSA",
        "EC_PUBLIC, VERIFY, ECDSA_SHA256",
        "AES, ENCRYPT, AES_GCM",
        "AES, DECRYPT, AES_CBC_PAD",
        "GENERIC_SECRET, SIGN, SHA256_HMAC",
        "GENERIC_SECRET, VERIFY, SHA256_HMAC"
    })
    void aUsageThatIsOffIsNotPermitted(Kind kind, Operation operation, Mechanism mechanism) {
        AttributeType flag = AttributeType.valueOf(operation.name());
        Attributes off = allUsages(kind).toBuilder().put(flag, false).build();
        assertThat(ObjectRules.usable(allUsages(kind), operation, mechanism)).isEqualTo(Outcome.OK);
        assertThat(ObjectRules.usable(off, operation, mechanism))
                .isEqualTo(Outcome.refused(Fault.KEY_FUNCTION_NOT_PERMITTED));
    }

    @Test
    void aKeyIsUsedWithTheMechanismsItAllowsOnly() {
        Attributes careful = allUsages(Kind.AES).toBuilder()
                .put(
                        AttributeType.ALLOWED_MECHANISMS,
                        AttributeValue.of(List.of(Mechanism.AES_GCM, Mechanism.AES_KEY_WRAP)))
                .build();
        assertThat(ObjectRules.usable(careful, Operation.ENCRYPT, Mechanism.AES_GCM))
                .isEqualTo(Outcome.OK);
        assertThat(ObjectRules.usable(careful, Operation.WRAP, Mechanism.AES_KEY_WRAP))
                .isEqualTo(Outcome.OK);
        assertThat(ObjectRules.usable(careful, Operation.ENCRYPT, Mechanism.AES_ECB))
                .isEqualTo(Outcome.refused(KeyRule.MECHANISM_NOT_ALLOWED));
    }

    @Test
    void aCopyOfAnAesKeyOfApprovedModeWrapsOnlyWithKeyWrap() {
        Attributes key = allUsages(Kind.AES).toBuilder()
                .put(AttributeType.VENDOR_FIPS_APPROVED, true)
                .build();

        assertThat(ObjectRules.usableThroughCopy(key, Operation.WRAP, Mechanism.AES_KEY_WRAP))
                .isEqualTo(Outcome.OK);
        assertThat(ObjectRules.usableThroughCopy(key, Operation.WRAP, Mechanism.AES_GCM))
                .isEqualTo(Outcome.refused(Fault.MECHANISM_INVALID, ModeRefusal.KEY_WRAP_ONLY));
    }

    @Test
    void aKeyOutsideTheSizesOfTheMechanismIsRefused() {
        Attributes short1024 = allUsages(Kind.RSA_PRIVATE).toBuilder()
                .put(AttributeType.MODULUS, Samples.modulus(1024))
                .build();
        assertThat(ObjectRules.usable(short1024, Operation.SIGN, Mechanism.RSA_PKCS))
                .isEqualTo(Outcome.refused(Fault.KEY_SIZE_RANGE));
        Attributes sizeless =
                allUsages(Kind.AES).toBuilder().remove(AttributeType.VALUE_LEN).build();
        assertThat(ObjectRules.usable(sizeless, Operation.ENCRYPT, Mechanism.AES_GCM))
                .isEqualTo(Outcome.refused(Fault.KEY_SIZE_RANGE));
    }

    @ParameterizedTest
    @CsvSource({
        "15, true, true, KEY_SIZE_RANGE",
        "15, false, false, KEY_SIZE_RANGE",
        "15, false, true, ok",
        "16, true, false, ok"
    })
    void refusesToDigestAShortSensitiveValue(int bytes, boolean sensitive, boolean extractable, String expected) {
        Attributes key = allUsages(Kind.GENERIC_SECRET).toBuilder()
                .put(AttributeType.VALUE_LEN, bytes)
                .put(AttributeType.SENSITIVE, sensitive)
                .put(AttributeType.EXTRACTABLE, extractable)
                .build();
        assertThat(fault(ObjectRules.digestible(key, Mechanism.SHA256))).isEqualTo(expected);
        assertThat(ObjectRules.digestible(allUsages(Kind.RSA_PRIVATE), Mechanism.SHA256))
                .isEqualTo(Outcome.refused(Fault.KEY_TYPE_INCONSISTENT));
    }

    @ParameterizedTest
    @EnumSource
    void everyMechanismTakesParametersOfItsOwnKindOnly(Mechanism mechanism) {
        for (MechanismParameters.Kind kind : MechanismParameters.Kind.values()) {
            boolean fits = kind == mechanism.parameters()
                    || AEAD.contains(kind) && AEAD.contains(mechanism.parameters())
                    || kind == MechanismParameters.Kind.NONE && OPTIONAL.contains(mechanism.parameters())
                    || kind == MechanismParameters.Kind.BLOCKS
                            && mechanism.parameters() == MechanismParameters.Kind.DATA;
            Outcome<Outcome.Unit> expected = fits ? Outcome.OK : Outcome.refused(Fault.MECHANISM_PARAM_INVALID);
            assertThat(KeyUse.parametersFit(mechanism, parameters(mechanism, kind)))
                    .isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, false", "8, false", "15, false", "16, true", "17, false"})
    void anIvIsOneBlock(int length, boolean fits) {
        assertThat(KeyUse.parametersFit(Mechanism.AES_CBC_PAD, new MechanismParameters.Iv(octets(length)))
                        .isDone())
                .isEqualTo(fits);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0, 128, false", "1, 0, 128, true", "12, 0, 128, true", "256, 0, 128, true", "257, 0, 128, false",
        "12, 65536, 128, true", "12, 65537, 128, false", "12, 0, 0, false", "12, 0, 64, false", "12, 0, 88, false",
        "12, 0, 96, true", "12, 0, 100, false", "12, 0, 104, true", "12, 0, 112, true", "12, 0, 120, true",
        "12, 0, 136, false", "12, 0, -128, false"
    })
    void gcmParametersKeepTheirLimits(int ivBytes, int aadBytes, int tagBits, boolean fit) {
        MechanismParameters gcm = new MechanismParameters.Gcm(octets(ivBytes), octets(aadBytes), tagBits);
        assertThat(KeyUse.parametersFit(Mechanism.AES_GCM, gcm).isDone()).isEqualTo(fit);
    }

    static Stream<Arguments> inputsOfDerivations() {
        KdfField counter = new KdfField.Counter(false, 8);
        KdfField length = new KdfField.Length(false, false, 32);
        return Stream.of(
                Arguments.of(List.of(counter, length, new KdfField.Bytes(octets(3))), true),
                Arguments.of(List.of(), false),
                Arguments.of(List.of(length), false),
                Arguments.of(List.of(counter, counter), false),
                Arguments.of(List.of(counter, length, length), false),
                Arguments.of(List.of(new KdfField.Counter(false, 7)), false),
                Arguments.of(List.of(new KdfField.Counter(false, 40)), false),
                Arguments.of(List.of(counter, new KdfField.Bytes(octets(65_536))), true),
                Arguments.of(
                        List.of(counter, new KdfField.Bytes(octets(65_536)), new KdfField.Bytes(octets(1))), false),
                Arguments.of(Collections.nCopies(33, counter), false));
    }

    @ParameterizedTest
    @MethodSource("inputsOfDerivations")
    void aDerivationCountsOnceAndAcceptsNoMoreThanItsLimit(List<KdfField> fields, boolean fit) {
        MechanismParameters kdf = new MechanismParameters.CounterKdf(Hash.SHA_256, fields);
        assertThat(KeyUse.parametersFit(Mechanism.SP800_108_COUNTER_KDF, kdf).isDone())
                .isEqualTo(fit);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true", "5000000, true", "5000001, false"})
    void iterationsOfAPasswordHaveALimit(int iterations, boolean fit) {
        MechanismParameters password = new MechanismParameters.Password(Hash.SHA_256, octets(8), iterations);
        assertThat(KeyUse.parametersFit(Mechanism.PKCS5_PBKD2, password).isDone())
                .isEqualTo(fit);
    }

    private static MechanismParameters parameters(Mechanism mechanism, MechanismParameters.Kind kind) {
        Hash hash = mechanism.hash().orElse(Hash.SHA_256);
        return switch (kind) {
            case NONE -> MechanismParameters.None.NONE;
            case IV_16 -> new MechanismParameters.Iv(octets(16));
            case IV_12 -> new MechanismParameters.Iv(octets(12));
            case ICV_8 -> new MechanismParameters.Iv(octets(8));
            case ICV_4 -> new MechanismParameters.Iv(Octets.ofHex("a65959a6"));
            case COUNTER -> new MechanismParameters.Counter(128, octets(16));
            case CCM -> new MechanismParameters.Ccm(5, octets(13), octets(0), 16);
            case MAC_LENGTH -> new MechanismParameters.MacLength(16);
            case PSS -> new MechanismParameters.Pss(hash, Hash.SHA_1, 20);
            case OAEP -> new MechanismParameters.Oaep(Hash.SHA_256, Hash.SHA_1, octets(3));
            case ECDH -> new MechanismParameters.Ecdh(null, Octets.EMPTY, octets(65));
            case HKDF -> new MechanismParameters.Hkdf(true, true, Hash.SHA_256, octets(5), null, octets(0));
            case RSA_AES ->
                new MechanismParameters.RsaAes(256, new MechanismParameters.Oaep(Hash.SHA_256, Hash.SHA_1, octets(3)));
            case DATA -> new MechanismParameters.Data(octets(5));
            case BLOCKS -> new MechanismParameters.Data(octets(32));
            case IV_AND_BLOCKS -> new MechanismParameters.IvAndData(octets(16), octets(32));
            case OTHER_KEY -> new MechanismParameters.OtherKey(new ObjectHandle(7));
            case FIRST_BIT -> new MechanismParameters.FirstBit(9);
            case COUNTER_KDF -> new MechanismParameters.CounterKdf(null, List.of(new KdfField.Counter(false, 32)));
            case PASSWORD -> new MechanismParameters.Password(Hash.SHA_256, octets(16), 1000);
            case GCM, POLY1305 -> new MechanismParameters.Gcm(octets(12), octets(0), 128);
            case EDDSA -> new MechanismParameters.Eddsa(true, octets(255));
            case SIGNING_CONTEXT -> new MechanismParameters.SigningContext(Hedge.REQUIRED, octets(255));
            case DIGEST_CONTEXT -> new MechanismParameters.DigestContext(Hedge.PREFERRED, octets(255), hash);
            case TLS_MASTER -> new MechanismParameters.TlsMaster(Hash.SHA_384, octets(64));
            case TLS_EXTENDED_MASTER -> new MechanismParameters.TlsExtendedMaster(Hash.SHA_384, octets(48));
            case TLS_KEYS -> new MechanismParameters.TlsKeys(Hash.SHA_256, octets(64), 20, 16, 0);
            case TLS_EXPORT -> new MechanismParameters.TlsExport(Hash.SHA_256, octets(5), octets(64), null);
            case TLS_FINISHED -> new MechanismParameters.TlsFinished(Hash.SHA_512, 12, true);
        };
    }

    @ParameterizedTest
    @CsvSource({
        "AES_CMAC_GENERAL, 0, false", "AES_CMAC_GENERAL, 1, true", "AES_CMAC_GENERAL, 16, true",
        "AES_CMAC_GENERAL, 17, false", "SHA512_HMAC_GENERAL, 64, true", "SHA512_HMAC_GENERAL, 65, false",
        "SHA_1_HMAC_GENERAL, 20, true", "SHA_1_HMAC_GENERAL, 21, false", "SHA_1_HMAC_GENERAL, -1, false"
    })
    void aMacIsCutToALengthItHas(Mechanism mechanism, int bytes, boolean fits) {
        assertThat(KeyUse.parametersFit(mechanism, new MechanismParameters.MacLength(bytes))
                        .isDone())
                .isEqualTo(fits);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 6, 0, 16, false",
        "0, 7, 0, 16, true",
        "0, 14, 0, 16, false",
        "65535, 13, 0, 16, true",
        "65536, 13, 0, 16, false",
        "65536, 12, 0, 16, true",
        "-1, 12, 0, 16, false",
        "0, 12, 65536, 16, true",
        "0, 12, 65537, 16, false",
        "0, 12, 0, 2, false",
        "0, 12, 0, 4, true",
        "0, 12, 0, 5, false",
        "0, 12, 0, 18, false"
    })
    void ccmParametersKeepTheirLimits(int dataBytes, int nonceBytes, int aadBytes, int tagBytes, boolean fit) {
        MechanismParameters ccm =
                new MechanismParameters.Ccm(dataBytes, octets(nonceBytes), octets(aadBytes), tagBytes);
        assertThat(KeyUse.parametersFit(Mechanism.AES_CCM, ccm).isDone()).isEqualTo(fit);
    }

    @ParameterizedTest
    @CsvSource({"0, 16, false", "1, 16, true", "128, 16, true", "129, 16, false", "128, 15, false"})
    void aCounterIsPartOfOneBlock(int bits, int blockBytes, boolean fits) {
        assertThat(KeyUse.parametersFit(Mechanism.AES_CTR, new MechanismParameters.Counter(bits, octets(blockBytes)))
                        .isDone())
                .isEqualTo(fits);
    }

    @Test
    void pssRefusesAHashOtherThanTheMechanisms() {
        MechanismParameters sha384 = new MechanismParameters.Pss(Hash.SHA_384, Hash.SHA_384, 48);
        assertThat(KeyUse.parametersFit(Mechanism.SHA384_RSA_PKCS_PSS, sha384)).isEqualTo(Outcome.OK);
        assertThat(KeyUse.parametersFit(Mechanism.RSA_PKCS_PSS, sha384)).isEqualTo(Outcome.OK);
        assertThat(KeyUse.parametersFit(Mechanism.SHA256_RSA_PKCS_PSS, sha384))
                .isEqualTo(Outcome.refused(Fault.MECHANISM_PARAM_INVALID));
    }

    @Test
    void wrapsOnlyExtractableKeysUnderTrustedKeys() {
        Attributes wrappingKey = allUsages(Kind.AES);
        Attributes key = allUsages(Kind.EC_PRIVATE).toBuilder()
                .put(AttributeType.EXTRACTABLE, true)
                .put(AttributeType.WRAP_WITH_TRUSTED, false)
                .build();
        assertThat(ObjectRules.checkWrap(key, wrappingKey)).isEmpty();
        assertThat(ObjectRules.checkWrap(
                        key.toBuilder().put(AttributeType.EXTRACTABLE, false).build(), wrappingKey))
                .contains(KeyRule.KEY_NOT_EXTRACTABLE);
        Attributes careful =
                key.toBuilder().put(AttributeType.WRAP_WITH_TRUSTED, true).build();
        assertThat(ObjectRules.checkWrap(careful, wrappingKey)).contains(KeyRule.KEY_NEEDS_TRUSTED_WRAPPING_KEY);
        assertThat(ObjectRules.checkWrap(
                        careful,
                        wrappingKey.toBuilder().put(AttributeType.TRUSTED, true).build()))
                .isEmpty();
        assertThat(ObjectRules.checkWrap(allUsages(Kind.RSA_PUBLIC), wrappingKey))
                .contains(KeyRule.WRAPPED_OBJECT_NOT_SECRET);
    }

    @Test
    void aWrappingKeyTakesOnlyWhatMatchesItsTemplate() {
        Attributes wrappingKey = allUsages(Kind.AES).toBuilder()
                .put(
                        AttributeType.WRAP_TEMPLATE,
                        AttributeValue.of(Attributes.builder()
                                .put(KeyType.EC)
                                .put(AttributeType.SENSITIVE, true)
                                .build()))
                .build();
        Attributes key = allUsages(Kind.EC_PRIVATE).toBuilder()
                .put(AttributeType.EXTRACTABLE, true)
                .build();
        assertThat(ObjectRules.checkWrap(key, wrappingKey)).isEmpty();
        assertThat(ObjectRules.checkWrap(
                        key.toBuilder().put(AttributeType.SENSITIVE, false).build(), wrappingKey))
                .contains(KeyRule.WRAP_TEMPLATE_MISMATCH);
    }

    @Test
    void anOldRsaKeyVerifiesAndDoesNothingElse() {
        Attributes old = allUsages(Kind.RSA_PUBLIC).toBuilder()
                .put(AttributeType.MODULUS, Samples.modulus(1024))
                .build();
        assertThat(ObjectRules.usable(old, Operation.VERIFY, Mechanism.SHA1_RSA_PKCS))
                .isEqualTo(Outcome.OK);
        assertThat(ObjectRules.usable(old, Operation.ENCRYPT, Mechanism.RSA_PKCS))
                .isEqualTo(Outcome.refused(Fault.KEY_SIZE_RANGE));
    }

    private static Attributes allUsages(Kind kind) {
        Attributes.Builder object = object(kind).toBuilder();
        USAGES.forEach(usage -> object.put(usage, true));
        return object.build();
    }

    private static String fault(Outcome<?> outcome) {
        return switch (outcome) {
            case Outcome.Done<?> _ -> "ok";
            case Outcome.Refused<?>(Fault fault, var _) -> fault.name();
        };
    }
}
