package io.craton.hsm.ops.cluster.pkcs11;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.FaultPhases;
import io.craton.hsm.ops.cluster.ProgramLoad.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FaultPhasesTest {
    private static final Duration DEADLINE = Duration.ofSeconds(40);

    /** Starts far from zero: the system clock may have any value, including one about to overflow. */
    private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE);

    private final FaultPhases phases = new FaultPhases(clock::get);

    /** A node is killed at 100 s, all nodes are stopped at 200 s and restarted at 300 s. */
    @BeforeEach
    void beginPhases() {
        phases.begin("all run");
        clock.addAndGet(TimeUnit.SECONDS.toNanos(100));
        phases.begin("n1 killed");
        clock.addAndGet(TimeUnit.SECONDS.toNanos(100));
        phases.beginWithoutMajority("all stopped");
        clock.addAndGet(TimeUnit.SECONDS.toNanos(100));
        phases.begin("all run again");
    }

    @Test
    void namesProgramAndPhaseOfAFailureWhileThereWasAMajority() {
        assertThat(problems(failure(50, 51), failure(90, 110), failure(150, 153), failure(301, 302)))
                .containsExactly(
                        "nginx, all run, after 1.0 s: no answer",
                        "nginx, all run, after 20.0 s: no answer",
                        "nginx, n1 killed, after 3.0 s: no answer",
                        "nginx, all run again, after 1.0 s: no answer");
    }

    @Test
    void allowsFailuresOfRequestsThatWereInProgressWithoutAMajority() {
        assertThat(problems(failure(199, 201), failure(250, 251), failure(299, 305), failure(190, 229)))
                .isEmpty();
    }

    @Test
    void reportsRequestsThatHangAlsoWithoutAMajority() {
        assertThat(problems(failure(210, 250), new Outcome("nginx", at(10), at(50), "")))
                .containsExactly("nginx, all stopped, after 40.0 s: no answer", "nginx, all run, after 40.0 s: ");
    }

    private List<String> problems(Outcome... outcomes) {
        return phases.problems(Stream.of(outcomes), DEADLINE);
    }

    private static Outcome failure(long began, long ended) {
        return new Outcome("nginx", at(began), at(ended), "no answer");
    }

    private static long at(long second) {
        return Long.MAX_VALUE + TimeUnit.SECONDS.toNanos(second);
    }
}
