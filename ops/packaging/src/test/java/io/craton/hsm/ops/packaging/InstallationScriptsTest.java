package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts that root runs during an installation, moved into a directory. No node is started. */
class InstallationScriptsTest {
    private static final Path SOURCES = Repository.resolve("ops/packaging/node");

    @TempDir
    Path root;

    @BeforeEach
    void stage() throws IOException {
        assumeTrue(Result.of("id", "-u").out().equals("0\n"), "the scripts need root");
        root = root.toRealPath();
        Files.writeString(root.resolve("build-id"), "build");
        copy("layout.sh", "bin/lib/layout.sh");
        copy("bin/train", "bin/train");
        copy("bin/installation", "bin/installation");
    }

    private void copy(String source, String target) throws IOException {
        program(
                target,
                Files.readString(SOURCES.resolve(source))
                        .replace("export PATH=", "export PATH=" + root + "/fake:")
                        .replace("/var/cache/", root + "/cache/")
                        .replace("/run/", root + "/run/"));
    }

    private void program(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.setPosixFilePermissions(Files.writeString(file, text), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Root runs the code in the cache, so a compromised node must have no influence on it. */
    @Test
    void theStartUpCacheIsNotCreatedByTheUserOfTheNodes() throws IOException {
        program("fake/chown", "#!/bin/sh\n");
        program("fake/setpriv", "#!/bin/sh\necho \"$2 $4\" >>" + root + "/users\n");

        Result.of("bash", root + "/bin/train").succeeds();

        assertThat(Files.readAllLines(root.resolve("users"))).containsOnly("craton-hsm-train craton-hsm-train");
        assertThat(SOURCES.resolve("systemd/sysusers.conf")).content().contains("u craton-hsm-train ");
        assertThat(Files.getPosixFilePermissions(root.resolve("cache/craton-hsm/startup.lock")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void theUserOfTheNodesGetsTheDefaultConfigurationAndLittleOfRootsEnvironment() throws IOException {
        program(
                "bin/craton-hsm",
                Files.readString(SOURCES.resolve("bin/craton-hsm"))
                        .replace("PATH=/usr/sbin", "PATH=" + root + "/fake:/usr/sbin")
                        .replace("/run/", root + "/run/"));
        program("bin/lib/java.sh", "SERVICE_USER=root CONFIGURATION_DIRECTORY=" + root + "/etc\n");
        program("bin/lib/aot-cache.sh", "");
        program("etc/node.conf", "a = ${NAMED}\nb = ${?OPTIONAL}\n");
        program("fake/setpriv", "#!/bin/sh\necho \"$*\"\nenv\n");

        String variables =
                "NAMED=1 OPTIONAL=2 CRATON_NODE_JAVA_OPTS=-Xmx2g API_KEY=hidden odd.name=hidden TMPDIR=/hidden";
        Result started = Result.of(
                "bash", "-c", "env " + variables + " bash \"$0\" restore --check b.zip", root + "/bin/craton-hsm");

        assertThat(started.succeeds().out())
                .contains("restore --config " + root + "/etc/node.conf --check b.zip")
                .contains("NAMED=1", "OPTIONAL=2", "CRATON_NODE_JAVA_OPTS=-Xmx2g")
                .doesNotContain("hidden");
    }

    /** A downloaded backup has mode 0600, and may be in root's home directory. */
    @Test
    void restoreReadsFilesThatOnlyRootCanRead() throws IOException {
        launcher("""
                offline_program() { cat "$5" "$7/log" "/proc/self/fd/${9#fd:}"; echo "$5"; }
                """);
        Path secrets = Files.createDirectory(
                root.resolve("private"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        for (String file : List.of("backup", "audit/log", "share")) {
            program("private/" + file, file + "\n");
        }

        List<String> said = Result.of(
                        "bash",
                        root + "/bin/craton-hsm",
                        "restore",
                        "--check",
                        secrets + "/backup",
                        "--audit-log=" + secrets + "/audit",
                        "--unseal-file",
                        secrets + "/share")
                .succeeds()
                .out()
                .lines()
                .toList();

        assertThat(said).startsWith("backup", "audit/log", "share");
        assertThat(Path.of(said.getLast())).hasFileName("backup").doesNotExist();
    }

    @Test
    void aCheckLearnsWhereTheUnitMayWrite() throws IOException {
        launcher("prepare_node() { node_command=(sh -c 'echo $CRATON_SERVICE_WRITES'); }\n");
        program("run/systemd/system/craton-hsm.service", "ProtectSystem=strict\nReadWritePaths=-/key\n");
        program("run/systemd/system/craton-hsm.service.d/override.conf", "[Service]\nReadWritePaths=/mnt/a /mnt/b");

        assertThat(Result.of("bash", root + "/bin/craton-hsm", "node", "--check")
                        .succeeds()
                        .out())
                .contains("/var/lib/craton-hsm /key /mnt/a /mnt/b");
    }

    /** The real launcher with the service user "daemon", and with {@code functions} in place of the programs. */
    private void launcher(String functions) throws IOException {
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
        program(
                "bin/craton-hsm",
                Files.readString(SOURCES.resolve("bin/craton-hsm"))
                        .replace("/run/", root + "/run/")
                        .replace("{/usr/lib,/lib,/run,/etc}", root + "/run"));
        program("bin/lib/java.sh", "SERVICE_USER=daemon CONFIGURATION_DIRECTORY=" + root + "/etc\n" + functions);
        program("bin/lib/aot-cache.sh", "");
        program("etc/node.conf", "");
    }

    /** Every user can start a process of root with a command line of their choice, such as "su". */
    @Test
    void onlyTheRuntimeOfTheInstallationBlocksAnUpgrade() throws IOException {
        Path java = Files.createDirectories(root.resolve("runtime/bin")).resolve("java");
        Result.of("cp", "/bin/bash", java.toString()).succeeds();
        String stopNextTo = """
                (exec -a "$1" "$2" -c '"$0" stop; exit $?' "$3" io.craton.hsm.ops.Main --config)
                """;
        String installation = root + "/bin/installation";

        Result.of("bash", "-c", stopNextTo, "bash", java.toString(), "/bin/bash", installation)
                .succeeds();
        assertThat(Result.of("bash", "-c", stopNextTo, "bash", java.toString(), java.toString(), installation)
                        .fails(1)
                        .err())
                .contains("runs a node outside the systemd services");
    }
}
