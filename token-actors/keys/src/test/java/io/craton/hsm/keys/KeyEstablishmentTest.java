package io.craton.hsm.keys;

import static io.craton.hsm.keys.UnattendedToken.assertRefused;
import static io.craton.hsm.keys.UnattendedToken.bytes;
import static io.craton.hsm.keys.UnattendedToken.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.FakeCluster;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.use.KeyEstablishment;
import io.craton.hsm.keys.use.KeyEstablishment.Derivation;
import io.craton.hsm.keys.use.KeyEstablishment.NewKey;
import io.craton.hsm.keys.use.KeyEstablishment.SharedSecret;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.keys.use.KeyOperations.DataKey;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.KEM;
import javax.crypto.KeyAgreement;
import javax.crypto.Mac;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The JDK is the other party of every exchange. The key policy is strict. */
@ExtendWith(FakeCluster.Shared.class)
class KeyEstablishmentTest {
    private static final byte[] VALUE = utf8("0123456789abcdef0123456789abcdef");
    private static final byte[] DATA = utf8("a message");
    private static final Octets INFO = Octets.copyOf(utf8("purpose"));
    private static final KeyProperties SIGNING = KeyProperties.DEFAULT.withPurposes(Set.of(KeyPurpose.SIGN));

    private final UnattendedToken token;
    private final KeyOperations use;
    private final KeyEstablishment exchange;

    KeyEstablishmentTest(FakeCluster cluster) {
        token = new UnattendedToken(cluster);
        use = token.at("n2").operations();
        exchange = use.establishment();
    }

    @AfterEach
    void closeSessions() {
        token.close();
    }

    @Test
    void wrapsAndUnwrapsLikeTheJdk() throws GeneralSecurityException {
        token.importSecret("kek", KeyType.AES, VALUE, KeyProperties.DEFAULT.withPurposes(Set.of(KeyPurpose.WRAP)));
        token.importSecret(
                "open", KeyType.GENERIC_SECRET, VALUE, SIGNING.withExposure(KeyProperties.Exposure.READABLE));
        Cipher jdk = Cipher.getInstance("AES/KWP/NoPadding");
        jdk.init(Cipher.DECRYPT_MODE, new SecretKeySpec(VALUE, "AES"));

        assertThat(jdk.doFinal(bytes(exchange.wrap("kek", "open")))).isEqualTo(VALUE);

        KeyPair pair = KeyPairGenerator.getInstance("EC").generateKeyPair();
        jdk.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(VALUE, "AES"));
        byte[] wrapped = jdk.doFinal(pair.getPrivate().getEncoded());
        NewKey target = new NewKey("signing", KeySpec.named("ec"), SIGNING);
        Key unwrapped = exchange.unwrap("kek", 1, wrapped, target);
        assertThat(token.publicKey(unwrapped, "EC")).isEqualTo(pair.getPublic());
        assertThat(use.verify("signing", 1, DATA, bytes(use.sign("signing", DATA))))
                .isTrue();
        assertRefused(() -> exchange.unwrap("kek", 1, wrapped, target), ProblemKind.NAME_TAKEN, "already has a key");
        NewKey other = new NewKey("other", KeySpec.named("aes"), KeyProperties.DEFAULT);
        assertRefused(() -> exchange.unwrap("kek", 1, VALUE, other), ProblemKind.REFUSED, "is damaged");
    }

    @Test
    void wrapsSensitiveKeysOnlyAsThePolicyAndTheGrantsAllow() {
        token.generate("kek", "aes", KeyPurpose.WRAP);
        token.generate("rsa", "rsa-2048", KeyPurpose.WRAP);
        token.generate("fixed", "aes");
        token.importSecret("mac", KeyType.GENERIC_SECRET, VALUE, SIGNING.withExposure(KeyProperties.Exposure.WRAPPED));
        token.importSecret(
                "open", KeyType.GENERIC_SECRET, VALUE, SIGNING.withExposure(KeyProperties.Exposure.READABLE));

        for (List<String> row : List.of(List.of("kek", "mac"), List.of("rsa", "open"))) {
            String copy = "copy-" + row.getLast();
            byte[] wrapped = bytes(exchange.wrap(row.getFirst(), row.getLast()));
            exchange.unwrap(row.getFirst(), 1, wrapped, new NewKey(copy, KeySpec.named("generic-secret"), SIGNING));
            assertThat(use.mac(copy, DATA).value())
                    .isEqualTo(use.mac("mac", DATA).value());
        }
        assertRefused(() -> exchange.wrap("rsa", "mac"), ProblemKind.CONFLICT, "wrapping-key-not-trusted");
        assertRefused(() -> exchange.wrap("kek", "fixed"), ProblemKind.CONFLICT, "key-not-extractable");
        KeyEstablishment user =
                token.at("n2", "shop", "keys=all allow=use").operations().establishment();
        assertRefused(() -> user.wrap("kek", "mac"), ProblemKind.NOT_ALLOWED, "needs export");
    }

    @Test
    void agreesOnASecretWithTheJdk() throws GeneralSecurityException {
        for (List<String> row : List.of(List.of("ec-p-384", "EC", "ECDH"), List.of("x25519", "X25519", "X25519"))) {
            String name = row.getFirst();
            Key key = token.generate(name, name, KeyPurpose.DERIVE);
            KeyPair peer = KeyPairGenerator.getInstance(row.get(1)).generateKeyPair();
            Octets peerKey = Octets.wrap(peer.getPublic().getEncoded());
            KeyAgreement jdk = KeyAgreement.getInstance(row.get(2));
            jdk.init(peer.getPrivate());
            jdk.doPhase(token.publicKey(key, row.get(1)), true);
            byte[] shared = jdk.generateSecret();
            MessageDigest x963 = MessageDigest.getInstance("SHA-256");
            x963.update(shared);
            x963.update(new byte[] {0, 0, 0, 1});

            assertThat(exchange.derive(name, new Derivation(peerKey, Octets.EMPTY, Octets.EMPTY), 0)
                            .secret())
                    .isEqualTo(shared);
            assertThat(exchange.derive(name, new Derivation(peerKey, Octets.EMPTY, INFO), 0)
                            .secret())
                    .isEqualTo(x963.digest(INFO.toByteArray()));
            assertRefused(
                    () -> exchange.derive(name, new Derivation(peerKey, INFO, INFO), 0),
                    ProblemKind.MALFORMED_REQUEST,
                    "no salt");
        }
        Octets otherCurve = token.at("n1").publicKey(use.key("ec-p-384"), 1).info();
        assertRefused(
                () -> exchange.derive("x25519", new Derivation(otherCurve, Octets.EMPTY, INFO), 0),
                ProblemKind.MALFORMED_REQUEST,
                "type X25519");
    }

    @Test
    void derivesBytesAndKeysWithHkdf() throws GeneralSecurityException {
        token.importSecret(
                "root", KeyType.GENERIC_SECRET, VALUE, KeyProperties.DEFAULT.withPurposes(Set.of(KeyPurpose.DERIVE)));
        Derivation how = new Derivation(Octets.EMPTY, Octets.copyOf(DATA), INFO);
        byte[] expected = KDF.getInstance("HKDF-SHA256")
                .deriveData(HKDFParameterSpec.ofExtract()
                        .addIKM(VALUE)
                        .addSalt(DATA)
                        .thenExpand(INFO.toByteArray(), 32));

        assertThat(exchange.derive("root", how, 0).secret()).isEqualTo(expected);
        assertThat(exchange.derive("root", how, KeyEstablishment.MAX_SECRET_BYTES)
                        .secret())
                .hasSize(KeyEstablishment.MAX_SECRET_BYTES)
                .startsWith(expected);
        assertRefused(
                () -> exchange.derive("root", how, KeyEstablishment.MAX_SECRET_BYTES + 1),
                ProblemKind.MALFORMED_REQUEST,
                "at most");

        exchange.deriveKey("root", how, new NewKey("child", KeySpec.named("generic-secret"), SIGNING));
        Mac jdk = Mac.getInstance("HmacSHA256");
        jdk.init(new SecretKeySpec(expected, "HmacSHA256"));
        assertThat(bytes(use.mac("child", DATA))).isEqualTo(jdk.doFinal(DATA));
    }

    @Test
    void encapsulatesAndDecapsulatesWithTheJdkAndLeavesNoObject() throws GeneralSecurityException {
        Key key = token.generate("kem", "ml-kem");
        KEM.Encapsulated jdk = KEM.getInstance("ML-KEM")
                .newEncapsulator(token.publicKey(key, "ML-KEM"))
                .encapsulate();

        assertThat(exchange.decapsulate("kem", 1, jdk.encapsulation()).secret())
                .isEqualTo(jdk.key().getEncoded());

        SharedSecret own = exchange.encapsulate("kem");
        token.at("n1").rotation().rotate(key, Overlap.of(Duration.ZERO), Staging.NEVER);
        assertThat(exchange.decapsulate("kem", own.version(), own.ciphertext().toByteArray())
                        .secret())
                .isEqualTo(own.secret());
        assertRefused(() -> exchange.decapsulate("kem", 1, DATA), ProblemKind.REFUSED, "is damaged");
        Attributes inSession = Attributes.builder()
                .put(ObjectClass.SECRET_KEY)
                .put(AttributeType.TOKEN, false)
                .build();
        assertThat(token.at("n2")
                        .token()
                        .inSession(session ->
                                new HsmRequest.FindObjects(session, Template.of(inSession), FoundObjects.START, 1))
                        .handles())
                .isEmpty();
    }

    @Test
    void makesDataKeysDigestsAndRandomBytes() throws GeneralSecurityException {
        token.generate("data", "aes", KeyPurpose.ENCRYPT);
        DataKey made = use.dataKey("data", 32, DATA);

        assertThat(use.decrypt("data", 1, bytes(made.encrypted()), DATA))
                .hasSize(32)
                .isEqualTo(made.plaintext());
        assertThat(use.dataKey("data", 32, DATA).plaintext()).isNotEqualTo(made.plaintext());
        assertRefused(() -> use.dataKey("data", 15, DATA), ProblemKind.MALFORMED_REQUEST, "between 16");
        assertThat(use.digest(Hash.SHA3_256, DATA))
                .isEqualTo(MessageDigest.getInstance("SHA3-256").digest(DATA));
        byte[] random = use.random(KeyOperations.MAX_RANDOM_BYTES);
        assertThat(Arrays.copyOfRange(random, random.length - 16, random.length))
                .isNotEqualTo(new byte[16]);
        assertRefused(() -> use.random(KeyOperations.MAX_RANDOM_BYTES + 1), ProblemKind.MALFORMED_REQUEST, "between 1");
    }
}
