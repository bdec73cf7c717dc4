package io.craton.hsm.kms.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.Base64URL;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.rpc.NativeClient.Encoding;
import io.craton.hsm.kms.rpc.NativeClient.Result;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import javax.crypto.Cipher;
import javax.crypto.KEM;
import javax.crypto.KeyAgreement;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** The methods beyond the contract of all adapters, in both encodings. The JDK checks the cryptography. */
@ParameterizedClass
@EnumSource(Encoding.class)
class NativeMethodsTest {
    private static final byte[] MESSAGE = "attack at dawn".getBytes(UTF_8);
    private static final byte[] AES_KEY = "0123456789abcdef0123456789abcdef".getBytes(UTF_8);

    private static KmsFixture fixture;
    private static int tests;

    private final Encoding encoding;
    private NativeClient client;

    /** Differs for each test, and has characters that a URL must escape. */
    private String name;

    NativeMethodsTest(Encoding encoding) {
        this.encoding = encoding;
    }

    @BeforeAll
    static void start() {
        fixture = new KmsFixture();
    }

    @BeforeEach
    void connect() {
        client = NativeClient.owner(fixture, encoding);
        name = "app/" + ++tests + " ä+%?";
    }

    @Test
    void describesAKeyWithItsOptions() {
        Result created = call(
                "CreateKey",
                "'type':'aes-128','options':{'purposes':['SIGN'],'wrappable':true,'tags':[{'name':'a','value':'b, c'}]}");

        assertThat(call("GetKey", "").at("")).isEqualTo(created.at(""));
        assertThat(List.of("name", "type", "usages/0", "wrappable", "tags/0/value", "versions/0/stage", "state"))
                .map(created::text)
                .containsExactly(name, "aes-128", "sign", "true", "b, c", "current", "active");
        assertThat(call("Encrypt", "").problem()).isEqualTo("conflict");
    }

    @Test
    void listsKeysPageByPage() {
        List<String> names = List.of(name + 1, name + 2, name + 3);
        names.forEach(
                it -> client.call("CreateKey", "'name':'%s','type':'aes'", it).at(""));

        List<String> listed = new ArrayList<>();
        String next = "";
        do {
            Result page = client.call("ListKeys", "'search':'%s','pageSize':2,'pageToken':'%s'", name, next);
            assertThat(page.at("keys")).hasSizeLessThanOrEqualTo(2);
            listed.addAll(page.at("keys").findValuesAsText("name"));
            next = page.text("nextPageToken");
        } while (!next.isEmpty());

        assertThat(listed).isEqualTo(names);
        assertThat(client.call("ListKeys", "'pageToken':'x'").detail()).contains("page_token");
    }

    @Test
    void putsTheVersionBeforeAnOrdinaryGcmCiphertext() throws Exception {
        assertThat(call("ImportKey", "'type':'aes-128','secretKey':'%s'", AES_KEY)
                        .problem())
                .isEqualTo("malformed-request");
        call("ImportKey", "'type':'aes','secretKey':'%s'", AES_KEY).at("");

        byte[] ciphertext = call("Encrypt", "'plaintext':'%s'", MESSAGE).bytes("ciphertext");

        assertThat(ciphertext).startsWith(1, 0, 0, 0, 1);
        Cipher gcm = Cipher.getInstance("AES/GCM/NoPadding");
        gcm.init(Cipher.DECRYPT_MODE, new SecretKeySpec(AES_KEY, "AES"), new GCMParameterSpec(128, ciphertext, 5, 12));
        assertThat(gcm.doFinal(ciphertext, 17, ciphertext.length - 17)).isEqualTo(MESSAGE);
        assertThat(call("Decrypt", "'ciphertext':'%s','rawVersion':1", withoutHeader(ciphertext))
                        .bytes("plaintext"))
                .isEqualTo(MESSAGE);
    }

    @Test
    void signsMessagesAndDigestsWithAnImportedKey() throws Exception {
        KeyPair pair = KeyPairGenerator.getInstance("EC").generateKeyPair();
        call("ImportKey", "'privateKey':'%s'", pair.getPrivate().getEncoded()).at("");
        byte[] digest = client.call("Digest", "'message':'%s','hash':'SHA_512'", (Object) MESSAGE)
                .bytes("digest");
        assertThat(digest).isEqualTo(MessageDigest.getInstance("SHA-512").digest(MESSAGE));

        byte[] signature =
                call("Sign", "'digest':'%s','hash':'SHA_512'", digest).bytes("signature");

        assertVerifies("SHA512withECDSA", pair.getPublic(), signature);
        assertVerifies(
                "SHA384withECDSA",
                pair.getPublic(),
                call("Sign", "'message':'%s'", MESSAGE).bytes("signature"));
        assertThat(call("Verify", "'digest':'%s','hash':'SHA_512','signature':'%s'", digest, signature)
                        .text("valid"))
                .isEqualTo("true");
        assertThat(call("Sign", "'message':'','scheme':'RSA_PSS'").problem()).isEqualTo("refused");
        assertThat(call("Sign", "").detail()).contains("message or digest");
    }

    @Test
    void signsWithMlDsa() throws Exception {
        create("ml-dsa-65");

        assertVerifies(
                "ML-DSA",
                publicKey("ML-DSA"),
                call("Sign", "'message':'%s'", MESSAGE).bytes("signature"));
    }

    @Test
    void publishesAJwkSetWithoutCompromisedVersions() throws Exception {
        create("ec-p-256");
        String kid = call("GetPublicKey", "").text("jwk/kid");
        Base64URL signature = Base64URL.encode(
                call("Sign", "'message':'%s','scheme':'ECDSA_RAW'", MESSAGE).bytes("signature"));
        call("RotateKey", "'currentVersion':1").at("");

        JWKSet set = JWKSet.parse(call("GetJwks", "").at("").toString());
        JWK first = set.getKeyByKeyId(kid);
        assertThat(set.getKeys()).hasSize(2).endsWith(first);
        assertThat(first.computeThumbprint()).hasToString(kid);
        assertThat(new ECDSAVerifier(first.toECKey()).verify(new JWSHeader(JWSAlgorithm.ES256), MESSAGE, signature))
                .isTrue();

        var key = fixture.keys().find(KeySelector.name(name));
        fixture.keys().states().set(key.selecting(key.version(1).orElseThrow()), KeyState.COMPROMISED, "test");
        assertThat(call("GetJwks", "").at("keys").findValuesAsText("kid"))
                .hasSize(1)
                .doesNotContain(kid);
    }

    @Test
    void rotatesOnceIfTheRequestIsRepeated() {
        create("aes");
        assertThat(call("RotateKey", "").detail()).contains("current_version");
        call("RotateKey", "'currentVersion':1").at("");

        assertThat(call("RotateKey", "'currentVersion':1").problem()).isEqualTo("conflict");
        assertThat(call("Encrypt", "").bytes("ciphertext")).startsWith(1, 0, 0, 0, 2);
    }

    @Test
    void rotatesOnceForSimultaneousRequestsThatNameTheSameVersion() {
        create("aes");

        List<Result> results = IntStream.range(0, 6)
                .boxed()
                .gather(Gatherers.mapConcurrent(6, _ -> call("RotateKey", "'currentVersion':1")))
                .toList();

        assertThat(results).filteredOn(it -> it.problem().equals("conflict")).hasSize(5);
        assertThat(call("GetKey", "").at("versions")).hasSize(2);
    }

    @Test
    void sparesANewKeyIfADestructionIsRepeated() {
        String uid = create("aes").text("uid");
        call("RotateKey", "'currentVersion':1").at("");
        call("DestroyKey", "'uid':'%s','version':1", uid).at("");
        assertThat(call("DestroyKey", "'uid':'%s','version':1", uid).problem()).isEqualTo("not-found");
        assertThat(call("GetKey", "").at("versions").findValuesAsText("version"))
                .containsExactly("2");
        call("DestroyKey", "'uid':'%s'", uid).at("");
        String newer = create("aes").text("uid");

        assertThat(call("DestroyKey", "'uid':'%s'", uid).problem()).isEqualTo("conflict");
        assertThat(call("GetKey", "").text("uid")).isEqualTo(newer);
    }

    @Test
    void unwrapsAKeyAfterARotationOfTheWrappingKey() {
        call("CreateKey", "'type':'aes','options':{'purposes':['WRAP']}").at("");
        client.call("CreateKey", "'name':'%s-a','type':'aes','options':{'wrappable':true}", name)
                .at("");
        byte[] ciphertext = client.call("Encrypt", "'name':'%s-a','plaintext':'%s'", name, MESSAGE)
                .bytes("ciphertext");
        byte[] wrapped = call("WrapKey", "'target':'%s-a'", name).bytes("wrappedKey");
        call("RotateKey", "'currentVersion':1,'overlapSeconds':0").at("");
        String unwrap = "'wrappedKey':'%s','newKey':{'name':'%s-b','type':'aes'}";

        call("UnwrapKey", unwrap, wrapped, name).at("");

        assertThat(client.call("Decrypt", "'name':'%s-b','ciphertext':'%s'", name, ciphertext)
                        .bytes("plaintext"))
                .isEqualTo(MESSAGE);
        assertThat(call("UnwrapKey", unwrap, wrapped, name).problem()).isEqualTo("name-taken");
        assertThat(call("WrapKey", "'target':'%s-b'", name).detail()).contains("options.wrappable");
        assertThat(call("UnwrapKey", unwrap.replace("-b", ".v7"), wrapped, name).detail())
                .contains("(.v1)");
    }

    @Test
    void theStrictKeyPolicyRefusesToWrapWithAKnownKey() {
        call("ImportKey", "'type':'aes','secretKey':'%s','options':{'purposes':['WRAP']}", new byte[32])
                .at("");
        client.call("CreateKey", "'name':'%s-a','type':'aes','options':{'wrappable':true}", name)
                .at("");

        assertThat(call("WrapKey", "'target':'%s-a'", name).detail()).contains("wrapping-key-not-trusted");
    }

    @Test
    void agreesOnASecretWithEcdh() throws Exception {
        create("x25519");
        KeyPair peer = KeyPairGenerator.getInstance("X25519").generateKeyPair();
        KeyAgreement agreement = KeyAgreement.getInstance("X25519");
        agreement.init(peer.getPrivate());
        agreement.doPhase(publicKey("X25519"), true);

        assertThat(call(
                                "DeriveSecret",
                                "'derivation':{'peerPublicKey':'%s'}",
                                peer.getPublic().getEncoded())
                        .bytes("secret"))
                .isEqualTo(agreement.generateSecret());
    }

    @Test
    void derivesTheSameKeyFromTheSameInfo() {
        create("hkdf");
        List<String> macs = new ArrayList<>();
        for (String info : List.of("AAAA", "AAAA", "BBBB")) {
            String target = name + macs.size();
            call("DeriveKey", "'derivation':{'info':'%s'},'newKey':{'name':'%s','type':'generic-secret'}", info, target)
                    .at("");
            macs.add(client.call("Mac", "'name':'%s'", target).text("mac"));
        }

        assertThat(macs.getFirst()).isEqualTo(macs.get(1)).isNotEqualTo(macs.get(2));
    }

    @Test
    void decapsulatesWhatItOrAnotherPartyHasEncapsulated() throws Exception {
        create("ml-kem-768");
        Result own = call("Encapsulate", "");
        KEM.Encapsulated other =
                KEM.getInstance("ML-KEM").newEncapsulator(publicKey("ML-KEM")).encapsulate();
        call("RotateKey", "'currentVersion':1").at("");

        assertThat(call("Decapsulate", "'ciphertext':'%s'", own.text("ciphertext"))
                        .bytes("sharedSecret"))
                .isEqualTo(own.bytes("sharedSecret"));
        assertThat(call("Decapsulate", "'ciphertext':'%s','rawVersion':1", other.encapsulation())
                        .bytes("sharedSecret"))
                .isEqualTo(other.key().getEncoded());
    }

    @Test
    void generatesDataKeysAndRandomBytes() {
        create("aes");
        Result key = call("GenerateDataKey", "'length':16");

        assertThat(call("Decrypt", "'ciphertext':'%s'", key.text("ciphertext")).bytes("plaintext"))
                .hasSize(16)
                .isEqualTo(key.bytes("plaintext"))
                .isNotEqualTo(new byte[16]);
        assertThat(call("GenerateDataKey", "'omitPlaintext':true").bytes("plaintext"))
                .isEmpty();
        assertThat(client.call("GenerateRandom", "'length':24").bytes("random"))
                .hasSize(24)
                .isNotEqualTo(new byte[24]);
    }

    @Test
    void readsEveryVersionOfASecret() {
        call("PutSecret", "'value':'%s'", MESSAGE).at("");
        call("PutSecret", "'value':'%s','currentVersion':1", AES_KEY).at("");

        assertThat(call("GetSecret", "").bytes("value")).isEqualTo(AES_KEY);
        assertThat(call("GetSecret", "'version':1").bytes("value")).isEqualTo(MESSAGE);
        assertThat(call("GetSecret", "'version':3").problem()).isEqualTo("not-found");
        assertThat(call("GetKey", "'secret':true").text("type")).isEqualTo("secret");
    }

    @Test
    void doesNotReuseTheNumberOfASecretsDestroyedVersion() {
        String uid = call("PutSecret", "'value':'%s'", MESSAGE).text("uid");
        call("PutSecret", "'value':'%s','currentVersion':1", AES_KEY).at("");
        call("DestroyKey", "'uid':'%s','version':2,'secret':true", uid).at("");

        assertThat(call("GetSecret", "").problem()).isEqualTo("conflict");
        Result repeated = call("PutSecret", "'value':'%s','currentVersion':1", AES_KEY);
        assertThat(repeated.problem()).isEqualTo("conflict");
        assertThat(repeated.detail()).contains("another current version");
    }

    @Test
    void continuesABatchAfterARefusedItem() {
        create("aes");

        Result batch = client.call(
                "Batch",
                "'items':[{'sign':{'name':'none','message':''}},{},{'digest':{'token':'other'}},{'encrypt':{'name':'%s'}},{'digest':{}}]",
                name);

        assertThat(batch.at("results").findValuesAsText("status")).containsExactly("404", "400", "400");
        assertThat(batch.text("results/3/encrypt/version")).isEqualTo("1");
        assertThat(HexFormat.of().formatHex(batch.bytes("results/4/digest/digest")))
                .startsWith("e3b0c442");
    }

    @Test
    void boundsTheItemsOfABatch() {
        String items = String.join(",", Collections.nCopies(Batches.MAX_ITEMS, "{'digest':{}}"));

        assertThat(client.call("Batch", "'items':[" + items + "]").at("results"))
                .hasSize(Batches.MAX_ITEMS);
        assertThat(client.call("Batch", "'items':[{}," + items + "]").problem()).isEqualTo("too-large");
    }

    @Test
    void takesTheLongestPlaintextInOneRequest() {
        create("aes");
        byte[] plaintext = new byte[KeyOperations.MAX_DATA_BYTES];

        String ciphertext = call("Encrypt", "'plaintext':'%s'", plaintext).text("ciphertext");

        assertThat(call("Decrypt", "'ciphertext':'%s'", ciphertext).bytes("plaintext"))
                .isEqualTo(plaintext);
    }

    /** A request for the key of this test. */
    private Result call(String method, String members, Object... arguments) {
        String named = "'name':'" + name.replace("%", "%%") + "'";
        return client.call(method, members.isEmpty() ? named : named + "," + members, arguments);
    }

    private Result create(String type) {
        Result created = call("CreateKey", "'type':'%s'", type);
        created.at("");
        return created;
    }

    private PublicKey publicKey(String algorithm) throws Exception {
        byte[] info = Base64.getMimeDecoder()
                .decode(call("GetPublicKey", "").text("pem").replaceAll("-----.*-----", ""));
        return KeyFactory.getInstance(algorithm).generatePublic(new X509EncodedKeySpec(info));
    }

    private static byte[] withoutHeader(byte[] value) {
        return Arrays.copyOfRange(value, 5, value.length);
    }

    private static void assertVerifies(String algorithm, PublicKey key, byte[] signature) throws Exception {
        Signature verifier = Signature.getInstance(algorithm);
        verifier.initVerify(key);
        verifier.update(MESSAGE);
        assertThat(verifier.verify(signature)).as(algorithm).isTrue();
    }
}
