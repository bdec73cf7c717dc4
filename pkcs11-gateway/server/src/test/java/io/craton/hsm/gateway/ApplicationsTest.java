package io.craton.hsm.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.application.ClientIdentity;
import io.craton.hsm.auth.application.LocalUser;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.id.ApplicationId;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ApplicationsTest {
    private static final Peer OWNER = new Peer.Named("app-1000", "user 1000");
    private static final ClientIdentity CLIENT = new ClientIdentity.Local(new LocalUser(1000, "alice", "users"));
    private static final long GRACE = 500_000_000L;
    private static final ApplicationId ONE = new ApplicationId(Octets.ofHex("01".repeat(16)));
    private static final ApplicationId TWO = new ApplicationId(Octets.ofHex("02".repeat(16)));

    private final Applications applications = new Applications(Duration.ofNanos(GRACE));

    @Test
    void anApplicationIsGoneOnceItsLastConnectionIsAGraceAgo() {
        applications.connected(ONE, OWNER, CLIENT, () -> false);
        applications.connected(ONE, OWNER, CLIENT, () -> false);
        applications.disconnected(ONE, 0);
        assertThat(applications.takeGone(10 * GRACE)).isEmpty();

        applications.disconnected(ONE, 10 * GRACE);
        assertThat(applications.takeGone(11 * GRACE - 1)).isEmpty();
        assertThat(applications.takeGone(11 * GRACE)).containsExactly(ONE);
        assertThat(applications.takeGone(20 * GRACE)).isEmpty();
        assertThat(applications.count()).isZero();
    }

    @Test
    void anApplicationThatReconnectsWithinTheGraceStays() {
        applications.connected(ONE, OWNER, CLIENT, () -> false);
        applications.disconnected(ONE, 0);
        applications.connected(ONE, OWNER, CLIENT, () -> false);

        assertThat(applications.takeGone(10 * GRACE)).isEmpty();
        assertThat(applications.count()).isOne();
    }

    @Test
    void anApplicationThatFinalisedIsNotReportedAgain() {
        applications.connected(ONE, OWNER, CLIENT, () -> false);
        applications.saidGoodbye(ONE);
        applications.disconnected(ONE, 0);

        assertThat(applications.takeGone(10 * GRACE)).isEmpty();
        assertThat(applications.count()).isZero();
    }

    /** Until then, running calls may bring the application back. */
    @Test
    void reportsWhenTheLastConnectionOfAFinalisedApplicationCloses() {
        applications.connected(ONE, OWNER, CLIENT, () -> false);
        applications.connected(ONE, OWNER, CLIENT, () -> false);
        applications.saidGoodbye(ONE);
        assertThat(applications.disconnected(ONE, 0)).isFalse();
        assertThat(applications.disconnected(ONE, 0)).isTrue();

        applications.connected(TWO, OWNER, CLIENT, () -> false);
        assertThat(applications.disconnected(TWO, 0)).isFalse();
    }

    @Test
    void anApplicationThatMayRunIsGoneAfterTheLongGrace() {
        long longer = Applications.LONG_GRACE.toNanos();
        applications.connected(ONE, OWNER, CLIENT, () -> true);
        applications.disconnected(ONE, 0);

        assertThat(applications.takeGone(longer - 1)).isEmpty();
        assertThat(applications.takeGone(longer)).containsExactly(ONE);
    }

    @Test
    void aRunningApplicationGetsALongerGracePeriod() {
        AtomicBoolean runs = new AtomicBoolean(true);
        applications.connected(ONE, OWNER, CLIENT, runs::get);
        applications.disconnected(ONE, 0);
        assertThat(applications.takeGone(10 * GRACE)).isEmpty();

        runs.set(false);
        assertThat(applications.takeGone(11 * GRACE)).containsExactly(ONE);
    }

    @Test
    void aProcessRunsUntilItEnds() throws Exception {
        Process process = new ProcessBuilder("cat").start();
        assertThat(LocalProcess.isRunning(process.pid())).isTrue();

        process.destroyForcibly().waitFor();
        assertThat(LocalProcess.isRunning(process.pid())).isFalse();
        assertThat(LocalProcess.isRunning(0)).isFalse();
    }

    @Test
    void dropsTheLongestDisconnectedApplicationsOverTheOwnerLimit() {
        for (int i = 0; i <= Applications.MAX_AWAITED; i++) {
            ApplicationId each = new ApplicationId(Octets.ofHex("%032x".formatted(i)));
            applications.connected(each, OWNER, CLIENT, () -> true);
            applications.disconnected(each, i);
        }
        applications.connected(TWO, new Peer.Named("app-1001", "user 1001"), CLIENT, () -> true);
        applications.disconnected(TWO, 0);

        assertThat(applications.takeGone(2 * GRACE)).containsExactly(new ApplicationId(Octets.ofHex("0".repeat(32))));
        assertThat(applications.takeGone(2 * GRACE)).isEmpty();
        assertThat(applications.count()).isEqualTo(Applications.MAX_AWAITED + 1);
    }

    @Test
    void applicationsAreCountedApart() {
        applications.connected(ONE, OWNER, CLIENT, () -> false);
        applications.connected(TWO, OWNER, CLIENT, () -> false);
        applications.disconnected(ONE, 0);

        assertThat(applications.takeGone(GRACE)).containsExactly(ONE);
        assertThat(applications.count()).isOne();
    }

    @Test
    void aPresenceLastsAsLongAsSomeConnectionIsOpen() {
        long first = applications.connected(ONE, OWNER, CLIENT, () -> true);
        assertThat(applications.connected(ONE, OWNER, CLIENT, () -> true))
                .isPositive()
                .isEqualTo(first);
        applications.disconnected(ONE, 0);
        applications.disconnected(ONE, 0);
        assertThat(applications.connected(ONE, OWNER, CLIENT, () -> true)).isNotEqualTo(first);

        Applications restarted = new Applications(Duration.ZERO);
        assertThat(restarted.connected(ONE, OWNER, CLIENT, () -> true)).isNotEqualTo(first);
    }
}
