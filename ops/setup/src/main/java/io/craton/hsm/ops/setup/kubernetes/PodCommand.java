package io.craton.hsm.ops.setup.kubernetes;

import io.craton.hsm.ops.setup.cluster.Member;
import io.craton.hsm.ops.setup.cluster.Node;
import io.craton.hsm.ops.setup.cluster.NodeConf;
import io.craton.hsm.ops.setup.cluster.Ports;
import io.craton.hsm.ops.setup.cluster.ProfileOption;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import java.io.Console;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.Security;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The start-up of the chart's pods, and what a shell and its tools would do there. The image has neither. */
@Command(
        name = "pod",
        description = "Helpers for the Helm chart, whose container image has no shell.",
        footer = {
            "",
            "Examples:",
            "  kubectl exec hsm-0 -- craton-hsm pod read BACKUP >backup.zip",
            "  kubectl exec -i hsm-0 -- craton-hsm pod write /tmp/backup.zip <backup.zip"
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class PodCommand {
    private static final String LIBRARY = "libcraton_hsm.so";
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Where the chart mounts {@code node.conf}. */
    private static final Path CONFIGURATION = Path.of("/etc/craton-hsm/config");

    /** Where it mounts the cluster's Secret, and the volume through which the node gets its part of that. */
    private static final Path SECRET = Path.of("/etc/craton-hsm/secret");

    private static final Path FILES = Path.of("/etc/craton-hsm/files");

    /** The Job's {@code /tmp} is in memory. */
    private static final Path SCRATCH = Path.of("/tmp/cluster");

    /** The port of {@code join}, which pods do not use. */
    private static final int BOOTSTRAP_PORT = 7109;

    /** Longer than it takes to attach a volume and to publish a pod's name. */
    private static final Duration PEER_TIMEOUT = Duration.ofMinutes(3);

    @Spec
    CommandSpec command;

    @Command(name = "install-client", description = "Copy the PKCS#11 library into a directory.")
    void installClient(
            @Parameters(paramLabel = "DIRECTORY", description = "A volume shared with the application.") Path directory,
            @Option(names = "--from", hidden = true, defaultValue = "${sys:craton.installation}/client") Path source) {
        if (!Files.exists(source.resolve(LIBRARY))) {
            throw new SetupException(
                    source.resolve(LIBRARY) + " does not exist; run this command in the container image");
        }
        for (String name : List.of(LIBRARY + ".hmac", LIBRARY)) {
            SafeFiles.write(directory.resolve(name), SafeFiles.read(source.resolve(name)), FileAccess.PUBLIC);
        }
        say("Installed " + directory.resolve(LIBRARY) + ".");
    }

    /** The options that the chart gives to both the Job and the pods. */
    static final class ChartOptions {
        @Option(
                names = "--generated",
                split = ",",
                paramLabel = "PART",
                description = "What the chart generates: key, nodes or operators.")
        Set<Generated> generated = EnumSet.noneOf(Generated.class);

        @Option(names = "--maintenance", description = "Prepare for recovery instead of creating a cluster.")
        boolean maintenance;
    }

    @Command(
            name = "create-secrets",
            description = "Create the Secrets of a Helm release, or add missing certificates.")
    void createSecrets(
            @Parameters(paramLabel = "RELEASE", description = "The name of the release.") String release,
            @Option(
                            names = "--hosts",
                            split = ",",
                            required = true,
                            paramLabel = "HOST",
                            description = "Extra host names for the nodes' certificates.")
                    List<String> hosts,
            @Mixin ChartOptions chart)
            throws InterruptedException {
        NodeConf conf = configuration();
        new ProfileOption().resume(conf);
        List<Node> nodes = conf.members().stream()
                .map(member -> new Node(member.name(), member.host(), Ports.STANDARD, hosts))
                .toList();
        try (KubernetesSecrets store = new KubernetesSecrets()) {
            ClusterSecrets secrets = new ClusterSecrets(store, release, nodes, chart.generated, SCRATCH);
            if (chart.maintenance) {
                secrets.prepareRecovery();
            } else {
                await(
                        PEER_TIMEOUT,
                        () -> Optional.of(secrets.found(() -> volumes(conf.members())))
                                .filter(silent -> !silent.isEmpty())
                                .map(silent -> "Waiting for an answer from " + String.join(", ", silent) + "."));
            }
            secrets.certify();
        }
        say("The Secrets are complete.");
    }

    @Command(name = "await-cluster", description = "Wait until this pod's node is ready to start.")
    void awaitCluster(@Mixin ChartOptions chart) throws IOException, InterruptedException {
        NodeConf conf = configuration();
        List<Member> others = conf.members().stream()
                .filter(member -> !member.equals(conf.self()))
                .toList();
        Bootstrap bootstrap = new Bootstrap(
                conf.path("node.data-directory", CONFIGURATION),
                SECRET,
                conf.members().stream().map(Member::name).collect(Collectors.toSet()),
                () -> volumes(others).values());
        List<String> entries = chart.generated.stream()
                .flatMap(part -> part.entriesFor(conf.self().name()).stream())
                .toList();
        if (chart.maintenance) {
            await(PEER_TIMEOUT, () -> bootstrap.copy(entries, FILES));
            return;
        }
        try (BootstrapPort _ = new BootstrapPort(BOOTSTRAP_PORT, bootstrap.volume())) {
            // No time limit: the Job needs the answers of all pods at once, which pods in a restart delay would not
            // give.
            await(
                    ChronoUnit.FOREVER.getDuration(),
                    () -> bootstrap.copy(entries, FILES).or(bootstrap::admit));
        }
        say("Starting the node.");
    }

    /** Repeats a step until it returns no obstacle, and prints each new obstacle. */
    private void await(Duration limit, Supplier<Optional<String>> step) throws InterruptedException {
        long start = System.nanoTime();
        String reported = "";
        for (Optional<String> obstacle = step.get(); obstacle.isPresent(); obstacle = step.get()) {
            if (Duration.ofNanos(System.nanoTime() - start).compareTo(limit) >= 0) {
                throw new SetupException("timed out; Kubernetes starts this container again. " + obstacle.get());
            }
            if (!obstacle.get().equals(reported)) {
                reported = obstacle.get();
                say(reported);
            }
            Thread.sleep(INTERVAL);
        }
    }

    private static NodeConf configuration() {
        // The names of pods appear late, and their addresses change.
        Security.setProperty("networkaddress.cache.ttl", "0");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
        return NodeConf.read(CONFIGURATION.resolve("node.conf"));
    }

    private static SortedMap<String, Volume> volumes(List<Member> members) {
        SortedMap<String, Volume> volumes = new TreeMap<>();
        members.forEach(member -> volumes.put(member.name(), BootstrapPort.ask(member, BOOTSTRAP_PORT)));
        return volumes;
    }

    @Command(name = "await-safe-to-stop", description = "Wait until the cluster keeps its quorum without this node.")
    void awaitSafeToStop(
            @Option(
                            names = "--health-url",
                            paramLabel = "URL",
                            required = true,
                            defaultValue = "${env:CRATON_HEALTH_URL}",
                            description = "The node's health port (default: CRATON_HEALTH_URL).")
                    URI url,
            @Option(names = "--ca", required = true, paramLabel = "FILE", description = "The CA of the nodes.") Path ca,
            @Option(names = "--timeout", required = true, paramLabel = "SECONDS", description = "How long to wait.")
                    int seconds)
            throws InterruptedException {
        StopGuard guard = new StopGuard(StopGuard.https(url, ca, StopGuard.ANSWER_TIMEOUT), INTERVAL);
        say(guard.await(Duration.ofSeconds(seconds)));
    }

    @Command(name = "idle", description = "Do nothing until the container is stopped.")
    void idle() throws InterruptedException {
        say("Maintenance mode: the node is not running.");
        new CountDownLatch(1).await();
    }

    @Command(name = "read", description = "Write a file, such as a backup, to standard output.")
    void read(@Parameters(paramLabel = "FILE") Path file) throws IOException {
        Console console = System.console();
        if (console != null && console.isTerminal()) {
            throw new SetupException("a terminal would display and damage the file; do not use the option --tty");
        }
        Files.copy(existing(file), System.out);
        if (System.out.checkError()) {
            throw new SetupException("cannot write to standard output");
        }
    }

    @Command(name = "write", description = "Create a file, such as a backup, from standard input.")
    void write(@Parameters(paramLabel = "FILE") Path file) throws IOException {
        if (Files.exists(file)) {
            throw new SetupException(file + " already exists");
        }
        Path draft = file.resolveSibling(file.getFileName() + ".new");
        Files.copy(System.in, draft, StandardCopyOption.REPLACE_EXISTING);
        SafeFiles.move(draft, file);
        say("Wrote " + Files.size(file) + " bytes to " + file + ".");
    }

    private static Path existing(Path file) {
        if (!Files.isRegularFile(file)) {
            throw new SetupException("file not found: " + file);
        }
        return file;
    }

    private void say(String line) {
        command.commandLine().getOut().println(line);
    }
}
