package io.craton.hsm.kms.aws;

import static io.craton.hsm.kms.aws.AwsClient.DATA;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.aws.AwsKeySpec;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.aws.AwsClient.Reply;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.EdDSAParameterSpec;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.PSSParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The JDK is the other party wherever it can be. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AwsCryptographyTest {
    private static final String BLOB = "CiphertextBlob";

    private final KmsFixture fixture = new KmsFixture();
    private final AwsClient client = new AwsClient(fixture, "owner");

    @Test
    void generatesNoDataKeyPairWithoutTheRightToEncrypt() {
        String key = client.create();
        AwsClient verifier = client.as("verifier", "slot=0 keys=all allow=verify");

        assertThat(fixture.requestsOf(
                        () -> verifier.call("GenerateDataKeyPair", "'KeyId':'%s','KeyPairSpec':'ECC_NIST_P256'", key)
                                .fails("AccessDenied")))
                .contains("Encrypt")
                .doesNotContain("GenerateKeyPair");
    }

    @Test
    void bindsTheContextInAnyOrderAndEveryByteOfTheCiphertext() {
        String key = client.create();
        String encrypt = "'KeyId':'%s','Plaintext':'%s','EncryptionContext':{%s}";
        String decrypt = "'CiphertextBlob':'%s','EncryptionContext':{%s}";
        byte[] blob =
                client.call("Encrypt", encrypt, key, DATA, "'a':'b?','c':'d'").bytes(BLOB);

        assertThat(client.call("Decrypt", decrypt, blob, "'c':'d','a':'b?'").bytes("Plaintext"))
                .isEqualTo(DATA);
        for (String wrong : List.of("", "'a':'b?'", "'ab':'?','c':'d'", "'a':'b?','c':'d','':''")) {
            client.call("Decrypt", decrypt, blob, wrong).fails("InvalidCiphertext");
        }
        client.call("Decrypt", decrypt, blob, "'a':'b\\ud800','c':'d'").fails("Validation");
        for (int i = 0; i < blob.length; i++) {
            byte[] changed = blob.clone();
            changed[i] ^= 1;
            assertThat(client.call("Decrypt", decrypt, changed, "'a':'b?','c':'d'")
                            .body())
                    .containsAnyOf("InvalidCiphertext", "NotFound");
        }
        client.call("Decrypt", "'CiphertextBlob':'%s','KeyId':'%s'", blob, client.create())
                .fails("IncorrectKey");
        client.call("Encrypt", encrypt, key, new byte[4_096], "'a':'" + "x".repeat(8_187) + "'")
                .ok();
        client.call("Encrypt", encrypt, key, DATA, "'a':'" + "x".repeat(8_188) + "'")
                .fails("Validation");
        client.call("Encrypt", encrypt, key, new byte[4_097], "").fails("Validation", "Plaintext");
    }

    @Test
    void reEncryptsWhatThePublicKeyOfAnEarlierVersionHasEncrypted() throws GeneralSecurityException {
        String rsa = client.create("RSA_2048", "ENCRYPT_DECRYPT");
        byte[] blob = oaep(client.on(rsa, "GetPublicKey"), DATA);
        fixture.loggedInOperator().rotation().rotate(client.stored(rsa), Overlap.of(Duration.ZERO), Staging.NEVER);
        String encrypt = "'KeyId':'%s','Plaintext':'%s','EncryptionAlgorithm':'RSAES_OAEP_SHA_1'";

        Reply moved = client.call(
                "ReEncrypt",
                "'CiphertextBlob':'%s','SourceKeyId':'%s','SourceEncryptionAlgorithm':'RSAES_OAEP_SHA_256','DestinationKeyId':'%s'",
                blob,
                rsa,
                client.create());

        assertThat(client.decrypt(moved.bytes(BLOB)).bytes("Plaintext")).isEqualTo(DATA);
        assertThat(client.call("Encrypt", encrypt, rsa, DATA).bytes(BLOB)).hasSize(256);
        client.call("Encrypt", encrypt + ",'EncryptionContext':{'a':'b'}", rsa, DATA)
                .fails("Validation", "EncryptionContext");
        client.encrypt(rsa).fails("InvalidKeyUsage");
        client.sign(rsa, "RSASSA_PSS_SHA_256").fails("InvalidKeyUsage");
        client.sign(rsa, "RSAES_OAEP_SHA_1").fails("InvalidKeyUsage");
    }

    @ParameterizedTest
    @CsvSource({
        "RSA_2048, RSASSA_PKCS1_V1_5_SHA_384, RSA, SHA384withRSA",
        "RSA_2048, RSASSA_PSS_SHA_256, RSA, RSASSA-PSS",
        "ECC_NIST_P384, ECDSA_SHA_384, EC, SHA384withECDSA",
        "ECC_NIST_P521, ECDSA_SHA_512, EC, SHA512withECDSA",
        "ECC_NIST_EDWARDS25519, ED25519_SHA_512, Ed25519, Ed25519",
        "ML_DSA_44, ML_DSA_SHAKE_256, ML-DSA, ML-DSA",
        "ML_DSA_87, ML_DSA_SHAKE_256, ML-DSA, ML-DSA"
    })
    void signs(String spec, String algorithm, String type, String inJdk) throws GeneralSecurityException {
        String key = client.create(spec, "SIGN_VERIFY");
        byte[] signature = client.sign(key, algorithm).bytes("Signature");
        Signature verifier = Signature.getInstance(inJdk);
        if (inJdk.endsWith("PSS")) {
            verifier.setParameter(new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, 1));
        }
        verifier.initVerify(publicKey(type, client.on(key, "GetPublicKey")));
        verifier.update(DATA);

        assertThat(verifier.verify(signature)).isTrue();
        client.verify(key, algorithm, signature).ok();
        signature[20] ^= 1;
        client.verify(key, algorithm, signature).fails("KMSInvalidSignature");
    }

    @Test
    void hashesADigestAgainForEd25519ph() throws GeneralSecurityException {
        String key = client.create("ECC_NIST_EDWARDS25519", "SIGN_VERIFY");
        String fields = "'KeyId':'%s','Message':'%s','MessageType':'DIGEST','SigningAlgorithm':'ED25519_PH_SHA_512'";
        byte[] digest = new byte[64];
        byte[] signature = client.call("Sign", fields, key, digest).bytes("Signature");
        Signature verifier = Signature.getInstance("Ed25519");
        verifier.setParameter(new EdDSAParameterSpec(true));
        verifier.initVerify(publicKey("Ed25519", client.on(key, "GetPublicKey")));
        verifier.update(digest);

        assertThat(verifier.verify(signature)).isTrue();
        client.call("Verify", fields + ",'Signature':'%s'", key, digest, signature)
                .ok();
        client.call("Sign", fields, key, DATA).fails("Validation");
        client.call("Sign", fields.replace("DIGEST", "RAW"), key, digest).fails("Validation");
    }

    @Test
    void verifiesWithRecentVersionsUnlessTheyAreCompromised() {
        String key = client.create("ECC_SECG_P256K1", "SIGN_VERIFY");
        List<byte[]> signatures = new ArrayList<>();
        for (int i = 0; i < KeyOperations.MAX_CANDIDATES; i++) {
            signatures.add(client.call(
                            "Sign",
                            "'KeyId':'%s','Message':'%s','MessageType':'DIGEST','SigningAlgorithm':'ECDSA_SHA_256'",
                            key,
                            Sha256.newDigest().digest(DATA))
                    .bytes("Signature"));
            fixture.loggedInOperator().rotation().rotate(client.stored(key), Overlap.of(Duration.ZERO), Staging.NEVER);
        }

        client.verify(key, "ECDSA_SHA_256", signatures.get(0)).fails("KMSInvalidSignature");
        client.verify(key, "ECDSA_SHA_256", signatures.get(1)).ok();
        fixture.keys().states().set(client.stored(key + ".v2"), KeyState.COMPROMISED, "test");
        client.verify(key, "ECDSA_SHA_256", signatures.get(1)).fails("KMSInvalidSignature");
    }

    @Test
    void describesTheVersionThatAnArnNames() {
        Key key = fixture.keys().generate("grown", AwsKeySpec.ECC_NIST_P256.spec, KeyProperties.DEFAULT);
        String arn = client.on("grown", "GetPublicKey").text("KeyId");
        Attributes size = Attributes.builder()
                .put(AttributeType.EC_PARAMS, NamedCurve.P_384.ecParams())
                .build();

        fixture.keys().rotation().rotate(KeyTarget.of(key), VersionOptions.NEXT.with(List.of(), size));

        assertThat(client.on(arn, "GetPublicKey").text("KeySpec")).isEqualTo("ECC_NIST_P256");
        assertThat(client.on(arn + ".v2", "GetPublicKey").text("KeySpec")).isEqualTo("ECC_NIST_P384");
        client.sign(arn, "ECDSA_SHA_256").ok();
    }

    @Test
    void keepsThePublicKeyBehindAnArnWhenAnotherInterfaceRotatesItsKey() {
        Key key = fixture.keys().generate("web", AwsKeySpec.ECC_NIST_P256.spec, KeyProperties.DEFAULT);
        Reply first = client.on("web", "GetPublicKey");
        String arn = first.text("KeyId");

        fixture.keys().rotation().rotate(key, Overlap.of(Duration.ofDays(1)), Staging.REFUSE);
        Reply second = client.on("alias/web", "GetPublicKey");
        Key other = fixture.keys().generate("other", AwsKeySpec.ECC_NIST_P256.spec, KeyProperties.DEFAULT);
        Template label = Template.of(
                Attributes.builder().putText(AttributeType.LABEL, "web.v2").build());
        fixture.keys().token().inSession(session -> new HsmRequest.SetAttributes(session, other.selected(), label));

        assertThat(second.text("KeyId")).isEqualTo(arn + ".v2");
        assertThat(client.on(arn, "GetPublicKey").bytes("PublicKey")).isEqualTo(first.bytes("PublicKey"));
        assertThat(client.on(arn + ".v2", "GetPublicKey").bytes("PublicKey"))
                .isEqualTo(second.bytes("PublicKey"))
                .isNotEqualTo(first.bytes("PublicKey"));
        byte[] signature = client.sign(arn, "ECDSA_SHA_256").bytes("Signature");
        assertThat(client.verify("web", "ECDSA_SHA_256", signature).text("KeyId"))
                .isEqualTo(arn);
        client.verify(arn + ".v2", "ECDSA_SHA_256", signature).fails("KMSInvalidSignature");
        assertThat(client.sign("web", "ECDSA_SHA_256").text("KeyId")).isEqualTo(arn + ".v2");

        fixture.keys().destroy(key, false);
        client.on(arn, "GetPublicKey").fails("NotFound", "version of the key that no longer exists");
    }

    @ParameterizedTest
    @ValueSource(ints = {224, 256, 384, 512})
    void computesMacs(int bits) {
        String fields = "'KeyId':'" + client.create("HMAC_" + bits, "GENERATE_VERIFY_MAC")
                + "','MacAlgorithm':'HMAC_SHA_" + bits + "','Message':'%s'";
        byte[] mac = client.call("GenerateMac", fields, DATA).bytes("Mac");

        assertThat(mac).hasSize(bits / 8);
        client.call("VerifyMac", fields + ",'Mac':'%s'", DATA, mac).ok();
        client.call("VerifyMac", fields + ",'Mac':'%s'", mac, mac).fails("KMSInvalidMac");
    }

    @Test
    void agreesOnASecretWithADataKeyPair() throws GeneralSecurityException {
        String aes = client.create();
        String ec = client.create("ECC_NIST_P256", "KEY_AGREEMENT");
        AwsClient sender =
                client.as("sender", "slot=0 label=" + aes + " allow=encrypt", "slot=0 label=" + ec + " allow=derive");
        Reply pair =
                sender.call("GenerateDataKeyPairWithoutPlaintext", "'KeyId':'%s','KeyPairSpec':'ECC_NIST_P256'", aes);
        byte[] privateKey =
                client.decrypt(pair.bytes("PrivateKeyCiphertextBlob")).bytes("Plaintext");
        KeyAgreement agreement = KeyAgreement.getInstance("ECDH");
        agreement.init(KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(privateKey)));
        agreement.doPhase(publicKey("EC", client.on(ec, "GetPublicKey")), true);

        Reply derived = sender.call(
                "DeriveSharedSecret",
                "'KeyId':'%s','KeyAgreementAlgorithm':'ECDH','PublicKey':'%s'",
                ec,
                pair.bytes("PublicKey"));

        assertThat(derived.bytes("SharedSecret")).isEqualTo(agreement.generateSecret());
        assertThat(pair.body()).doesNotContain("Plaintext");
        assertThat(fixture.keys().list("").keys().getLast().name()).isEqualTo(ec);
    }

    @Test
    void generatesDataKeysAndRandomBytes() {
        String key = client.create();
        Reply dataKey = client.call("GenerateDataKey", "'KeyId':'%s','KeySpec':'AES_128'", key);

        assertThat(dataKey.bytes("Plaintext"))
                .hasSize(16)
                .isNotEqualTo(new byte[16])
                .isEqualTo(client.decrypt(dataKey.bytes(BLOB)).bytes("Plaintext"));
        assertThat(client.call("GenerateDataKeyWithoutPlaintext", "'KeyId':'%s','NumberOfBytes':1", key)
                        .all("Plaintext"))
                .isEmpty();
        assertThat(client.call("GenerateRandom", "'NumberOfBytes':1024").bytes("Plaintext"))
                .hasSize(1_024);
        client.call("GenerateRandom", "'NumberOfBytes':1025").fails("Validation");
        for (String spec : List.of("RSA_2048", "ECC_NIST_EDWARDS25519")) {
            Reply pair = client.call("GenerateDataKeyPair", "'KeyId':'%s','KeyPairSpec':'%s'", key, spec);
            assertThat(client.decrypt(pair.bytes("PrivateKeyCiphertextBlob")).text("Plaintext"))
                    .isEqualTo(pair.text("PrivateKeyPlaintext"));
        }
    }

    @Test
    void importsKeysButSignsNoDigestInApprovedMode() throws GeneralSecurityException {
        AwsClient approved = new AwsClient(new KmsFixture(InMemoryNode.inApprovedMode()), "owner");
        String aes = approved.create();
        String ec = approved.create("ECC_NIST_P256", "SIGN_VERIFY");

        approved.decrypt(approved.encrypt(aes).bytes(BLOB)).ok();
        approved.sign(ec, "ECDSA_SHA_256").ok();
        approved.call("GenerateDataKeyPair", "'KeyId':'%s','KeyPairSpec':'ECC_NIST_P256'", aes)
                .ok();
        approved.call(
                        "Sign",
                        "'KeyId':'%s','Message':'%s','MessageType':'DIGEST','SigningAlgorithm':'ECDSA_SHA_256'",
                        ec,
                        new byte[32])
                .fails("InvalidKeyUsage", "approved mode");
        Reply parameters = AwsImportTest.announce(approved, "k", "", "RSAES_OAEP_SHA_256");
        AwsImportTest.send(approved, parameters, oaep(parameters, new byte[32])).ok();
        approved.encrypt("k").ok();
    }

    static byte[] oaep(Reply key, byte[] plaintext) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("RSA/ECB/OAEPPadding");
        cipher.init(
                Cipher.ENCRYPT_MODE,
                publicKey("RSA", key),
                new OAEPParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, PSource.PSpecified.DEFAULT));
        return cipher.doFinal(plaintext);
    }

    private static PublicKey publicKey(String type, Reply key) throws GeneralSecurityException {
        return KeyFactory.getInstance(type).generatePublic(new X509EncodedKeySpec(key.bytes("PublicKey")));
    }
}
