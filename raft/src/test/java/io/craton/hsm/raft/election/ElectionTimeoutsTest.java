package io.craton.hsm.raft.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ElectionTimeoutsTest {
    private static final ElectionTimeouts BASE = new ElectionTimeouts(300, 600);

    @ParameterizedTest
    @CsvSource({
        "-50,    300,  600",
        "0,      300,  600",
        "75,     300,  600",
        "76,     304,  608",
        "200,    800, 1600",
        "375,   1500, 3000",
        "376,   1500, 3000",
        "60000, 1500, 3000"
    })
    void growWithTheDelayUpToALimit(long delayMillis, long minMillis, long maxMillis) {
        assertThat(BASE.forDelay(Duration.ofMillis(delayMillis))).isEqualTo(new ElectionTimeouts(minMillis, maxMillis));
    }

    @Test
    void leaveHeartbeatsAsOftenAsOthersExpectThem() {
        assertThat(BASE.heartbeatMillis()).isEqualTo(150);
    }

    @Test
    void endBeforeAReplicaThatLostItsDiskCountsAgain() {
        assertThat(Recoveries.settling()).isGreaterThanOrEqualTo(ElectionTimeouts.LONGEST.multipliedBy(2));
    }
}
