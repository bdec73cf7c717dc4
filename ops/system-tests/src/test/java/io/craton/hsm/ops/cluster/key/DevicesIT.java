package io.craton.hsm.ops.cluster.key;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.SoftHsm;
import io.craton.hsm.core.TestModule;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.ClientCommand;
import io.craton.hsm.ops.cluster.DocumentedPage;
import io.craton.hsm.ops.cluster.FaultPhases;
import io.craton.hsm.ops.cluster.KmipApplication;
import io.craton.hsm.ops.cluster.KmsApplication;
import io.craton.hsm.ops.cluster.ProgramHost;
import io.craton.hsm.ops.cluster.ProgramLoad;
import io.craton.hsm.ops.cluster.ProgramLoad.Outcome;
import io.craton.hsm.ops.cluster.RawFiles;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.cluster.recovery.DisasterIT;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tokens in all arrangements of devices, on one cluster of three nodes. No real device takes part. */
@Tag("own-cluster")
@Timeout(600)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DevicesIT {

    private static final Duration PATIENCE = Duration.ofSeconds(150);

    /** For each program and phase. */
    private static final int ANSWERS = 4;

    /** The single device under load. Loading all devices at once would saturate two cores. */
    private static final List<String> TPM = List.of("tpm");

    @TempDir
    static Path root;

    private static DeviceRack rack;
    private static TestCluster cluster;
    private static AdminProgram admin;
    private static final Map<String, TestCluster> TOKENS = new LinkedHashMap<>();

    private final Map<String, DeviceLoad> applications = new LinkedHashMap<>();
    private final FaultPhases redundant = new FaultPhases(System::nanoTime);
    private final FaultPhases single = new FaultPhases(System::nanoTime);

    @BeforeAll
    static void start() throws Exception {
        ProgramHost.needs("nginx", "curl", "pkcs11-tool");
        ProgramHost.needsRoot();
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
        rack = new DeviceRack(root);
        rack.start();
        cluster = TestCluster.up(3, rack::connect);
        admin = AdminProgram.demo(cluster, root);
        cluster.craton(
                "operator-certificate",
                "--group=security-officers",
                "--group=crypto-officers",
                "--group=approvers",
                "second-officer");
        awaitDevices();
        Stream.concat(DeviceRack.REDUNDANT.stream(), DeviceRack.SINGLE.stream())
                .forEach(device -> TOKENS.put(device, cluster.withTokenIn(device)));
    }

    @AfterAll
    static void stop() {
        try (DeviceRack _ = rack) {
            if (cluster != null) {
                cluster.close();
            }
        }
    }

    @Test
    @Order(1)
    void aTokenListsOnlyTheMechanismsOfItsDeviceOnEveryNode() throws IOException {
        assertThat(tool(cluster, "n2", "-M")).contains("AES-GCM", "EDDSA");
        for (String device : List.of("tpm", "board")) {
            eventually()
                    .untilAsserted(() -> assertThat(tool(tokenIn(device), "n2", "-M"))
                            .contains("ECDSA")
                            .doesNotContain("AES-GCM", "EDDSA")
                            .isEqualTo(tool(tokenIn(device), "n1", "-M")));
            assertThat(admin.run("key generate --type ed25519 --label edwards" + in(device))
                            .err())
                    .contains("device check");
        }
    }

    @Test
    @Order(1)
    void theOwnersCheckOfAnHsmPassesOnlyForATokenInIt() throws IOException {
        ProgramHost.needsPyKcs11();
        String check = " " + Repository.resolve("bin/release") + " hsm shared";

        assertThat(DocumentedPage.shell("CRATON_TOKEN=shared" + check, cluster, root))
                .contains("PASS OpenSSL verifies the signature of a new RSA-3072 key", "All checks passed.");
        assertThat(DocumentedPage.shell("!" + check, cluster, root)).contains("FAIL the token keeps its keys in it");
    }

    @Test
    @Order(2)
    void applicationsSignWhileHelpersDevicesAndANodeAreKilled() throws Exception {
        try {
            for (String device : List.of("shared", "replicated", "tpm")) {
                applications.put(device, new DeviceLoad(tokenIn(device), root.resolve("host-" + device)));
                requireNonNull(applications.get(device)).prepare(admin);
            }
            begin("all run");
            applications.values().forEach(DeviceLoad::start);
            awaitAnswers();
            killHelpers();
            killDevices();
            killNode();
            begin("rotation");
            rotate(TPM);
            awaitAnswers();
        } finally {
            for (DeviceLoad application : applications.values()) {
                application.close();
            }
            System.out.println(redundant.table(loads(DeviceRack.REDUNDANT)) + single.table(loads(TPM)));
        }
        assertThat(redundant.problems(outcomes(DeviceRack.REDUNDANT), PATIENCE)).isEmpty();
        assertThat(single.problems(outcomes(TPM), PATIENCE)).isEmpty();
    }

    private void killHelpers() {
        beginOutageOfSingleDevices("helpers killed");
        List<ProcessHandle> helpers =
                ProcessHandle.of(cluster.pid("n1")).orElseThrow().children().toList();
        assertThat(helpers).as("one for each device except the remote one").hasSize(TOKENS.size() - 1);
        helpers.forEach(ProcessHandle::destroyForcibly);
        awaitAnswers();
        awaitRecovery("crashes in C_Sign");
        for (TestModule module : List.of(rack.link("n2"), rack.replica("n2"))) {
            module.once("C_Sign", TestModule.Fault.CRASH);
            eventually().until(() -> !module.isPending("C_Sign"));
        }
        awaitAnswers();
    }

    /** A node loses its connection to the shared device. The replica is replaced by an empty one. */
    private void killDevices() throws Exception {
        beginOutageOfSingleDevices("devices killed");
        rack.link("n1").unplug();
        rack.replica("n1").unplug();
        rack.tpm.stop();
        awaitPromptRefusals();
        rotate(DeviceRack.REDUNDANT);
        admin.done("key generate --type aes --label unused" + in("replicated"));

        SoftHsm replacement = rack.emptyReplica("n1");
        rack.replica("n1").plugIn();
        rack.link("n1").plugIn();
        rack.tpm.start();
        awaitRecovery("devices back");
        eventually()
                .untilAsserted(() -> assertThat(DeviceRack.labels(replacement))
                        .hasSize(keysIn("replicated"))
                        .isEqualTo(DeviceRack.labels(rack.replica("n2").store())));
    }

    private void killNode() {
        beginOutageOfSingleDevices("node killed");
        cluster.craton("kill", "n1");
        awaitPromptRefusals();
        cluster.craton("start", "n1");
        awaitRecovery("node back");
    }

    private void rotate(List<String> devices) {
        for (String device : devices) {
            admin.done("key rotate " + DeviceLoad.ROTATED.name() + " --yes" + in(device));
            eventually()
                    .until(() ->
                            requireNonNull(applications.get(device)).versions.equals(Set.of(1, 2)));
        }
    }

    private void begin(String phase) {
        redundant.begin(phase);
        single.begin(phase);
    }

    private void beginOutageOfSingleDevices(String phase) {
        redundant.begin(phase);
        single.beginWithoutMajority(phase);
    }

    private void awaitAnswers() {
        eventually()
                .untilAsserted(() -> assertThat(loads(TOKENS.keySet()))
                        .allSatisfy(load -> assertThat(redundant.inCurrent(load))
                                .as(load.program())
                                .hasSizeGreaterThanOrEqualTo(ANSWERS)));
    }

    /** A busy machine can delay any request, but a refusal that waits for a timeout never takes less than two seconds. */
    private void awaitPromptRefusals() {
        eventually()
                .untilAsserted(() -> assertThat(loads(TPM))
                        .allSatisfy(load -> assertThat(single.inCurrent(load))
                                .as(load.program())
                                .filteredOn(it -> it.seconds() < 2
                                        && it.problem()
                                                .matches("(?s).*(alert internal error|device does not answer).*"))
                                .hasSizeGreaterThanOrEqualTo(ANSWERS)));
        awaitAnswers();
    }

    private void awaitRecovery(String phase) {
        awaitDevices();
        eventually()
                .untilAsserted(() -> assertThat(loads(TPM))
                        .allSatisfy(load -> assertThat(
                                        single.inCurrent(load).reversed().subList(0, ANSWERS))
                                .noneMatch(Outcome::failed)));
        begin(phase);
        awaitAnswers();
    }

    private List<ProgramLoad> loads(Collection<String> devices) {
        return devices.stream()
                .filter(applications::containsKey)
                .flatMap(it -> requireNonNull(applications.get(it)).loads.stream())
                .toList();
    }

    private Stream<Outcome> outcomes(List<String> devices) {
        return loads(devices).stream().flatMap(it -> it.outcomes().stream());
    }

    @Test
    @Order(3)
    void aRemoteHelperHidesACrashOfItsModuleAndCanBeRestarted() throws Exception {
        TestCluster board = tokenIn("board");
        // pkcs11-tool repeats a failed signature in several parts. CKM_ECDSA refuses that, so no failure is hidden.
        String sign = "--sign -m ECDSA --id 0d";
        tool(board, "n2", "--keypairgen --key-type EC:prime256v1 --usage-sign --label remote --id 0d");
        rack.nxp.once("C_Sign", TestModule.Fault.CRASH);
        use(board, "n2", sign);
        assertThat(rack.nxp.isPending("C_Sign")).isFalse();

        rack.board.destroyForcibly().waitFor();
        try {
            assertThatThrownBy(() -> use(board, "n2", sign)).hasMessageContaining("C_Sign");
        } finally {
            rack.startBoard();
        }
        eventually().untilAsserted(() -> use(board, "n2", sign));
    }

    @Test
    @Order(3)
    void reportsSayWhereAKeyIsAndClaimNoPastForAnAdoptedOne() throws Exception {
        ClientCommand.pkcs11Tool(
                        rack.craton,
                        "--keypairgen",
                        "--key-type",
                        "EC:prime256v1",
                        "--usage-sign",
                        "--label",
                        "old",
                        "--id",
                        "0a")
                .run();
        admin.doneApproved(cluster, "device adopt --label old" + in("craton"));
        admin.done("key generate --type ec --label new" + in("craton"));
        admin.doneApproved(cluster, "attest certify --self-signed");

        assertThat(statement("craton", "new"))
                .containsPattern("Device: +craton \\(single\\)")
                .containsPattern("Origin: +generated")
                .containsPattern("Extractable: +never");
        admin.done("key generate --type ec --label copied" + in("replicated"));
        assertThat(statement("replicated", "copied"))
                .contains("(replicated)")
                .doesNotContainPattern("Extractable: +never");
        assertThat(statement("craton", "old"))
                .containsPattern("Origin: +unknown")
                .contains("may exist elsewhere");
        assertThat(admin.done("key inventory" + in("craton"))).containsPattern("old .* craton");
        String cbom = admin.done("key inventory --cbom" + in("craton"));
        assertThat(CbomSchema.errors(cbom)).isEmpty();
        assertThat(cbom).contains("craton:device").doesNotContainIgnoringCase("software");
        assertThat(admin.run("token backup --token craton --threshold 2 --shares 3 --out " + root.resolve("token")
                                + " --so-pin-file " + cluster.pinFile() + " --pin-file " + cluster.pinFile())
                        .err())
                .contains("stay in its device");
    }

    private static String statement(String token, String key) throws IOException {
        return admin.done(
                "attest verify --trusted-ca " + Files.writeString(root.resolve("ca.pem"), admin.done("attest ca")) + " "
                        + Files.writeString(
                                root.resolve("statement.pem"),
                                admin.done("key attest " + key + " --nonce 12345678" + in(token))));
    }

    @Test
    @Order(4)
    void transfersAKeyIntoADeviceAndOutOfIt() {
        String pins = " --to-pin-file " + cluster.pinFile() + " --so-pin-file ";
        admin.done("key generate --type ec --label inward --extractable" + in(cluster.token()));
        admin.done("key generate --type ec --label outward --extractable" + in("craton"));

        admin.doneApproved(
                cluster,
                "transfer copy inward --to-token craton" + pins + cluster.home().resolve("so.pin")
                        + in(cluster.token()));
        admin.doneApproved(
                cluster,
                "transfer copy outward --to-token " + cluster.token() + pins + cluster.pinFile() + in("craton"));

        sign("craton", "inward");
        sign(cluster.token(), "outward");
    }

    /** The first signature of a key comes after its generation in the device, and before its commit. */
    @Test
    @Order(5)
    void aNodeThatIsKilledDuringAGenerationLeavesNoKeyBehind() throws Exception {
        Set<String> before = DeviceRack.labels(rack.shared);
        TestModule link = rack.link("n1");
        ProcessHandle node = ProcessHandle.of(cluster.pid("n1")).orElseThrow();
        // An intent lasts as long as its request may take, which is minutes for PKCS#11.
        String[] credential = {
            "X-Vault-Token",
            KmsApplication.create(tokenIn("shared"), "generator").apiToken()
        };
        Function<String, Integer> generate = through -> {
            try (ApiClient kms = ApiClient.kms(cluster, through)) {
                return kms.post("/v1/shared/keys/interrupted", "{\"type\":\"ecdsa-p256\"}", credential)
                        .status();
            }
        };
        link.once("C_Sign", TestModule.Fault.HANG);
        CompletableFuture<Integer> first = CompletableFuture.supplyAsync(() -> generate.apply("n1"));
        eventually().until(() -> !link.isPending("C_Sign"));
        node.destroyForcibly();
        assertThat(first).failsWithin(PATIENCE);
        link.release();

        assertThat(DeviceRack.labels(rack.shared)).as("with the orphan").hasSize(before.size() + 1);
        eventually().until(() -> generate.apply("n2") == 200);
        eventually()
                .untilAsserted(() -> assertThat(DeviceRack.labels(rack.shared))
                        .containsAll(before)
                        .hasSize(before.size() + 1)
                        .hasSize(keysIn("shared")));
        sign("shared", "interrupted");
    }

    @Test
    @Order(6)
    void aNodeHasSoftwareKeysButNoDeviceKeyInItsMemoryFilesOrTraffic() throws Exception {
        cluster.craton("down", "n1");
        ObservedNode node = ObservedNode.start(cluster, "n1", root.resolve("capture"));
        awaitDevices();
        List<byte[]> secrets = new ArrayList<>();
        for (var store : Map.of(
                        "shared", rack.shared, "replicated", rack.replica("n1").store(), "board", rack.nxp.store())
                .entrySet()) {
            generateAndUseKeys(tokenIn(store.getKey()));
            List<byte[]> found = rack.secrets(store.getValue());
            assertThat(found).hasSizeGreaterThanOrEqualTo(keysIn(store.getKey()));
            secrets.addAll(found);
        }

        tool(cluster, "n1", "--keygen --key-type AES:32 --extractable --usage-decrypt --label control --id 0c");
        use(cluster, "n1", "--encrypt -m AES-ECB --id 0c");
        byte[] control = readControl("n2");
        assertThat(node.copiesInMemory(List.of(control))).isPositive();
        assertThat(node.copiesInMemory(secrets)).isZero();

        readControl("n1");
        Path certificate = KmsApplication.create(cluster, "control").certificate();
        KmipApplication kmip = KmipApplication.of(cluster, "n1", certificate.resolve("client"));
        kmip.call(Operation.GET, kmip.locate("control").getFirst());
        for (String traffic : List.of(node.localTraffic(), node.decryptedTraffic())) {
            assertThat(List.of(RawFiles.text(control), "craton-k-")).allMatch(traffic::contains);
            assertThat(secrets).map(RawFiles::text).noneMatch(traffic::contains);
        }

        // Software keys are encrypted on disk too, so the control is a label in the audit log.
        Path data = cluster.home().resolve("n1/data");
        assertThat(RawFiles.with("searched-ec".getBytes(StandardCharsets.UTF_8), data))
                .isNotEmpty();
        assertThat(RawFiles.withAny(secrets, cluster.home())).isEmpty();
    }

    private static void generateAndUseKeys(TestCluster token) throws IOException {
        tool(token, "n1", "--keypairgen --key-type EC:prime256v1 --usage-sign --label searched-ec --id 11");
        tool(token, "n1", "--keypairgen --key-type RSA:2048 --usage-sign --label searched-rsa --id 12");
        tool(token, "n1", "--keygen --key-type AES:32 --sensitive --usage-decrypt --label searched-aes --id 13");
        for (String node : List.of("n1", "n2")) {
            use(token, node, "--sign -m ECDSA-SHA256 --id 11");
            use(token, node, "--sign -m SHA256-RSA-PKCS --id 12");
            use(token, node, "--encrypt -m AES-ECB --id 13");
        }
    }

    private static void use(TestCluster token, String node, String arguments) throws IOException {
        tool(
                token,
                node,
                arguments + " -i " + Files.write(root.resolve("input"), new byte[32]) + " -o "
                        + root.resolve("output"));
    }

    private static byte[] readControl(String node) throws IOException {
        tool(cluster, node, "--read-object --type secrkey --id 0c -o " + root.resolve("control"));
        return Files.readAllBytes(root.resolve("control"));
    }

    @Test
    @Order(7)
    void aRestoredClusterUsesItsDevicesAndFillsAnEmptyReplica() throws Exception {
        List<String> devices = List.of("shared", "replicated");
        devices.forEach(device -> admin.done("key generate --type ec --label saved" + in(device)));
        Path backup;
        try (ApiClient api = ApiClient.demo(cluster.home(), "n2")) {
            backup = DisasterIT.kept(cluster, api.post("/api/v1/backups", "{}"));
        }
        Set<String> saved = DeviceRack.labels(rack.shared);
        admin.done("key generate --type ec --label later" + in("shared"));
        String later = DeviceRack.labels(rack.shared).stream()
                .filter(it -> !saved.contains(it))
                .findFirst()
                .orElseThrow();

        cluster.killAll();
        SoftHsm replacement = rack.emptyReplica("n2");
        Files.move(cluster.home().resolve("n2/data"), cluster.home().resolve("n2/lost"));
        DisasterIT.rename(cluster, "n2", "restored");
        cluster.craton("restore", "--config", DisasterIT.configuration(cluster, "n2"), backup.toString());
        cluster.craton("start", "n2");

        eventually()
                .untilAsserted(() -> assertThat(admin.run("device list").out()).contains(later));
        eventually()
                .untilAsserted(() -> assertThat(DeviceRack.labels(replacement)).hasSize(keysIn("replicated")));
        devices.forEach(device -> sign(device, "saved"));
        assertThat(DeviceRack.labels(rack.shared)).containsAll(saved).contains(later);
    }

    private static void sign(String token, String key) {
        assertThat(admin.done("key csr " + key + " --subject CN=test" + in(token)))
                .contains("CERTIFICATE REQUEST");
    }

    private static String tool(TestCluster token, String node, String arguments) throws IOException {
        return token.run(
                Map.of("CRATON_HSM_CONFIG", token.preferring(node).toString()),
                PATIENCE,
                ClientCommand.pkcs11Tool(token, (Object[]) arguments.split(" "))
                        .words()
                        .toArray(String[]::new));
    }

    private static int keysIn(String token) {
        return admin.json("key inventory --token " + token).path("keys").size();
    }

    private static String in(String token) {
        return " --token " + token + " --pin-file " + cluster.pinFile();
    }

    private static void awaitDevices() {
        cluster.awaitService();
        eventually().untilAsserted(() -> {
            JsonNode devices = admin.json("device list");
            assertThat(devices.findValuesAsText("state"))
                    .as("%s", devices)
                    .hasSize(DeviceRack.NODES.size() * DeviceRack.REDUNDANT.size() + DeviceRack.SINGLE.size())
                    .containsOnly("up");
        });
    }

    private static ConditionFactory eventually() {
        return Awaitility.await().atMost(PATIENCE).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(400));
    }

    private static TestCluster tokenIn(String device) {
        return requireNonNull(TOKENS.get(device));
    }
}
