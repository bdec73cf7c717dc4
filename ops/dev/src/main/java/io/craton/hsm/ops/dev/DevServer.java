package io.craton.hsm.ops.dev;

import io.craton.hsm.core.application.Credential;
import io.craton.hsm.ops.cli.AdminCli;
import io.craton.hsm.ops.cli.apply.ApplyCommand;
import io.craton.hsm.ops.config.Hosts;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.node.NodeMode;
import io.craton.hsm.ops.node.NodeProcess;
import io.craton.hsm.ops.node.NodeStartException;
import io.craton.hsm.ops.node.SealedStart;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.route.ServingServices;
import io.craton.hsm.ops.setup.cluster.Node;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** One run of development mode: it starts the node, prepares it, tells the user about it, and cleans up. */
final class DevServer {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(10);

    private final DevOptions options;
    private final PrintWriter out;
    private final PrintWriter err;
    private final CompletableFuture<Boolean> prepared = new CompletableFuture<>();
    private final CompletableFuture<ServingServices> ready = new CompletableFuture<>();
    private final CompletableFuture<Boolean> nodeEnded = new CompletableFuture<>();

    private boolean hasExplainedSealed;

    /** @param out gets only the settings for clients, so that a shell can read them */
    DevServer(DevOptions options, PrintWriter out, PrintWriter err) {
        this.options = options;
        this.out = out;
        this.err = err;
    }

    /**
     * Serves until {@code stop} completes or the node fails. A start is always finished first, because a node that is
     * still starting would create files again while they are deleted.
     */
    void run(CompletableFuture<?> stop) throws Exception {
        Set<String> appliedTokens = options.apply == null ? Set.of() : ApplyCommand.tokensIn(options.apply);
        requireFreePorts();
        requireOwnEnvFile();
        try (DevDirectory directory =
                options.data == null ? DevDirectory.temporary() : DevDirectory.kept(options.data)) {
            deleteEnvFile();
            DevFiles files = new DevFiles(directory.path(), options);
            NodeConfiguration configuration = files.create();
            SealedStart assembly = new SealedStart(NodeMode.development(options.plainHttp, prepared));
            NodeProcess node = new NodeProcess(configuration, assembly);
            Thread.ofPlatform().name("craton-node").start(() -> runNode(node));
            try {
                Credential kmipCertificate = files.writeKmipClient(configuration);
                DevToken token = new DevToken(await(assembly, node, files, stop), options);
                String label = token.create();
                token.allowAwsPolicies();
                token.admitApplications(directory.group(), kmipCertificate);
                if (options.apply != null) {
                    apply(options.apply, configuration, files, files.writePins(appliedTokens));
                }
                prepared.complete(true);
                ServingServices services = await(assembly, node, files, stop);
                announce(ClientVariables.of(configuration, files, label), directory);
                ready.complete(services);
                // The start leaves more garbage than hours of tests, and the heap would keep that size.
                System.gc();
                CompletableFuture.anyOf(stop, nodeEnded).join();
            } finally {
                if (!node.stop()) {
                    err.println("craton-hsm dev: the node did not stop in time");
                }
                deleteEnvFile();
            }
        }
    }

    /** Completes with the services of the node when it is ready for clients. For tests. */
    CompletableFuture<ServingServices> ready() {
        return ready;
    }

    private void runNode(NodeProcess node) {
        try {
            node.run();
            nodeEnded.complete(true);
        } catch (NodeStartException | RuntimeException e) {
            nodeEnded.completeExceptionally(e);
        }
    }

    /** A node would wait until its ports are free. */
    private void requireFreePorts() {
        // Port 0 shows whether the machine has the address.
        for (int port : options.ports().isEmpty() ? List.of(0) : options.ports().values()) {
            try (ServerSocket probe = new ServerSocket()) {
                probe.setReuseAddress(true);
                probe.bind(new InetSocketAddress(Hosts.SYSTEM.listenAddress(options.host), port));
            } catch (IOException e) {
                throw new SetupException(
                        "cannot listen on " + options.host + ":" + port + ": " + e.getMessage()
                                + "; choose other ports with --port, or free ones with --port 0",
                        e);
            }
        }
    }

    private ServingServices await(SealedStart assembly, NodeProcess node, DevFiles files, CompletableFuture<?> stop) {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (true) {
            Optional<ServingServices> services = assembly.services();
            if (services.isPresent()) {
                return services.get();
            }
            boolean isSealed = assembly.sealed().isPresent();
            if (nodeEnded.getNow(false) || (isSealed ? stop.isDone() : System.nanoTime() - deadline > 0)) {
                throw new SetupException(
                        "the node did not start: " + node.report().reason());
            }
            if (isSealed) {
                explainSealed(node, files);
                deadline = System.nanoTime() + START_TIMEOUT.toNanos();
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    /** Somebody has protected the cluster key in an earlier run. */
    private void explainSealed(NodeProcess node, DevFiles files) {
        if (!hasExplainedSealed) {
            hasExplainedSealed = true;
            err.println("The node is sealed. Run: craton-admin unseal --endpoint "
                    + node.report().adminUrl()
                    + " --ca " + files.directory().resolve("ca/ca.pem") + " --certificate " + files.operator(".pem")
                    + " --private-key " + files.operator(".key"));
            err.flush();
        }
    }

    /** Runs {@code craton-admin apply} in this process. */
    private void apply(Path file, NodeConfiguration node, DevFiles files, Path pins) throws CliException {
        NodeConfiguration.Admin admin = node.admin().orElseThrow();
        List<String> arguments = List.of(
                "apply",
                "--yes",
                "--config=" + files.directory().resolve("admin.conf"),
                "--endpoint=" + node.httpsUrl(admin.host(), admin.port()),
                "--ca=" + node.tls().ca(),
                "--certificate=" + files.operator(".pem"),
                "--private-key=" + files.operator(".key"),
                "--pin-directory=" + pins,
                file.toAbsolutePath().toString());
        int exitCode =
                AdminCli.commandLine(arguments).setOut(err).setErr(err).execute(arguments.toArray(String[]::new));
        if (exitCode != ExitCode.OK) {
            throw new CliException(ExitCode.FAILED, file + " could not be applied");
        }
    }

    private void announce(String variables, DevDirectory directory) {
        out.print(variables);
        out.flush();
        if (options.envFile != null) {
            SafeFiles.write(options.envFile, variables, FileAccess.PRIVATE);
        }
        err.println();
        if (!Node.isLocal(options.host) || Hosts.isWildcard(options.host)) {
            err.println("Warning: everyone who can reach " + options.host + " can use the keys.");
        }
        err.println("Craton HSM is ready, for tests only. "
                + (directory.isTemporary()
                        ? "Ctrl-C ends it, and deletes all keys."
                        : "Its keys are kept in " + directory.path() + "."));
        err.flush();
    }

    /** Scripts wait for the file, so one of an earlier run must go. */
    private void deleteEnvFile() {
        requireOwnEnvFile();
        if (options.envFile != null) {
            SafeFiles.delete(options.envFile);
        }
    }

    private void requireOwnEnvFile() {
        Path file = options.envFile;
        if (file == null || Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        String text = Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) ? SafeFiles.readText(file) : "?";
        if (!text.isEmpty() && !text.startsWith(ClientVariables.HEADING)) {
            throw new SetupException(
                    file + " exists, and was not written by \"craton-hsm dev\"; choose another --env-file");
        }
    }
}
