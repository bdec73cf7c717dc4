package io.craton.hsm.ops.setup.cluster;

import static io.craton.hsm.ops.setup.OpenSsl.OK;
import static io.craton.hsm.ops.setup.OpenSsl.REVOKED;
import static io.craton.hsm.ops.setup.OpenSsl.verify;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Shell;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.pki.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.security.KeyPair;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of installed nodes. Each machine is a directory. */
class InstallationTest {
    private static final Node FIRST = new Node("n1", "a.example.org", Ports.STANDARD);
    private static final Node SECOND = new Node("n2", "192.0.2.12", new Ports(7201), List.of("alias.example.org"));

    @TempDir
    Path directory;

    private Installation machine(String name) {
        Path root = directory.resolve(name);
        return new Installation(root.resolve("etc"), root.resolve("data"), root.resolve("run"), null);
    }

    private static Path file(Installation machine, String name) {
        return machine.configuration().resolve(name);
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private Installation first() {
        NewCluster.onThisMachine(machine("a"), "prod", FIRST);
        return machine("a");
    }

    private Installation join(Installation first) throws IOException {
        Installation second = machine("b");
        KeyPair keys = Pem.newKeyPair();
        try (Cluster cluster = Cluster.open(first)) {
            Map<NodeFile, byte[]> files =
                    cluster.admit(SECOND, List.of(FIRST.member(), SECOND.member()), keys.getPublic());
            NodeConf conf = NodeConf.read(file(first, "ca/nodes/n2/node.conf")).at(second);
            files.put(NodeFile.CONFIGURATION, conf.text().getBytes(UTF_8));
            files.put(NodeFile.PRIVATE_KEY, Pem.of(keys.getPrivate()));
            files.put(NodeFile.CLUSTER_KEY, Files.readAllBytes(file(first, "key/cluster.key")));
            second.install(files, false);
        }
        return second;
    }

    @Test
    void theFirstNodeFoundsTheClusterAndKeepsItsSecretsPrivate() throws Exception {
        Installation first = first();

        NodeConfiguration configuration = NodeConfiguration.load(file(first, "node.conf"));

        assertThat(configuration.cluster().nodes()).hasSize(1);
        assertThat(first.data().resolve("raft/founding")).exists();
        assertThat(mode(file(first, "ca"))).isEqualTo("rwx------");
        assertThat(mode(file(first, "key"))).isEqualTo("rwx------");
        assertThat(mode(file(first, "node.key"))).isEqualTo("rw-------");
        assertThat(mode(file(first, "ca.crl"))).isEqualTo("rw-r--r--");
        assertThatThrownBy(this::first).hasMessageContaining("already configured");
    }

    @Test
    void namesTheLineThatAnExistingClientConfigurationLacks() throws IOException {
        Installation first = first();
        NodeConf conf = first.conf().orElseThrow();
        assertThat(first.missingClientLine(conf)).isEmpty();

        String line = "socket = " + first.gatewaySocket();
        Files.writeString(first.clientConf(), "socket = tls://192.0.2.11:7106\n# " + line + "\n");

        assertThat(first.missingClientLine(conf)).contains(line);
    }

    @Test
    void anInstanceCannotBeNamedAfterTheFilesOfTheDefaultNode() {
        for (String name : List.of("raft", "audit", "backups", "pins", "ca", "key", "client", "clients")) {
            assertThatThrownBy(() -> Installation.system(name)).hasMessageContaining("is reserved");
        }
        assertThat(Installation.system("canary").data()).hasFileName("canary");
    }

    @Test
    void anInterruptedSetupKeepsTheKeys() throws IOException {
        Installation first = first();
        byte[] key = Files.readAllBytes(file(first, "key/cluster.key"));
        String authority = Files.readString(file(first, "ca.pem"));
        Files.delete(file(first, "node.conf"));

        first();

        assertThat(file(first, "key/cluster.key")).hasBinaryContent(key);
        assertThat(file(first, "ca.pem")).hasContent(authority);
    }

    @Test
    void aLinkInPlaceOfTheClusterKeyIsNotFollowed() throws IOException {
        Installation first = first();
        Path key = file(first, "key/cluster.key");
        Files.delete(file(first, "node.conf"));
        Files.delete(key);
        Files.createSymbolicLink(key, Files.writeString(directory.resolve("shadow"), "only for root"));

        assertThatThrownBy(this::first).hasMessageContaining("is not a regular file");

        assertThat(key).isSymbolicLink();
    }

    @Test
    void aLinkInTheDataDirectoryIsNotFollowed() throws IOException {
        Path elsewhere = Files.createDirectory(directory.resolve("apt.conf.d"));
        for (String name : List.of("a", "b")) {
            Files.createSymbolicLink(
                    Files.createDirectories(machine(name).data()).resolve("raft"), elsewhere);
        }

        assertThatThrownBy(this::first).hasMessageContaining("raft");
        assertThat(elsewhere).isEmptyDirectory();

        Files.delete(machine("a").data().resolve("raft"));
        Path other = Files.createFile(elsewhere.resolve("founding"));
        assertThatThrownBy(() -> join(first())).hasMessageContaining("raft");
        assertThat(other).exists();
    }

    @Test
    void theDataDirectoryMayBeALinkOnlyToADirectoryOfTheServiceUser() throws IOException {
        Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        Path data = Files.createSymbolicLink(directory.resolve("data"), elsewhere);
        UserPrincipal stranger =
                directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("54321");

        assertThatThrownBy(() -> BootstrapFile.write(data, new FileAccess(false, stranger)))
                .hasMessageContaining("does not belong to the user");
        assertThat(elsewhere).isEmptyDirectory();

        BootstrapFile.write(data, new FileAccess(false, Files.getOwner(elsewhere)));
        assertThat(elsewhere.resolve("raft/founding")).exists();
    }

    @Test
    void aConfigurationFromAnotherMachineCannotChooseDirectoriesOrIncludeFiles() throws IOException {
        String text = Files.readString(file(first(), "node.conf"));
        Path included = Files.writeString(directory.resolve("more.conf"), "node.data-directory = /etc");

        assertThatThrownBy(() -> NodeConf.parse(text + "x { data-directory = /etc }\nnode = ${x}\n")
                        .at(machine("b")))
                .hasMessageContaining("node.data-directory");
        for (String source : List.of("file(\"" + included + "\")", "url(\"" + included.toUri() + "\")")) {
            assertThatThrownBy(() -> NodeConf.parse(text + "include " + source)).hasMessageContaining("include");
        }
    }

    @Test
    void aNodeOnAnotherMachineIsRenewedAndRevoked() throws Exception {
        Installation first = first();
        Installation second = join(first);
        Path joined = Files.copy(file(second, "node.pem"), directory.resolve("joined.pem"));
        CopiedFiles copy = new CopiedFiles(file(first, "ca/nodes/n2"));
        assertThat(second.data().resolve("raft/founding")).doesNotExist();
        assertThat(copy.update(second)).doesNotContain(NodeFile.CERTIFICATE);

        try (Cluster cluster = Cluster.open(first)) {
            new NodeCertificateRenewal(cluster).renew(List.of("n1", "n2"), Lifetimes.NODE);
            new NodeCertificateRenewal(cluster).revokeEarlier("n2");
            assertThat(cluster.nodes().stream().flatMap(node -> node.gatewayUrl().stream()))
                    .containsExactly("tls://a.example.org:7106", "tls://192.0.2.12:7206");
        }
        copy.update(second);

        NodeConfiguration.load(file(second, "node.conf"));
        assertThat(verify(file(second, "ca"), joined)).contains(REVOKED);
        assertThat(verify(file(first, "ca"), file(second, "node.pem"), "-verify_hostname", "alias.example.org"))
                .contains(OK);

        try (Cluster cluster = Cluster.open(first)) {
            new NodeCertificateRenewal(cluster).revokeAll("n2");
        }
        assertThat(verify(file(first, "ca"), file(second, "node.pem"))).contains(REVOKED);
        assertThat(first.nodes()).containsExactly("n1");
        assertThatThrownBy(() -> Cluster.open(second)).hasMessageContaining("CAs are not in");
    }

    @Test
    void copiedFilesNeverReplaceTheClusterKeyOrANewerRevocationList() throws Exception {
        Home home = new Home(directory.resolve("home"));
        NewCluster.onSeveralMachines(home, "prod", List.of(FIRST, SECOND));
        Installation machine = machine("b");
        CopiedFiles current = new CopiedFiles(home.nodeDirectory("n2"));
        CopiedFiles old = new CopiedFiles(directory.resolve("old"));
        Shell.run("cp", "-a", current.directory().toString(), old.directory().toString());
        current.install(machine, current.conf().at(machine), true);
        NodeConfiguration.load(file(machine, "node.conf"));
        Files.writeString(file(machine, "key/cluster.key"), "replaced by the node");

        try (Cluster cluster = Cluster.open(home)) {
            new Operators(cluster).revoke("auditor");
        }
        current.update(machine);

        assertThatThrownBy(() -> old.update(machine)).hasMessageContaining("operators.crl is older than");
        assertThatThrownBy(() -> new CopiedFiles(home.nodeDirectory("n1")).update(machine))
                .hasMessageContaining("is for node n1 of cluster prod");
        assertThat(file(machine, "key/cluster.key")).hasContent("replaced by the node");
        Files.delete(file(machine, "node.conf"));
        assertThatThrownBy(() -> current.install(machine, current.conf().at(machine), false))
                .hasMessageContaining("contains another cluster key");
    }
}
