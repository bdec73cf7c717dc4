package io.craton.hsm.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster on a machine so overloaded that its nodes are paused most of the time. The nodes share a process that is
 * stopped and continued by signals. Real load would slow down other tests.
 */
@Timeout(120)
@Tag("full")
class OverloadTest {
    /** Pauses for longer than any normal election timeout, then runs for a few heartbeats. */
    private static final String STARVE =
            "for i in $(seq 6); do kill -STOP $0; sleep 0.8; kill -CONT $0; sleep 0.3; done";

    private static final String PREFIX = "terms: ";

    @TempDir
    private Path directory;

    /** The process to starve: three nodes. It prints their terms for every line of input. */
    static final class Nodes {
        private Nodes() {}

        public static void main(String[] arguments) throws IOException {
            // The threads of a cluster that failed to start would keep the process, and so the test, waiting.
            Thread.currentThread().setUncaughtExceptionHandler((_, failure) -> {
                System.out.println(failure);
                System.exit(1);
            });
            try (TestCluster cluster = TestCluster.of(Path.of(arguments[0]), 3).startAll();
                    BufferedReader in =
                            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII))) {
                cluster.node("n1").groups().forEach(cluster::leader);
                while (in.readLine() != null) {
                    System.out.println(PREFIX + terms(cluster));
                    System.out.flush();
                }
            }
        }

        private static String terms(TestCluster cluster) {
            return cluster.nodes().stream()
                    .flatMap(node -> node.groups().stream().map(group -> node.status(group)))
                    .map(status -> status.group() + " " + status.role() + " " + status.term())
                    .collect(Collectors.joining(", "));
        }
    }

    @Test
    void keepsItsLeadersWhileItsNodesHardlyRun() throws IOException, InterruptedException {
        Process nodes = ChildProcess.start(Nodes.class, directory);
        try (BufferedReader out = nodes.inputReader(StandardCharsets.UTF_8);
                Writer in = nodes.outputWriter(StandardCharsets.US_ASCII)) {
            String before = terms(in, out);

            Process starving = new ProcessBuilder("sh", "-c", STARVE, String.valueOf(nodes.pid())).start();
            assertThat(starving.waitFor(60, TimeUnit.SECONDS)).isTrue();

            await().untilAsserted(() -> assertThat(terms(in, out)).isEqualTo(before));
        } finally {
            assertThat(nodes.destroyForcibly().waitFor(30, TimeUnit.SECONDS)).isTrue();
        }
    }

    private static String terms(Writer in, BufferedReader out) throws IOException {
        in.write('\n');
        in.flush();
        String other = "";
        for (String line = out.readLine(); line != null; line = out.readLine()) {
            if (line.startsWith(PREFIX)) {
                return line;
            }
            other = line;
        }
        throw new AssertionError("the process ended by itself; it said last: " + other);
    }
}
