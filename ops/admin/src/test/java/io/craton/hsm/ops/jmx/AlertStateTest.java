package io.craton.hsm.ops.jmx;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AlertStateTest {
    private static final AlertState SOUND =
            new AlertState(true, Map.of("g1", "n1"), Set.of("n1", "n2", "n3"), Set.of(), Set.of());

    private static AlertState situation(boolean quorum, Map<String, String> leaders, String... reachable) {
        return new AlertState(quorum, leaders, Set.of(reachable), Set.of(), Set.of());
    }

    @Test
    void reportsNothingWhileNothingChanges() {
        assertThat(SOUND.after(SOUND).since(SOUND)).isEmpty();
    }

    @Test
    void reportsANewLeaderEvenWithoutALeaderlessPeriod() {
        AlertState leaderless = situation(true, Map.of(), "n2", "n3").after(SOUND);
        AlertState led = situation(true, Map.of("g1", "n2"), "n2", "n3").after(leaderless);

        assertThat(leaderless.since(SOUND)).extracting(Alert::type).containsExactly("craton.peer.unreachable");
        assertThat(led.since(leaderless))
                .containsExactly(new Alert(Alert.Kind.LEADER_CHANGED, "g1", "n2 now leads g1, replacing n1"));
    }

    @Test
    void doesNotAlertWhenTheSameLeaderReturns() {
        AlertState leaderless = situation(true, Map.of(), "n1", "n2", "n3").after(SOUND);

        assertThat(SOUND.after(leaderless).since(leaderless)).isEmpty();
    }

    @Test
    void aLostQuorumAndItsReturnAreReported() {
        AlertState lost = situation(false, Map.of("g1", "n1"), "n1").after(SOUND);

        assertThat(lost.since(SOUND)).extracting(Alert::type).contains("craton.quorum.lost");
        assertThat(SOUND.after(lost).since(lost))
                .extracting(Alert::type)
                .containsExactly("craton.quorum.regained", "craton.peer.reachable", "craton.peer.reachable");
    }

    @Test
    void aLockedPinIsReportedOnce() {
        AlertState locked = new AlertState(true, SOUND.leaders(), SOUND.reachable(), Set.of("0"), Set.of());

        assertThat(locked.since(SOUND)).extracting(Alert::subject).containsExactly("0");
        assertThat(locked.after(locked).since(locked)).isEmpty();
    }

    @Test
    void anExpiringCertificateIsReportedOnceAlsoWhenItsNodeWasAway() {
        AlertState expiring = new AlertState(true, SOUND.leaders(), SOUND.reachable(), Set.of(), Set.of("n3 node"));
        AlertState away = situation(true, SOUND.leaders(), "n1", "n2").after(expiring);

        assertThat(expiring.since(SOUND)).extracting(Alert::type).containsExactly("craton.certificate.expiring");
        assertThat(expiring.after(away).since(away)).extracting(Alert::type).containsExactly("craton.peer.reachable");
    }
}
