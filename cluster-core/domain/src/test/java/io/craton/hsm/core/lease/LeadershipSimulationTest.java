package io.craton.hsm.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.lease.ElectionModel.Mistake;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks leadership checks against elections, lost disks and membership changes. {@code ClusterSimulationTest} covers
 * what is built on them, with fixed members and reliable disks.
 */
final class LeadershipSimulationTest {
    private static final int STEPS = 3_000;

    @Test
    void confirmsOnlyTheLatestLeaderAndOnlyCommittedMembers() {
        long confirmed = 0;
        long recoveries = 0;
        long changes = 0;
        for (long seed = 1; seed <= 300; seed++) {
            ElectionModel model = new ElectionModel(seed, Set.of());
            assertThat(model.run(STEPS)).as("seed %d", seed).isEmpty();
            confirmed += model.confirmed();
            recoveries += model.recoveries();
            changes += model.changes();
        }
        System.out.println(confirmed + " confirmed, " + recoveries + " recoveries, " + changes + " changes of members");
        assertThat(confirmed).isGreaterThan(3_000);
        assertThat(recoveries).isGreaterThan(100);
        assertThat(changes).isGreaterThan(300);
    }

    @ParameterizedTest
    @EnumSource
    void noticesTheMistake(Mistake mistake) {
        assertThat(LongStream.rangeClosed(1, 2_000)
                        .filter(seed -> new ElectionModel(seed, Set.of(mistake))
                                .run(STEPS)
                                .isPresent())
                        .findFirst())
                .isPresent();
    }
}
