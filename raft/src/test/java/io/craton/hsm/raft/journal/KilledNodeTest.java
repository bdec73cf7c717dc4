package io.craton.hsm.raft.journal;

import static io.craton.hsm.raft.replica.TestCluster.G1;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.raft.PersistenceIds;
import io.craton.hsm.raft.replica.ChildProcess;
import io.craton.hsm.raft.replica.RaftNode;
import io.craton.hsm.raft.replica.TestCluster;
import io.craton.hsm.raft.storage.JournalMachineTest;
import io.craton.hsm.raft.storage.JournalResult;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A process is killed while it writes. The next process in its directory must start and have every acknowledged write.
 * Runs once, or many times with {@code -Dcraton.long=true}.
 */
@Tag("full")
class KilledNodeTest {
    private static final int KILLS = Boolean.getBoolean("craton.long") ? 10 : 1;
    private static final long SEED = 20261121;
    private static final String ID = PersistenceIds.resident(G1, "diary");

    @TempDir
    private Path directory;

    /** The process to kill. It writes events one by one and prints each number once it is acknowledged. */
    static final class Writer {
        private Writer() {}

        public static void main(String[] arguments) {
            RaftNode node = EmbeddedNode.open(Path.of(arguments[0]), TestCluster.PATIENCE)
                    .node();
            node.replica(G1).barrier().orTimeout(30, TimeUnit.SECONDS).join();
            long sequenceNr = node.replica(G1).store().head(ID).last();
            UUID writer = UUID.randomUUID();
            while (true) {
                say(sequenceNr);
                sequenceNr++;
                String event = "e".repeat((int) (sequenceNr * 7919 % 5000));
                JournalResult outcome = node.replica(G1)
                        .writeAsLeader(JournalMachineTest.write(ID, writer, sequenceNr, event))
                        .orTimeout(30, TimeUnit.SECONDS)
                        .join()
                        .outcome();
                if (!outcome.equals(JournalResult.done(sequenceNr))) {
                    throw new IllegalStateException(outcome.toString());
                }
            }
        }

        private static void say(long sequenceNr) {
            System.out.println("at " + sequenceNr);
            System.out.flush();
        }
    }

    @Test
    @Timeout(180)
    void keepsWhatItAcknowledgedEveryTime() throws IOException, InterruptedException {
        Random random = new Random(SEED);
        long acknowledged = 0;
        for (int kill = 0; kill < KILLS; kill++) {
            long writes = 50 + random.nextInt(400);
            acknowledged = killedAfter(acknowledged, writes);
        }
        assertThat(acknowledged).isGreaterThanOrEqualTo(KILLS * 50L);
        try (EmbeddedNode last = EmbeddedNode.open(directory.resolve("data"), TestCluster.PATIENCE)) {
            assertThat(last.node().replica(G1).store().head(ID).last()).isGreaterThanOrEqualTo(acknowledged);
        }
    }

    /** Kills the writer after at least {@code writes} more events, and returns the last number that it printed. */
    private long killedAfter(long acknowledged, long writes) throws IOException, InterruptedException {
        Process process = ChildProcess.start(Writer.class, directory.resolve("data"));
        try (BufferedReader out = process.inputReader(StandardCharsets.US_ASCII)) {
            long first = next(out);
            assertThat(first).as("found by the process").isGreaterThanOrEqualTo(acknowledged);
            long last = first;
            while (last < first + writes) {
                last = next(out);
            }
            // Use the handle: destroying the Process would close the stream and lose the last output.
            process.toHandle().destroyForcibly();
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                last = line.startsWith("at ") ? Math.max(last, Long.parseLong(line.substring(3))) : last;
            }
            return last;
        } finally {
            assertThat(process.destroyForcibly().waitFor(30, TimeUnit.SECONDS)).isTrue();
        }
    }

    private static long next(BufferedReader out) throws IOException {
        String other = "";
        for (String line = out.readLine(); line != null; line = out.readLine()) {
            if (line.startsWith("at ")) {
                return Long.parseLong(line.substring(3));
            }
            other = line;
        }
        throw new AssertionError("the process ended by itself; it said last: " + other);
    }
}
