package io.craton.hsm.ops.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.tls.TlsRange;
import io.craton.hsm.ops.config.NodeConfiguration.Kmip;
import io.craton.hsm.ops.config.NodeConfiguration.Kms;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KmsSectionTest {
    private static final Set<ApplicationInterface> ALL =
            ApplicationInterface.parseAll(List.of("native", "vault", "aws", "aws-xks", "azure", "azure-ekm"));

    @TempDir
    Path directory;

    private NodeFiles withGateway() {
        return new NodeFiles(directory)
                .write("applications.pem", "-----BEGIN CERTIFICATE-----\n")
                .with("gateway.tls.host", "192.0.2.11")
                .with("gateway.tls.port", "7106")
                .with("gateway.tls.authorities", "applications.pem");
    }

    @Test
    void isOffWithoutTheSection() throws ConfigurationException {
        assertThat(withGateway().load().kms()).isEmpty();
    }

    @Test
    void listensOnTheHostOfTheGatewayUnlessItHasItsOwn() throws ConfigurationException {
        NodeFiles files = withGateway().with("kms.port", "7110");

        assertThat(files.load().kms()).contains(new Kms("192.0.2.11", 7110, ALL));
        assertThat(files.with("kms.host", "0.0.0.0").load().kms()).contains(new Kms("0.0.0.0", 7110, ALL));
    }

    @Test
    void servesOnlyTheInterfacesThatItNames() throws ConfigurationException {
        NodeFiles files = withGateway().with("kms.port", "7110");

        assertThat(files.with("kms.interfaces", "[vault]")
                        .load()
                        .kms()
                        .orElseThrow()
                        .interfaces())
                .containsExactly(ApplicationInterface.VAULT);
        assertThatThrownBy(files.with("kms.interfaces", "[kmip]")::load)
                .hasMessageContaining("kms.interfaces: expected a list of native, vault");
    }

    @Test
    void needsTheCertificatesOfTheGateway() {
        assertThatThrownBy(new NodeFiles(directory).with("kms.port", "7110")::load)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("kms.port: the KMS listener uses the certificates of gateway.tls");
    }

    @Test
    void refusesThePortOfAnotherListener() throws ConfigurationException {
        NodeConfiguration configuration = withGateway().with("kms.port", "7106").load();

        assertThatThrownBy(new AddressCheck(configuration, Hosts.SYSTEM)::requireUsable)
                .hasMessageContaining("kms.host: port 7106 is already used");
    }

    @Test
    void kmipHasItsOwnPortAndLowestTlsVersion() throws ConfigurationException {
        NodeFiles files = withGateway().with("kms.port", "7110");

        assertThat(files.load().kmip()).isEmpty();
        assertThat(files.with("kmip", "{}").load().kmip())
                .contains(new Kmip("192.0.2.11", 5696, TlsRange.TLS_1_2, Optional.empty()));
        assertThat(files.with("kmip", "{ port = 1, min-tls-version = \"1.3\" }")
                        .load()
                        .kmip())
                .contains(new Kmip("192.0.2.11", 1, TlsRange.TLS_1_3, Optional.empty()));
        assertThatThrownBy(files.with("kmip", "{ min-tls-version = \"1.1\" }")::load)
                .hasMessageContaining("kmip.min-tls-version");
    }

    @Test
    void olderCipherSuitesNeedTls12AndApprovedModeAllowsOnlyCbc() throws ConfigurationException {
        NodeFiles files = withGateway().with("kms.port", "7110");

        assertThat(files.with("kmip", "{ older-cipher-suites = all }").load().kmip())
                .map(Kmip::range)
                .contains(TlsRange.RSA_KEY_EXCHANGE);
        assertThatThrownBy(files.with("crypto.profile", "fips")::load)
                .hasMessageContaining("RSA key exchange is not approved");
        assertThat(files.with("kmip", "{ older-cipher-suites = cbc }").load().kmip())
                .map(Kmip::range)
                .contains(TlsRange.CBC);
        assertThatThrownBy(files.with("kmip", "{ older-cipher-suites = cbc, min-tls-version = \"1.3\" }")::load)
                .hasMessageContaining("these suites need TLS 1.2");
    }

    @Test
    void kmipNeedsTheKmsListener() {
        assertThatThrownBy(withGateway().with("kmip.port", "5696")::load).hasMessageContaining("add the section kms");
    }
}
