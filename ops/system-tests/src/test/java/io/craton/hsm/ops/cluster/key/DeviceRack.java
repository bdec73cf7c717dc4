package io.craton.hsm.ops.cluster.key;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.core.FreePorts;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.Shell;
import io.craton.hsm.core.SoftHsm;
import io.craton.hsm.core.TestModule;
import io.craton.hsm.core.TpmToken;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.cryptoki.DeviceClient;
import io.craton.hsm.cryptoki.DeviceProfile;
import io.craton.hsm.cryptoki.DeviceSettings;
import io.craton.hsm.cryptoki.DeviceTransport;
import io.craton.hsm.cryptoki.Pkcs11Names;
import io.craton.hsm.cryptoki.Pkcs11Template;
import io.craton.hsm.ops.cluster.RawFiles;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** The stand-ins for devices that {@link DevicesIT} gives to a cluster of three nodes. */
@SuppressWarnings("NullAway.Init")
final class DeviceRack implements AutoCloseable {

    static final List<String> NODES = List.of("n1", "n2", "n3");

    /** One SoftHSM2 store, and a store for each node. */
    static final List<String> REDUNDANT = List.of("shared", "replicated");

    /** Only n1 has these: swtpm, a second cluster, and the imitation of NXP's module behind craton-device. */
    static final List<String> SINGLE = List.of("tpm", "craton", "board");

    /** Helpers on two busy cores can need seconds to start. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Path directory;
    private final int boardPort = FreePorts.take();

    /** By node. Each is a connection to the shared store that can fail on its own. */
    final Map<String, TestModule> links = new TreeMap<>();

    final Map<String, TestModule> replicas = new TreeMap<>();
    SoftHsm shared;
    TestModule nxp;
    TpmToken tpm;
    TestCluster craton;
    Process board;
    private TlsFiles boardClient;

    DeviceRack(Path directory) {
        this.directory = directory;
    }

    void start() throws IOException, InterruptedException {
        Shell.run("openssl", "rand", "-out", directory.resolve("wrap.key").toString(), "32");
        shared = SoftHsm.create(directory.resolve("shared"));
        for (String node : NODES) {
            links.put(node, TestModule.faulty(new SoftHsm(Files.createDirectory(directory.resolve("link-" + node)))));
            replicas.put(node, TestModule.faulty(emptyReplica(node)));
        }
        tpm = TpmToken.create(directory.resolve("tpm"));
        configureBoard();
        startBoard();
        craton = TestCluster.up(1);
        // The strict key policy refuses keys with several uses.
        craton.changePolicy("--key-policy compatible");
    }

    /** Puts a new token in the place of a node's replica. It has only the wrapping key. */
    SoftHsm emptyReplica(String node) throws IOException, InterruptedException {
        Path place = directory.resolve("replica-" + node);
        Shell.run("rm", "-rf", new SoftHsm(place).tokens().toString());
        SoftHsm store = SoftHsm.create(place);
        store.run(
                "p11 --write-object ../wrap.key --type secrkey --key-type AES:32 --label craton-wrap --private --sensitive --usage-wrap");
        return store;
    }

    private void configureBoard() throws IOException, InterruptedException {
        nxp = TestModule.nxp(SoftHsm.create(directory.resolve("board")));
        TestAuthority authority = TestAuthority.create(nxp.store().directory(), "ca");
        authority.issue("board");
        boardClient = authority.issue("n1");
        Files.writeString(directory.resolve("board/device.properties"), """
    host = 127.0.0.1
    port = %d
    ca = ca.pem
    certificate = ca-board.pem
    private-key = ca-board.key
    clients = n1
    module = nxp.so
    profile = nxp-hse
    key-slots = %s
    token = %s
    pin-file = softhsm.pin
    environment.SOFTHSM2_CONF = %s
    """.formatted(
                        boardPort,
                        String.join(",", TestModule.NXP_KEY_SLOTS),
                        SoftHsm.LABEL,
                        nxp.environment().get("SOFTHSM2_CONF")));
    }

    void startBoard() throws IOException {
        Path log = directory.resolve("board.log");
        board = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "@" + Repository.resolve("ops/packaging/jvm/base.args"),
                        "@" + Repository.resolve("ops/packaging/jvm/device.args"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        "io.craton.hsm.cryptoki.DeviceServer",
                        "--config",
                        directory.resolve("board/device.properties").toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Awaitility.await()
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(log).content().contains("Serving"));
    }

    /** Adds the devices to the configuration files of a cluster. */
    void connect(Path home) throws IOException {
        for (String node : NODES) {
            TestModule replica = replica(node);
            append(
                    home,
                    node,
                    "backup.token-backups = true\n"
                            + section(
                                    "shared",
                                    "shared, profile = softhsm",
                                    link(node).module(),
                                    SoftHsm.LABEL,
                                    shared.pinFile(),
                                    shared.environment())
                            + section(
                                    "replicated",
                                    "replicated, profile = softhsm, wrapping-key = craton-wrap",
                                    replica.module(),
                                    SoftHsm.LABEL,
                                    replica.store().pinFile(),
                                    replica.environment()));
        }
        append(
                home,
                "n1",
                section(
                        "craton",
                        "single, profile = craton",
                        craton.module(),
                        craton.token(),
                        craton.pinFile(),
                        Map.of("CRATON_HSM_CONFIG", craton.preferring("n1").toString())));
        append(
                home,
                "n1",
                section(
                        "tpm",
                        "single, profile = tpm2",
                        TpmToken.MODULE,
                        TpmToken.LABEL,
                        tpm.pinFile(),
                        tpm.environment()));
        append(home, "n1", """
    devices.board.arrangement = single
    devices.board.helper { host = "127.0.0.1", port = %d, ca = "%s", certificate = "%s", private-key = "%s" }
    """.formatted(
                        boardPort, boardClient.authorities(), boardClient.certificate(), boardClient.privateKey()));
    }

    private static String section(
            String name, String arrangement, Path module, String token, Path pinFile, Map<String, String> environment)
            throws IOException {
        return "devices.%s { arrangement = %s, module = \"%s\", token = %s, pin-file = \"%s\", environment %s }\n"
                .formatted(
                        name, arrangement, module, token, pinFile, new ObjectMapper().writeValueAsString(environment));
    }

    private static void append(Path home, String node, String settings) throws IOException {
        Files.writeString(home.resolve(node).resolve("node.conf"), settings, StandardOpenOption.APPEND);
    }

    /** Of the keys that a cluster has created in a store. */
    static Set<String> labels(SoftHsm store) throws IOException, InterruptedException {
        return Pattern.compile("craton-k-\\w+")
                .matcher(store.run("exec 9<$SOFTHSM2_CONF; flock 9; p11 --list-objects"))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    /**
     * The last 16 bytes of each secret key, EC key and first RSA prime of a store. SoftHSM2 does not authenticate the flags in its
     * files, so the keys of a copy can be made readable.
     */
    List<byte[]> secrets(SoftHsm store) throws Exception {
        SoftHsm copy = SoftHsm.create(Files.createTempDirectory(directory, "copy"));
        copy.run("rm -r tokens; cp -r " + store.tokens() + " tokens");
        try (Stream<Path> files = Files.walk(copy.tokens())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String readable = RawFiles.text(Files.readAllBytes(file))
                        .replace(flag("CKA_SENSITIVE", 0xff), flag("CKA_SENSITIVE", 0))
                        .replace(flag("CKA_EXTRACTABLE", 0), flag("CKA_EXTRACTABLE", 0xff));
                Files.writeString(file, readable, StandardCharsets.ISO_8859_1);
            }
        }
        try (DeviceTransport device = new DeviceSettings.Local(
                        SoftHsm.MODULE,
                        SoftHsm.LABEL,
                        copy.pinFile(),
                        DeviceProfile.SOFTHSM,
                        copy.environment(),
                        List.of(),
                        1,
                        TIMEOUT)
                .open()) {
            return new DeviceClient(device, TIMEOUT)
                    .find(new Pkcs11Template(), number("CKA_VALUE"), number("CKA_PRIME_1")).stream()
                            .flatMap(it -> it.attributes().values().values().stream())
                            .map(it -> Arrays.copyOfRange(it, it.length - 16, it.length))
                            .toList();
        }
    }

    private static String flag(String attribute, int value) {
        return RawFiles.text(ByteBuffer.allocate(17)
                .putLong(number(attribute))
                .putLong(1)
                .put((byte) value)
                .array());
    }

    private static long number(String name) {
        return Pkcs11Names.number(name).orElseThrow();
    }

    TestModule link(String node) {
        return requireNonNull(links.get(node));
    }

    TestModule replica(String node) {
        return requireNonNull(replicas.get(node));
    }

    @Override
    public void close() {
        try (TpmToken _ = tpm;
                TestCluster _ = craton) {
            if (board != null) {
                board.destroy();
                board.onExit().join();
            }
        }
    }
}
