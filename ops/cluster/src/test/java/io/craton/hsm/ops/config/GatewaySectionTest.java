package io.craton.hsm.ops.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.craton.hsm.ops.config.NodeConfiguration.Gateway;
import io.craton.hsm.ops.config.NodeConfiguration.Network;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GatewaySectionTest {
    @TempDir
    Path directory;

    private NodeFiles files;

    @BeforeEach
    void prepareFiles() {
        files = new NodeFiles(directory)
                .write("applications.pem", "-----BEGIN CERTIFICATE-----\n")
                .with("gateway.tls.host", "192.0.2.11")
                .with("gateway.tls.port", "7106")
                .with("gateway.tls.authorities", "applications.pem");
    }

    @Test
    void listensOnLoopbackByDefault() throws ConfigurationException {
        Gateway gateway = new NodeFiles(directory).load().gateway();

        assertThat(gateway.network()).isEmpty();
    }

    @Test
    void usesTheNodeCertificateByDefault() throws ConfigurationException {
        Gateway gateway = files.load().gateway();

        assertThat(gateway.network())
                .contains(new Network(
                        "192.0.2.11",
                        7106,
                        "tls://192.0.2.11:7106",
                        Optional.of(directory.resolve("applications.pem")),
                        List.of(),
                        directory.resolve("node.pem"),
                        directory.resolve("node.key")));
    }

    @Test
    void advertisesItsAddressToApplications() throws ConfigurationException {
        assertThat(advertised(files.with("gateway.tls.host", "0.0.0.0")))
                .as("the node's own host where it listens on every address")
                .isEqualTo("tls://127.0.0.1:7106");
        assertThat(advertised(files.with("gateway.tls.host", "\"2001:db8::1\"")))
                .isEqualTo("tls://[2001:db8::1]:7106");
        assertThat(advertised(files.with("gateway.tls.advertised-host", "hsm.example.org")
                        .with("gateway.tls.advertised-port", "443")))
                .isEqualTo("tls://hsm.example.org:443");
    }

    private static String advertised(NodeFiles files) throws ConfigurationException {
        return files.load().gateway().network().orElseThrow().advertised();
    }

    @Test
    void needsNoAuthorityUnlessItHasRevocationLists() throws ConfigurationException {
        files.without("gateway.tls.authorities");

        assertThat(files.load().gateway().network().orElseThrow().authorities()).isEmpty();
        assertProblem(files.with("gateway.tls.revocation-lists", "none"), "set authorities too");
    }

    @Test
    void refusesTheClustersOwnAuthorityForApplications() {
        assertProblem(
                files.with("gateway.tls.authorities", "ca.pem"),
                "gateway.tls.authorities: the cluster CA issues node certificates");
    }

    @Test
    void takesNoApplications() {
        assertProblem(
                files.with("gateway.applications", "[{name = web, slots = all}]"), "gateway.applications: unknown");
    }

    private static void assertProblem(NodeFiles files, String problem) {
        ConfigurationException refused = catchThrowableOfType(ConfigurationException.class, files::load);
        assertThat(refused).isNotNull();
        assertThat(refused.problems()).singleElement().asString().contains(problem);
    }
}
