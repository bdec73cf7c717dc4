package io.craton.hsm.ops.setup.kubernetes;

import io.craton.hsm.ops.setup.cluster.Member;
import io.craton.hsm.ops.setup.cluster.NodeConf;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.kubernetes.Bootstrap.State;
import java.io.Console;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** What a shell and its tools would do in a container. The image has neither. */
@Command(
        name = "pod",
        description = "Run a task inside the container image, which has no shell.",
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

    @Command(name = "await-cluster", description = "Wait until this pod's node has data or can get it.")
    void awaitCluster() throws IOException, InterruptedException {
        Bootstrap bootstrap = bootstrap();
        try (BootstrapPort _ = new BootstrapPort(BOOTSTRAP_PORT, bootstrap::state)) {
            String reported = "";
            // No time limit: an operator decides when the cluster is created.
            for (var obstacle = bootstrap.obstacle(); obstacle.isPresent(); obstacle = bootstrap.obstacle()) {
                if (!obstacle.get().equals(reported)) {
                    reported = obstacle.get();
                    say(reported);
                }
                Thread.sleep(INTERVAL);
            }
            if (bootstrap.state() == State.MARKED) {
                // The end of the container would kill a "create-cluster" that has not reported its success yet.
                Thread.sleep(INTERVAL.multipliedBy(2));
            }
        }
        say("Starting the node.");
    }

    @Command(name = "create-cluster", description = "Let this pod take part in creating a new, empty cluster.")
    void createCluster() throws InterruptedException {
        Bootstrap bootstrap = bootstrap();
        long start = System.nanoTime();
        List<String> reported = List.of();
        for (List<String> silent = bootstrap.mark(); !silent.isEmpty(); silent = bootstrap.mark()) {
            if (System.nanoTime() - start >= PEER_TIMEOUT.toNanos()) {
                throw new SetupException("no answer from " + String.join(", ", silent)
                        + "; a cluster is created only while all pods wait with an empty volume");
            }
            if (!silent.equals(reported)) {
                reported = silent;
                say("Waiting for an answer from " + String.join(", ", silent) + "...");
            }
            Thread.sleep(INTERVAL);
        }
        say("This pod is ready. The nodes start when the command has run in every pod.");
    }

    private static Bootstrap bootstrap() {
        // The names of pods appear late, and their addresses change.
        Security.setProperty("networkaddress.cache.ttl", "0");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
        NodeConf conf = NodeConf.read(CONFIGURATION.resolve("node.conf"));
        return new Bootstrap(conf.path("node.data-directory", CONFIGURATION), () -> {
            SortedMap<String, State> states = new TreeMap<>();
            for (Member member : conf.members()) {
                if (!member.equals(conf.self())) {
                    states.put(member.name(), BootstrapPort.ask(member, BOOTSTRAP_PORT));
                }
            }
            return states;
        });
    }

    @Command(name = "await-safe-to-stop", description = "Wait until stopping this node does not cost the majority.")
    void awaitSafeToStop(
            @Option(
                            names = "--health-url",
                            paramLabel = "URL",
                            required = true,
                            defaultValue = "${env:CRATON_HEALTH_URL}",
                            description = "The node's health port (default: CRATON_HEALTH_URL).")
                    URI url,
            @Option(names = "--ca", required = true, paramLabel = "FILE", description = "The CA of the nodes.") Path ca,
            @Option(names = "--timeout", required = true, paramLabel = "SECONDS", description = "The longest wait.")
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

    @Command(name = "delete-backup", description = "Delete a backup.")
    void deleteBackup(@Parameters(paramLabel = "FILE") Path file) throws IOException {
        if (!file.toString().endsWith(".backup") && !file.toString().endsWith(".zip")) {
            throw new SetupException(file + " is not a backup: its name does not end with .backup or .zip");
        }
        Files.delete(existing(file));
        say("Deleted " + file + ".");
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
