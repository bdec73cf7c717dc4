package io.craton.hsm.core.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.fail;

import io.craton.hsm.core.simulation.World.Workload;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs clusters with injected faults, and shows that the checks detect each {@link Deviation}. With {@code
 * -Dcraton.long=true} it runs five times as many.
 */
final class ClusterSimulationTest {
    private static final long DURATION = 40 * World.SECOND;
    private static final long SEEDS =
            Long.getLong("craton.simulation.seeds", Boolean.getBoolean("craton.long") ? 500 : 100);
    private static final long FIRST_SEED = Long.getLong("craton.simulation.first", 1);

    @Test
    void keepsAllInvariantsUnderFaults() {
        Tally total = new Tally();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            total.add(run(seed, Workload.KEYS));
        }
        System.out.println("seeds " + FIRST_SEED + ".." + (FIRST_SEED + SEEDS - 1) + ": " + total);
        assertThat(total.signatures).isGreaterThan(100 * SEEDS);
        assertThat(total.revocations).isGreaterThan(2 * SEEDS);
        assertThat(total.elections).isGreaterThan(2 * SEEDS);
        assertThat(total.fenced).isPositive();
        assertThat(total.wrongPins).isPositive();
        assertThat(total.encryptions).isGreaterThan(200 * SEEDS);
        assertThat(total.exhausted).isPositive();
        assertThat(total.turnedAway).isGreaterThan(SEEDS);
        assertThat(total.lostReplies).isGreaterThan(SEEDS);
        assertThat(total.batches).isGreaterThan(SEEDS);
        assertThat(total.readsDuringWrites).isGreaterThan(SEEDS);
    }

    @Test
    void answersEveryRequestOnceTheStormIsOver() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS / 4; seed++) {
            World world = new World(seed, Set.of());
            world.runUntil(DURATION);
            world.calmDown();
            world.runUntil(DURATION + 60 * World.SECOND);
            assertThat(world.pending()).as("seed %d", seed).isZero();
            world.requireQueuesToEmpty();
        }
    }

    @Test
    void keepsCachedSearchesLinearizableUnderFaults() {
        long seeds = SEEDS / 10;
        long cached = 0;
        long unconfirmed = 0;
        long held = 0;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + seeds; seed++) {
            World world = new World(seed, Set.of(), Workload.SEARCHES);
            assertThatCode(() -> {
                        world.runUntil(DURATION);
                        world.calmDown();
                        for (long end = DURATION; world.pending() > 0 && end < 3 * DURATION; end += World.SECOND) {
                            world.runUntil(end);
                        }
                    })
                    .as("seed %d", seed)
                    .doesNotThrowAnyException();
            assertThat(world.pending()).as("starved requests, seed %d", seed).isZero();
            cached += world.searches().cachedAnswers();
            unconfirmed += world.searches().unconfirmedAnswers();
            held += world.searches().heldChanges();
        }
        System.out.println(
                "searches from a cache " + cached + ", under a lease " + unconfirmed + ", held changes " + held);
        assertThat(cached).isGreaterThan(100 * seeds);
        assertThat(unconfirmed).isGreaterThan(20 * seeds);
        assertThat(held).isGreaterThan(5 * seeds);
    }

    @Test
    void keepsTheLifecycleOfKeysUnderFaults() {
        long seeds = SEEDS / 10;
        Tally total = new Tally();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + seeds; seed++) {
            total.add(run(seed, Workload.LIFECYCLE));
        }
        System.out.println("lifecycle: " + total);
        assertThat(total.elections).isGreaterThan(2 * seeds);
        assertThat(total.signatures).isGreaterThan(100 * seeds);
        assertThat(total.suspensions).isGreaterThan(5 * seeds);
        assertThat(total.rotations).isGreaterThan(2 * seeds);
        assertThat(total.lateRotations).isGreaterThan(seeds);
        assertThat(total.limitedUses).isGreaterThan(20 * seeds);
        assertThat(total.limitsReached).isPositive();
    }

    @Test
    void runsAlikeForTheSameSeed() {
        for (Workload workload : List.of(Workload.KEYS, Workload.LIFECYCLE)) {
            assertThat(run(5, workload).toString()).isEqualTo(run(5, workload).toString());
        }
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void noticesTheMistake(Deviation mistake) {
        for (long seed = mistake.likelySeed(); seed < mistake.likelySeed() + 2_000; seed++) {
            try {
                new World(seed, EnumSet.of(mistake), mistake.workload()).runUntil(DURATION);
            } catch (InvariantBroken e) {
                System.out.println(mistake + " noticed with seed " + seed + ": " + e.getMessage());
                return;
            }
        }
        fail("no seed shows " + mistake);
    }

    private static Stream<Deviation> mistakes() {
        return Stream.of(Workload.KEYS, Workload.SEARCHES, Workload.LIFECYCLE).flatMap(Deviation::of);
    }

    private static Tally run(long seed, Workload workload) {
        World world = new World(seed, Set.of(), workload);
        try {
            world.runUntil(DURATION);
        } catch (InvariantBroken e) {
            throw new AssertionError("seed " + seed + " at " + world.now() / World.MILLI + " ms: " + e.getMessage(), e);
        }
        return world.invariants().tally();
    }
}
