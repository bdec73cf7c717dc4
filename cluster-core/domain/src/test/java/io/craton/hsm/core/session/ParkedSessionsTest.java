package io.craton.hsm.core.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.token.TokenCommand.CloseParkedSession;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ParkedSessionsTest {
    private static final ApplicationId OURS = new ApplicationId(Octets.ofHex("01".repeat(ApplicationId.BYTES)));
    private static final ApplicationId THEIRS = new ApplicationId(Octets.ofHex("02".repeat(ApplicationId.BYTES)));
    private static final RequestId BY = new RequestId(OURS, 7);
    private static final SessionHandle FIRST = SessionHandle.of(new SlotId(0), 1);
    private static final SessionHandle SECOND = SessionHandle.of(new SlotId(0), 2);
    private static final SessionHandle THIRD = SessionHandle.of(new SlotId(0), 3);
    private static final List<SessionHandle> ALL = List.of(FIRST, SECOND, THIRD, SessionHandle.of(new SlotId(1), 1));
    private static final long LIFETIME = ParkedSessions.LIFETIME.toNanos();

    private final ParkedSessions parked = new ParkedSessions();

    @Test
    void resumesASessionOnceAndOnlyForItsApplication() {
        assertThat(parked.resume(FIRST, OURS)).isFalse();
        assertThat(parked.park(FIRST, BY, ALL, 0)).isTrue();
        assertThat(parked.park(FIRST, BY, ALL, 0)).isFalse();
        assertThat(parked.resume(FIRST, THEIRS)).isFalse();
        assertThat(parked.resume(FIRST, OURS)).isTrue();
        assertThat(parked.resume(FIRST, OURS)).isFalse();
        assertThat(parked.expire(LIFETIME)).isEmpty();
    }

    @Test
    void neverParksTheLastOpenSessionOnAToken() {
        assertThat(parked.park(FIRST, BY, ALL, 0)).isTrue();
        assertThat(parked.park(SECOND, BY, ALL, 0)).isTrue();
        assertThat(parked.park(THIRD, BY, ALL, 0)).isFalse();
    }

    @Test
    void expiresEachSessionAtTheEndOfItsOwnLifetime() {
        assertThat(parked.untilNextExpiry(0)).isEmpty();
        parked.park(FIRST, BY, ALL, 0);
        parked.park(SECOND, BY, ALL, 5);
        assertThat(parked.expire(LIFETIME - 1)).isEmpty();
        assertThat(parked.expire(LIFETIME)).containsExactly(new CloseParkedSession(FIRST, BY));
        assertThat(parked.resume(FIRST, OURS)).isFalse();
        assertThat(parked.untilNextExpiry(LIFETIME)).contains(Duration.ofNanos(5));
    }

    @Test
    void reusesASessionOnlyUntilManyObjectsWereCreatedInIt() {
        SessionState fresh = SessionState.fresh(FIRST);
        long limit = ParkedSessions.MAX_OBJECTS_CREATED;
        assertThat(ParkedSessions.isReusable(fresh.with(fresh.objects(), limit - 1)))
                .isTrue();
        assertThat(ParkedSessions.isReusable(fresh.with(fresh.objects(), limit)))
                .isFalse();
    }
}
