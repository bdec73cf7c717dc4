package io.craton.hsm.ops.cluster.upgrade;

import io.craton.hsm.crypto.seal.PinWrap;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A cluster whose files release 1.0.0 has created. {@link #nodes} runs this build on the same files. */
final class OldCluster implements AutoCloseable {
    static final List<String> NODES = List.of("n1", "n2", "n3");

    /** Longer than {@code bin/craton} waits for nodes. */
    private static final Duration COMMAND_DEADLINE = Duration.ofMinutes(5);

    private final OldRelease release;
    private final TestCluster nodes;

    /** Starts nothing. The path is short because of the length limit of Unix sockets. */
    OldCluster() throws IOException, InterruptedException {
        this.release = OldRelease.get();
        this.nodes = TestCluster.in(Files.createTempDirectory(Path.of("/tmp"), "craton-it"));
    }

    /** Creates and starts the cluster with its demo token. */
    void start() throws IOException {
        craton("home", "--module", release.module().toString(), "prepare", String.valueOf(NODES.size()));
        for (String node : NODES) {
            configure(node, "backup.token-backups = true");
            configure(node, "crypto.pin-iterations = " + PinWrap.MIN_ITERATIONS);
        }
        craton("up");
        craton(
                "operator-certificate",
                "--roles=cluster-admin,security-officer,crypto-officer,approver",
                "second-officer");
    }

    /** Runs the {@code bin/craton} of 1.0.0, and requires success. */
    String craton(String... arguments) {
        return nodes.run(
                Map.of("CRATON_HOME", nodes.home().toString(), "CRATON_NO_BUILD", "1"),
                COMMAND_DEADLINE,
                Stream.concat(Stream.of(release.tree().resolve("bin/craton").toString()), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    /** Runs a program of the local user, whose client library reaches only this node. */
    String client(String node, Duration deadline, List<String> command) throws IOException {
        Path configuration = Files.writeString(
                file("only-" + node + ".conf"),
                "socket = " + nodes.socket(node) + "\nattempt_timeout_ms = 60000\ncall_timeout_ms = 120000\n");
        return nodes.run(
                Map.of(
                        "CRATON_HSM_CONFIG",
                        configuration.toString(),
                        "PIN",
                        Files.readString(nodes.pinFile()).strip()),
                deadline,
                command.toArray(String[]::new));
    }

    void configure(String node, String setting) throws IOException {
        Files.writeString(configuration(node), setting + "\n", StandardOpenOption.APPEND);
    }

    OldRelease release() {
        return release;
    }

    TestCluster nodes() {
        return nodes;
    }

    Path configuration(String node) {
        return file(node).resolve("node.conf");
    }

    Path data(String node) {
        return file(node).resolve("data");
    }

    Path file(String name) {
        return nodes.home().resolve(name);
    }

    /** The options of craton-admin, after a space, for the keys of the demo token. */
    String inToken() {
        return " --token " + nodes.token() + " --pin-file " + nodes.pinFile();
    }

    @Override
    public void close() {
        nodes.close();
    }
}
