package io.craton.hsm.ops.setup.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Shell;
import io.craton.hsm.core.tls.NodeTrust;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.core.tls.TlsMaterial;
import io.craton.hsm.core.tls.TlsUse;
import io.craton.hsm.ops.setup.OpenSsl;
import io.craton.hsm.ops.setup.pki.Pem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a node can issue with the files that setup gives it. OpenSSL and the JDK judge the results. */
class SelfIssuedCertificatesTest {

    private static final RenewableTls.Listener UNHEARD = new RenewableTls.Listener() {
        @Override
        public void renewed(TlsUse use, TlsMaterial material) {}

        @Override
        public void refused(TlsUse use, String reason) {}
    };

    @TempDir
    private Path directory;

    private Path node(String name) {
        Program program = new Program(directory.resolve("home"));
        if (!Files.exists(program.home())) {
            program.init();
        }
        return program.file(name);
    }

    /** Without revocation lists, which would refuse every certificate of an issuer that has none. */
    private RenewableTls tls(TlsUse use, String name) {
        Path files = node(name);
        return RenewableTls.open(
                use,
                new TlsFiles(files.resolve("ca.pem"), files.resolve("node.pem"), files.resolve("node.key")),
                UNHEARD);
    }

    private String verify(String name, Path certificate, String options) {
        return Shell.run(
                "bash",
                "-c",
                "cd %s; openssl verify -x509_strict -CAfile ca.pem -untrusted node.pem %s %s 2>&1 || true"
                        .formatted(node(name), options, certificate));
    }

    /** What the thief of a node's key would make. */
    private Path forge(String name, String alternativeName) {
        Path forged = directory.resolve("forged.pem");
        Shell.run("bash", "-c", """
                cd %s; openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout /dev/null -config /dev/null \\
                  -subj /OU=x/CN=%s -addext subjectAltName=%s -CA node.pem -CAkey node.key -out %s 2>&1
                """.formatted(node(name), name, alternativeName, forged));
        return forged;
    }

    private X509Certificate[] chain(String name, Path certificate) {
        return Stream.of(certificate, node(name).resolve("node.pem"))
                .map(it -> PemFiles.certificates(it).getFirst())
                .toArray(X509Certificate[]::new);
    }

    @ParameterizedTest
    @CsvSource({"n1, -verify_ip 192.0.2.11", "n2, -verify_hostname b.example.org", "n3, -verify_hostname 3com.example"})
    void aListenerPresentsAShortLivedCertificateWithAKeyOfItsOwn(String name, String check) throws Exception {
        RenewableTls tls = tls(TlsUse.GATEWAY, name);
        X509Certificate own = tls.current().certificate();
        List<X509Certificate> reported = new ArrayList<>();

        tls.issueOwnCertificates(reported::add);

        X509Certificate shown = tls.current().certificate();
        assertThat(reported).containsExactly(shown);
        assertThat(shown.getPublicKey()).isNotEqualTo(own.getPublicKey());
        assertThat(shown.getNotAfter()).isBefore(Instant.now().plus(Duration.ofDays(91)));
        Path file = Files.write(directory.resolve("shown.pem"), Pem.of(shown));
        assertThat(verify(name, file, "-purpose sslserver " + check)).contains(OpenSsl.OK);
        tls.trustManager().checkServerTrusted(chain(name, file), "UNKNOWN");
    }

    @Test
    void theSubjectIsTheDnsNameOfTheNodeIfItHasOne() {
        RenewableTls tls = tls(TlsUse.GATEWAY, "n2");
        tls.issueOwnCertificates(_ -> {});

        assertThat(tls.current().certificate().getSubjectX500Principal().getName())
                .isEqualTo("CN=b.example.org");
    }

    @ParameterizedTest
    @CsvSource({
        "n1, DNS:n2",
        "n1, IP:192.0.2.12",
        "n1, IP:::1",
        "n2, DNS:example.org",
        "n2, IP:192.0.2.11",
        "n2, IP:::1"
    })
    void clientsRefuseACertificateForAnotherName(String name, String alternativeName) {
        Path forged = forge(name, alternativeName);

        assertThat(verify(name, forged, "")).contains("subtree violation");
        assertThatThrownBy(() ->
                        tls(TlsUse.GATEWAY, "n3").trustManager().checkServerTrusted(chain(name, forged), "UNKNOWN"))
                .isInstanceOf(CertificateException.class);
    }

    /** It would have a new key and a later date, and so replace a key that the cluster has revoked. */
    @Test
    void aCertificateThatANodeHasIssuedSpeaksForNoNodeAndNoClient() throws CertificateException {
        X509Certificate[] chain = chain("n1", forge("n1", "DNS:n1"));
        tls(TlsUse.GATEWAY, "n2").trustManager().checkServerTrusted(chain, "UNKNOWN");

        assertThatThrownBy(() -> tls(TlsUse.NODE, "n2").trustManager().checkServerTrusted(chain, "UNKNOWN"))
                .hasMessageContaining("issued by a node");
        for (TlsUse use : TlsUse.values()) {
            assertThatThrownBy(() -> tls(use, "n2").trustManager().checkClientTrusted(chain, "EC"))
                    .hasMessageContaining("issued by a node");
        }
    }

    /** Name constraints do not cover a common name such as n2, which the JDK takes if there is no DNS name. */
    @Test
    void clientsRefuseACertificateOfANodeWithoutADnsName() throws Exception {
        X509TrustManager trust = new NodeTrust(PemFiles.certificates(node("n1").resolve("ca.pem")));
        trust.checkServerTrusted(chain("n1", forge("n1", "DNS:n1")), "UNKNOWN");

        assertThatThrownBy(() -> trust.checkServerTrusted(chain("n1", forge("n1", "IP:192.0.2.11")), "UNKNOWN"))
                .hasMessageContaining("has no DNS name");
    }
}
