package io.craton.hsm.raft.workaround;

import static io.craton.hsm.raft.workaround.PlainRatis.remove;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Three Ratis servers whose appends, votes and snapshots are delayed and reordered. {@code -Dcraton.long=true} tries
 * many new seeds, and {@code -Dcraton.seed=N} begins with that one.
 */
class ReorderedReplicationTest {
    private static final boolean IS_LONG = Boolean.getBoolean("craton.long");
    private static final long FIRST_SEED = Long.getLong("craton.seed", IS_LONG ? System.currentTimeMillis() : 1);
    private static final int SEEDS = IS_LONG ? 30 : 1;
    private static final int CYCLES = 2;

    /** Far more than it takes, so that this test does not fail by chance. */
    private static final int MAX_RIVALS = 200;

    static LongStream seeds() {
        return LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void neverChangesACommittedEntry(long seed, @TempDir Path directory) throws IOException {
        IO.println("seed " + seed);
        try (SeededGroup group = new SeededGroup(directory, seed)) {
            group.start(IncomingReplication::of);

            for (int cycle = 0; cycle < CYCLES; cycle++) {
                group.nextFaults().forEach(group::suffer);
            }
            group.awaitAgreement();

            IO.println("seed %d: %d writes, %d terms, %d snapshots installed"
                    .formatted(seed, group.acknowledgedWrites(), group.term(), group.installedSnapshots()));
            assertThat(group.changes()).as("seed %d", seed).isEmpty();
            assertThat(group.term()).as("terms of seed %d", seed).isGreaterThan(1);
        }
    }

    @Test
    void findsAChangedEntryIfVotesDoNotWaitForAppends(@TempDir Path directory) throws IOException {
        try (SeededGroup group = new SeededGroup(directory, FIRST_SEED)) {
            group.start(ReorderedReplicationTest::correctedExceptForVotes);

            int rivals = 0;
            for (; rivals < MAX_RIVALS && group.changes().isEmpty(); rivals++) {
                group.suffer(SeededGroup.Fault.RIVAL);
            }

            assertThat(group.changes())
                    .as(remove("for votes in IncomingReplication"))
                    .isNotEmpty();
            IO.println("seed %d, after %d faults: %s"
                    .formatted(FIRST_SEED, rivals, group.changes().getFirst()));
        }
    }

    private static RaftServer correctedExceptForVotes(RaftServer unmodified) {
        RaftServer corrected = IncomingReplication.of(unmodified);
        return (RaftServer) Proxy.newProxyInstance(
                RaftServer.class.getClassLoader(),
                new Class<?>[] {RaftServer.class},
                (_, method, arguments) -> SeededFaults.invoke(
                        method.getName().equals("requestVote") ? unmodified : corrected, method, arguments));
    }
}
