package io.craton.hsm.ops.cluster;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.Shell;
import io.craton.hsm.core.SoftHsm;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.cluster.key.DeviceAdminIT;
import io.craton.hsm.ops.config.ConfigurationException;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.raft.GroupId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Causes the condition of each alert on a real cluster. A new alert does not compile without a case here. */
public final class AlertTriggers {
    /** Short delays and low thresholds. */
    private static final String SETTINGS = """
            alerts { delay-seconds = 2, lag-entries = 3, rejected-calls = 3, rejected-calls-seconds = 20 }
            alerts.disk-free-megabytes = 100
            """;

    /** The words of {@code fault_shim.c}. */
    private static final int WRITES_FAIL = 1;

    private static final int CLOCK_NANOS = 2;
    private static final int FREE_MEGABYTES = 3;
    private static final int SYNC_MILLIS = 4;

    /** Ends a condition. */
    @FunctionalInterface
    public interface Repair {
        void run() throws IOException;
    }

    /** @param subject a part of the subject that the alert must have */
    public record Caused(String subject, Repair repair) {}

    private final TestCluster cluster;
    private final AdminProgram admin;
    private final String victim;
    private final NodeConfiguration configuration;
    private final Path directory;
    private final Path words;

    /** @param victim the node that fails; it is the only node, or one of n2 and n3 */
    public AlertTriggers(TestCluster cluster, String victim, Path directory)
            throws IOException, ConfigurationException {
        this.cluster = cluster;
        this.admin = AdminProgram.demo(cluster, directory);
        this.victim = victim;
        this.configuration = NodeConfiguration.load(cluster.home().resolve(victim + "/node.conf"));
        this.directory = directory;
        this.words = Files.write(directory.resolve("words"), new byte[(SYNC_MILLIS + 1) * Long.BYTES]);
    }

    public static TestCluster startCluster(int nodes, String moreSettings) {
        return TestCluster.up(nodes, home -> {
            for (int node = 1; node <= nodes; node++) {
                Files.writeString(
                        home.resolve("n" + node + "/node.conf"), SETTINGS + moreSettings, StandardOpenOption.APPEND);
            }
        });
    }

    /** Restarts the victim with the libraries that break its disk and its entropy source on demand. */
    public void restartVictim() throws IOException {
        cluster.craton("down", victim);
        Files.deleteIfExists(directory.resolve("stuck"));
        cluster.start(
                victim,
                Map.of(
                        "LD_PRELOAD",
                        cluster.compile("fault_shim", "-shared", "-fPIC") + " "
                                + cluster.compile("stuck_entropy", "-shared", "-fPIC"),
                        "FAULT_SHIM",
                        words.toString(),
                        "FAULT_SHIM_DATA",
                        configuration.node().dataDirectory().resolve("audit").toString(),
                        "STUCK_ONCE_THERE",
                        directory.resolve("stuck").toString()));
    }

    public Caused cause(AlertKind kind) throws IOException, InterruptedException {
        String name = configuration.cluster().name();
        return switch (kind) {
            case NO_QUORUM -> new Caused(name, pause("n2", "n3"));
            case NO_FAULT_TOLERANCE -> new Caused(name, pause(victim));
            case NODE_UNREACHABLE -> new Caused(victim, pause(victim));
            case NODE_SEALED -> new Caused(victim, sealVictim());
            case SELF_TEST_FAILED -> {
                Files.createFile(directory.resolve("stuck"));
                yield new Caused(victim, this::restartVictim);
            }
            case AUDIT_LOG_PROBLEM, NODE_NOT_SERVING -> new Caused(victim, breakAuditLog());
            case CLOCK_SKEW ->
                new Caused(victim, set(CLOCK_NANOS, Duration.ofMinutes(1).toNanos()));
            case DISK_SPACE_LOW -> new Caused(victim, set(FREE_MEGABYTES, 99));
            case DISK_ALMOST_FULL -> new Caused(victim, set(FREE_MEGABYTES, 19));
            case AUDIT_LOG_FILLING -> new Caused(victim, set(FREE_MEGABYTES, 300));
            case STORAGE_FAULT -> new Caused(victim, fillDiskBeforeElection());
            case STORAGE_REPAIRED -> new Caused(victim, damageSmallFile());
            case CERTIFICATE_EXPIRING -> new Caused(" on " + victim, addAuthorityWithDaysLeft(5));
            case CERTIFICATE_EXPIRED -> new Caused(" on " + victim, addAuthorityWithDaysLeft(-5));
            case TLS_FILES_REJECTED ->
                new Caused(victim, replace(configuration.tls().privateKey(), "not a key\n"));
            case PIN_LOCKED -> new Caused(cluster.token(), sendWrongPins(5));
            case KEY_SCHEDULE_OVERDUE -> new Caused(cluster.token(), scheduleStagedRotation());
            case KEY_CERTIFICATE_EXPIRING -> new Caused(cluster.token(), certifyForTenDays());
            case CALLS_REJECTED -> new Caused("", sendWrongPins(3));
            case PREVIOUS_VERSION_IN_USE -> new Caused(cluster.token(), signWithPreviousVersion());
            case KEY_USAGE_LIMIT -> new Caused(cluster.token(), useUpKey());
            case CREDENTIAL_EXPIRING -> new Caused("short-lived", createApiTokenForOneDay());
            case NODE_LAGGING, NODE_UNHEALTHY -> new Caused(victim, slowDownDiskUnderLoad());
            case PLAIN_KEY_FILE -> new Caused(victim, reportPlainKeyFile());
            case MEMORY_LOW -> new Caused(victim, fillSessions());
            case DEVICE_UNAVAILABLE -> addDevice(Map.of(victim, "token = absent"));
            case DEVICE_DOWN -> addDevice(Map.of(victim, "token = absent", "n3", ""));
            case DEVICE_CONFLICT -> addDevice(Map.of(victim, "arrangement = single", "n3", ""));
            case DEVICE_KEYS_DIFFER -> addDevice(Map.of(victim, ""));
            case DEVICE_KEY_LOST -> loseKey();
            case NODE_DRAINED -> new Caused(victim, drain());
            // These need a schedule with a short interval, and a short age.
            case BACKUP_OVERDUE, BACKUP_FAILED -> new Caused(name, blockBackupDirectory());
        };
    }

    /** Puts a file in the place of the directory that all nodes share. */
    private Repair blockBackupDirectory() throws IOException {
        Path backups = configuration.backup().directory();
        Path away = Files.move(backups, backups.resolveSibling("backups.away"));
        Files.createFile(backups);
        return () -> {
            Files.delete(backups);
            Files.move(away, backups);
        };
    }

    /** The victim cannot store its next vote. One of the two transfers causes an election. */
    private Repair fillDiskBeforeElection() throws IOException {
        Repair free = set(FREE_MEGABYTES, 1);
        Path draft = configuration
                .node()
                .dataDirectory()
                .resolve("raft/log/" + GroupId.META.uuid(configuration.cluster().name()) + "/current/raft-meta.new");
        Files.createSymbolicLink(draft, Path.of("/dev/full"));
        admin.doneWhenAvailable("cluster transfer meta n1");
        admin.doneWhenAvailable("cluster transfer meta n3");
        return () -> {
            Files.deleteIfExists(draft);
            free.run();
        };
    }

    private Repair damageSmallFile() throws IOException {
        Path file = configuration.node().dataDirectory().resolve("cluster-key.check");
        Files.writeString(file, "damaged");
        restartVictim();
        return () -> Files.delete(file.resolveSibling("cluster-key.check.damaged"));
    }

    private Repair pause(String... nodes) {
        List.of(nodes).forEach(node -> cluster.signal(node, "STOP"));
        return cluster::repair;
    }

    private Repair fillSessions() throws IOException {
        GreedyClient client = new GreedyClient(cluster.socket(victim));
        client.fillSessions(cluster.slot());
        return client::close;
    }

    private Repair createApiTokenForOneDay() {
        admin.done("application onboard short-lived --for native --credential none");
        admin.done("application credential create short-lived --days 1");
        return () -> admin.done("application revoke short-lived --yes");
    }

    private Repair useUpKey() {
        String login = " --slot " + cluster.slot() + " --pin-file " + cluster.pinFile();
        admin.done("key generate --type ec --label used-up" + login);
        admin.done("key limit set used-up --operation sign --total 10 --used 9 --yes" + login);
        return () -> admin.done("key destroy used-up --yes" + login);
    }

    private Repair signWithPreviousVersion() {
        String login = " --slot " + cluster.slot() + " --pin-file " + cluster.pinFile();
        admin.doneWhenAvailable("key generate --type ec --label rotated" + login);
        admin.doneWhenAvailable("key rotate rotated --yes" + login);
        await().pollDelay(Duration.ofSeconds(3)).until(() -> true);
        admin.doneWhenAvailable("key csr rotated.v1 --subject CN=rotated" + login);
        return () -> admin.doneWhenAvailable("key destroy rotated --all-versions --yes" + login);
    }

    private Repair sealVictim() throws IOException {
        Path passphrase = Files.writeString(directory.resolve("passphrase"), "a passphrase for the alert");
        admin.doneWhenAvailable("cluster key protect passphrase --yes --passphrase-file " + passphrase);
        cluster.craton("down", victim);
        cluster.craton("start", victim);
        return () -> {
            // The other nodes then unseal it.
            admin.doneApproved(cluster, "cluster key protect file --yes --timeout 120");
            restartVictim();
        };
    }

    private Repair scheduleStagedRotation() {
        String login = " --slot " + cluster.slot() + " --pin-file " + cluster.pinFile();
        admin.doneWhenAvailable("key generate --type aes --label overdue" + login);
        admin.doneWhenAvailable("key rotation set overdue --every 1d --first 0 --stage" + login);
        return () -> admin.doneWhenAvailable("key rotation remove overdue" + login);
    }

    private Repair certifyForTenDays() {
        String login = " --slot " + cluster.slot() + " --pin-file " + cluster.pinFile();
        admin.doneWhenAvailable("key generate --type ec --label expiring" + login);
        admin.doneWhenAvailable("key self-sign expiring --subject CN=expiring --days 10" + login);
        return () -> admin.doneWhenAvailable("key self-sign expiring --subject CN=expiring --days 365" + login);
    }

    /** The demo accepts its plain file. */
    private Repair reportPlainKeyFile() throws IOException {
        Path conf = cluster.home().resolve(victim + "/node.conf");
        Repair accept = replace(conf, Files.readString(conf) + "\nalerts.plain-key-file = true\n");
        restartVictim();
        return () -> {
            accept.run();
            restartVictim();
        };
    }

    /** Gives nodes a shared device with a key that no token has, each with further settings. */
    private Caused loseKey() throws IOException, InterruptedException {
        SoftHsm store =
                SoftHsm.create(Files.createTempDirectory(directory, "device").resolve("store"));
        Caused device = addDevice(store, Map.of(victim, ""));
        String pin = " --pin-file " + cluster.pinFile();
        AlertObserver.eventually()
                .untilAsserted(() -> assertThat(admin.done("device list")).containsPattern("hsm .* up "));
        admin.doneWhenAvailable("token create --label in-device --device hsm --so-pin-file " + cluster.pinFile() + pin);
        admin.doneWhenAvailable("key generate --type aes --label lost --token in-device" + pin);
        store.run("p11 --delete-object --type secrkey --id $(p11 -O | awk '$1 == \"ID:\" { print $2; exit }')");
        // A device that comes up is compared at once.
        restartVictim();
        return new Caused("in-device", () -> {
            admin.doneApproved(cluster, "token delete --token in-device --yes");
            admin.doneApproved(cluster, "token purge --yes --token in-device");
            device.repair().run();
        });
    }

    private Caused addDevice(Map<String, String> settings) throws IOException {
        return addDevice(DeviceAdminIT.store(Files.createTempDirectory(directory, "device")), settings);
    }

    private Caused addDevice(SoftHsm store, Map<String, String> settings) throws IOException {
        List<Repair> repairs = new ArrayList<>();
        for (String node : settings.keySet()) {
            Path conf = cluster.home().resolve(node + "/node.conf");
            Repair restart = node.equals(victim)
                    ? this::restartVictim
                    : () -> {
                        cluster.craton("down", node);
                        cluster.craton("start", node);
                    };
            repairs.add(replace(conf, Files.readString(conf) + DeviceAdminIT.section(store, settings.get(node))));
            repairs.add(restart);
            restart.run();
        }
        return new Caused("hsm", () -> {
            for (Repair repair : repairs) {
                repair.run();
            }
        });
    }

    private Repair drain() {
        admin.doneWhenAvailable("node drain " + victim);
        return () -> admin.doneWhenAvailable("node drain " + victim + " --off");
    }

    private Repair set(int word, long value) throws IOException {
        try (FileChannel file = FileChannel.open(words, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder());
            file.write(bytes.putLong(0, value), (long) word * Long.BYTES);
        }
        return () -> set(word, 0);
    }

    /** The node notices the fault when it writes its next record. */
    private Repair breakAuditLog() throws IOException {
        Repair repair = set(WRITES_FAIL, 1);
        try (ApiClient api = ApiClient.demo(cluster.home(), victim)) {
            assertThat(api.put("/api/v1/nodes/" + victim + "/drain", "{\"draining\":false}")
                            .status())
                    .isNotEqualTo(200);
        }
        return repair;
    }

    /** The victim is drained, because a slow leader would slow down the load instead. */
    private Repair slowDownDiskUnderLoad() throws IOException {
        Repair undrain = drain();
        admin.doneWhenAvailable("node wait " + victim + " --state drained");
        LoopClient load = cluster.loop(cluster.clientConfiguration("n1"), "generate", "lag", 120);
        Repair speedUp = set(SYNC_MILLIS, 3_000);
        return () -> {
            speedUp.run();
            load.stop();
            load.await();
            undrain.run();
        };
    }

    /** Adds a CA that was created 100 days ago to those that the victim trusts. */
    private Repair addAuthorityWithDaysLeft(int days) throws IOException {
        Path store = Files.createTempDirectory(directory, "ca").resolve("store.p12");
        String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool") + " -keystore " + store
                + " -storepass changeit -alias ca";
        String pem = Shell.run(
                "bash",
                "-c",
                keytool + " -genkeypair -keyalg EC -dname CN=former -ext bc:c -startdate -100d -validity "
                        + (100 + days) + " 2>/dev/null && " + keytool + " -exportcert -rfc");
        Path trusted = configuration.tls().ca();
        return replace(trusted, Files.readString(trusted) + pem + "\n");
    }

    private static Repair replace(Path file, String content) throws IOException {
        String before = Files.readString(file);
        Path draft = Files.copy(file, file.resolveSibling("draft"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.move(Files.writeString(draft, content, StandardCharsets.US_ASCII), file, ATOMIC_MOVE);
        return () -> replace(file, before);
    }

    private Repair sendWrongPins(int count) throws IOException {
        Path wrong = Files.writeString(directory.resolve("wrong.pin"), "00000000");
        String login = String.join(
                " ",
                cluster.compile("p11_loop").toString(),
                cluster.module().toString(),
                cluster.token(),
                wrong.toString());
        for (int i = 0; i < count; i++) {
            cluster.run(
                    Map.of(
                            "CRATON_HSM_CONFIG",
                            cluster.clientConfiguration(victim).toString()),
                    Duration.ofMinutes(2),
                    "bash",
                    "-c",
                    "! " + login + " list - 0");
        }
        return () -> admin.doneWhenAvailable("token unlock --slot " + cluster.slot() + " --pin user");
    }
}
