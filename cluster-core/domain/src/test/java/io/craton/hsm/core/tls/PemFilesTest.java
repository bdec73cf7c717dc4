package io.craton.hsm.core.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.file.SavedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@SuppressWarnings("NullAway.Init")
class PemFilesTest {
    @TempDir
    private static Path directory;

    private static TestAuthority authority;
    private static TlsFiles client;
    private static Path revocations;

    @BeforeAll
    static void issue() {
        authority = TestAuthority.create(directory, "ca");
        client = authority.issue("client");
        revocations = authority.revoke(client.certificate());
    }

    @ParameterizedTest
    @EnumSource
    void readsAKeyAndItsChainFromOneFile(SavedText form) throws IOException {
        String key = "Bag Attributes\n    friendlyName: B\u00e4ckerei\n" + Files.readString(client.privateKey());
        String own = Files.readString(client.certificate());
        String issuer = Files.readString(authority.certificate());

        for (String text : List.of(key + own + issuer, own + key + issuer, own + issuer + key)) {
            Path file = form.write(directory.resolve("both.pem"), text);
            List<X509Certificate> chain = PemFiles.certificates(file);

            assertThat(chain).map(it -> it.getSubjectX500Principal().getName()).containsExactly("CN=client", "CN=ca");
            assertThat(PemFiles.privateKey(file, chain.getFirst()))
                    .isEqualTo(PemFiles.privateKey(client.privateKey(), "EC"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void readsTheSameRevocationListFromPemAndDer(SavedText form) throws IOException, GeneralSecurityException {
        Path file = form.write(directory.resolve("list.pem"), Files.readString(directory.resolve("ca.crl.pem")));

        assertThat(RevocationList.readAll(file)).containsExactly(RevocationList.read(revocations));
    }

    @Test
    void readsACertificateInDer() throws IOException, GeneralSecurityException {
        List<X509Certificate> certificates = PemFiles.certificates(client.certificate());
        Path file = Files.write(
                directory.resolve("client.der"), certificates.getFirst().getEncoded());

        assertThat(PemFiles.certificates(file)).isEqualTo(certificates);
    }

    @Test
    void namesTheFileAndWhatIsWrongWithIt() throws IOException {
        String pem = Files.readString(client.certificate());
        Path cut = Files.writeString(directory.resolve("cut.pem"), pem + pem.substring(0, 200) + "\n" + pem);
        Path latin = Files.writeString(directory.resolve("latin.pem"), "\u00e4\n" + pem, StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> PemFiles.certificates(cut)).hasMessageContainingAll(cut.toString(), "no END line");
        assertThatThrownBy(() -> PemFiles.certificates(latin)).hasMessageContainingAll(latin.toString(), "UTF-8");
        assertThatThrownBy(() -> PemFiles.certificates(client.privateKey()))
                .hasMessage("no PEM certificates in " + client.privateKey());
    }
}
