package io.craton.hsm.ops.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.chaos.Observation.Act;
import io.craton.hsm.ops.chaos.Observation.Result;
import io.craton.hsm.ops.chaos.Step.Client;
import io.craton.hsm.ops.chaos.Step.Task;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The availability check on synthetic histories. Times are in milliseconds since the start of the outage. */
class AvailabilityCheckTest {
    private static final Outage N1_IS_SICK = outage(20_000, 5_000, 2, 3);

    @Test
    void acceptsARecoveryAtTheLimitAndReportsItsTime() {
        AvailabilityCheck found = check(N1_IS_SICK, step(2, 100, 5_000));

        assertThat(found.misses()).isEmpty();
        assertThat(found.recovery()).hasMillis(5_000);
    }

    @Test
    void rejectsARecoveryJustAfterTheLimit() {
        assertThat(check(N1_IS_SICK, step(2, 100, 5_001)).misses())
                .containsExactly("n2 VAULT CREATE_KEY waited from 0.1 s to 5.0 s");
    }

    @Test
    void allowsForTheRoundTripsBetweenDistantSites() {
        Outage distant = new Outage(0, nanos(20_000), List.of(2, 3), Duration.ofSeconds(5), Duration.ofMillis(100));

        assertThat(check(distant, step(2, 100, 5_500), step(2, 9_000, 12_500)).misses())
                .isEmpty();
        assertThat(check(distant, step(2, 4_900, 6_400)).misses()).isEmpty();
        assertThat(check(distant, step(2, 100, 5_501)).misses()).hasSize(1);
        assertThat(check(distant, step(2, 9_000, 12_501)).misses()).hasSize(1);
    }

    @Test
    void doesNotBlameACutForTheWaitThatTheNextOneCauses() {
        Outage cut = outage(2_060, 2_000, 2, 3);

        assertThat(check(cut, step(2, 1_400, 3_300)).misses()).isEmpty();
        assertThat(check(cut, step(2, 1_980, 4_000)).misses()).hasSize(1);
        assertThat(check(cut, step(2, 1_000, 2_100)).misses()).hasSize(1);
    }

    @Test
    void countsFromTheFaultIfANodeFirstServesFromItsCache() {
        assertThat(check(N1_IS_SICK, step(2, 100, 110), step(2, 2_000, 6_000)).misses())
                .hasSize(1);
    }

    @Test
    void rejectsANodeThatRecoversAndStallsAgain() {
        assertThat(check(N1_IS_SICK, step(2, 0, 2_000), step(2, 9_000, 12_000)).misses())
                .isEmpty();
        assertThat(check(N1_IS_SICK, step(2, 0, 2_000), step(2, 9_000, 12_001)).misses())
                .hasSize(1);
    }

    @Test
    void rejectsAWaitThatOnlyTheEndOfTheFaultEnds() {
        assertThat(check(N1_IS_SICK, step(2, 19_000, 23_000)).misses()).hasSize(1);
    }

    @Test
    void doesNotLetOneClientMakeUpForAnother() {
        Step revocation = new Step(2, Client.OPERATOR, Task.REVOKE_CREDENTIAL, 0, nanos(7_000));

        assertThat(check(N1_IS_SICK, step(2, 100, 200), revocation).misses())
                .singleElement()
                .asString()
                .startsWith("n2 OPERATOR");
    }

    @Test
    void ignoresTheSickNodeButNotAClientThatCouldHaveLeftIt() {
        Step moving = new Step(1, Client.MOVING_PKCS11, Task.USE, 0, nanos(7_000));

        assertThat(check(N1_IS_SICK, step(1, 0, 20_000)).misses()).isEmpty();
        assertThat(check(N1_IS_SICK, moving).misses()).hasSize(1);
    }

    @Test
    void ignoresWaitsBeforeAndAfterTheOutage() {
        AvailabilityCheck found = check(N1_IS_SICK, step(2, -9_000, 300), step(3, -9_000, -1), step(3, 20_000, 29_000));

        assertThat(found.misses()).isEmpty();
        assertThat(found.recovery()).hasMillis(300);
    }

    @Test
    void doesNotCountAQuickStepAcrossTheLimitAsAnOutage() {
        assertThat(check(N1_IS_SICK, step(2, 4_900, 5_100)).misses()).isEmpty();
    }

    @Test
    void doesNotCountThePauseOfAProbeAsAWait() {
        Step unfinished = new Step(2, Client.VAULT, Task.UNFINISHED, nanos(10_000), nanos(17_000));

        assertThat(check(N1_IS_SICK, unfinished.withoutPause(Duration.ofSeconds(4)))
                        .misses())
                .isEmpty();
        assertThat(check(N1_IS_SICK, unfinished.withoutPause(Duration.ofSeconds(3)))
                        .misses())
                .hasSize(1);
    }

    @Test
    void aShortFlapDoesNotHideALongWait() {
        assertThat(check(outage(700, 2_000, 2, 3), step(2, 300, 2_301)).misses())
                .hasSize(1);
    }

    @Test
    void rejectsAHealthyNodeWithoutProbes() {
        assertThat(AvailabilityCheck.during(N1_IS_SICK, List.of(step(2, 0, 10))).misses())
                .containsExactly("n3 was not probed");
    }

    @Test
    void onlyMeasuresWithoutAMajority() {
        AvailabilityCheck found = check(outage(60_000, 5_000), step(1, 1_000, 41_000));

        assertThat(found.misses()).isEmpty();
        assertThat(found.recovery()).hasSeconds(40);
    }

    @Test
    void aStepOfAPkcs11ProbeIncludesItsFailedAttempts() {
        List<Observation> calls = List.of(
                call(0, 10, Act.CREATE, Result.UNKNOWN),
                call(20, 30, Act.CREATE, Result.OK),
                call(20, 31, Act.NUMBER, Result.OK),
                call(40, 50, Act.SIGN, Result.OK),
                call(60, 70, Act.SIGN, Result.OK),
                call(80, 90, Act.DESTROY, Result.UNKNOWN));

        assertThat(Pkcs11Probe.steps(2, Client.PKCS11, calls, 500))
                .containsExactly(
                        new Step(2, Client.PKCS11, Task.CREATE_KEY, 0, 30),
                        new Step(2, Client.PKCS11, Task.FIRST_USE, 40, 50),
                        new Step(2, Client.PKCS11, Task.USE, 60, 70),
                        new Step(2, Client.PKCS11, Task.UNFINISHED, 70, 500));
    }

    /** Adds a quick step at each healthy node. */
    private static AvailabilityCheck check(Outage outage, Step... steps) {
        Stream<Step> quick = outage.healthy().stream().map(node -> step(node, 0, 1));
        return AvailabilityCheck.during(
                outage, Stream.concat(quick, Stream.of(steps)).toList());
    }

    private static Outage outage(long end, long limit, Integer... healthy) {
        return new Outage(0, nanos(end), List.of(healthy), Duration.ofMillis(limit), Duration.ZERO);
    }

    private static Step step(int node, long start, long end) {
        return new Step(node, Client.VAULT, Task.CREATE_KEY, nanos(start), nanos(end));
    }

    private static Observation call(long start, long end, Act act, Result result) {
        return new Observation(start, end, act, "key", 0, result);
    }

    private static long nanos(long millis) {
        return Duration.ofMillis(millis).toNanos();
    }
}
