package io.craton.hsm.ops.cluster.upgrade;

import static io.craton.hsm.ops.cluster.upgrade.OldCluster.NODES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.craton.hsm.formats.file.FileDigest;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Fills three nodes of release 1.0.0 through every interface, and upgrades them to this build. The tests are the steps
 * of one story, so run the whole class.
 */
@Tag("full")
@Tag("own-cluster")
@Timeout(900)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReleaseUpgradeIT {
    private static final String CONVERSION_BACKUP = "upgrade/1.0.0.backup";

    private OldCluster cluster;
    private TestCluster nodes;
    private OldAdmin oldAdmin;
    private AdminProgram admin;
    private AdminAnswers answers;

    /** What a token backup has. */
    private List<Content> keys;

    private List<Content> everything;
    private String lateKey;

    @BeforeAll
    @Timeout(3_000)
    void fillAClusterOfTheOldRelease() throws Exception {
        cluster = new OldCluster();
        nodes = cluster.nodes();
        cluster.start();
        oldAdmin = new OldAdmin(cluster.release(), nodes);
        admin = AdminProgram.demo(nodes, nodes.home());
        Shop shop = Shop.onboard(cluster, oldAdmin);
        keys = List.of(
                new Pkcs11Content(cluster),
                new NativeContent(shop),
                new KmipContent(shop),
                new VaultContent(shop),
                new AwsContent(shop),
                new AzureContent(shop),
                new ValuelessContent(shop),
                new KeyRulesContent(cluster, oldAdmin, shop));
        // Applications come first, because the rules for keys make every later grant wait for approval.
        everything = Stream.concat(
                        Stream.of(new SignatureContent(cluster, oldAdmin, shop), new AccessContent(cluster, oldAdmin)),
                        keys.stream())
                .toList();
        for (int i = 0; i < everything.size(); i++) {
            everything.get(i).create(NODES.get(i % NODES.size()));
        }
        saveBackupsAndAuditLogs();
        // A backup takes snapshots, so this key is only in the logs.
        oldAdmin.done("key generate --type ec --label late" + cluster.inToken());
        lateKey = oldAdmin.done("key public-key late" + cluster.inToken());
        answers = new AdminAnswers(cluster, oldAdmin);
    }

    private void saveBackupsAndAuditLogs() throws IOException {
        oldAdmin.done("token backup --threshold 2 --shares 2 --out " + cluster.file("old.token") + withPins());
        String backup = oldAdmin.json("backup create").required("name").asText();
        oldAdmin.done("backup download " + backup + " --out " + cluster.file("old.backup"));
        Files.writeString(cluster.file("audit-keys"), oldAdmin.done("audit keys" + asAuditor()));
        oldAdmin.done("audit export --out " + cluster.file("old-export") + asAuditor());
    }

    @AfterAll
    void stop() throws IOException {
        if (cluster != null) {
            cluster.close();
        }
        if (oldAdmin != null) {
            oldAdmin.close();
        }
    }

    @Test
    @Order(1)
    void aNewNodeAmongOldOnesRefusesAndChangesNothing() throws Exception {
        cluster.craton("down", "n3");
        Map<Path, String> before = digests(cluster.data("n3"));

        assertThat(nodes.startExpectingFailure("n3")).contains("n1, n2 still run version 1.0.0", "Nothing was changed");

        assertThat(digests(cluster.data("n3"))).isEqualTo(before);
        cluster.craton("start", "n3");
        answers.assertSameFrom(oldAdmin::json);
    }

    @Test
    @Order(2)
    void aConversionThatIsKilledResumes() throws Exception {
        cluster.craton("down");
        ConvertingNode.killAt(cluster, "n1", cluster.data("n1").resolve("upgrade"));
        ConvertingNode.killAt(cluster, "n2", cluster.data("n2").resolve(CONVERSION_BACKUP));

        nodes.craton("up");

        for (String node : NODES) {
            Files.copy(cluster.data(node).resolve(CONVERSION_BACKUP), cluster.file(node + "-conversion.backup"));
        }
        assertThat(nodes.log("n1")).contains("converted the data of version 1.0.0");
    }

    @Test
    @Order(3)
    void operatorsGetTheSameAnswersWithEitherCommandLine() {
        answers.assertUpgradedFrom(oldAdmin::json);
        answers.assertUpgradedFrom(admin::json);
        assertThat(admin.done("key public-key late" + cluster.inToken())).isEqualTo(lateKey);
    }

    @ParameterizedTest
    @FieldSource("io.craton.hsm.ops.cluster.upgrade.OldCluster#NODES")
    @Order(4)
    void applicationsKeepTheirCredentialsKeysAndData(String node) {
        // Only the leader answers from its own data.
        nodes.lead(node);
        assertKept(everything, node);
    }

    @Test
    @Order(5)
    void theOldAuditLogsVerifyAndGoOn() {
        String verify = "audit verify --audit-keys " + cluster.file("audit-keys") + " ";
        admin.done("audit export --out " + cluster.file("new-export") + asAuditor());

        admin.done(verify + cluster.file("old-export"));
        admin.done(verify + cluster.file("new-export"));
        assertThat(admin.json("audit search --operation token.backup --result success" + asAuditor()))
                .isNotEmpty();
    }

    @Test
    @Order(6)
    void theOldTokenBackupRestores() {
        String token = " --token " + nodes.token();
        admin.doneApproved(nodes, "token policy --keep-deleted 0" + token);
        admin.doneApproved(nodes, "token delete --yes" + token);
        admin.doneApproved(
                nodes,
                "token restore %1$s --share-file %1$s.share-1 --share-file %1$s.share-2 --slot 0 --so-pin-file %2$s --pin-file %3$s"
                        .formatted(cluster.file("old.token"), cluster.file("so.pin"), nodes.pinFile()));
        admin.doneApproved(nodes, "token unattended on --yes" + cluster.inToken());
        for (String application : List.of(Shop.NAME, "demo-local")) {
            admin.doneApproved(nodes, "application grant " + application + token + Shop.RIGHTS);
        }

        assertAll(keys.stream().map(content -> () -> content.checkAsImported("n1")));
    }

    @Test
    @Order(7)
    void theOldClusterBackupRestores() throws IOException {
        nodes.craton(restoreOnFirstNode("restored", cluster.file("old.backup")));
        nodes.craton("start", "n1");
        admin.doneApproved(nodes, "audit renew n1 --yes");

        assertKept(everything, "n1");
    }

    @Test
    @Order(8)
    void theOldReleaseRestoresTheBackupThatTheConversionSaved() throws IOException {
        cluster.craton(restoreOnFirstNode("rolled-back", cluster.file("n1-conversion.backup")));
        cluster.craton("start", "n1");
        oldAdmin.done("audit renew n1 --yes");

        assertThat(oldAdmin.done("key public-key late" + cluster.inToken())).isEqualTo(lateKey);
        assertKept(keys, "n1");
    }

    /** Stops all nodes, takes away the data of n1, and returns the arguments of the command that restores it. */
    private String[] restoreOnFirstNode(String name, Path backup) throws IOException {
        nodes.craton("down");
        Files.move(cluster.data("n1"), cluster.file("data-before-" + name));
        cluster.configure("n1", "cluster.name = " + name);
        return new String[] {"restore", "--config", cluster.configuration("n1").toString(), backup.toString()};
    }

    private static void assertKept(List<Content> contents, String node) {
        assertAll(contents.stream()
                .map(content -> () -> assertThatCode(() -> content.check(node))
                        .as("%s on %s", content.getClass().getSimpleName(), node)
                        .doesNotThrowAnyException()));
    }

    private String withPins() {
        return cluster.inToken() + " --so-pin-file " + cluster.file("so.pin");
    }

    private String asAuditor() {
        return AdminProgram.as(nodes, "auditor");
    }

    private static Map<Path, String> digests(Path directory) throws IOException {
        Map<Path, String> digests = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                digests.put(file, Files.isRegularFile(file) ? FileDigest.sha256(file) : "");
            }
        }
        return digests;
    }
}
