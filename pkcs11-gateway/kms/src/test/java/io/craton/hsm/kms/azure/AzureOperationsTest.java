package io.craton.hsm.kms.azure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.object.rules.KeyPolicy;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.use.KeyEstablishment;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.azure.AzureClient.Reply;
import io.craton.hsm.kms.vault.VaultClient;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The operations of Key Vault and EKM, compared with the JDK. */
class AzureOperationsTest {
    private static final byte[] DATA = "a data key of thirty-two bytes..".getBytes(StandardCharsets.UTF_8);
    private static final String CONTEXT = "'request_context':{'correlation_id':'1','pool_name':'p','request_id':'2'}";

    private KmsFixture fixture = new KmsFixture();
    private AzureClient client = AzureClient.of(fixture);

    private Reply ekm(String path, String members, Object... arguments) {
        return client.send(
                "POST /ekm/demo/" + path + "?api-version=0.1-preview", "{" + CONTEXT + members + "}", arguments);
    }

    private Reply ekmUse(String path, String algorithm, byte[] value) {
        return ekm(path, ",'alg':'%s','value':'%s'", algorithm, value);
    }

    private void assertSigns(String key, String algorithm, Signature verifier, KeyPair pair) throws Exception {
        byte[] digest =
                MessageDigest.getInstance("SHA-" + algorithm.substring(2)).digest(DATA);
        byte[] signature = client.use(key, "sign", algorithm, digest).bytes("/value");
        verifier.initVerify(pair.getPublic());
        verifier.update(DATA);
        assertThat(verifier.verify(signature)).as(algorithm).isTrue();
        assertThat(List.of(digest, new byte[digest.length]))
                .map(it -> client.send(
                                "POST " + key + "/verify",
                                "{'alg':'%s','digest':'%s','value':'%s'}",
                                algorithm,
                                it,
                                signature)
                        .text("/value"))
                .containsExactly("true", "false");
    }

    @Test
    void signsAndDecryptsWithAnImportedRsaKey() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2_048);
        KeyPair pair = generator.generateKeyPair();
        RSAPrivateCrtKey rsa = (RSAPrivateCrtKey) pair.getPrivate();
        Object[] numbers = Stream.of(rsa.getModulus(), rsa.getPrivateExponent(), rsa.getPrimeP(), rsa.getPrimeQ())
                .map(BigInteger::toByteArray)
                .toArray();
        String jwk = "{'Hsm':true,'key':{'kty':'RSA','e':'AQAB','n':'%s','d':'%s','p':'%s','q':'%s'}}";
        String key = client.send("PUT /keys/a", jwk, numbers).id();
        assertThat(client.send("PUT /keys/a", jwk, numbers).id())
                .as("a repeated import")
                .isEqualTo(key);

        for (int bits : List.of(256, 384, 512)) {
            Signature pss = Signature.getInstance("RSASSA-PSS");
            pss.setParameter(
                    new PSSParameterSpec("SHA-" + bits, "MGF1", new MGF1ParameterSpec("SHA-" + bits), bits / 8, 1));
            assertSigns(key, "PS" + bits, pss, pair);
            assertSigns(key, "RS" + bits, Signature.getInstance("SHA" + bits + "withRSA"), pair);
        }
        for (String hash : List.of("SHA-1", "SHA-256")) {
            String algorithm = hash.equals("SHA-1") ? "RSA-OAEP" : "RSA-OAEP-256";
            Cipher cipher = Cipher.getInstance("RSA/ECB/OAEPPadding");
            cipher.init(
                    Cipher.ENCRYPT_MODE,
                    pair.getPublic(),
                    new OAEPParameterSpec(hash, "MGF1", new MGF1ParameterSpec(hash), PSource.PSpecified.DEFAULT));
            assertThat(client.use(key, "decrypt", algorithm, cipher.doFinal(DATA))
                            .bytes("/value"))
                    .isEqualTo(DATA);
            assertThat(ekmUse("a/unwrapkey", algorithm, cipher.doFinal(DATA)).bytes("/value"))
                    .isEqualTo(DATA);
        }
        assertThat(ekm("a/metadata", "").text("/key_size")).isEqualTo("2048");
        Cipher old = Cipher.getInstance("RSA/ECB/PKCS1Padding");
        old.init(Cipher.ENCRYPT_MODE, pair.getPublic());
        assertThat(client.use(key, "decrypt", "RSA1_5", old.doFinal(DATA)).bytes("/value"))
                .isEqualTo(DATA);
        old.init(Cipher.DECRYPT_MODE, rsa);
        assertThat(old.doFinal(client.use(key, "encrypt", "RSA1_5", DATA).bytes("/value")))
                .isEqualTo(DATA);
        client.use(key, "sign", "RSA1_5", DATA).isError(400, "does not sign");
        Signature unhashed = Signature.getInstance("NONEwithRSA");
        unhashed.initSign(rsa);
        unhashed.update(DATA);
        assertThat(client.use(key, "sign", "RSNULL", DATA).bytes("/value")).isEqualTo(unhashed.sign());

        client.send("PATCH " + key, "{'key_ops':['wrapKey','unwrapKey']}").id();
        byte[] wrapped = client.use(key, "wrapkey", "RSA1_5", DATA).bytes("/value");
        assertThat(old.doFinal(wrapped)).isEqualTo(DATA);
        client.use(key, "decrypt", "RSA1_5", wrapped).isError(403, "key_ops");
        client.send("PATCH " + key, "{'key_ops':['unwrapKey','sign']}").id();
        assertThat(client.use(key, "unwrapkey", "RSA1_5", wrapped).bytes("/value"))
                .isEqualTo(DATA);
        client.as("reader", "slot=0 keys=all allow=decrypt")
                .use(key, "unwrapkey", "RSA1_5", wrapped)
                .isError(403, "sign");
        client.send("POST " + key + "/encrypt", "{'alg':'RSA-OAEP','value':'AA','aad':'AA'}")
                .isError(400, "aad");
    }

    @ParameterizedTest
    @CsvSource({"256,256", "384,384", "521,512"})
    void signsWithAnImportedVersionOfAnEcKey(int curve, int hash) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(curve);
        KeyPair pair = generator.generateKeyPair();
        client.send("PUT /keys/a", "{'key':{'kty':'EC-HSM','crv':'P-%d','d':'AQID'}}", curve)
                .id();
        String key = client.send(
                        "PUT /keys/a",
                        "{'key':{'kty':'EC','crv':'P-%d','d':'%s'}}",
                        curve,
                        ((ECPrivateKey) pair.getPrivate()).getS().toByteArray())
                .id();

        assertSigns(key, "ES" + hash, Signature.getInstance("SHA" + hash + "withECDSAinP1363Format"), pair);
        client.use(key, "sign", "ES256K", DATA).isError(400, "secp256k1");
    }

    @Test
    void namesTheKoblitzCurveAsAzureDoes() {
        String key = client.create("a", "'kty':'EC','crv':'P-256K'");

        assertThat(client.send("GET " + key).text("/key/crv")).isEqualTo("P-256K");
        assertThat(client.use(key, "sign", "ES256K", DATA).bytes("/value")).hasSize(64);
    }

    @Test
    void takesTheNamesFromThePreviewOfEcKeys() {
        String key = client.create("a", "'kty':'EC','crv':'SECP256K1'");

        assertThat(client.send("GET " + key).text("/key/crv")).isEqualTo("P-256K");
        assertThat(client.use(key, "sign", "ECDSA256", DATA).bytes("/value")).hasSize(64);
        assertThat(client.use(client.create("b", "'kty':'EC'"), "sign", "ECDSA256", DATA)
                        .bytes("/value"))
                .hasSize(64);
        client.use(client.create("c", "'kty':'EC','crv':'P-384'"), "sign", "ECDSA256", DATA)
                .isError(400, "P-384");
    }

    @ParameterizedTest
    @ValueSource(ints = {128, 192, 256})
    void wrapsAndEncryptsWithAnImportedAesKey(int bits) throws Exception {
        SecretKeySpec aes = new SecretKeySpec(DATA, 0, bits / 8, "AES");
        String key = client.send("PUT /keys/a", "{'key':{'kty':'oct','k':'%s'}}", (Object) aes.getEncoded())
                .id();
        Cipher wrap = Cipher.getInstance("AES/KW/NoPadding");
        wrap.init(Cipher.ENCRYPT_MODE, aes);
        assertThat(client.use(key, "wrapkey", "A" + bits + "KW", DATA).bytes("/value"))
                .isEqualTo(wrap.doFinal(DATA));

        Reply encrypted = client.use(key, "encrypt", "A" + bits + "GCM", DATA);
        Cipher gcm = Cipher.getInstance("AES/GCM/NoPadding");
        gcm.init(Cipher.DECRYPT_MODE, aes, new GCMParameterSpec(128, encrypted.bytes("/iv")));
        gcm.update(encrypted.bytes("/value"));
        assertThat(gcm.doFinal(encrypted.bytes("/tag"))).isEqualTo(DATA);

        byte[] iv = Arrays.copyOf(DATA, 16);
        String body = "{'alg':'A%dCBC%s','iv':'%s','value':'%s'}";
        for (String suffix : List.of("", "PAD")) {
            Cipher cbc = Cipher.getInstance(suffix.isEmpty() ? "AES/CBC/NoPadding" : "AES/CBC/PKCS5Padding");
            cbc.init(Cipher.ENCRYPT_MODE, aes, new IvParameterSpec(iv));
            byte[] ciphertext = cbc.doFinal(DATA);
            assertThat(client.send("POST " + key + "/encrypt", body, bits, suffix, iv, DATA)
                            .bytes("/value"))
                    .isEqualTo(ciphertext);
            assertThat(client.send("POST " + key + "/decrypt", body, bits, suffix, iv, ciphertext)
                            .bytes("/value"))
                    .isEqualTo(DATA);
        }
        AzureClient sender = client.as("sender", "slot=0 keys=all allow=encrypt");
        sender.use(key, "encrypt", "A" + bits + "GCM", DATA).id();
        sender.send("POST " + key + "/encrypt", body, bits, "", iv, DATA).isError(403, "decrypt");
    }

    @Test
    void readsBothAlphabetsOfBase64() {
        String key = client.create("a", "'kty':'oct'");
        Reply wrapped = client.send("POST " + key + "/wrapkey", "{'alg':'A256KWP','value':'+/8='}");

        assertThat(client.use(key, "unwrapkey", "A256KWP", wrapped.bytes("/value"))
                        .text("/value"))
                .isEqualTo("-_8");
    }

    @ParameterizedTest
    @EnumSource(names = "A[0-9]+CBC.*", mode = EnumSource.Mode.MATCH_ALL)
    void decryptsTheLongestPlaintextOfCbc(AzureAlgorithm algorithm) {
        String key =
                client.create("a", "'kty':'oct','key_size':" + algorithm.name().substring(1, 4));
        String body = "{'alg':'" + algorithm + "','iv':'%s','value':'%s'}";
        byte[] iv = new byte[16];
        byte[] longest = new byte[KeyOperations.MAX_DATA_BYTES];

        byte[] encrypted =
                client.send("POST " + key + "/encrypt", body, iv, longest).bytes("/value");

        assertThat(client.send("POST " + key + "/decrypt", body, iv, encrypted).bytes("/value"))
                .isEqualTo(longest);
        client.send("POST " + key + "/encrypt", body, iv, new byte[longest.length + 1])
                .isError(413, "longer");
    }

    @ParameterizedTest
    @ValueSource(strings = {"A256KW", "A256KWP"})
    void ekmUnwrapsTheLongestKey(String algorithm) {
        client.create("a", "'kty':'oct'");
        byte[] longest = new byte[KeyEstablishment.MAX_DATA_KEY_BYTES];

        byte[] wrapped = ekmUse("a/wrapkey", algorithm, longest).bytes("/value");

        assertThat(ekmUse("a/unwrapkey", algorithm, wrapped).bytes("/value")).isEqualTo(longest);
        assertThat(ekmUse("a/wrapkey", algorithm, new byte[longest.length + 8])
                        .json()
                        .toString())
                .contains("longer");
    }

    @Test
    void boundsItsInputs() {
        String key = client.create("a", "'kty':'oct'");
        byte[] longest = new byte[KeyEstablishment.MAX_DATA_KEY_BYTES];
        byte[] wrapped = client.use(key, "wrapkey", "A256KWP", longest).bytes("/value");

        assertThat(client.use(key, "unwrapkey", "A256KWP", wrapped).bytes("/value"))
                .isEqualTo(longest);
        client.use(key, "wrapkey", "A256KWP", new byte[longest.length + 1]).isError(413, "longer");
        client.use(key, "wrapkey", "A256KW", new byte[17]).isError(400, "multiple of 8");
        client.use(key, "wrapkey", "A128KW", DATA).isError(400, "AES 128");
        client.use(key, "encrypt", "A256KW", DATA).isError(400, "no mechanism");
        client.use(key, "encrypt", "A256CBC", DATA).isError(400, "iv must have 16 bytes");
        client.send("POST " + key + "/decrypt", "{'alg':'A256GCM','value':'','iv':'%s','tag':'AAAA'}", (Object)
                        new byte[12])
                .isError(400, "tag");
        assertThat(client.send("POST /rng", "{'count':128}").bytes("/value")).hasSize(128);
        client.send("POST /rng", "{'count':129}").isError(400, "count");
    }

    @Test
    void unwrapsNoKeyOfTheTokenWithOnlyTheRightsToEncryptAndDecrypt() {
        fixture = new KmsFixture(InMemoryNode.blank(KeyPolicy.COMPATIBLE));
        client = AzureClient.of(fixture);
        KeyService keys = fixture.keys();
        KeySpec aes = KeySpec.named("aes");
        AzureClient owner = client;
        client = client.as("cipher", "slot=0 keys=all allow=encrypt,decrypt");
        keys.generate("inner", aes, KeyProperties.DEFAULT.withExposure(KeyProperties.Exposure.WRAPPED));
        for (String usage : List.of("wrap", "wrap,encrypt")) {

            keys.generate(usage, aes, KeyProperties.DEFAULT.withPurposes(KeyPurpose.parse(usage)));
            byte[] wrapped = keys.operations()
                    .establishment()
                    .wrap(usage, "inner")
                    .value()
                    .toByteArray();

            client.use("/keys/" + usage, "unwrapkey", "A256KWP", wrapped).isError(403, "needs unwrap");
            client.use("/keys/" + usage, "wrapkey", "A256KWP", DATA).isError(403, "needs wrap");
            ekmUse(usage + "/unwrapkey", "A256KWP", wrapped).isError(403, "needs unwrap");
        }
        owner.create("own", "'kty':'oct','key_ops':['wrapKey','unwrapKey']");
        assertThatThrownBy(() -> keys.operations().establishment().wrap("own", "inner"))
                .hasMessageContaining("not permitted");
    }

    @Test
    void unwrapsForEkmWithEveryEnabledVersion() {
        String first = client.create("a", "'kty':'oct'");
        byte[] wrapped = ekmUse("a/wrapkey", "A256KWP", DATA).bytes("/value");
        String second = client.send("POST /keys/a/rotate").id();
        client.send("POST /keys/a/rotate").id();
        ekmUse("a/unwrapkey", "A256KWP", DATA).isError(400, "InvalidRequest");

        client.send("PATCH " + second, "{'attributes':{'enabled':false}}").id();
        assertThat(ekmUse("a/unwrapkey", "A256KWP", wrapped).bytes("/value")).isEqualTo(DATA);
        client.send("PATCH " + first, "{'attributes':{'enabled':false}}").id();
        ekmUse("a/unwrapkey", "A256KWP", wrapped).isError(403, "KeyDisabled");
    }

    @Test
    void answersEkmInItsOwnFormats() {
        JsonNode missing = ekm("a/metadata", "").json();
        client.create("a", "'kty':'oct'");

        assertThat(ekm("info", "").text("/api_version")).isEqualTo("0.1-preview");
        assertThat(ekm("a/metadata", "").json())
                .isEqualTo(VaultClient.parse("{'key_type':'oct','key_size':256,'key_ops':['wrapKey','unwrapKey']}"));
        ekmUse("a/wrapkey", "A256GCM", DATA).isError(400, "UnsupportedAlgorithm");
        ekm("a/sign", "").isError(400, "InvalidRequest");
        client.send("POST /ekm/demo/info").isError(400, "UnsupportedApiVersion");
        client.send("POST /ekm/demo/info?api-version=0.1-preview").isError(400, "request_context");
        client = client.as("sender", "slot=0 keys=all allow=encrypt,wrap,unwrap");
        ekmUse("a/unwrapkey", "A256KW", DATA).isError(403, "Forbidden", "decrypt");
        client = client.as("shop", "slot=0 label=\"shop\" allow=use");
        ekm("a/metadata", "").isError(404, "KeyNotFound", missing.toString());
        client = new AzureClient(fixture, "guessed", AzureClient.HOST);
        ekm("info", "").isError(401, "Unauthorized");
    }

    @Test
    void asksOnlyForTheOperationOnceAKeyIsCached() {
        String ec = client.create("ec", "'kty':'EC','attributes':{'exp':4000000000}");
        String aes = client.create("aes", "'kty':'oct'");
        Runnable uses = () -> {
            client.use(ec, "sign", "ES256", DATA).id();
            client.use(aes, "encrypt", "A256GCM", DATA).id();
            client.use(aes, "wrapkey", "A256KW", DATA).id();
            ekmUse("aes/wrapkey", "A256KW", DATA).at("");
        };

        fixture.assertRequestsOnceCached(uses, "Sign", "Encrypt", "Encrypt", "Encrypt");
    }

    @Test
    void wrapsButSignsNoDigestInApprovedMode() {
        client = AzureClient.of(new KmsFixture(InMemoryNode.inApprovedMode()));
        String aes = client.create("a", "'kty':'oct'");
        String rsa = client.create("b", "'kty':'RSA'");
        byte[] wrapped = client.use(aes, "wrapkey", "A256KW", DATA).bytes("/value");

        assertThat(ekmUse("a/unwrapkey", "A256KW", wrapped).bytes("/value")).isEqualTo(DATA);
        client.use(aes, "encrypt", "A256GCM", DATA).id();
        client.use(rsa, "sign", "PS256", DATA).isError(400, "approved mode");
        client.use(rsa, "wrapkey", "RSA1_5", DATA).isError(400, "approved mode");
        byte[] sealed = client.use(rsa, "wrapkey", "RSA-OAEP-256", DATA).bytes("/value");
        assertThat(client.use(rsa, "unwrapkey", "RSA-OAEP-256", sealed).bytes("/value"))
                .isEqualTo(DATA);
    }
}
