package io.craton.hsm.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DroppedFollowersTest {
    private final DroppedFollowers dropped = new DroppedFollowers();

    @Test
    void triggersAfterSeveralChecksAndResets() {
        for (int round = 0; round < 2; round++) {
            for (int look = 1; look < DroppedFollowers.CHECKS; look++) {
                assertThat(dropped.check(2, 3)).isFalse();
            }
            assertThat(dropped.check(2, 3)).isTrue();
        }
    }

    @Test
    void forgetsProblemsThatWereFixed() {
        for (int look = 1; look < DroppedFollowers.CHECKS; look++) {
            assertThat(dropped.check(2, 3)).isFalse();
        }
        assertThat(dropped.check(3, 3)).isFalse();
        assertThat(dropped.check(2, 3)).isFalse();
    }

    @Test
    void reportsNothingIfNobodyIsMissing() {
        for (int look = 0; look < 3 * DroppedFollowers.CHECKS; look++) {
            assertThat(dropped.check(2, 2)).isFalse();
            assertThat(dropped.check(3, 2)).as("one that is being added").isFalse();
            assertThat(dropped.check(0, 0)).as("another node leads").isFalse();
        }
    }
}
