package io.craton.hsm.ops.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.gateway.wire.Cka;
import io.craton.hsm.gateway.wire.Request;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.GreedyClient;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reaches the limits that {@code docs/operate/memory.md} states, all at once, on a node that leads every group. */
@Tag("long")
@Tag("own-cluster")
@Timeout(1_200)
class FullMemoryIT {
    private static final Logger LOG = LoggerFactory.getLogger(FullMemoryIT.class);
    private static final Map<String, String> SMALL_HEAP =
            Map.of("CRATON_NODE_JAVA_OPTS", System.getenv().getOrDefault("CRATON_NODE_JAVA_OPTS", "") + " -Xmx512m");
    /** In each token; more than the cache has room for. */
    private static final int KEYS = 16_000;

    private static final int SESSIONS = 9_000;

    /** They are in different groups. */
    private static final List<Integer> SLOTS = List.of(0, 1, 2);

    private static final int PROCESSES = 32;

    @TempDir
    private Path directory;

    /** The work of one process, which returns how many things it has created. */
    private interface Work {
        int by(int process) throws IOException;
    }

    @Test
    void servesWithFullBudgetsAndLoadsAllTokensAgain() throws Exception {
        try (TestCluster cluster = TestCluster.up(1)) {
            createTokens(cluster);
            cluster.craton("down", "n1");
            cluster.start("n1", SMALL_HEAP);
            cluster.awaitService();
            Path socket = cluster.socket("n1");

            for (int slot : SLOTS) {
                int keys = inParallel(process -> fillToken(socket, slot, process));

                assertThat(keys).isGreaterThanOrEqualTo(KEYS);
            }
            fillSessions(socket);

            cluster.killAll();
            cluster.start("n1", SMALL_HEAP);
            cluster.awaitService();
            for (int slot : SLOTS) {
                assertReplacesAKey(socket, slot);
            }
        }
    }

    private void createTokens(TestCluster cluster) throws IOException {
        Path pin = Files.writeString(directory.resolve("pin"), "a long enough PIN");
        for (int slot : SLOTS.subList(1, SLOTS.size())) {
            AdminProgram.demo(cluster, directory)
                    .doneWhenAvailable("token create --slot " + slot + " --label full" + slot + " --so-pin-file " + pin
                            + " --pin-file " + cluster.pinFile());
        }
    }

    private static int inParallel(Work work) throws InterruptedException, ExecutionException {
        List<Callable<Integer>> tasks = IntStream.range(0, PROCESSES)
                .<Callable<Integer>>mapToObj(process -> () -> work.by(process))
                .toList();
        int sum = 0;
        try (ExecutorService threads = Executors.newFixedThreadPool(PROCESSES)) {
            for (Future<Integer> done : threads.invokeAll(tasks)) {
                sum += done.get();
            }
        }
        return sum;
    }

    private static String name(int process, int key) {
        return "key-%02d-%09d".formatted(process, key);
    }

    private static int fillToken(Path socket, int slot, int process) throws IOException {
        try (GreedyClient client = new GreedyClient(socket)) {
            long session = client.open(slot).orElseThrow();
            int keys = 0;
            while (keys < KEYS / PROCESSES
                    && client.generateKey(session, true, name(process, keys)).isPresent()) {
                keys++;
            }
            return keys;
        }
    }

    /** First with idle sessions and a full cache, and then with large objects. */
    private static void fillSessions(Path socket) throws Exception {
        List<GreedyClient> clients = new ArrayList<>();
        List<Long> first = new ArrayList<>();
        for (int process = 0; process < PROCESSES; process++) {
            clients.add(new GreedyClient(socket));
            first.add(clients.getLast().open(0).orElseThrow());
        }
        int sessions = inParallel(process -> {
            int opened = 1;
            while (clients.get(process).open(0).isPresent()) {
                opened++;
            }
            return opened;
        });
        LOG.info("the node has room for {} sessions", sessions);
        assertThat(sessions).isGreaterThanOrEqualTo(SESSIONS);
        assertThat(inParallel(process -> readKeys(clients.get(process), first.get(process), process)))
                .isGreaterThanOrEqualTo(KEYS);
        for (GreedyClient client : clients) {
            client.close();
        }
        try (GreedyClient client = new GreedyClient(socket)) {
            client.fillSessions(0);
        }
    }

    private static int readKeys(GreedyClient client, long session, int process) throws IOException {
        for (int key = 0; ; key++) {
            long[] found = client.find(session, name(process, key));
            if (found.length == 0) {
                return key;
            }
            assertThat(client.ask(new Request.GetAttributes(session, found[0], new long[] {Cka.ID})))
                    .isPresent();
        }
    }

    private static void assertReplacesAKey(Path socket, int slot) throws IOException {
        try (GreedyClient client = new GreedyClient(socket)) {
            long session = client.open(slot).orElseThrow();
            String name = name(0, 0);

            long[] found = client.find(session, name);
            assertThat(client.ask(new Request.DestroyObject(session, found[0]))).isPresent();

            assertThat(client.generateKey(session, true, name)).isPresent();
        }
    }
}
