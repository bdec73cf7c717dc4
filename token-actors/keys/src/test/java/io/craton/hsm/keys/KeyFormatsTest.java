package io.craton.hsm.keys;

import static io.craton.hsm.keys.UnattendedToken.assertRefused;
import static io.craton.hsm.keys.UnattendedToken.bytes;
import static io.craton.hsm.keys.UnattendedToken.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.FakeCluster;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.keys.use.KeyOperations.DataKey;
import io.craton.hsm.keys.use.KeyOperations.Result;
import io.craton.hsm.keys.use.MechanismChoice;
import io.craton.hsm.keys.use.PublicKeyVersion;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The JDK reads the signatures and public keys of the service. */
@ExtendWith(FakeCluster.Shared.class)
class KeyFormatsTest {
    private static final byte[] DATA = utf8("a message");
    private static final MechanismChoice DER = MechanismChoice.DEFAULT.withDer(true);

    private final UnattendedToken token;
    private final KeyService keys;

    KeyFormatsTest(FakeCluster cluster) {
        token = new UnattendedToken(cluster);
        keys = token.at("n1");
    }

    @AfterEach
    void closeSessions() {
        token.close();
    }

    @Test
    void signsInDerWithAChosenVersion() throws GeneralSecurityException {
        Key first = token.generate("web", "ec-p-521");
        Key rotated = keys.rotation().rotate(first, Overlap.of(Duration.ofHours(1)), Staging.NEVER);
        KeyOperations use = keys.operations().using(DER);

        Result old = use.withVersion(1).sign("web", DATA);

        assertThat(old.version()).isEqualTo(1);
        assertSigned(Signature.getInstance("SHA512withECDSA"), token.publicKey(first, "EC"), old);
        assertThat(use.verify("web", 1, DATA, bytes(old))).isTrue();
        assertThat(use.verify("web", KeyOperations.CURRENT, DATA, bytes(old))).isFalse();
        assertThat(use.verify("web", 1, DATA, Arrays.copyOf(bytes(old), bytes(old).length + 1)))
                .isFalse();
        assertThat(keys.operations().verify("web", 1, DATA, bytes(old))).isFalse();
        assertRefused(() -> use.withVersion(3).sign("web", DATA), ProblemKind.NOT_FOUND, "no version 3");
        assertRefused(() -> keys.operations().using(DER.withSalt(8)).sign("web", DATA), ProblemKind.REFUSED, "salt");
        assertThat(keys.publicKeys(rotated))
                .extracting(PublicKeyVersion::info)
                .hasSize(2)
                .doesNotHaveDuplicates()
                .startsWith(keys.publicKey(first, 1).info());
    }

    @Test
    void signsWithAChosenSaltAndVerifiesAnyIfAsked() throws GeneralSecurityException {
        PublicKey key = token.publicKey(token.generate("rsa", "rsa-2048", KeyPurpose.SIGN), "RSA");
        KeyOperations any = keys.operations().using(DER.withSalt(MechanismChoice.SALT_ANY));

        assertSigned(pss(222), key, any.sign("rsa", DATA));
        for (int salt : new int[] {0, 20, 222}) {
            Result signature = keys.operations().using(DER.withSalt(salt)).sign("rsa", DATA);
            assertSigned(pss(salt), key, signature);
            assertThat(any.verify("rsa", 1, DATA, bytes(signature))).isTrue();
            assertThat(any.verify("rsa", 1, utf8("other"), bytes(signature))).isFalse();
            assertThat(keys.operations().verify("rsa", 1, DATA, bytes(signature)))
                    .isFalse();
        }
        assertThat(any.verify("rsa", 1, DATA, new byte[256])).isFalse();
        assertThat(any.verify("rsa", 1, DATA, DATA)).isFalse();
        assertRefused(
                () -> keys.operations().using(DER.withSalt(223)).sign("rsa", DATA), ProblemKind.REFUSED, "at most 222");
    }

    @Test
    void publishesJsonWebKeys() throws GeneralSecurityException {
        Key rsa = token.generate("rsa", "rsa-2048");
        Map<String, String> ofRsa = keys.publicKey(rsa, 1).jwk().orElseThrow();
        assertThat(ofRsa).containsEntry("kty", "RSA").containsEntry("e", "AQAB");
        assertThat(member(ofRsa, "n")).hasSize(256);
        assertThat(new BigInteger(1, member(ofRsa, "n")))
                .isEqualTo(((RSAPublicKey) token.publicKey(rsa, "RSA")).getModulus());

        Key ec = token.generate("ec", "ec-p-521");
        Map<String, String> ofEc = keys.publicKey(ec, 1).jwk().orElseThrow();
        ECPublicKey point = (ECPublicKey) token.publicKey(ec, "EC");
        assertThat(ofEc).containsEntry("kty", "EC").containsEntry("crv", "P-521");
        assertThat(new BigInteger(1, member(ofEc, "x"))).isEqualTo(point.getW().getAffineX());
        assertThat(new BigInteger(1, member(ofEc, "y"))).isEqualTo(point.getW().getAffineY());

        Key dsa = token.generate("dsa", "ml-dsa-44");
        Map<String, String> ofDsa = keys.publicKey(dsa, 1).jwk().orElseThrow();
        assertThat(ofDsa).containsEntry("kty", "AKP").containsEntry("alg", "ML-DSA-44");
        assertThat(member(ofDsa, "pub")).hasSize(1312);
        assertThat(token.publicKey(dsa, "ML-DSA").getEncoded()).endsWith(member(ofDsa, "pub"));

        assertThat(keys.publicKey(token.generate("kem", "ml-kem"), 1).jwk()).isEmpty();
        assertThat(keys.publicKeys(token.generate("aes", "aes"))).isEmpty();
    }

    /** RFC 8037, appendices A.2 and A.3. */
    @Test
    void namesAJsonWebKeyByItsThumbprint() {
        Octets info = Octets.ofHex(
                "302a300506032b6570032100d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a");

        assertThat(new PublicKeyVersion(1, KeyState.ACTIVE, info).jwk())
                .contains(Map.of(
                        "kty",
                        "OKP",
                        "crv",
                        "Ed25519",
                        "x",
                        "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo",
                        "kid",
                        "kPrK_qmxVWaYVA9wwBF6Iuo3vVzz7TxHCTwXBygrS4k"));
    }

    @Test
    void keepsToTheMechanismsAndSaltsOfApprovedMode() throws GeneralSecurityException {
        try (FakeCluster cluster = FakeCluster.inApprovedMode();
                UnattendedToken approved = new UnattendedToken(cluster)) {
            PublicKey rsa = approved.publicKey(approved.generate("rsa", "rsa-2048", KeyPurpose.SIGN), "RSA");
            PublicKey ec = approved.publicKey(approved.generate("ec", "ec"), "EC");
            approved.generate("aes", "aes", KeyPurpose.ENCRYPT);
            KeyOperations use = approved.at("n1").operations();
            KeyOperations any = use.using(DER.withSalt(MechanismChoice.SALT_ANY));

            Result signature = any.sign("rsa", DATA);
            assertSigned(pss(32), rsa, signature);
            assertThat(any.verify("rsa", 1, DATA, bytes(signature))).isTrue();
            assertSigned(
                    Signature.getInstance("SHA256withECDSA"), ec, use.using(DER).sign("ec", DATA));
            DataKey dataKey = use.dataKey("aes", 32, DATA);
            assertThat(use.decrypt("aes", 1, bytes(dataKey.encrypted()), DATA)).isEqualTo(dataKey.plaintext());
            assertRefused(() -> use.using(DER.withSalt(33)).sign("rsa", DATA), ProblemKind.REFUSED, "at most 32");
            assertRefused(() -> use.signDigest("ec", new byte[32]), ProblemKind.REFUSED, "exemption prehashed-signing");
        }
    }

    private static byte[] member(Map<String, String> jwk, String name) {
        return Base64.getUrlDecoder().decode(jwk.getOrDefault(name, ""));
    }

    private static Signature pss(int saltBytes) throws GeneralSecurityException {
        Signature pss = Signature.getInstance("RSASSA-PSS");
        pss.setParameter(new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, saltBytes, 1));
        return pss;
    }

    private static void assertSigned(Signature jdk, PublicKey key, Result signature) throws GeneralSecurityException {
        jdk.initVerify(key);
        jdk.update(DATA);
        assertThat(jdk.verify(bytes(signature))).isTrue();
    }
}
