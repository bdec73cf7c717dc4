package io.craton.hsm.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.Shell;
import io.craton.hsm.crypto.seal.PinWrap;
import io.craton.hsm.ops.NativeProgram;
import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.ops.setup.cluster.NodeConf;
import io.craton.hsm.ops.status.ClusterHome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of the built program, started by {@code bin/craton up}.
 *
 * <p>Most tests use the {@link #shared} cluster. Tests tagged {@code cluster} use it concurrently: they leave all nodes
 * running and inspect only their own objects, in {@linkplain #withOwnToken their own token} if needed. Tests tagged
 * {@code faults} have exclusive use, may break it, and must {@linkplain #repair repair} it. Other tests start their own
 * cluster, which {@code close} stops and deletes.
 */
public final class TestCluster implements AutoCloseable {
    /** The token in slot 0. */
    public static final String TOKEN = "craton-demo";

    /** The group of slot 0, which holds the demo token. */
    public static final String TOKEN_GROUP = "g1";

    /** Longer than {@code bin/craton up} waits for nodes. */
    private static final Duration COMMAND_DEADLINE = Duration.ofMinutes(8);

    /**
     * The directory shared by all JVMs of a run; the shared cluster is in {@code cluster}. The test runner removes
     * both.
     */
    private static final @Nullable String RUN = System.getProperty("craton.test.run");

    /** One slot for each class that takes one, plus one. Clients query every slot, so extra slots cost time. */
    static final int SHARED_SLOTS = 30;

    /** The node of the shared cluster that continues to verify without a majority. */
    public static final String VERIFYING = "n3";

    /** The group of the officers who approve changes in the shared cluster. */
    private static final String APPROVERS =
            "admin.operators.roles += { group = \"ou=approving-officers\", roles = [ approver, security-officer ] }\n";

    /** The meta group and the token groups. */
    private static final int GROUPS = 4;

    private static @Nullable TestCluster shared;

    /** The cluster directory. Its path is short because of the length limit of Unix sockets. */
    private final Path home;

    /** Contains the test's programs and their output. */
    private final Path directory;

    private final Token token;

    /** For each node, the length of its log when the test took this view. Earlier lines belong to other tests. */
    private final Map<String, Long> logStarts = new HashMap<>();

    /** The token that a test's programs use. */
    private record Token(int slot, String label) {
        static final Token DEMO = new Token(0, TOKEN);
    }

    private TestCluster(Path home, Path directory, Token token) {
        this.home = home;
        this.directory = directory;
        this.token = token;
    }

    /** The cluster in the subdirectory {@code c}. */
    public static TestCluster in(Path directory) {
        return new TestCluster(directory.resolve("c"), directory, Token.DEMO);
    }

    /** Modifies the files of a cluster before it starts. */
    @FunctionalInterface
    public interface Preparation {
        void prepare(Path home) throws IOException;
    }

    /** The shared cluster of three serving nodes, using the demo token. Do not close it. */
    public static synchronized TestCluster shared() {
        TestCluster running = shared;
        if (running == null) {
            running = RUN == null ? ofThisJvm() : joined(Path.of(RUN));
            shared = running;
        }
        if (!running.serves()) {
            running.craton("up");
        }
        return running.view(Token.DEMO);
    }

    /** Even idle nodes use a significant share of a small machine. */
    private static TestCluster ofThisJvm() {
        TestCluster cluster = up(3, TestCluster::prepareShared);
        Runtime.getRuntime().addShutdownHook(new Thread(cluster::close, "shared-cluster"));
        return cluster;
    }

    /** The first JVM to get here starts the cluster. */
    private static TestCluster joined(Path run) {
        try {
            Files.createDirectories(run);
            TestCluster cluster =
                    new TestCluster(run.resolve("cluster"), Files.createTempDirectory(run, "jvm"), Token.DEMO);
            try (FileChannel file = FileChannel.open(
                            run.resolve("cluster.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock _ = file.lock()) {
                if (!Files.exists(cluster.home.resolve("token.initialised"))) {
                    cluster.start(3, TestCluster::prepareShared, Map.of());
                }
            }
            return cluster;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds the settings that tests need beyond the defaults. */
    private static void prepareShared(Path home) throws IOException {
        for (String node : List.of("n1", "n2", "n3")) {
            Files.writeString(
                    home.resolve(node).resolve("node.conf"),
                    "cluster.slots = " + SHARED_SLOTS + "\nlimits.start-seconds = " + COMMAND_DEADLINE.toSeconds()
                            + "\n" + APPROVERS,
                    StandardOpenOption.APPEND);
        }
        Files.writeString(
                home.resolve(VERIFYING).resolve("node.conf"),
                "gateway.minority = verify-only\n",
                StandardOpenOption.APPEND);
        SignInProviders.configure(home);
    }

    /** A view of this cluster that uses a new, private token with the demo token's PINs. */
    public TestCluster withOwnToken(String name) {
        int slot = takeSlot();
        String label = name + "-" + slot;
        run(
                Map.of("CRATON_HSM_CONFIG", home.resolve("client.conf").toString()),
                COMMAND_DEADLINE,
                Repository.resolve("pkcs11-gateway/client/target/native/craton-token")
                        .toString(),
                "init",
                "--module",
                module().toString(),
                "--label",
                label,
                "--slot",
                String.valueOf(slot),
                "--so-pin-file",
                home.resolve("so.pin").toString(),
                "--user-pin-file",
                pinFile().toString());
        return view(new Token(slot, label));
    }

    /** A view that uses a new, unattended token in a device, with the name of the device as its label. */
    public TestCluster withTokenIn(String device) {
        int slot = takeSlot();
        AdminProgram.demo(this, directory)
                .doneApproved(
                        this,
                        "token create --slot " + slot + " --label " + device + " --device " + device + " --so-pin-file "
                                + pinFile() + " --pin-file " + pinFile());
        return view(new Token(slot, device));
    }

    /** Registers a remote PKCS#11 application with these rights on this view's token, and returns its directory. */
    public Path onboardRemote(String name, String rights) {
        return onboardRemote(name, "--token " + token(), rights);
    }

    /** @param slot the option that names the token of the grant */
    public Path onboardRemote(String name, String slot, String rights) {
        Path files = applicationFiles(name);
        AdminProgram.demo(this, directory)
                .doneWhenAvailable("application onboard %s --for pkcs11 %s --all-keys --allow %s --out %s"
                        .formatted(name, slot, rights, files));
        return files;
    }

    /** The directory for the certificate of an application. */
    public Path applicationFiles(String name) {
        return home.resolve("client-" + name);
    }

    /** Runs {@code craton-admin token policy} for this view's token. */
    public void changePolicy(String options) {
        AdminProgram.demo(this, directory).doneApproved(this, "token policy --token " + token() + " " + options);
    }

    private TestCluster view(Token used) {
        TestCluster view = new TestCluster(home, directory, used);
        nodes().forEach(node -> view.logStarts.put(node, logFile(node).toFile().length()));
        return view;
    }

    /** Reserves an empty slot, exclusively across all JVMs. */
    public int takeSlot() {
        try {
            Path taken = Files.createDirectories(home.resolve("taken"));
            for (int slot = 1; slot < SHARED_SLOTS; slot++) {
                if (taken.resolve(String.valueOf(slot)).toFile().mkdir()) {
                    return slot;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        throw new AssertionError("all " + SHARED_SLOTS + " slots are taken");
    }

    /**
     * Restores the cluster after a fault test: resumes paused nodes, starts stopped nodes, ends drains, and waits until
     * every node serves and every group has a leader.
     */
    public void repair() {
        for (NodeReport node : status()) {
            if (node.state().equals("silent")) {
                run(Map.of(), COMMAND_DEADLINE, false, "kill", "-CONT", String.valueOf(node.pid()));
            }
        }
        if (!serves()) {
            craton("up");
        }
        awaitService();
        try (ApiClient api = ApiClient.demo(home, "n1")) {
            for (JsonNode node : api.get("/api/v1/cluster").at("/nodes")) {
                if (node.path("draining").asBoolean()) {
                    String drain = "/api/v1/nodes/" + node.path("name").asText() + "/drain";
                    assertThat(api.put(drain, "{\"draining\":false}").status()).isEqualTo(200);
                }
            }
        }
    }

    /** Waits until every node serves and every group has a leader. */
    public void awaitService() {
        Awaitility.await().atMost(COMMAND_DEADLINE).until(this::serves);
    }

    /** Whether every node serves and every group has a leader. */
    private boolean serves() {
        List<NodeReport> nodes = status();
        return nodes.stream().allMatch(NodeReport::serving)
                && nodes.stream()
                                .flatMap(node -> node.groupsLed().stream())
                                .distinct()
                                .count()
                        == GROUPS;
    }

    public static TestCluster up(int nodes) {
        return up(nodes, null);
    }

    /** Starts a cluster whose nodes have these further options of the JVM. */
    public static TestCluster upWithOptions(int nodes, Preparation preparation, String options) {
        return up(nodes, preparation, withOptions(options));
    }

    private static Map<String, String> withOptions(String options) {
        String flags = System.getenv().getOrDefault("CRATON_NODE_JAVA_OPTS", "");
        return Map.of("CRATON_NODE_JAVA_OPTS", flags + " " + options);
    }

    /** Starts a stopped node with additional environment variables. */
    public void start(String node, Map<String, String> environment) {
        run(environment(environment), COMMAND_DEADLINE, cratonCommand("start", node));
    }

    /** Starts a stopped node with the program that was built in a source tree. */
    public void startFrom(Path tree, String node) {
        run(environment(Map.of()), COMMAND_DEADLINE, tree.resolve("bin/craton").toString(), "start", node);
    }

    /** Starts all stopped nodes with the program that was built in a source tree. */
    public void upFrom(Path tree) {
        run(
                environment(Map.of("CRATON_NO_BUILD", "1")),
                COMMAND_DEADLINE,
                tree.resolve("bin/craton").toString(),
                "up");
    }

    /** Starts a node that is expected to fail, and returns its log. */
    public String startExpectingFailure(String node) throws IOException {
        run(environment(Map.of()), COMMAND_DEADLINE, false, cratonCommand("start", node));
        return log(node);
    }

    private Map<String, String> environment(Map<String, String> more) {
        Map<String, String> all = new HashMap<>(more);
        all.put("CRATON_HOME", home.toString());
        return all;
    }

    /** Starts a cluster after applying the test's changes to its files. */
    public static TestCluster up(int nodes, @Nullable Preparation preparation) {
        return up(nodes, preparation, Map.of());
    }

    public static TestCluster up(int nodes, @Nullable Preparation preparation, Map<String, String> environment) {
        try {
            TestCluster cluster = in(Files.createTempDirectory(Path.of("/tmp"), "craton-it"));
            try {
                cluster.start(nodes, preparation, environment);
                return cluster;
            } catch (AssertionError e) {
                String logs = cluster.latestProblems();
                cluster.close();
                throw new AssertionError(e.getMessage() + logs, e);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void start(int nodes, @Nullable Preparation preparation, Map<String, String> environment)
            throws IOException {
        Path prepared = home.resolve("prepared");
        if (!Files.exists(prepared)) {
            changeFiles(home, "prepare", String.valueOf(nodes));
            checkPinsFaster(nodes);
            if (preparation != null) {
                preparation.prepare(home);
            }
            Files.createFile(prepared);
        }
        run(environment(environment), COMMAND_DEADLINE, cratonCommand("up", "--nodes", String.valueOf(nodes)));
    }

    /** Compiles a program in {@code ops/system-tests/src/test/native} once, and returns its path. */
    public Path compile(String name, String... flags) {
        Path program = directory.resolve(name);
        return Files.exists(program) ? program : NativeProgram.compile(name, directory, flags);
    }

    /** Creates the files of a cluster ({@code prepare NODES}) or of one more node ({@code add HOST}); starts nothing. */
    public static void changeFiles(Path home, String step, String value) {
        Shell.run(
                Map.of("CRATON_HOME", home.toString()),
                Repository.resolve("bin/craton").toString(),
                "home",
                "--module",
                Repository.resolve("pkcs11-gateway/client/target/native/libcraton_hsm.so")
                        .toString(),
                step,
                value);
    }

    /** Tests log in hundreds of times. */
    private void checkPinsFaster(int nodes) throws IOException {
        for (int i = 1; i <= nodes; i++) {
            Files.writeString(
                    home.resolve("n" + i).resolve("node.conf"),
                    "crypto.pin-iterations = " + PinWrap.MIN_ITERATIONS + "\n",
                    StandardOpenOption.APPEND);
        }
    }

    /** Creates the files of another operator, who is an administrator like the demo operator. */
    public void makeOperator(String name) {
        makeOperator(name, "administrators");
    }

    public void makeOperator(String name, String group) {
        craton("operator-certificate", "--group", group, name);
    }

    /** The certificate and key, without their extensions, of a security officer who can approve. */
    public Path secondOfficer() {
        Path files = home.resolve("operators/second-officer");
        if (!Files.exists(files.resolveSibling("second-officer.pem"))) {
            craton("operator-certificate", "--group", "security-officers", "--group", "approvers", "second-officer");
        }
        return files;
    }

    /** The password of the break-glass account. */
    public String breakGlassPassword() {
        return read(breakGlassFile());
    }

    /** Waits for the account, which a node creates when it first serves. */
    public Path breakGlassFile() {
        Awaitility.await()
                .until(() -> nodes().stream()
                        .anyMatch(node -> read(home.resolve(node).resolve("log/node.log"))
                                .matches("(?s).*(created|found) the break-glass account.*")));
        return home.resolve("operators/break-glass.password");
    }

    /** Signs in with the break-glass account, which needs no code, and returns the session token. */
    public String signIn(String node) {
        try (ApiClient anybody = ApiClient.anonymous(home, node)) {
            ApiClient.Reply signedIn = anybody.post(
                    "/api/v1/sign-in",
                    "{\"provider\":\"local\",\"name\":\"break-glass\",\"password\":\"" + breakGlassPassword() + "\"}");
            assertThat(signedIn.at("/state").asText()).as(signedIn.body()).isEqualTo("signed-in");
            return signedIn.at("/token").asText();
        }
    }

    /** The last warnings and errors of each node. A CI run keeps no log files. */
    private String latestProblems() {
        StringBuilder text = new StringBuilder();
        for (String node : nodes()) {
            if (Files.exists(home.resolve(node).resolve("log/node.log"))) {
                List<String> problems = log(node)
                        .lines()
                        .filter(line -> line.matches("\\S+ (WARN|ERROR) .*"))
                        .toList();
                problems.subList(Math.max(0, problems.size() - 4), problems.size())
                        .forEach(line ->
                                text.append('\n').append(node).append(": ").append(line));
            }
        }
        return text.toString();
    }

    /** A node's log: in the shared cluster since {@link #shared} returned, and otherwise since its first start. */
    public String log(String node) {
        try {
            byte[] all = Files.readAllBytes(logFile(node));
            long start = logStarts.getOrDefault(node, 0L);
            // A shorter log was rotated.
            int from = start <= all.length ? (int) start : 0;
            return new String(all, from, all.length - from, StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path logFile(String node) {
        return home.resolve(node).resolve("log/node.log");
    }

    private static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The URL of a node's console, from its configuration in {@code home}. */
    public static String consoleUrl(Path home, String node) {
        try {
            Matcher port = Pattern.compile("console \\{ port = (\\d+) }")
                    .matcher(Files.readString(home.resolve(node).resolve("node.conf")));
            if (!port.find()) {
                throw new AssertionError("no console of " + node);
            }
            return "https://127.0.0.1:" + port.group(1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The port of a node's KMS listener, also while the node is stopped. */
    public int kmsPort(String node) {
        return URI.create(kmsUrl(node)).getPort();
    }

    public int kmipPort(String node) {
        return URI.create("//"
                        + NodeConf.read(home.resolve(node).resolve("node.conf"))
                                .kmipAddress()
                                .orElseThrow())
                .getPort();
    }

    public String kmsUrl(String node) {
        return NodeConf.read(home.resolve(node).resolve("node.conf")).kmsUrl().orElseThrow();
    }

    /** Waits until the health check of a node's KMS listener answers with this status. */
    public void awaitKmsHealth(String node, int status) {
        try (ApiClient kms = ApiClient.kms(this, node)) {
            Awaitility.await("the KMS health of " + node)
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> kms.get("/healthz").status(), answered -> answered == status);
        }
    }

    /** The CA of the nodes' certificates. */
    public Path caFile() {
        return home.resolve("ca/ca.pem");
    }

    public Path home() {
        return home;
    }

    /** The label of the token that programs use. */
    public String token() {
        return token.label();
    }

    public int slot() {
        return token.slot();
    }

    public Path module() {
        return Repository.resolve("pkcs11-gateway/client/target/native/libcraton_hsm.so");
    }

    public Path pinFile() {
        return home.resolve("user.pin");
    }

    public Path socket(String node) {
        return home.resolve(node).resolve("gateway.sock");
    }

    public List<String> nodes() {
        return status().stream().map(NodeReport::name).toList();
    }

    /** The output of {@code bin/craton status}, computed in this process; empty before the cluster's files exist. */
    public List<NodeReport> status() {
        try {
            return Files.isDirectory(home) ? new ClusterHome(home).reports() : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public long pid(String node) {
        return status().stream()
                .filter(each -> each.name().equals(node))
                .findFirst()
                .orElseThrow()
                .pid();
    }

    /** The leader of the demo token's group, once it is the preferred node and no transfer is due. */
    public String settledLeader() {
        lead("n2");
        return "n2";
    }

    /** Transfers leadership of the demo token's group to a node, without waiting for the rebalancer. */
    public void lead(String node) {
        try (ApiClient api = ApiClient.demo(home, "n1")) {
            Awaitility.await()
                    .atMost(Duration.ofSeconds(60))
                    .pollInterval(Duration.ofMillis(300))
                    .until(() -> {
                        boolean leads = leader().equals(node);
                        if (!leads) {
                            api.put("/api/v1/groups/" + TOKEN_GROUP + "/leader", "{\"node\":\"" + node + "\"}");
                        }
                        return leads;
                    });
        }
    }

    /** The node that leads the demo token's group, once there is one. */
    public String leader() {
        return Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(300))
                .until(
                        () -> status().stream()
                                .filter(node -> node.groupsLed().contains(TOKEN_GROUP))
                                .map(NodeReport::name)
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    public String aFollower() {
        String leader = leader();
        return nodes().stream().filter(node -> !node.equals(leader)).findFirst().orElseThrow();
    }

    /** Runs {@code bin/craton} and requires success. */
    public String craton(String... arguments) {
        return run(Map.of("CRATON_HOME", home.toString()), COMMAND_DEADLINE, cratonCommand(arguments));
    }

    /** Runs {@code bin/craton}, which must fail, and returns its output. */
    public String cratonExpectingFailure(String... arguments) {
        return cratonExpectingFailure(home, arguments);
    }

    /** Runs {@code bin/craton} on another cluster. It must fail. */
    public String cratonExpectingFailure(Path otherHome, String... arguments) {
        String said;
        try {
            said = run(Map.of("CRATON_HOME", otherHome.toString()), COMMAND_DEADLINE, cratonCommand(arguments));
        } catch (AssertionError e) {
            assertThat(e).hasMessageContaining(" failed: ");
            return String.valueOf(e.getMessage());
        }
        throw new AssertionError(String.join(" ", arguments) + " succeeded: " + said);
    }

    private static String[] cratonCommand(String... arguments) {
        return Stream.concat(Stream.of(Repository.resolve("bin/craton").toString()), Stream.of(arguments))
                .toArray(String[]::new);
    }

    /** Kills all nodes at once, like a power failure. */
    public void killAll() {
        List<String> pids =
                status().stream().map(node -> String.valueOf(node.pid())).toList();
        run(
                Map.of(),
                COMMAND_DEADLINE,
                Stream.concat(Stream.of("kill", "-KILL"), pids.stream()).toArray(String[]::new));
        Awaitility.await()
                .atMost(COMMAND_DEADLINE)
                .until(() -> status().stream().allMatch(node -> node.pid() == 0));
    }

    /** Sends {@code signal} (for instance STOP) to a node's process. */
    public void signal(String node, String signal) {
        run(Map.of(), COMMAND_DEADLINE, "kill", "-" + signal, String.valueOf(pid(node)));
    }

    /** A client configuration that knows these nodes only, in this order of preference. */
    public Path clientConfiguration(String... inOrder) {
        try {
            Path file = directory.resolve("client-" + String.join("-", inOrder) + ".conf");
            // Clients that were started a moment ago may be reading it.
            if (!Files.exists(file)) {
                Files.write(
                        file,
                        Stream.of(inOrder)
                                .map(node -> "socket = " + socket(node))
                                .toList());
            }
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A client configuration with all nodes, {@code first} preferred. */
    public Path preferring(String first) {
        return clientConfiguration(
                Stream.concat(Stream.of(first), nodes().stream().filter(node -> !node.equals(first)))
                        .toArray(String[]::new));
    }

    /** Starts the loop program; see p11_loop.c for what it does and prints. */
    public LoopClient loop(Path configuration, String mode, String name, int seconds) {
        return loop(configuration, mode, name, seconds, Map.of());
    }

    public LoopClient loop(Path configuration, String mode, String name, int seconds, Map<String, String> environment) {
        try {
            ProcessBuilder builder = new ProcessBuilder(
                    compile("p11_loop").toString(),
                    module().toString(),
                    token.label(),
                    pinFile().toString(),
                    mode,
                    name,
                    String.valueOf(seconds));
            builder.environment().putAll(environment);
            builder.environment().put("CRATON_HSM_CONFIG", configuration.toString());
            return LoopClient.start(builder, directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The sorted labels of the private keys, as listed by a single node. */
    public List<String> keysOn(String node) {
        return loop(clientConfiguration(node), "list", "-", 0).lines().stream()
                .map(line -> line.split(" ", 3)[2])
                .sorted()
                .toList();
    }

    /** Runs a command and returns its output. Fails if the exit code is not 0. */
    public String run(Map<String, String> environment, Duration deadline, String... command) {
        return run(environment, deadline, true, command);
    }

    private String run(Map<String, String> environment, Duration deadline, boolean mustSucceed, String... command) {
        try {
            Path output = Files.createTempFile("craton-it", ".out");
            ProcessBuilder builder = new ProcessBuilder(command).redirectOutput(output.toFile());
            builder.redirectError(ProcessBuilder.Redirect.appendTo(output.toFile()));
            if (!mustSucceed) {
                builder.redirectError(ProcessBuilder.Redirect.DISCARD);
            }
            builder.environment().putAll(environment);
            Process process = builder.start();
            boolean ended = process.waitFor(deadline.toMillis(), TimeUnit.MILLISECONDS);
            if (!ended) {
                process.destroyForcibly();
            }
            String text = Files.readString(output);
            Files.delete(output);
            if (!ended || mustSucceed && process.exitValue() != 0) {
                throw new AssertionError(String.join(" ", command) + (ended ? " failed: " : " did not end: ") + text);
            }
            return text;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    @Override
    public void close() {
        for (String node : nodes()) {
            long pid = pid(node);
            if (pid > 0) {
                run(Map.of(), COMMAND_DEADLINE, false, "kill", "-KILL", String.valueOf(pid));
                Awaitility.await()
                        .atMost(COMMAND_DEADLINE)
                        .until(() -> ProcessHandle.of(pid).isEmpty());
            }
        }
        keepLogs();
        remove(directory);
    }

    /** Copies the node logs to the module's build directory, for investigating failures. */
    private void keepLogs() {
        Path kept = Path.of("target", "cluster-logs", String.valueOf(directory.getFileName()));
        try {
            Files.createDirectories(kept);
            for (String node : nodes()) {
                Path log = home.resolve(node).resolve("log").resolve("node.log");
                if (Files.exists(log)) {
                    Files.copy(log, kept.resolve(node + ".log"));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void remove(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            List<Path> deepestFirst = new ArrayList<>(files.toList());
            deepestFirst.sort(Comparator.reverseOrder());
            for (Path file : deepestFirst) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
