package io.craton.hsm.raft.workaround;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DroppedFollowersTest {
    private final DroppedFollowers dropped = new DroppedFollowers();

    @Test
    void triggersAfterSeveralChecksAndResets() {
        for (int round = 0; round < 2; round++) {
            for (int look = 1; look < DroppedFollowers.CHECKS; look++) {
                assertThat(dropped.check(true)).isFalse();
            }
            assertThat(dropped.check(true)).isTrue();
        }
    }

    @Test
    void forgetsProblemsThatWereFixed() {
        for (int look = 1; look < DroppedFollowers.CHECKS; look++) {
            assertThat(dropped.check(true)).isFalse();
        }
        assertThat(dropped.check(false)).isFalse();
        assertThat(dropped.check(true)).isFalse();
    }

    @Test
    void reportsNothingIfNobodyIsMissing() {
        for (int look = 0; look < 3 * DroppedFollowers.CHECKS; look++) {
            assertThat(dropped.check(false)).isFalse();
        }
    }
}
