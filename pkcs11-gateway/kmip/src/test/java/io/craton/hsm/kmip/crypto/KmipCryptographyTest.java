package io.craton.hsm.kmip.crypto;

import static io.craton.hsm.kmip.crypto.CryptoClient.DATA;
import static io.craton.hsm.kmip.crypto.CryptoClient.KEY;
import static io.craton.hsm.kmip.crypto.CryptoClient.bytes;
import static io.craton.hsm.kmip.crypto.CryptoClient.hmac;
import static io.craton.hsm.kmip.crypto.CryptoClient.jdk;
import static io.craton.hsm.kmip.crypto.CryptoClient.mask;
import static io.craton.hsm.kmip.crypto.CryptoClient.pair;
import static io.craton.hsm.kmip.crypto.CryptoClient.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.object.KeyDerivation;
import io.craton.hsm.keys.managed.ManagedObject;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.BlockCipherMode;
import io.craton.hsm.kmip.ttlv.value.CryptographicAlgorithm;
import io.craton.hsm.kmip.ttlv.value.DigitalSignatureAlgorithm;
import io.craton.hsm.kmip.ttlv.value.HashingAlgorithm;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.PaddingMethod;
import io.craton.hsm.kmip.ttlv.value.ValidityIndicator;
import io.craton.hsm.kms.KmsFixture;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KmipCryptographyTest {
    private static final Ttlv CIPHER = mask("ENCRYPT DECRYPT");
    private static final Ttlv NONCE = Tag.IV_COUNTER_NONCE.of(bytes(12));
    private static final Ttlv RANDOM = Tag.RANDOM_IV.of(true);
    private static final Ttlv GCM = with(BlockCipherMode.GCM);
    private static final Ttlv ECB = with(BlockCipherMode.ECB);
    private static final KmsFixture FIXTURE = new KmsFixture();
    private final KmipClient kmip = KmipClient.of(FIXTURE);
    private final CryptoClient client = new CryptoClient(kmip);

    @ParameterizedTest
    @CsvSource({
        "ECB,NONE,0,ECB/NoPadding",
        "ECB,PKCS5,0,ECB/PKCS5Padding",
        "CBC,NONE,16,CBC/NoPadding",
        "CBC,PKCS5,16,CBC/PKCS5Padding",
        "CTR,NONE,16,CTR/NoPadding",
        "NIST_KEY_WRAP,NONE,0,KW/NoPadding",
        "AES_KEY_WRAP_PADDING,NONE,0,KWP/NoPadding"
    })
    void encryptsLikeTheJdk(BlockCipherMode mode, PaddingMethod padding, int ivBytes, String name) throws Exception {
        Ttlv key = client.register(KEY, CIPHER, with(mode, padding));
        Ttlv iv = Tag.IV_COUNTER_NONCE.of(bytes(ivBytes));
        byte[] expected = jdk("AES/" + name, KEY, ivBytes == 0 ? null : new IvParameterSpec(iv.bytes()), DATA.bytes());

        assertThat(client.data(Operation.ENCRYPT, key, DATA, iv)).isEqualTo(expected);
        assertThat(client.data(Operation.DECRYPT, key, Tag.DATA.of(expected), iv))
                .isEqualTo(DATA.bytes());
    }

    @Test
    void checksEveryByteOfAPadding() {
        Ttlv key = client.register(KEY, CIPHER, with(BlockCipherMode.ECB, PaddingMethod.ANSI_X923));
        Ttlv encrypted = Tag.DATA.of(client.data(Operation.ENCRYPT, key, Tag.DATA.of(bytes(13))));
        byte[] padded = client.data(Operation.DECRYPT, key, ECB, encrypted);

        assertThat(padded).startsWith(bytes(13)).endsWith(0, 0, 3);
        assertThat(client.data(Operation.DECRYPT, key, encrypted)).isEqualTo(bytes(13));
        for (int[] change : new int[][] {{13, 1}, {14, -1}, {15, 0}, {15, 17}}) {
            byte[] wrong = padded.clone();
            wrong[change[0]] = (byte) change[1];
            Ttlv data = Tag.DATA.of(client.data(Operation.ENCRYPT, key, ECB, Tag.DATA.of(wrong)));
            assertThat(kmip.refused(Operation.DECRYPT, key, data)).isEqualTo(ResultReason.CRYPTOGRAPHIC_FAILURE);
        }
    }

    @ParameterizedTest
    @CsvSource({"AES,GCM,13", "AES,CCM,8", "CHACHA20_POLY1305,AEAD,16"})
    void authenticatesWithARandomIv(String algorithm, BlockCipherMode mode, int tagBytes) {
        Ttlv key = client.register(
                new SecretKeySpec(bytes(32), algorithm), CIPHER, with(mode, RANDOM, Tag.TAG_LENGTH.of(tagBytes)));
        Ttlv aad = Tag.AUTHENTICATED_ENCRYPTION_ADDITIONAL_DATA.of(bytes(5));
        Ttlv result = kmip.call(Operation.ENCRYPT, key, DATA, aad);
        Ttlv iv = result.get(Tag.IV_COUNTER_NONCE);
        Ttlv tag = result.get(Tag.AUTHENTICATED_ENCRYPTION_TAG);

        assertThat(tag.bytes()).hasSize(tagBytes);
        assertThat(kmip.call(Operation.ENCRYPT, key, DATA).get(Tag.IV_COUNTER_NONCE))
                .isNotEqualTo(iv);
        assertThat(client.data(Operation.DECRYPT, key, result.get(Tag.DATA), iv, aad, tag))
                .isEqualTo(DATA.bytes());
        assertThat(kmip.refused(Operation.DECRYPT, key, result.get(Tag.DATA), iv, tag))
                .isEqualTo(ResultReason.CRYPTOGRAPHIC_FAILURE);
    }

    @Test
    void appendsTheTagInOldVersionsAndIgnoresTheIvLengthThatOpenBaoGivesInBytes() throws Exception {
        CryptoClient old = new CryptoClient(kmip.in(ProtocolVersion.V1_2));
        Ttlv key = old.register(KEY, CIPHER);
        Ttlv how = with(BlockCipherMode.GCM, CryptographicAlgorithm.AES, Tag.IV_LENGTH.of(12), Tag.TAG_LENGTH.of(16));
        byte[] expected = jdk("AES/GCM/NoPadding", KEY, new GCMParameterSpec(128, NONCE.bytes()), DATA.bytes());

        assertThat(old.data(Operation.ENCRYPT, key, how, DATA, NONCE)).isEqualTo(expected);
        assertThat(old.data(Operation.DECRYPT, key, how, Tag.DATA.of(expected), NONCE))
                .isEqualTo(DATA.bytes());
        assertThat(FIXTURE.requestsOf(() -> old.data(Operation.ENCRYPT, key, how, DATA, NONCE)))
                .containsOnlyOnce("Encrypt");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SHA-256", "SHA-1"})
    void decryptsOaepWithEitherDefaultOfTheMask(String mask) throws Exception {
        KeyPair rsa = pair("RSA");
        Ttlv how = with(PaddingMethod.OAEP, HashingAlgorithm.SHA_256, Tag.P_SOURCE.of(bytes(3)));
        Ttlv key = client.register(rsa.getPrivate(), mask("DECRYPT"), how);
        var oaep =
                new OAEPParameterSpec("SHA-256", "MGF1", new MGF1ParameterSpec(mask), new PSource.PSpecified(bytes(3)));
        Ttlv encrypted = Tag.DATA.of(jdk("RSA/ECB/OAEPPadding", rsa.getPublic(), oaep, DATA.bytes()));

        assertThat(client.data(Operation.DECRYPT, key, encrypted)).isEqualTo(DATA.bytes());
    }

    @Test
    void encryptsWithThePublicKeyThatTheRequestNames() throws Exception {
        KeyPair rsa = pair("RSA");
        Ttlv how = with(PaddingMethod.PKCS1v15);
        Ttlv privateKey = client.register(rsa.getPrivate(), CIPHER, how);
        client.register(rsa.getPublic(), mask("VERIFY"));
        Ttlv encrypted =
                Tag.DATA.of(client.data(Operation.ENCRYPT, client.register(rsa.getPublic(), CIPHER, how), DATA));

        assertThat(client.data(Operation.DECRYPT, privateKey, encrypted)).isEqualTo(DATA.bytes());
        assertThat(kmip.refused(Operation.ENCRYPT, privateKey, DATA)).isEqualTo(ResultReason.PERMISSION_DENIED);
    }

    @ParameterizedTest
    @CsvSource({
        "RSA,SHA256_WITH_RSA_ENCRYPTION,SHA256withRSA",
        "RSA,RSASSA_PSS,RSASSA-PSS",
        "EC,ECDSA_WITH_SHA256,SHA256withECDSA",
        "Ed25519,,Ed25519"
    })
    void signsMessagesAndDigestsLikeTheJdk(String type, DigitalSignatureAlgorithm algorithm, String name)
            throws Exception {
        KeyPair pair = pair(type);
        Ttlv how = algorithm == null ? with() : with(algorithm);
        Ttlv privateKey = client.register(pair.getPrivate(), mask("SIGN"));
        Ttlv publicKey = client.register(pair.getPublic(), mask("VERIFY"));
        Ttlv digest = Tag.DIGESTED_DATA.of(client.data(Operation.HASH, with(HashingAlgorithm.SHA_256), DATA));
        Signature jdk = Signature.getInstance(name);
        if (algorithm == DigitalSignatureAlgorithm.RSASSA_PSS) {
            jdk.setParameter(new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, 1));
        }
        for (Ttlv input : algorithm == null ? List.of(DATA) : List.of(DATA, digest)) {
            Ttlv signature = kmip.call(Operation.SIGN, privateKey, how, input).get(Tag.SIGNATURE_DATA);
            jdk.initVerify(pair.getPublic());
            jdk.update(DATA.bytes());

            assertThat(jdk.verify(signature.bytes())).isTrue();
            assertThat(isValid(Operation.SIGNATURE_VERIFY, publicKey, how, input, signature))
                    .isTrue();
            assertThat(isValid(Operation.SIGNATURE_VERIFY, publicKey, how, Tag.DATA.of(bytes(1)), signature))
                    .isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"AES", "HMAC_SHA256"})
    void computesAnHmacWithTheValueOfTheKey(String algorithm) throws Exception {
        Ttlv key = client.register(
                new SecretKeySpec(KEY.getEncoded(), algorithm),
                mask("MAC_GENERATE MAC_VERIFY"),
                with(CryptographicAlgorithm.HMAC_SHA256));
        Ttlv mac = kmip.call(Operation.MAC, key, DATA).get(Tag.MAC_DATA);

        assertThat(mac.bytes()).isEqualTo(hmac(DATA.bytes()));
        assertThat(isValid(Operation.MAC_VERIFY, key, DATA, mac)).isTrue();
        assertThat(isValid(Operation.MAC_VERIFY, key, DATA, Tag.MAC_DATA.of(Arrays.copyOf(mac.bytes(), 16))))
                .isFalse();
    }

    @Test
    void sharesItsCmacWithOtherInterfacesAndKeepsAVersionAfterARotation() {
        Ttlv key = client.register(KEY, mask("MAC_GENERATE"), KmipClient.name("cmac"));
        byte[] expected =
                FIXTURE.keys().operations().mac("cmac", DATA.bytes()).value().toByteArray();
        Ttlv next = kmip.call(Operation.REKEY, key).get(Tag.UNIQUE_IDENTIFIER);

        assertThat(kmip.call(Operation.MAC, key, DATA).get(Tag.MAC_DATA).bytes())
                .isEqualTo(expected);
        assertThat(kmip.call(Operation.MAC, next, DATA).get(Tag.MAC_DATA).bytes())
                .isNotEqualTo(expected);
    }

    @Test
    void refusesWhatItWouldOtherwiseIgnore() {
        Ttlv key = client.register(KEY, mask("ENCRYPT MAC_GENERATE"));

        assertThatThrownBy(() -> kmip.call(Operation.ENCRYPT, key, with(BlockCipherMode.XTS), DATA))
                .hasMessageContaining("XTS");
        assertThatThrownBy(() ->
                        kmip.call(Operation.ENCRYPT, key, with(BlockCipherMode.ECB, CryptographicAlgorithm.DES3), DATA))
                .hasMessageContaining("DES3");
        assertThatThrownBy(() -> kmip.call(Operation.ENCRYPT, key, ECB, DATA, NONCE))
                .hasMessageContaining("no IV");
        assertThatThrownBy(() -> kmip.call(
                        Operation.ENCRYPT, key, ECB, DATA, DATA.under(Tag.AUTHENTICATED_ENCRYPTION_ADDITIONAL_DATA)))
                .hasMessageContaining("additional data");
        assertThatThrownBy(() -> kmip.call(
                        Operation.ENCRYPT, key, with(BlockCipherMode.GCM, RANDOM, Tag.IV_LENGTH.of(88)), DATA))
                .hasMessageContaining("96");

        assertThat(kmip.call(Operation.RNG_SEED, DATA).get(Tag.DATA_LENGTH).integer())
                .isZero();
    }

    @Test
    void aFurtherNameNeedsAGrantLikeTheFirst() {
        KmipClient tenant =
                KmipClient.of(FIXTURE, FIXTURE.application("tenant", "slot=0 label=own-* allow=use,create"));

        assertThat(tenant.refused(Operation.CREATE, tenant.aes(KmipClient.name("own-1"), KmipClient.name("master"))))
                .isEqualTo(ResultReason.PERMISSION_DENIED);
        assertThat(tenant.createAes(KmipClient.name("own-1"), KmipClient.name("own-2"))
                        .text())
                .isNotEmpty();
    }

    @Test
    void givesNoKeyStreamToAnApplicationThatMayOnlyEncrypt() {
        KmipClient writer = KmipClient.of(FIXTURE, FIXTURE.application("writer", "slot=0 keys=all allow=encrypt"));
        Ttlv key = client.register(KEY, CIPHER);

        assertThat(writer.refused(Operation.ENCRYPT, key, ECB, DATA)).isEqualTo(ResultReason.PERMISSION_DENIED);
        assertThat(writer.call(Operation.ENCRYPT, key, with(BlockCipherMode.GCM, RANDOM), DATA)
                        .has(Tag.IV_COUNTER_NONCE))
                .isTrue();
        for (BlockCipherMode mode : List.of(BlockCipherMode.CBC, BlockCipherMode.CTR, BlockCipherMode.GCM)) {
            Ttlv how = with(mode, RANDOM);
            assertThatThrownBy(() -> writer.call(Operation.ENCRYPT, key, how, DATA, Tag.IV_COUNTER_NONCE.of(bytes(16))))
                    .hasMessageContaining("needs decrypt");
            assertThatThrownBy(() -> writer.call(Operation.ENCRYPT, key, how, DATA, Tag.INIT_INDICATOR.of(true)))
                    .hasMessageContaining("needs decrypt");
        }
    }

    @Test
    void acceptsAnIvForEachVersionOfAnOwnKey() {
        KmipClient seal = KmipClient.of(
                FIXTURE, FIXTURE.application("seal", "slot=0 owner=seal allow=encrypt,decrypt,create,lifecycle"));
        Ttlv first = seal.createAes(CryptoClient.ACTIVE);

        for (Ttlv key : List.of(first, seal.call(Operation.REKEY, first).get(Tag.UNIQUE_IDENTIFIER))) {
            assertThat(new CryptoClient(seal).data(Operation.ENCRYPT, key, GCM, DATA, NONCE))
                    .hasSameSizeAs(DATA.bytes());
        }
    }

    @Test
    void givesNoPaddingOracleOfASigningKeyWithoutTheRightToSign() throws Exception {
        KmipClient reader = KmipClient.of(FIXTURE, FIXTURE.application("reader", "slot=0 keys=all allow=decrypt"));
        Ttlv key = client.register(pair("RSA").getPrivate(), mask("SIGN DECRYPT"));

        assertThatThrownBy(() -> reader.call(Operation.DECRYPT, key, with(PaddingMethod.PKCS1v15), DATA))
                .hasMessageContaining("needs sign");
    }

    @Test
    void keepsTheOperationsThatKeyVaultHasForbidden() {
        KeyProperties restricted = KeyProperties.DEFAULT.with(
                List.of(new KeyEdit.PermittedOperations(List.of(io.craton.hsm.core.mechanism.Operation.ENCRYPT))));
        Ttlv key = Tag.UNIQUE_IDENTIFIER.of(
                ManagedObject.uniqueId(FIXTURE.keys().generate("restricted", KeySpec.named("aes"), restricted)));

        assertThat(client.data(Operation.ENCRYPT, key, with(BlockCipherMode.GCM, RANDOM), DATA))
                .isNotEmpty();
        assertThatThrownBy(() -> kmip.call(Operation.ENCRYPT, key, GCM, DATA, NONCE))
                .hasMessageContaining("key_ops");
        assertThatThrownBy(() -> kmip.call(Operation.ENCRYPT, key, with(BlockCipherMode.NIST_KEY_WRAP), DATA))
                .hasMessageContaining("key_ops");
    }

    @Test
    void decryptsWithAKeyThatWrapsOnlyWithTheRightToUnwrap() {
        KmipClient reader =
                KmipClient.of(FIXTURE, FIXTURE.application("opener", "slot=0 keys=all allow=encrypt,decrypt,wrap"));
        Ttlv key = client.confined("DECRYPT WRAP_KEY");

        for (Ttlv how : List.of(ECB, with(BlockCipherMode.NIST_KEY_WRAP))) {
            assertThatThrownBy(() -> reader.call(Operation.DECRYPT, key, how, DATA))
                    .hasMessageContaining("needs unwrap");
        }
    }

    @Test
    void neverUsesTheValueOfAKeyThatNeedsAContext() {
        KeyProperties derived = KeyProperties.DEFAULT
                .withDerivation(KeyDerivation.CONVERGENT)
                .withPurposes(Set.of(KeyPurpose.ENCRYPT, KeyPurpose.SIGN));
        Ttlv key = Tag.UNIQUE_IDENTIFIER.of(
                ManagedObject.uniqueId(FIXTURE.keys().generate("derived", KeySpec.named("aes"), derived)));

        assertThatThrownBy(() -> kmip.call(Operation.ENCRYPT, key, GCM, DATA, NONCE))
                .hasMessageContaining("is derived");
        assertThat(kmip.refused(Operation.MAC, key, with(CryptographicAlgorithm.HMAC_SHA256), DATA))
                .isEqualTo(ResultReason.PERMISSION_DENIED);
    }

    @Test
    void decryptsInPartsOnlyForTheApplicationThatBegan() {
        KmipClient other = KmipClient.of(FIXTURE, FIXTURE.application("other", "slot=0 keys=all allow=use"));
        Ttlv key = client.register(KEY, CIPHER, GCM);
        Ttlv whole = kmip.call(Operation.ENCRYPT, key, DATA, NONCE);
        Ttlv first = kmip.call(
                Operation.DECRYPT,
                key,
                whole.get(Tag.DATA),
                NONCE,
                Tag.INIT_INDICATOR.of(true),
                whole.get(Tag.AUTHENTICATED_ENCRYPTION_TAG));
        Ttlv[] last = {key, first.get(Tag.CORRELATION_VALUE), Tag.FINAL_INDICATOR.of(true)};

        assertThat(first.get(Tag.DATA).bytes())
                .as("plaintext before the tag is checked")
                .isEmpty();
        assertThat(other.refused(Operation.DECRYPT, last)).isEqualTo(ResultReason.INVALID_CORRELATION_VALUE);
        assertThat(client.data(Operation.DECRYPT, last)).isEqualTo(DATA.bytes());
        assertThat(kmip.refused(Operation.DECRYPT, last)).isEqualTo(ResultReason.INVALID_CORRELATION_VALUE);
    }

    @Test
    void explainsWhatApprovedModeRefuses() {
        KmipClient approved = KmipClient.of(new KmsFixture(InMemoryNode.inApprovedMode()));
        Ttlv key = new CryptoClient(approved).confined("ENCRYPT DECRYPT MAC_GENERATE");

        for (Ttlv how :
                List.of(with(BlockCipherMode.CBC, PaddingMethod.PKCS5, RANDOM), with(BlockCipherMode.GCM, RANDOM))) {
            assertThat(approved.call(Operation.ENCRYPT, key, how, DATA).has(Tag.IV_COUNTER_NONCE))
                    .isTrue();
        }
        assertThatThrownBy(() -> approved.call(Operation.ENCRYPT, key, ECB, DATA))
                .hasMessageContaining("approved mode");
        assertThat(approved.call(Operation.MAC, key, DATA).has(Tag.MAC_DATA)).isTrue();
        assertThatThrownBy(() -> approved.call(Operation.MAC, key, with(CryptographicAlgorithm.HMAC_SHA256), DATA))
                .hasMessageContaining("approved mode");
    }

    /** Sends {@link CryptoClient#DATA} in three parts, and returns the last result. */
    private Ttlv inParts(Operation operation, List<Ttlv> ofEach, Ttlv ofFirst, Ttlv... ofLast) {
        byte[] data = DATA.bytes();
        Function<Stream<Ttlv>, Ttlv> send = items ->
                kmip.call(operation, Stream.concat(ofEach.stream(), items).toArray(Ttlv[]::new));
        Ttlv stream = send.apply(Stream.of(ofFirst, Tag.DATA.of(Arrays.copyOf(data, 5)), Tag.INIT_INDICATOR.of(true)))
                .get(Tag.CORRELATION_VALUE);
        var _ = send.apply(Stream.of(stream, Tag.DATA.of(Arrays.copyOfRange(data, 5, data.length))));
        return send.apply(Stream.concat(Stream.of(stream, Tag.FINAL_INDICATOR.of(true)), Stream.of(ofLast)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC", "Ed25519"})
    void signsAndVerifiesInParts(String type) throws Exception {
        Ttlv signer = client.register(pair(type).getPrivate(), mask("SIGN"));
        Ttlv verifier = client.register(pair(type).getPublic(), mask("VERIFY"));
        Ttlv signature = inParts(Operation.SIGN, List.of(signer), with()).get(Tag.SIGNATURE_DATA);
        Ttlv other = kmip.call(Operation.SIGN, signer, Tag.DATA.of(bytes(3))).get(Tag.SIGNATURE_DATA);

        assertThat(isValid(Operation.SIGNATURE_VERIFY, verifier, DATA, signature))
                .isTrue();
        assertThat(List.of(
                        inParts(Operation.SIGNATURE_VERIFY, List.of(verifier), with(), signature),
                        inParts(Operation.SIGNATURE_VERIFY, List.of(verifier), signature),
                        inParts(Operation.SIGNATURE_VERIFY, List.of(verifier), with(), other),
                        inParts(Operation.SIGNATURE_VERIFY, List.of(verifier), with())))
                .map(it -> it.get(ValidityIndicator.class))
                .containsExactly(
                        ValidityIndicator.VALID,
                        ValidityIndicator.VALID,
                        ValidityIndicator.INVALID,
                        ValidityIndicator.INVALID);
    }

    @Test
    void hashesAndComputesMacsInParts() throws Exception {
        Ttlv key = client.register(new SecretKeySpec(KEY.getEncoded(), "HMAC_SHA256"), mask("MAC_GENERATE MAC_VERIFY"));
        Ttlv aes = client.register(KEY, mask("MAC_VERIFY"));
        Ttlv sha256 = with(HashingAlgorithm.SHA_256);
        Ttlv mac = Tag.MAC_DATA.of(hmac(DATA.bytes()));

        assertThat(inParts(Operation.HASH, List.of(), sha256).get(Tag.DATA).bytes())
                .isEqualTo(MessageDigest.getInstance("SHA-256").digest(DATA.bytes()));
        assertThat(inParts(Operation.MAC, List.of(key), sha256).items()).contains(mac);
        assertThat(inParts(Operation.MAC_VERIFY, List.of(key), sha256, mac).items())
                .contains(ValidityIndicator.VALID.item());
        assertThat(inParts(Operation.MAC_VERIFY, List.of(aes), with(), mac).items())
                .contains(ValidityIndicator.INVALID.item());
    }

    @ParameterizedTest
    @ValueSource(strings = {"AES", "HMAC_SHA256"})
    void truncatesAMacOnlyToTheTagLength(String algorithm) {
        Ttlv key = client.register(new SecretKeySpec(bytes(32), algorithm), mask("MAC_GENERATE MAC_VERIFY"));
        Ttlv truncated = with(Tag.TAG_LENGTH.of(12));
        Ttlv whole = kmip.call(Operation.MAC, key, DATA).get(Tag.MAC_DATA);
        Ttlv start = Tag.MAC_DATA.of(Arrays.copyOf(whole.bytes(), 12));

        assertThat(kmip.call(Operation.MAC, key, truncated, DATA).items()).contains(start);
        assertThat(isValid(Operation.MAC_VERIFY, key, truncated, DATA, start)).isTrue();
        assertThat(isValid(Operation.MAC_VERIFY, key, DATA, start)).isFalse();
    }

    @Test
    void masksAPssSignatureWithAnotherHash() throws Exception {
        Ttlv how = with(
                PaddingMethod.PSS,
                HashingAlgorithm.SHA_256,
                Tag.MASK_GENERATOR_HASHING_ALGORITHM.of(HashingAlgorithm.SHA_1));
        Signature jdk = Signature.getInstance("RSASSA-PSS");
        jdk.setParameter(new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA1, 32, 1));
        jdk.initVerify(pair("RSA").getPublic());
        jdk.update(DATA.bytes());

        Ttlv signature = kmip.call(Operation.SIGN, client.register(pair("RSA").getPrivate(), mask("SIGN")), how, DATA)
                .get(Tag.SIGNATURE_DATA);

        assertThat(jdk.verify(signature.bytes())).isTrue();
        assertThat(isValid(
                        Operation.SIGNATURE_VERIFY,
                        client.register(pair("RSA").getPublic(), mask("VERIFY")),
                        how,
                        DATA,
                        signature))
                .isTrue();
    }

    private boolean isValid(Operation operation, Ttlv... payload) {
        return kmip.call(operation, payload).get(ValidityIndicator.class) == ValidityIndicator.VALID;
    }
}
