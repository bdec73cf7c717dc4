package io.craton.hsm.ops.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.tls.PemText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Exchanges keys, certificate requests and certificates with the real OpenSSL. */
@Tag("full")
class OpenSslKeysIT {
    private final KeyFixture keys = new KeyFixture();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @AfterEach
    void close() {
        keys.close();
    }

    @ParameterizedTest
    @CsvSource({
        "RSA 2048, RSA -pkeyopt rsa_keygen_bits:2048, false",
        "RSA 2048, RSA -pkeyopt rsa_keygen_bits:2048, true",
        "EC P-256, EC -pkeyopt ec_paramgen_curve:P-256, false",
        "EC P-384, EC -pkeyopt ec_paramgen_curve:P-384, true",
        "EC P-521, EC -pkeyopt ec_paramgen_curve:P-521, false",
        "EC brainpoolP256r1, EC -pkeyopt ec_paramgen_curve:brainpoolP256r1, true",
        "Ed25519, ED25519, false",
        "Ed448, ED448, false"
    })
    void importsAKeyAndSignsARequestWithIt(String algorithm, String options, boolean traditional) throws Exception {
        openssl("genpkey -out key.pem -algorithm " + options);
        String key = imported(
                        openssl("pkey -in key.pem" + (traditional ? " -traditional" : "")), Map.of("label", "moved"))
                .path(0)
                .asText();

        JsonNode shown = keys.show(key);
        assertThat(shown.at("/key/algorithm").asText()).isEqualTo(algorithm);
        assertThat(shown.at("/key/kind").asText()).isEqualTo("key-pair");
        assertThat(shown.at("/objects/0/extractable").asBoolean()).isFalse();
        assertThat(shown.path("publicKey").asText()).isEqualTo(openssl("pkey -in key.pem -pubout"));
        assertVerifiedRequest(key);
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA-PSS", "RSA-PSS -pkeyopt rsa_pss_keygen_md:sha384"})
    void signsARequestWithAKeyThatAllowsOnlyPss(String options) throws Exception {
        openssl("genpkey -out key.pem -algorithm " + options);

        assertVerifiedRequest(imported(openssl("pkey -in key.pem"), Map.of("label", "pss"))
                .path(0)
                .asText());
        assertThat(openssl("req -in request.pem -noout -text")).contains("rsassaPss");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rsa", "ec", "ed25519"})
    void attachesTheCertificateThatACaIssuesForAGeneratedKey(String type) throws Exception {
        String key = keys.generate(type, "tls");
        assertVerifiedRequest(key);
        openssl("req -x509 -newkey ed25519 -nodes -keyout ca.key -subj /CN=ca -out ca.pem");
        openssl("x509 -req -in request.pem -CA ca.pem -CAkey ca.key -set_serial 200 -out leaf.pem");
        String certificate = Files.readString(directory.resolve("leaf.pem"));
        String authority = Files.readString(directory.resolve("ca.pem"));

        assertThat(KeyFixture.refusal(keys.call(AdminOperation.KEY_IMPORT, "", Map.of("pem", authority, "key", key))))
                .contains("No certificate");
        assertThat(imported(certificate + authority, Map.of())).hasSize(2);
        assertThat(imported(certificate, Map.of())).isEmpty();

        JsonNode shown = keys.show(key);
        assertThat(shown.path("certificates"))
                .singleElement()
                .returns("c8", it -> it.path("serial").asText());
        assertThat(shown.at("/certificates/0/pem").asText()).isEqualTo(certificate);
        assertThat(shown.at("/certificates/0/matchesKey").asBoolean()).isTrue();
        assertThat(shown.path("objects").findValuesAsText("id"))
                .hasSize(3)
                .containsOnly(shown.at("/key/id").asText());
        assertThat(keys.list(Map.of()).findValuesAsText("label")).containsExactly("CN=ca", "tls");
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC -pkeyopt ec_paramgen_curve:P-521", "ED25519", "X25519"})
    void importsAPublicKey(String options) throws Exception {
        openssl("genpkey -out key.pem -algorithm " + options);
        String pem = openssl("pkey -in key.pem -pubout");

        assertThat(keys.show(imported(pem, Map.of("label", "peer")).path(0).asText())
                        .path("publicKey")
                        .asText())
                .isEqualTo(pem);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RSA",
                "EC -pkeyopt ec_paramgen_curve:P-256",
                "EC -pkeyopt ec_paramgen_curve:P-384",
                "EC -pkeyopt ec_paramgen_curve:P-521"
            })
    void writesThePublicKeyAsOpenSshDoes(String options) throws Exception {
        openssl("genpkey -out key.pem -algorithm " + options);
        String pem = openssl("pkey -in key.pem -pubout");
        Files.writeString(directory.resolve("key.pub"), pem);

        String key = imported(pem, Map.of("label", "peer")).path(0).asText();
        keys.set(key, AttributeType.LABEL, "one\nline");

        JsonNode shown = keys.show(key);

        assertThat(shown.path("openSshKey").asText())
                .isEqualTo(run("ssh-keygen -i -m PKCS8 -f key.pub").strip() + " one?line");
    }

    /** Older versions of ssh-keygen cannot convert these keys from PEM. */
    @Test
    void writesAnEd25519KeyThatOpenSshReads() throws Exception {
        JsonNode shown = keys.show(keys.generate("ed25519", "login"));
        String line = shown.path("openSshKey").asText();
        Files.writeString(directory.resolve("key.pub"), line + "\n");

        assertThat(run("ssh-keygen -l -f key.pub")).contains("256 SHA256:", "login (ED25519)");
        byte[] info =
                PemText.read("PUBLIC KEY", shown.path("publicKey").asText()).orElseThrow();
        assertThat(Base64.getDecoder().decode(line.split(" ", -1)[1]))
                .endsWith(Arrays.copyOfRange(info, info.length - 32, info.length));
    }

    @ParameterizedTest
    @CsvSource({"rsa, false", "ec, true", "ed25519, false"})
    void issuesAndStoresASelfSignedCertificate(String type, boolean authority) throws Exception {
        String key = keys.generate(type, "tls");

        String certificate = KeyFixture.done(keys.call(
                        AdminOperation.KEY_SELF_SIGN,
                        key,
                        Map.of(
                                "subject",
                                "CN=pay",
                                "names",
                                "pay.example.com",
                                "days",
                                20_000,
                                "authority",
                                authority)))
                .path("certificate")
                .asText();

        Files.writeString(directory.resolve("self.pem"), certificate);
        assertThat(openssl("verify -check_ss_sig -verify_hostname pay.example.com -CAfile self.pem self.pem"))
                .contains("OK");
        assertThat(openssl("x509 -in self.pem -noout -text")).contains(authority ? "CA:TRUE" : "CA:FALSE");
        assertThat(keys.show(key).at("/certificates/0/pem").asText()).isEqualTo(certificate);
    }

    private void assertVerifiedRequest(String key) throws Exception {
        Map<String, String> request = Map.of(
                "subject",
                "CN=pay.example.com,O=Example",
                "names",
                "*.example.com, 192.0.2.7\n2001:db8::1 ops@example.com spiffe://example/pay");
        Files.writeString(
                directory.resolve("request.pem"),
                KeyFixture.done(keys.call(AdminOperation.KEY_CSR, key, request))
                        .path("csr")
                        .asText());

        assertThat(openssl("req -in request.pem -verify -noout -text -pubkey -nameopt RFC2253"))
                .contains(
                        "verify OK",
                        "Subject: CN=pay.example.com,O=Example",
                        "DNS:*.example.com, IP Address:192.0.2.7, IP Address:2001:DB8:0:0:0:0:0:1",
                        "email:ops@example.com, URI:spiffe://example/pay",
                        keys.show(key).path("publicKey").asText());
    }

    private JsonNode imported(String pem, Map<String, String> fields) {
        Map<String, String> request = new HashMap<>(fields);
        request.put("pem", pem);
        return KeyFixture.done(keys.call(AdminOperation.KEY_IMPORT, "", request))
                .path("objects");
    }

    private String openssl(String arguments) throws IOException, InterruptedException {
        return run("openssl " + arguments);
    }

    private String run(String command) throws IOException, InterruptedException {
        assumeTrue(!command.startsWith("ssh-keygen") || Files.isExecutable(Path.of("/usr/bin/ssh-keygen")));
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(command.split(" "))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).as(Files.readString(output)).isZero();
        return Files.readString(output);
    }
}
