package io.craton.hsm.ops.cluster.recovery;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.Shell;
import io.craton.hsm.kms.rpc.v1.KmsProto;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs this build on the data directory and the backups of every release, and compares the APIs. The nodes get new
 * certificates. A sample of this build is checked in the same way, and is saved with {@code -Dcraton.sample=VERSION}.
 */
@Tag("own-node")
@Timeout(600)
class ReleaseSamplesIT {
    private static final Path SAMPLES =
            Repository.resolve("ops/system-tests/src/test").resolve("samples");
    private static final Path IDS =
            Repository.resolve("cluster-core/domain/src/main/resources/io/craton/hsm/core/codec/persisted-ids.txt");

    /** The data contains the name and these two ports, which are below those that tests and the kernel hand out. */
    private static final String SETTINGS = """
            cluster.name = sample
            cluster.nodes = [ { name = n1, host = 127.0.0.1, raft-port = 6101, actor-port = 6102 } ]
            backup.token-backups = true
            """;

    @TempDir
    private Path sample;

    @TempDir
    private static Path ofThisBuild;

    static List<Path> archives() throws IOException {
        return Stream.concat(archivesIn(SAMPLES).stream(), archivesIn(ofThisBuild).stream())
                .toList();
    }

    private static List<Path> archivesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    @BeforeAll
    @Timeout(600)
    static void createSample(@TempDir Path sample) throws IOException {
        String version = System.getProperty("craton.sample");
        try (TestCluster cluster = TestCluster.up(1, ReleaseSamplesIT::configure)) {
            SampleContent content = new SampleContent(cluster, sample);
            content.create();
            AdminProgram admin = AdminProgram.demo(cluster, cluster.home());
            admin.doneApproved(
                    cluster,
                    "token backup --token " + cluster.token() + " --threshold 2 --shares 2 --out " + sample
                            + "/token.backup" + pins(cluster));
            admin.doneWhenAvailable("backup create");
            admin.done("backup download --out " + sample + "/cluster.backup");
            Files.write(sample.resolve("api.txt"), contract(cluster).lines());
            Files.writeString(sample.resolve("audit-keys"), admin.done("audit keys" + asAuditor(cluster)));
            Files.copy(IDS, sample.resolve("ids.txt"));
            content.createLogTail();
            cluster.killAll();
            shell(cluster.home(), "cp -a cluster.key so.pin user.pin n1/data \"$1\"", sample);
            // These name the machine, or are copies.
            shell(sample, "rm -r data/backups; find \"$1\" \\( -name 'LOG*' -o -name '*.lock' \\) -delete", sample);
            shell(
                    sample,
                    "tar --owner=0 --group=0 --numeric-owner --sort=name -czf \"$1\" *",
                    version == null ? ofThisBuild.resolve("this-build.tar.gz") : SAMPLES.resolve(version + ".tar.gz"));
        }
    }

    @ParameterizedTest
    @MethodSource("archives")
    void containsNoPathsOfTheMachineThatCreatedIt(Path archive) throws IOException {
        unpack(archive);
        try (Stream<Path> files = Files.walk(sample)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Stream.of("/tmp/", "/home/", "/root/", "/target/")
                                .filter(Files.readString(file, ISO_8859_1)::contains))
                        .as("paths in %s", file)
                        .isEmpty();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("archives")
    void startsOnTheDataDirectoryAndKeepsTheApis(Path archive) throws IOException {
        unpack(archive);
        try (TestCluster cluster = TestCluster.up(1, this::takeData)) {
            assertThat(contract(cluster).breaks(Files.readAllLines(sample.resolve("api.txt"))))
                    .isEmpty();
            SampleContent content = new SampleContent(cluster, sample);
            content.checkCluster();
            content.checkLogTail();

            AdminProgram admin = AdminProgram.demo(cluster, sample);
            admin.done("audit export --out " + sample + "/export" + asAuditor(cluster));
            assertThat(admin.done("audit verify --audit-keys " + sample + "/audit-keys " + sample + "/export"))
                    .contains("Verified:");
            assertThat(admin.done("audit search --operation token.backup " + sample + "/export/n1"))
                    .contains("token.backup");
        }
    }

    @ParameterizedTest
    @MethodSource("archives")
    void restoresTheClusterBackup(Path archive) throws IOException {
        unpack(archive);
        try (TestCluster cluster = restored(sample.resolve("cluster.backup"))) {
            renewAuditLog(cluster);
            new SampleContent(cluster, sample).checkCluster();
        }
    }

    private TestCluster restored(Path backup) throws IOException {
        return TestCluster.up(1, home -> {
            takeSecrets(home);
            TestCluster.in(requireNonNull(home.getParent()))
                    .craton(
                            "restore",
                            "--config",
                            home + "/n1/node.conf",
                            "--audit-log",
                            sample + "/data/audit",
                            backup.toString());
        });
    }

    private void renewAuditLog(TestCluster cluster) {
        cluster.craton("operator-certificate", "--roles=cluster-admin,security-officer,approver", "second-officer");
        AdminProgram.demo(cluster, sample).doneApproved(cluster, "audit renew n1 --yes");
    }

    @ParameterizedTest
    @MethodSource("archives")
    void restoresTheTokenBackupInAnotherCluster(Path archive) throws IOException {
        unpack(archive);
        try (TestCluster cluster = TestCluster.up(1, ReleaseSamplesIT::omitDemoToken)) {
            AdminProgram.demo(cluster, sample).doneApproved(cluster, restoreToken(cluster));
            new SampleContent(cluster, sample).checkToken();
        }
    }

    /** PersistedIdsTest accepts any change once its golden file is rewritten. */
    @ParameterizedTest
    @MethodSource("archives")
    void keepsThePersistedIds(Path archive) throws IOException {
        unpack(archive);
        assertThat(Files.readAllLines(IDS)).containsAll(Files.readAllLines(sample.resolve("ids.txt")));
    }

    @Test
    void savesABackupWithTheLastChangesOfVersionOneBeforeItConverts() throws IOException {
        unpack(SAMPLES.resolve("1.0.0.tar.gz"));
        try (TestCluster cluster = TestCluster.up(1, this::takeData)) {
            shell(cluster.home(), "cp n1/data/upgrade/1.0.0.backup \"$1\"", sample);
        }
        try (TestCluster cluster = restored(sample.resolve("1.0.0.backup"))) {
            renewAuditLog(cluster);
            SampleContent content = new SampleContent(cluster, sample);
            content.checkCluster();
            content.checkLogTail();
        }
    }

    private String restoreToken(TestCluster cluster) {
        return "token restore %1$s --share-file %1$s.share-1 --share-file %1$s.share-2"
                        .formatted(sample.resolve("token.backup"))
                + pins(cluster);
    }

    private void unpack(Path archive) {
        shell(sample, "tar -xzf \"$1\"", archive);
    }

    private void takeData(Path home) throws IOException {
        takeSecrets(home);
        shell(home, "rm -r n1/data; cp -a \"$1/data\" n1", sample);
    }

    private void takeSecrets(Path home) throws IOException {
        configure(home);
        omitDemoToken(home);
        shell(sample, "cp cluster.key so.pin user.pin \"$1\"", home);
    }

    private static void configure(Path home) throws IOException {
        Files.writeString(home.resolve("n1/node.conf"), SETTINGS, StandardOpenOption.APPEND);
    }

    private static void omitDemoToken(Path home) throws IOException {
        Files.createFile(home.resolve("token.initialised"));
    }

    private static String asAuditor(TestCluster cluster) {
        return " --certificate %1$s.pem --private-key %1$s.key"
                .formatted(cluster.home().resolve("operators/auditor"));
    }

    private static String pins(TestCluster cluster) {
        return " --so-pin-file " + cluster.home().resolve("so.pin") + " --pin-file " + cluster.pinFile();
    }

    private static ApiContract contract(TestCluster cluster) {
        try (ApiClient api = ApiClient.demo(cluster.home(), "n1")) {
            ApiContract contract =
                    ApiContract.of(api.get("/api/v1/openapi.json").at(""), KmsProto.getDescriptor());
            assertThat(contract.lines()).anyMatch(line -> line.endsWith(" get /api/v1/cluster"));
            return contract;
        }
    }

    private static void shell(Path directory, String script, Path argument) {
        Shell.run("bash", "-ec", "cd \"$0\"; " + script, directory.toString(), argument.toString());
    }
}
