package io.craton.hsm.kmip.crypto;

import static io.craton.hsm.kmip.crypto.CryptoClient.DATA;
import static io.craton.hsm.kmip.crypto.CryptoClient.KEY;
import static io.craton.hsm.kmip.crypto.CryptoClient.block;
import static io.craton.hsm.kmip.crypto.CryptoClient.bytes;
import static io.craton.hsm.kmip.crypto.CryptoClient.hmac;
import static io.craton.hsm.kmip.crypto.CryptoClient.jdk;
import static io.craton.hsm.kmip.crypto.CryptoClient.mask;
import static io.craton.hsm.kmip.crypto.CryptoClient.material;
import static io.craton.hsm.kmip.crypto.CryptoClient.pair;
import static io.craton.hsm.kmip.crypto.CryptoClient.with;
import static io.craton.hsm.kmip.crypto.CryptoClient.wrappedBytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.object.KmipObject;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.TtlvCodec;
import io.craton.hsm.kmip.ttlv.value.BlockCipherMode;
import io.craton.hsm.kmip.ttlv.value.CryptographicAlgorithm;
import io.craton.hsm.kmip.ttlv.value.DerivationMethod;
import io.craton.hsm.kmip.ttlv.value.EncodingOption;
import io.craton.hsm.kmip.ttlv.value.HashingAlgorithm;
import io.craton.hsm.kmip.ttlv.value.KeyCompressionType;
import io.craton.hsm.kmip.ttlv.value.KeyFormatType;
import io.craton.hsm.kmip.ttlv.value.KeyWrapType;
import io.craton.hsm.kmip.ttlv.value.LinkType;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.PaddingMethod;
import io.craton.hsm.kmip.ttlv.value.SecretDataType;
import io.craton.hsm.kmip.ttlv.value.WrappingMethod;
import io.craton.hsm.kms.KmsFixture;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import javax.crypto.KDF;
import javax.crypto.KeyAgreement;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Key formats, wrapping and derivation. */
class KmipKeyMaterialTest {
    private static final Ttlv TRANSPORT = mask("WRAP_KEY UNWRAP_KEY");
    private static final Ttlv KWP = with(BlockCipherMode.AES_KEY_WRAP_PADDING);
    private static final Ttlv SHA_256 = with(HashingAlgorithm.SHA_256);
    private static final Ttlv INFO = Tag.DERIVATION_DATA.of(bytes(32));
    private static final SecretKeySpec CARGO = new SecretKeySpec(bytes(16), "AES");
    private static final KmsFixture FIXTURE = new KmsFixture();
    private final KmipClient kmip = KmipClient.of(FIXTURE);
    private final CryptoClient client = new CryptoClient(kmip);

    @ParameterizedTest
    @CsvSource({
        "RSA,PKCS_1,PKCS_1",
        "RSA,TRANSPARENT_RSA_PRIVATE_KEY,TRANSPARENT_RSA_PUBLIC_KEY",
        "EC,EC_PRIVATE_KEY,X_509",
        "EC,TRANSPARENT_EC_PRIVATE_KEY,TRANSPARENT_EC_PUBLIC_KEY",
        "EC,TRANSPARENT_ECDSA_PRIVATE_KEY,TRANSPARENT_ECDH_PUBLIC_KEY",
        "Ed25519,PKCS_8,X_509"
    })
    void convertsKeysAndRemembersTheirFormat(String type, KeyFormatType ofPrivate, KeyFormatType ofPublic)
            throws Exception {
        CryptoClient old = new CryptoClient(kmip.in(type.equals("EC") ? ProtocolVersion.V1_4 : ProtocolVersion.V2_1));
        KeyPair pair = pair(type);
        Ttlv original = old.register(pair.getPrivate());
        Ttlv converted = old.get(original, ofPrivate.item());
        Ttlv copy = old.register(converted);
        Ttlv publicKey = old.register(old.get(old.register(pair.getPublic()), ofPublic.item()));

        assertThat(old.get(copy)).isEqualTo(converted);
        assertThat(old.get(copy, KeyFormatType.PKCS_8.item())).isEqualTo(old.get(original));
        assertThat(material(old.get(publicKey, KeyFormatType.X_509.item())).bytes())
                .isEqualTo(pair.getPublic().getEncoded());
    }

    @ParameterizedTest
    @CsvSource({"EC_PUBLIC_KEY_TYPE_X9_62_COMPRESSED_PRIME, 2", "EC_PUBLIC_KEY_TYPE_X9_62_HYBRID, 6"})
    void compressesAPoint(KeyCompressionType type, int prefix) throws Exception {
        ECPublicKey key = (ECPublicKey) pair("EC").getPublic();
        byte[] info = key.getEncoded();
        Ttlv id = client.register(key);
        KeyFormatType format = KeyFormatType.TRANSPARENT_EC_PUBLIC_KEY;
        byte[] whole = material(client.get(id, format.item())).get(Tag.Q_STRING).bytes();
        byte[] expected = Arrays.copyOf(whole, prefix == 2 ? 1 + whole.length / 2 : whole.length);
        expected[0] = (byte) (prefix + (key.getW().getAffineY().testBit(0) ? 1 : 0));

        assertThat(material(client.get(id, format.item(), type.item()))
                        .get(Tag.Q_STRING)
                        .bytes())
                .isEqualTo(expected);
        assertThat(client.get(id, type.item()).get(Tag.KEY_BLOCK).items()).contains(type.item());
        assertThat(material(client.get(id, type.item())).bytes())
                .endsWith(expected)
                .isNotEqualTo(info);
    }

    @Test
    void namesTheNumbersOfAnRsaKeyLikeTheJdk() throws Exception {
        RSAPrivateCrtKey key = (RSAPrivateCrtKey) pair("RSA").getPrivate();
        Ttlv id = client.register(key);

        assertThat(material(client.get(id, KeyFormatType.TRANSPARENT_RSA_PRIVATE_KEY.item()))
                        .items())
                .map(it -> new BigInteger(1, it.magnitude()))
                .containsExactly(
                        key.getModulus(),
                        key.getPrivateExponent(),
                        key.getPublicExponent(),
                        key.getPrimeP(),
                        key.getPrimeQ(),
                        key.getPrimeExponentP(),
                        key.getPrimeExponentQ(),
                        key.getCrtCoefficient());
        assertThat(kmip.refused(Operation.GET, id, KeyFormatType.EC_PRIVATE_KEY.item()))
                .isEqualTo(ResultReason.KEY_FORMAT_TYPE_NOT_SUPPORTED);
    }

    @Test
    void refusesKeysThatAreDamagedOrNotWhatTheyClaim() throws Exception {
        byte[] ec = pair("EC").getPrivate().getEncoded();
        for (Ttlv wrong : List.of(
                Tag.SYMMETRIC_KEY.of(block(
                        KeyFormatType.RAW,
                        bytes(16),
                        CryptographicAlgorithm.AES.item(),
                        Tag.CRYPTOGRAPHIC_LENGTH.of(256))),
                Tag.SYMMETRIC_KEY.of(block(KeyFormatType.RAW, bytes(32), CryptographicAlgorithm.EC.item())),
                Tag.SYMMETRIC_KEY.of(block(KeyFormatType.RAW, bytes(0), CryptographicAlgorithm.AES.item())),
                Tag.PRIVATE_KEY.of(block(KeyFormatType.PKCS_8, ec, CryptographicAlgorithm.RSA.item())),
                Tag.PRIVATE_KEY.of(block(KeyFormatType.PKCS_1, ec)),
                Tag.PRIVATE_KEY.of(block(KeyFormatType.EC_PRIVATE_KEY, bytes(0))),
                Tag.PUBLIC_KEY.of(block(KeyFormatType.PKCS_1, bytes(70_000))))) {
            assertThatThrownBy(() -> client.register(wrong))
                    .isInstanceOfSatisfying(
                            KmipError.class, it -> assertThat(it.reason()).isEqualTo(ResultReason.INVALID_FIELD));
        }
    }

    @Test
    void wrapsLikeTheJdkInBothEncodings() throws Exception {
        Ttlv kek = client.register(KEY, mask("WRAP_KEY"));
        Ttlv key = client.register(CARGO);
        Ttlv how = with(BlockCipherMode.NIST_KEY_WRAP);
        byte[] encoded = TtlvCodec.encode(Tag.KEY_VALUE.of(Tag.KEY_MATERIAL.of(CARGO.getEncoded())));
        Ttlv wrapped = client.get(key, wrapping(kek, how, EncodingOption.TTLV_ENCODING));

        assertThat(wrappedBytes(client.get(key, wrapping(kek, how, EncodingOption.NO_ENCODING))))
                .isEqualTo(jdk("AES/KW/NoPadding", KEY, null, CARGO.getEncoded()));
        assertThat(wrapped.get(Tag.KEY_BLOCK).get(Tag.KEY_VALUE).bytes())
                .isEqualTo(jdk("AES/KW/NoPadding", KEY, null, encoded));
        assertThatThrownBy(() -> client.register(wrapped)).hasMessageContaining("Usage Mask");
    }

    @Test
    void onlyPyKmipGetsAWrappedKeyInsideAStructure() throws Exception {
        Ttlv how = wrapping(client.register(KEY, TRANSPORT), KWP, EncodingOption.NO_ENCODING);
        Ttlv key = client.register(CARGO);
        CryptoClient python = new CryptoClient(KmipClient.of(
                FIXTURE, FIXTURE.application("python", ClientProfile.PYKMIP, "slot=0 keys=all allow=use,export")));

        assertThat(material(python.get(key, how)).bytes()).isEqualTo(wrappedBytes(client.get(key, how)));
    }

    @Test
    void wrapsAndUnwrapsWithoutANamedMode() throws Exception {
        Ttlv kek = client.register(KEY, TRANSPORT);
        Ttlv how = wrapping(kek, with(), EncodingOption.NO_ENCODING);
        Ttlv key = client.register(CARGO);
        Ttlv privateKey = client.register(pair("EC").getPrivate());
        Ttlv publicKey = client.register(pair("RSA").getPublic(), mask("WRAP_KEY"));

        assertThat(wrappedBytes(client.get(key, how)))
                .isEqualTo(jdk("AES/KW/NoPadding", KEY, null, CARGO.getEncoded()));
        assertThat(List.of(key, privateKey))
                .allSatisfy(it -> assertThat(client.get(client.register(client.get(it, how))))
                        .isEqualTo(client.get(it)));
        assertThat(wrappedBytes(client.get(key, wrapping(publicKey, with(), EncodingOption.NO_ENCODING))))
                .hasSize(256);
    }

    @Test
    void carriesAttributesInsideAWrappedKeyValue() throws Exception {
        Ttlv how = wrapping(client.register(KEY, TRANSPORT), KWP, EncodingOption.TTLV_ENCODING);
        Ttlv contact = Tag.CONTACT_INFORMATION.of("storage team");
        Ttlv key = client.register(CARGO, contact, Tag.DESCRIPTION.of("stays here"));
        Ttlv asking = how.withItems(
                Stream.concat(how.items().stream(), Stream.of(Tag.ATTRIBUTE_NAME.of("Contact Information")))
                        .toList());

        Ttlv copy = kmip.attributesOf(client.register(client.get(key, asking)));

        assertThat(copy.items()).contains(contact).noneMatch(it -> it.is(Tag.DESCRIPTION));
    }

    @ParameterizedTest
    @EnumSource
    void registersWhatItHasWrapped(EncodingOption encoding) throws Exception {
        Ttlv kek = client.register(KEY, TRANSPORT);
        for (Ttlv object :
                List.of(client.register(CARGO), client.register(pair("RSA").getPrivate()), password())) {
            for (Ttlv how : List.of(KWP, with(BlockCipherMode.GCM))) {
                Ttlv copy = client.register(client.get(object, wrapping(kek, how, encoding)));

                assertThat(client.get(copy, KeyWrapType.NOT_WRAPPED.item()))
                        .isEqualTo(client.get(object, KeyWrapType.AS_REGISTERED.item()));
                Ttlv again = client.get(copy, KeyWrapType.AS_REGISTERED.item());
                assertThat(again.get(Tag.KEY_BLOCK)
                                .get(Tag.KEY_WRAPPING_DATA)
                                .get(Tag.ENCRYPTION_KEY_INFORMATION)
                                .items())
                        .contains(kek);
                assertThat(client.get(client.register(again))).isEqualTo(client.get(object));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void movesAKeyWithOaep(boolean isExtractable) throws Exception {
        Ttlv how = with(PaddingMethod.OAEP, HashingAlgorithm.SHA_256);
        Ttlv publicKey = client.register(pair("RSA").getPublic(), mask("WRAP_KEY"));
        Ttlv privateKey =
                client.register(pair("RSA").getPrivate(), mask("UNWRAP_KEY"), Tag.EXTRACTABLE.of(isExtractable));
        byte[] wrapped =
                wrappedBytes(client.get(client.register(KEY), wrapping(publicKey, how, EncodingOption.NO_ENCODING)));
        Ttlv data = wrapping(privateKey, how, EncodingOption.NO_ENCODING).under(Tag.KEY_WRAPPING_DATA);
        IntFunction<Ttlv> ofBits = bits -> Tag.SYMMETRIC_KEY.of(block(
                KeyFormatType.RAW,
                wrapped,
                CryptographicAlgorithm.AES.item(),
                Tag.CRYPTOGRAPHIC_LENGTH.of(bits),
                data));

        assertHasValue(client.register(ofBits.apply(256), mask("ENCRYPT DECRYPT")), KEY.getEncoded());
        assertThatThrownBy(() -> client.register(ofBits.apply(128))).isInstanceOf(KmipError.class);
    }

    @Test
    void approvedModeUnwrapsAnEncodedValueWithOaep() throws Exception {
        CryptoClient approved =
                new CryptoClient(KmipClient.of(new KmsFixture(InMemoryNode.inApprovedModeWithPrehashed())));
        Ttlv how = with(PaddingMethod.OAEP, HashingAlgorithm.SHA_256);
        Ttlv publicKey = approved.register(pair("RSA").getPublic(), mask("WRAP_KEY"));
        Ttlv privateKey = approved.register(pair("RSA").getPrivate(), mask("UNWRAP_KEY"));
        Ttlv block = approved.get(approved.register(KEY), wrapping(publicKey, how, EncodingOption.TTLV_ENCODING))
                .get(Tag.KEY_BLOCK);
        Ttlv data = wrapping(privateKey, how, EncodingOption.TTLV_ENCODING).under(Tag.KEY_WRAPPING_DATA);

        Ttlv copy = approved.register(Tag.SYMMETRIC_KEY.of(block.withItems(block.items().stream()
                .map(it -> it.tag() == data.tag() ? data : it)
                .toList())));

        assertThat(material(approved.get(copy, KeyWrapType.NOT_WRAPPED.item())).bytes())
                .isEqualTo(KEY.getEncoded());
    }

    @Test
    void neverRevealsASensitiveKey() throws Exception {
        Ttlv key = client.register(CARGO, Tag.SENSITIVE.of(true));
        Ttlv kek = client.confined("WRAP_KEY UNWRAP_KEY");
        Ttlv wrapped = client.get(key, wrapping(kek, KWP, EncodingOption.NO_ENCODING));
        Ttlv copy = client.register(wrapped, mask("ENCRYPT DECRYPT"));

        assertHasValue(copy, CARGO.getEncoded());
        assertThat(kmip.refused(Operation.GET, copy)).isEqualTo(ResultReason.SENSITIVE);
        assertThatThrownBy(() -> client.register(wrapped, Tag.SENSITIVE.of(false)))
                .hasMessageContaining("unwrapped-key-readable");
        assertThatThrownBy(() ->
                        client.register(Tag.SECRET_DATA.of(SecretDataType.SEED.item(), wrapped.get(Tag.KEY_BLOCK))))
                .hasMessageContaining("unwraps only keys");
        assertThatThrownBy(() ->
                        client.get(key, wrapping(client.register(KEY, TRANSPORT), KWP, EncodingOption.NO_ENCODING)))
                .hasMessageContaining("wrapping-key-not-trusted");
        assertThat(kmip.refused(Operation.GET, key, wrapping(kek, KWP, EncodingOption.TTLV_ENCODING)))
                .isEqualTo(ResultReason.ENCODING_OPTION_ERROR);
        assertThat(kmip.refused(Operation.GET, kek, wrapping(kek, KWP, EncodingOption.NO_ENCODING)))
                .isEqualTo(ResultReason.NOT_EXTRACTABLE);
    }

    @ParameterizedTest
    @EnumSource
    void wrapsOnlyWithTheRightsToWrapAndToExport(EncodingOption encoding) {
        Ttlv[] payload = {client.register(CARGO), wrapping(client.register(KEY, TRANSPORT), KWP, encoding)};
        for (String right : List.of("wrap", "export")) {
            KmipClient limited = KmipClient.of(FIXTURE, FIXTURE.application(right, "slot=0 keys=all allow=" + right));

            assertThat(limited.refused(Operation.GET, payload)).isEqualTo(ResultReason.PERMISSION_DENIED);
        }
    }

    @ParameterizedTest
    @EnumSource
    void wrapsTheOwnKeysOfAnApplicationInApprovedMode(EncodingOption encoding) {
        KmsFixture approved = new KmsFixture(InMemoryNode.inApprovedMode());
        CryptoClient nas = new CryptoClient(
                KmipClient.of(approved, approved.application("nas", "slot=0 owner=nas allow=use,create,export")));
        Ttlv wrapped = nas.get(nas.register(CARGO), wrapping(nas.register(KEY, TRANSPORT), KWP, encoding));

        assertThat(material(nas.get(nas.register(wrapped))).bytes()).isEqualTo(CARGO.getEncoded());
    }

    @Test
    void derivesLikeTheJdk() throws Exception {
        List<Ttlv> base = List.of(client.register(KEY, mask("DERIVE_KEY")));
        Ttlv salt = Tag.SALT.of(bytes(16));
        var hkdf =
                HKDFParameterSpec.ofExtract().addIKM(KEY).addSalt(salt.bytes()).thenExpand(INFO.bytes(), 32);
        var pbkdf2 = new PBEKeySpec("password".toCharArray(), salt.bytes(), 10, 256);

        assertHasValue(derive(base, DerivationMethod.HMAC, SHA_256, INFO), hmac(INFO.bytes()));
        assertHasValue(
                derive(List.of(base.getFirst(), password()), DerivationMethod.HMAC, SHA_256),
                hmac("password".getBytes(StandardCharsets.US_ASCII)));
        assertHasValue(
                derive(base, DerivationMethod.HASH, SHA_256),
                MessageDigest.getInstance("SHA-256").digest(KEY.getEncoded()));
        assertHasValue(
                derive(base, DerivationMethod.HKDF, SHA_256, INFO, salt),
                KDF.getInstance("HKDF-SHA256").deriveData(hkdf));
        assertHasValue(
                derive(
                        base,
                        DerivationMethod.ENCRYPT,
                        with(BlockCipherMode.CBC, PaddingMethod.PKCS5),
                        INFO,
                        salt.under(Tag.INITIALIZATION_VECTOR)),
                jdk("AES/CBC/NoPadding", KEY, new IvParameterSpec(salt.bytes()), INFO.bytes()));
        assertHasValue(
                derive(List.of(password()), DerivationMethod.PBKDF2, SHA_256, salt, Tag.ITERATION_COUNT.of(10)),
                SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                        .generateSecret(pbkdf2)
                        .getEncoded());
        assertHasValue(
                derive(base, DerivationMethod.HMAC, SHA_256, INFO, salt),
                KDF.getInstance("HKDF-SHA256").deriveData(hkdf));
        assertThatThrownBy(() -> derive(base, DerivationMethod.HASH, SHA_256, salt))
                .hasMessageContaining("Salt");
    }

    @Test
    void agreesOnAKeyWithAPeer() throws Exception {
        KeyPair own = pair("X25519");
        KeyPair peer = KeyPairGenerator.getInstance("X25519").generateKeyPair();
        KeyAgreement agreement = KeyAgreement.getInstance("X25519");
        agreement.init(peer.getPrivate());
        agreement.doPhase(own.getPublic(), true);
        List<Ttlv> keys =
                List.of(client.register(own.getPrivate(), mask("KEY_AGREEMENT")), client.register(peer.getPublic()));

        assertThat(material(client.get(derive(keys, DerivationMethod.ASYMMETRIC_KEY)))
                        .bytes())
                .isEqualTo(agreement.generateSecret());
    }

    @Test
    void derivesNothingReadableFromAnUnreadableKey() throws Exception {
        Ttlv base = client.register(KEY, mask("DERIVE_KEY"), Tag.SENSITIVE.of(true));
        Ttlv derived = derive(List.of(base), DerivationMethod.NIST800_108_C, SHA_256, INFO);
        BiFunction<ObjectType, Ttlv, ResultReason> attempt = (type, attributes) -> kmip.refused(
                Operation.DERIVE_KEY,
                type.item(),
                base,
                DerivationMethod.HASH.item(),
                Tag.DERIVATION_PARAMETERS.of(SHA_256),
                attributes);
        Ttlv algorithm = CryptographicAlgorithm.HMAC_SHA256.item();
        Ttlv length = Tag.CRYPTOGRAPHIC_LENGTH.of(256);

        assertHasValue(
                derived,
                hmac(ByteBuffer.allocate(36).putInt(1).put(INFO.bytes()).array()));
        assertThat(kmip.attributesOf(base).items())
                .contains(KmipObject.linkTo(LinkType.DERIVED_KEY_LINK, derived.text()));
        assertThat(kmip.refused(Operation.GET, derived)).isEqualTo(ResultReason.NOT_EXTRACTABLE);
        assertThat(attempt.apply(ObjectType.SECRET_DATA, kmip.attributes(length)))
                .isEqualTo(ResultReason.SENSITIVE);
        assertThat(attempt.apply(
                        ObjectType.SYMMETRIC_KEY, kmip.attributes(algorithm, length, Tag.EXTRACTABLE.of(true))))
                .isEqualTo(ResultReason.PERMISSION_DENIED);
        assertThat(attempt.apply(ObjectType.SYMMETRIC_KEY, kmip.attributes(algorithm, Tag.CRYPTOGRAPHIC_LENGTH.of(8))))
                .isEqualTo(ResultReason.PERMISSION_DENIED);
    }

    private Ttlv derive(List<Ttlv> sources, DerivationMethod method, Ttlv... parameters) {
        List<Ttlv> payload = new ArrayList<>(sources);
        payload.addAll(List.of(
                ObjectType.SYMMETRIC_KEY.item(),
                method.item(),
                Tag.DERIVATION_PARAMETERS.of(parameters),
                kmip.attributes(
                        CryptographicAlgorithm.AES.item(),
                        Tag.CRYPTOGRAPHIC_LENGTH.of(256),
                        mask("ENCRYPT DECRYPT"),
                        CryptoClient.ACTIVE)));
        return kmip.call(Operation.DERIVE_KEY, payload.toArray(Ttlv[]::new)).get(Tag.UNIQUE_IDENTIFIER);
    }

    private Ttlv password() {
        return client.register(
                Tag.SECRET_DATA.of(
                        SecretDataType.PASSWORD.item(),
                        block(KeyFormatType.OPAQUE, "password".getBytes(StandardCharsets.US_ASCII))),
                mask("DERIVE_KEY"));
    }

    private void assertHasValue(Ttlv key, byte[] value) throws GeneralSecurityException {
        assertThat(client.data(Operation.ENCRYPT, key, with(BlockCipherMode.ECB), DATA))
                .isEqualTo(jdk("AES/ECB/NoPadding", new SecretKeySpec(value, "AES"), null, DATA.bytes()));
    }

    private static Ttlv wrapping(Ttlv key, Ttlv parameters, EncodingOption encoding) {
        return Tag.KEY_WRAPPING_SPECIFICATION.of(
                WrappingMethod.ENCRYPT.item(), Tag.ENCRYPTION_KEY_INFORMATION.of(key, parameters), encoding.item());
    }
}
