package io.craton.hsm.ops.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.craton.hsm.auth.application.Application;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.ops.config.NodeConfiguration.Gateway;
import io.craton.hsm.ops.config.NodeConfiguration.Network;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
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
        assertThat(gateway.applications()).isEmpty();
    }

    @Test
    void usesTheNodeCertificateAndGrantsNoAccessByDefault() throws ConfigurationException {
        Gateway gateway = files.load().gateway();

        assertThat(gateway.network())
                .contains(new Network(
                        "192.0.2.11",
                        7106,
                        "tls://192.0.2.11:7106",
                        directory.resolve("applications.pem"),
                        List.of(),
                        directory.resolve("node.pem"),
                        directory.resolve("node.key"),
                        256));
        assertThat(gateway.applications()).isEmpty();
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
    void readsWhoSeesWhat() throws ConfigurationException {
        files.with(
                "gateway.applications",
                "[{name = web, users = [www-data], slots = [0, 2]}, {name = mail, groups = [mail], slots = all, allow = [sign, export]}]");

        assertThat(files.load().gateway().applications())
                .containsExactly(
                        new Application(
                                "web",
                                Set.of("www-data"),
                                Set.of(),
                                SlotSet.of(List.of(0, 2)),
                                Right.parse("use,create,destroy")),
                        new Application(
                                "mail", Set.of(), Set.of("mail"), SlotSet.ALL, Set.of(Right.SIGN, Right.EXPORT)));
    }

    @Test
    void refusesTheClustersOwnAuthorityForApplications() {
        assertProblem(
                files.with("gateway.tls.authorities", "ca.pem"),
                "gateway.tls.authorities: the cluster CA issues node certificates");
    }

    @Test
    void refusesSlotsThatDoNotExist() {
        assertProblem(
                files.with("gateway.applications", "[{name = web, slots = [0, 256]}]"),
                "slots: expected a list of whole numbers from 0 to 255");
        assertProblem(
                files.with("gateway.applications", "[{name = web, slots = some}]"),
                "slots: expected all, or a list of slots");
        assertProblem(files.with("gateway.applications", "[{name = web}]"), "slots: missing");
        assertProblem(
                files.with("gateway.applications", "[{name = web, slots = all, allow = [all]}]"),
                "allow: unknown operation \"all\"");
    }

    @Test
    void refusesEntriesThatContradictEachOther() {
        assertProblem(
                files.with("gateway.applications", "[{name = web, slots = all}, {name = web, slots = [0]}]"),
                "the application is listed twice");
        assertProblem(
                files.with("gateway.applications", "[{name = \"*\", users = [root], slots = all}]"),
                "users and groups require a named application");
    }

    private static void assertProblem(NodeFiles files, String problem) {
        ConfigurationException refused = catchThrowableOfType(ConfigurationException.class, files::load);
        assertThat(refused).isNotNull();
        assertThat(refused.problems()).singleElement().asString().contains(problem);
    }
}
