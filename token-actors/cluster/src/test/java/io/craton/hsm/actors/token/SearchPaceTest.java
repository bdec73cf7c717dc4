package io.craton.hsm.actors.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.id.OwnerId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SearchPaceTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;

    private final SearchPace pace = new SearchPace();

    private static OwnerId owner(int number) {
        return OwnerId.of(new byte[] {(byte) number});
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void leavesHalfTheTimeToOtherRequests(int applications) {
        List<OwnerId> greedy =
                IntStream.range(0, applications).mapToObj(SearchPaceTest::owner).toList();
        long now = 0;
        long searching = 0;
        while (now < 60 * SECOND) {
            for (OwnerId owner : greedy) {
                if (pace.admits(owner, now)) {
                    pace.searched(owner, now, now + 10 * MILLI);
                    now += 10 * MILLI;
                    searching += 10 * MILLI;
                }
            }
            now += MILLI;
            assertThat(pace.admits(owner(applications), now)).isTrue();
        }

        assertThat(searching).isBetween(29 * SECOND, 31 * SECOND);
    }

    @Test
    void admitsTheNextSearchSoonAfterAVerySlowOne() {
        pace.searched(owner(1), 0, 10 * SECOND);

        assertThat(pace.admits(owner(1), 10 * SECOND)).isFalse();
        assertThat(pace.admits(owner(1), 10 * SECOND + 2 * SearchPace.BURST_NANOS))
                .isTrue();
    }
}
