package io.craton.hsm.kms.vault.transit;

import static io.craton.hsm.kms.vault.transit.TransitKeysTest.assertDenied;
import static io.craton.hsm.kms.vault.transit.TransitKeysTest.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.keys.certificate.CertificateSigner;
import io.craton.hsm.keys.certificate.CertificateText;
import io.craton.hsm.keys.certificate.KeyCertificates;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.vault.VaultClient;
import io.craton.hsm.kms.vault.VaultClient.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gets certificates for Transit keys from a CA that OpenSSL runs. */
class TransitCertificatesTest {
    private final KmsFixture fixture = new KmsFixture();
    private final VaultClient vault = VaultClient.of(fixture);

    @TempDir
    private Path folder;

    @BeforeEach
    void createKeyAndAuthority() {
        TestAuthority.create(folder, "ca");
        vault.post("transit/keys/k", "{'type':'ecdsa-p256'}").data();
    }

    @Test
    void requestsTheSubjectAndTheExtensionsOfATemplate() throws Exception {
        String request = request();

        Files.writeString(folder.resolve("k.csr"), request);
        assertThat(openssl("req -in k.csr -verify -noout -text")).contains("verify OK", "www", "DNS:example.com");
        assertThat(openssl("req -in k.csr -noout -pubkey").strip())
                .isEqualTo(vault.get("transit/keys/k")
                        .data()
                        .at("/keys/1/public_key")
                        .asText()
                        .strip());
        assertThat(vault.post("transit/keys/k/csr", "{}").text("csr")).startsWith("-----BEGIN CERTIFICATE REQUEST");
        assertRefused(vault.post("transit/keys/k/csr", "{'csr':'x'}"), "in PEM");
        assertThat(vault.post("transit/keys/k/csr", "{'csr':'%s'}", "x".repeat(65_537))
                        .status())
                .isEqualTo(413);
        assertRefused(vault.post("transit/keys/k/csr", "{'version':2}"), "does not exist");
        assertDenied(vault.as("verifier", "slot=0 keys=all allow=verify").post("transit/keys/k/csr", "{}"), "sign");
        vault.post("transit/keys/derived", "{'type':'ed25519','derived':true}").data();
        assertRefused(vault.post("transit/keys/derived/csr", "{}"), "not derived");
    }

    @Test
    void keepsAChainWithItsVersion() throws Exception {
        String chain = certificate() + authority();
        vault.post("transit/keys/k/rotate", "{}").data();

        assertRefused(set(vault, chain, 0), "public key of version 2");
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(set(vault, chain, 1).text("certificate-chain")).isEqualTo(chain.strip());
        }

        VaultClient user = vault.as("user", "slot=0 label=k allow=sign");
        assertThat(user.get("transit/keys/k").data().findValuesAsText("certificate_chain"))
                .containsExactly(chain.strip(), "");
        assertThat(user.get("transit/export/certificate-chain/k/1")
                        .data()
                        .at("/keys/1")
                        .asText())
                .isEqualTo(chain.strip());
        assertThat(vault.as("rotator", "slot=0 label=k allow=lifecycle")
                        .get("transit/keys/k")
                        .text("latest_version"))
                .isEqualTo("2");
        assertThat(fixture.keys().list("").keys()).as("the key and one issuer").hasSize(2);
        assertThat(vault.list("transit/keys").data().get("keys")).hasSize(1);
    }

    @Test
    void storesNothingOfABadChainOrWithoutTheRights() throws Exception {
        String leaf = certificate();

        assertRefused(set(vault, authority() + leaf, 0), "public key");
        assertRefused(set(vault, "x", 0), "PEM");
        assertRefused(set(vault, "", 0), "first certificate");
        assertDenied(set(vault.as("maker", "slot=0 keys=all allow=use,create"), leaf, 0), "destroy");

        assertThat(vault.get("transit/keys/k").data().findValuesAsText("certificate_chain"))
                .containsExactly("");
    }

    @Test
    void keepsACertificateThatArrivesWhileAnotherRequestSelfSigns() throws Exception {
        String issued = certificate();
        Key withoutCertificate = fixture.keys().find(KeySelector.name("k"));
        var signer = new CertificateSigner(fixture.keys(), withoutCertificate, "certificate", "CN=www", List.of());
        set(vault, issued, 0).data();

        assertThatThrownBy(() -> signer.selfSign(Duration.ofDays(1), false, false))
                .hasMessageContaining("has just changed the certificate");

        assertThat(vault.get("transit/keys/k").data().findValuesAsText("certificate_chain"))
                .containsExactly(issued.strip());
    }

    @Test
    void comparesAChainWithTheCertificateThatAnotherRequestHasJustStored() throws Exception {
        String issued = certificate();
        Key withoutCertificate = fixture.keys().find(KeySelector.name("k"));
        var signer = new CertificateSigner(fixture.keys(), withoutCertificate, "certificate", "CN=www", List.of());
        List<ParsedCertificate> selfSigned = List.of(signer.selfSigned(Duration.ofDays(1), false, false));
        KeyCertificates certificates = new KeyCertificates(fixture.keys());
        set(vault, issued, 0).data();

        assertThatThrownBy(() -> certificates.replaceChain(withoutCertificate, selfSigned))
                .hasMessageContaining("no renewal");
        certificates.replaceChain(withoutCertificate, CertificateText.chain(issued));

        assertThat(vault.get("transit/keys/k").data().findValuesAsText("certificate_chain"))
                .containsExactly(issued.strip());
    }

    @Test
    void takesOnlyTheIssuersFromABundle() throws Exception {
        String leaf = certificate();
        TestAuthority.create(folder, "other", "ca");

        Answer answer = set(vault, leaf + Files.readString(folder.resolve("other.pem")) + authority() + authority(), 0);

        assertThat(answer.text("certificate-chain")).isEqualTo((leaf + authority()).strip());
        assertThat(answer.warning()).contains("not all that follow");
    }

    @Test
    void warnsIfTheApplicationCannotStoreTheIssuers() throws Exception {
        String leaf = certificate();

        Answer answer = set(vault.as("web", "slot=0 label=k allow=use,create,destroy"), leaf + authority(), 0);

        assertThat(answer.text("certificate-chain")).isEqualTo(leaf.strip());
        assertThat(answer.json().at("/warnings/0").asText()).contains("not all that follow");
        assertThat(fixture.keys().list("").keys()).hasSize(1);
    }

    private String request() throws Exception {
        String template = openssl("req -new -key ca.key -subj /CN=www -addext subjectAltName=DNS:example.com");
        return vault.post("transit/keys/k/csr", "{'csr':'%s'}", escaped(template))
                .text("csr");
    }

    private String certificate() throws Exception {
        Files.writeString(folder.resolve("k.csr"), request());
        openssl("x509 -req -in k.csr -CA ca.pem -CAkey ca.key -set_serial 1 -out k.pem");
        return Files.readString(folder.resolve("k.pem"));
    }

    private String authority() throws IOException {
        return Files.readString(folder.resolve("ca.pem"));
    }

    private static Answer set(VaultClient client, String chain, int version) {
        return client.post(
                "transit/keys/k/set-certificate", "{'certificate_chain':'%s','version':%d}", escaped(chain), version);
    }

    private static String escaped(String pem) {
        return pem.replace("\n", "\\n");
    }

    private String openssl(String arguments) throws Exception {
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(("openssl " + arguments).split(" "))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).as(Files.readString(output)).isZero();
        return Files.readString(output);
    }
}
