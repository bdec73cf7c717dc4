package io.craton.hsm.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.actors.admin.TokenManager;
import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.ForwardingHsm;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.keys.lifecycle.SuppliedKey;
import io.craton.hsm.keys.session.ResidentSessions;
import io.craton.hsm.keys.token.KeyCaller;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.keys.use.KeyOperations.Result;
import io.craton.hsm.keys.use.MechanismChoice;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

/** Applications use the keys of an unattended token by name, and the JDK checks the results. */
class KeyOperationsTest {
    private static final SlotId SLOT = new SlotId(0);
    private static final String ALL = "slot=0 keys=all allow=use,create,destroy,lifecycle";
    private static final int MAX_SESSIONS = 2;
    private static final byte[] MESSAGE = utf8("a message");
    private static final byte[] CONTEXT = utf8("row 7");
    private static final byte[] OTHER = utf8("something else");
    private static final byte[] VALUE = utf8("0123456789abcdef0123456789abcdef");

    private final InMemoryNode node = InMemoryNode.blank();
    private final HsmService hsm = node.service();
    private final ResidentSessions sessions = new ResidentSessions(hsm, MAX_SESSIONS);
    private final KeyService keys;
    private final KeyOperations use;

    KeyOperationsTest() {
        node.initialize(SLOT, "demo");
        setUnattended(true);
        keys = as("owner", ALL);
        use = keys.operations();
    }

    @Test
    void signsWithTheMechanismThatFollowsFromTheKey() throws GeneralSecurityException {
        for (List<String> row : List.of(
                List.of("ec-p-256", "EC", "SHA256withECDSAinP1363Format"),
                List.of("ec-p-384", "EC", "SHA384withECDSAinP1363Format"),
                List.of("ec-p-521", "EC", "SHA512withECDSAinP1363Format"),
                List.of("ed25519", "Ed25519", "Ed25519"),
                List.of("ml-dsa-44", "ML-DSA", "ML-DSA"))) {
            String name = row.getFirst();
            PublicKey key = publicKey(generate(name, name), row.get(1));

            Result signature = use.sign(name, MESSAGE);

            assertSigned(Signature.getInstance(row.get(2)), key, signature);
            assertThat(use.verify(name, 1, MESSAGE, bytes(signature))).isTrue();
            assertThat(use.verify(name, 1, OTHER, bytes(signature))).isFalse();
            assertThat(use.verify(name, 1, MESSAGE, OTHER)).isFalse();
        }
    }

    @Test
    void signsDigestsAndEncryptsWithRsa() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        KeyPair pair = generator.generateKeyPair();
        try (SuppliedKey material = SuppliedKey.ofPkcs8(pair.getPrivate().getEncoded(), hsm.secrets())) {
            keys.importKey(
                    "rsa", material, KeyProperties.DEFAULT.withPurposes(Set.of(KeyPurpose.SIGN, KeyPurpose.ENCRYPT)));
        }
        Signature pss = Signature.getInstance("RSASSA-PSS");
        pss.setParameter(new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, 1));
        assertSigned(pss, pair.getPublic(), use.sign("rsa", MESSAGE));
        assertSigned(pss, pair.getPublic(), use.signDigest("rsa", digest(Hash.SHA_256)));
        for (Mechanism mechanism : Mechanism.values()) {
            if (mechanism.algorithm() == Algorithm.RSA_PKCS1 && mechanism.hash().isPresent()) {
                Hash hash = mechanism.hash().get();
                Signature jdk = Signature.getInstance(hash.standardName().replace("SHA-", "SHA") + "withRSA");
                KeyOperations chosen = use.using(new MechanismChoice(Algorithm.RSA_PKCS1, hash));
                assertSigned(jdk, pair.getPublic(), chosen.signDigest("rsa", digest(hash)));
                assertThat(chosen.verifyDigest("rsa", 1, digest(hash), bytes(chosen.sign("rsa", MESSAGE))))
                        .isTrue();
            }
        }

        byte[] ciphertext = bytes(use.encrypt("rsa", MESSAGE, CONTEXT));
        Cipher oaep = Cipher.getInstance("RSA/ECB/OAEPPadding");
        oaep.init(
                Cipher.DECRYPT_MODE,
                pair.getPrivate(),
                new OAEPParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, new PSource.PSpecified(CONTEXT)));
        assertThat(oaep.doFinal(ciphertext)).isEqualTo(MESSAGE);
        assertThat(use.decrypt("rsa", 1, ciphertext, CONTEXT)).isEqualTo(MESSAGE);
        assertRefused(() -> use.decrypt("rsa", 1, ciphertext, OTHER), ProblemKind.REFUSED, "is damaged");
    }

    @Test
    void encryptsWithAssociatedDataAndDecryptsAfterARotation() throws GeneralSecurityException {
        Key key = importSecret("data", KeyType.AES, KeyPurpose.ENCRYPT);
        byte[] old = bytes(use.encrypt("data", MESSAGE, CONTEXT));
        Cipher jdk = Cipher.getInstance("AES/GCM/NoPadding");
        jdk.init(Cipher.DECRYPT_MODE, new SecretKeySpec(VALUE, "AES"), new GCMParameterSpec(128, old, 0, 12));
        jdk.updateAAD(CONTEXT);
        assertThat(jdk.doFinal(old, 12, old.length - 12)).isEqualTo(MESSAGE);
        assertThat(bytes(use.encrypt("data", MESSAGE, CONTEXT))).isNotEqualTo(old);

        keys.rotation().rotate(key, Overlap.of(Duration.ZERO), Staging.NEVER);

        byte[] longest = new byte[KeyOperations.MAX_DATA_BYTES];
        byte[] context = new byte[KeyOperations.MAX_ASSOCIATED_BYTES];
        Result next = use.encrypt("data", longest, context);
        assertThat(next.version()).isEqualTo(2);
        assertThat(use.decrypt("data", 2, bytes(next), context)).isEqualTo(longest);
        assertThat(use.decrypt("data", 1, old, CONTEXT)).isEqualTo(MESSAGE);
        assertRefused(() -> use.decrypt("data", 2, old, CONTEXT), ProblemKind.REFUSED, "is damaged");
        assertRefused(() -> use.decrypt("data", 1, old, OTHER), ProblemKind.REFUSED, "is damaged");
        assertRefused(() -> use.decrypt("data", 1, MESSAGE, CONTEXT), ProblemKind.REFUSED, "is damaged");
        assertRefused(() -> use.decrypt("data", 3, old, CONTEXT), ProblemKind.NOT_FOUND, "has no version 3");
        assertRefused(() -> use.encrypt("data.v1", MESSAGE, CONTEXT), ProblemKind.CONFLICT, "not a current version");
        assertRefused(() -> use.encrypt("data", new byte[longest.length + 1], CONTEXT), ProblemKind.TOO_LARGE, "plain");
        assertRefused(() -> use.encrypt("data", MESSAGE, new byte[context.length + 1]), ProblemKind.TOO_LARGE, "assoc");
        assertRefused(() -> use.mac("data", MESSAGE), ProblemKind.CONFLICT, "is not permitted to sign");
    }

    @Test
    void computesMacsAndAcceptsNoTruncatedOne() throws GeneralSecurityException {
        importSecret("any", KeyType.GENERIC_SECRET, KeyPurpose.SIGN);
        importSecret("typed", KeyType.SHA384_HMAC, KeyPurpose.SIGN);
        importSecret("aes", KeyType.AES, KeyPurpose.SIGN);

        byte[] mac = bytes(use.mac("any", MESSAGE));

        assertThat(mac).isEqualTo(hmac("HmacSHA256"));
        assertThat(bytes(use.mac("typed", MESSAGE))).isEqualTo(hmac("HmacSHA384"));
        assertThat(bytes(use.using(new MechanismChoice(null, Hash.SHA_512)).mac("any", MESSAGE)))
                .isEqualTo(hmac("HmacSHA512"));
        assertThat(use.mac("aes", MESSAGE).mechanism()).isEqualTo(Mechanism.AES_CMAC);
        assertThat(use.verifyMac("any", 1, MESSAGE, mac)).isTrue();
        assertThat(use.verifyMac("any", 1, OTHER, mac)).isFalse();
        assertThat(use.verifyMac("any", 1, MESSAGE, Arrays.copyOf(mac, 16))).isFalse();
        assertRefused(() -> use.sign("any", MESSAGE), ProblemKind.REFUSED, "no mechanism for signatures");
    }

    @Test
    void signsWithTheNewVersionIfARotationOvertakesTheRequest() throws GeneralSecurityException {
        Key first = generate("web", "ec-p-384");
        Result old = use.signDigest("web", digest(Hash.SHA_384));
        HsmService overtaken = new ForwardingHsm(hsm) {
            @Override
            public <R> Outcome<R> ask(Call call, HsmRequest<R> request) {
                if (request instanceof HsmRequest.Sign it && it.use().key().equals(first.selected())) {
                    keys.rotation().rotate(first, Overlap.of(Duration.ZERO), Staging.NEVER);
                }
                return next.ask(call, request);
            }
        };

        Result next = new KeyService(overtaken, keys.time(), caller("owner", ALL, "demo"))
                .operations()
                .sign("web", MESSAGE);

        assertThat(next.version()).isEqualTo(2);
        Signature jdk = Signature.getInstance("SHA384withECDSAinP1363Format");
        assertSigned(jdk, publicKey(first, "EC"), old);
        assertSigned(jdk, publicKey(keys.find(KeySelector.name("web")), "EC"), next);
        assertThat(use.verify("web", 1, MESSAGE, bytes(old))).isTrue();
        assertThat(use.verify("web", 2, MESSAGE, bytes(old))).isFalse();
        assertRefused(() -> use.signDigest("web", VALUE), ProblemKind.REFUSED, "SHA-384 digest has 48 bytes");
        KeyOperations rsa = use.using(new MechanismChoice(Algorithm.RSA_PSS, null));
        assertRefused(() -> rsa.sign("web", MESSAGE), ProblemKind.REFUSED, "with the chosen algorithm");
    }

    @Test
    void explainsAMissingRightASuspensionAndAUsedUpLimit() {
        Key key = generate("web", "ec");
        generate("hidden", "ec");
        byte[] signature = bytes(use.sign("web", MESSAGE));
        KeyOperations checker = as("checker", "slot=0 label=web allow=verify").operations();
        assertThat(checker.verify("web", 1, MESSAGE, signature)).isTrue();
        assertRefused(
                () -> checker.sign("web", MESSAGE),
                ProblemKind.NOT_ALLOWED,
                "no right to sign with the key \"web\" in token \"demo\"");
        assertRefused(() -> checker.sign("hidden", MESSAGE), ProblemKind.NOT_FOUND, "has no key named");

        keys.states().set(key, KeyState.SUSPENDED, "test");
        assertRefused(() -> use.sign("web", MESSAGE), ProblemKind.CONFLICT, "is suspended, so it cannot sign");
        assertThat(use.verify("web", 1, MESSAGE, signature)).isTrue();

        Optional<Long> none = Optional.empty();
        keys.limits()
                .apply(
                        TokenObject.of(generate("once", "ec").main()),
                        new LimitChange.SetLimits(LimitedOperation.SIGN, Optional.of(1L), none, none, none));
        use.sign("once", MESSAGE);
        assertRefused(() -> use.sign("once", MESSAGE), ProblemKind.CONFLICT, "has reached a usage limit");
    }

    @Test
    void keepsOneSessionForEachApplicationWhileTheTokenIsUnattended() {
        generate("data", "aes");
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            IntStream.range(0, 8)
                    .mapToObj(i -> CompletableFuture.supplyAsync(
                            () -> as("shop", ALL).generate("shop-" + i, KeySpec.named("aes"), KeyProperties.DEFAULT),
                            threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        assertThat(node.sessions()).isEqualTo(MAX_SESSIONS);
        assertRefused(() -> as("third", ALL), ProblemKind.FULL, "no room");
        assertRefused(() -> caller("shop", ALL, "other"), ProblemKind.NOT_FOUND, "no token \"other\"");
        assertRefused(() -> as("shop", "slot=1 keys=all allow=use"), ProblemKind.NOT_FOUND, "no token \"demo\"");

        setUnattended(false);
        assertRefused(() -> use.encrypt("data", MESSAGE, CONTEXT), ProblemKind.UNAVAILABLE, "closed the session");
        assertRefused(() -> as("owner", ALL), ProblemKind.CONFLICT, "serves only unattended tokens");

        setUnattended(true);
        KeyCaller again = caller("owner", ALL, "demo");
        as("owner", ALL).operations().encrypt("data", MESSAGE, CONTEXT);
        sessions.closeIdle(Duration.ofMinutes(5));
        assertThat(caller("owner", ALL, "demo").scope()).isEqualTo(again.scope());
        sessions.closeIdle(Duration.ZERO);
        assertThat(caller("owner", ALL, "demo").scope()).isNotEqualTo(again.scope());
    }

    private Key generate(String name, String type) {
        return keys.generate(name, KeySpec.named(type), KeyProperties.DEFAULT);
    }

    private Key importSecret(String name, KeyType type, KeyPurpose purpose) {
        try (SuppliedKey material = SuppliedKey.ofSecretKey(type, hsm.secrets().take(VALUE.clone()))) {
            return keys.importKey(name, material, KeyProperties.DEFAULT.withPurposes(Set.of(purpose)));
        }
    }

    private static PublicKey publicKey(Key key, String algorithm) throws GeneralSecurityException {
        byte[] info = TokenObject.of(key.main()).publicKey().toByteArray();
        return KeyFactory.getInstance(algorithm).generatePublic(new X509EncodedKeySpec(info));
    }

    private static void assertSigned(Signature jdk, PublicKey key, Result signature) throws GeneralSecurityException {
        jdk.initVerify(key);
        jdk.update(MESSAGE);
        assertThat(jdk.verify(bytes(signature))).as(jdk.getAlgorithm()).isTrue();
    }

    private static void assertRefused(Runnable request, ProblemKind kind, String words) {
        assertThatThrownBy(request::run)
                .hasMessageContaining(words)
                .isInstanceOfSatisfying(
                        Refusal.class, it -> assertThat(it.kind()).isEqualTo(kind));
    }

    private static byte[] digest(Hash hash) throws GeneralSecurityException {
        return MessageDigest.getInstance(hash.standardName()).digest(MESSAGE);
    }

    private static byte[] hmac(String algorithm) throws GeneralSecurityException {
        Mac mac = Mac.getInstance(algorithm);
        mac.init(new SecretKeySpec(VALUE, algorithm));
        return mac.doFinal(MESSAGE);
    }

    private static byte[] bytes(Result result) {
        return result.value().toByteArray();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private KeyService as(String application, String grant) {
        return new KeyService(hsm, node.admin().time(), caller(application, grant, "demo"));
    }

    private KeyCaller caller(String application, String grant, String token) {
        AccessPolicy policy = new AccessPolicy(List.of(Grant.parse(grant)), Rates.UNLIMITED);
        return sessions.caller(new Peer.Named(application, "test"), policy, token, deadline());
    }

    private void setUnattended(boolean isUnattended) {
        RequestId request = new RequestId(hsm.admit(new Peer.Operator("anne")).application(), 1);
        try (Secret pin = hsm.secrets().take(utf8("1234"))) {
            TokenManager.UserPinProof proof = new TokenManager.UserPinProof(
                    request, node.token(SLOT).view().serial(), pin);
            Refusal.valueOf(node.admin().tokenManager().setUnattended(SLOT, proof, isUnattended, deadline()));
        }
    }

    private static long deadline() {
        return System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    }
}
