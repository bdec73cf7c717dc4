package io.craton.hsm.core.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.craton.hsm.core.simulation.World.Workload;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Applications lose their node and continue on another, in a cluster with injected faults. Also shows that the checks
 * detect each {@link Deviation}. With {@code -Dcraton.long=true} it runs five times as many.
 */
final class MoveSimulationTest {
    private static final long DURATION = 30 * World.SECOND;
    private static final long SEEDS =
            Long.getLong("craton.simulation.seeds", Boolean.getBoolean("craton.long") ? 500 : 100);
    private static final long FIRST_SEED = Long.getLong("craton.simulation.first", 1);

    @ParameterizedTest
    @EnumSource(names = {"MOVES", "RECEIPTS"})
    void losesNothingThatAnApplicationHasWhereverItGoes(Workload workload) {
        Tally total = new Tally();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            World world = new World(seed, Set.of(), workload);
            runUntil(world, seed, DURATION);
            total.add(world.invariants().tally());
        }
        System.out.println("seeds " + FIRST_SEED + ".." + (FIRST_SEED + SEEDS - 1) + ": " + total);
        assertThat(total.takeOvers).isGreaterThan(10 * SEEDS);
        assertThat(total.searches).isGreaterThan(30 * SEEDS);
        assertThat(total.departures).isGreaterThan(SEEDS);
        if (workload == Workload.RECEIPTS) {
            assertThat(total.receipts).isGreaterThan(10 * SEEDS);
            assertThat(total.restored).isGreaterThan(SEEDS);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MOVES", "RECEIPTS"})
    void answersEveryRequestAndKeepsNothingOfApplicationsThatAreGone(Workload workload) {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS / 4; seed++) {
            World world = new World(seed, Set.of(), workload);
            runUntil(world, seed, DURATION);
            partInPeace(world, seed);
        }
    }

    @Test
    void reusesClosedSessionsWithoutTheApplicationNoticing() {
        Tally total = new Tally();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            World world = new World(seed, Set.of(), Workload.REQUESTS);
            runUntil(world, seed, DURATION);
            total.add(world.invariants().tally());
        }
        System.out.println("seeds " + FIRST_SEED + ".." + (FIRST_SEED + SEEDS - 1) + ": " + total);
        assertThat(total.resumed).isGreaterThan(3 * SEEDS);
        assertThat(total.expired).isGreaterThan(SEEDS);
    }

    private static void partInPeace(World world, long seed) {
        boolean inTheMiddle = seed % 2 == 0;
        if (inTheMiddle) {
            world.roamers().forEach(RoamingClient::end);
        }
        world.calmDown();
        runUntil(world, seed, DURATION + 40 * World.SECOND);
        assertThat(world.pending()).as("seed %d", seed).isZero();
        world.roamers().forEach(RoamingClient::end);
        runUntil(world, seed, DURATION + 60 * World.SECOND);
        world.requireNothingLeft();
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void noticesTheMistake(Deviation mistake) {
        for (long seed = mistake.likelySeed(); seed < mistake.likelySeed() + 2_000; seed++) {
            World world = new World(seed, EnumSet.of(mistake), mistake.workload());
            try {
                world.runUntil(DURATION);
                if (mistake == Deviation.LEAVE_TAKEN_ONCE) {
                    partInPeace(world, seed);
                }
            } catch (InvariantBroken e) {
                System.out.println(mistake + " noticed with seed " + seed + ": " + e.getMessage());
                return;
            }
        }
        fail("no seed shows " + mistake);
    }

    private static Stream<Deviation> mistakes() {
        return Stream.of(Workload.MOVES, Workload.RECEIPTS, Workload.REQUESTS).flatMap(Deviation::of);
    }

    private static void runUntil(World world, long seed, long end) {
        try {
            world.runUntil(end);
        } catch (InvariantBroken e) {
            throw new AssertionError("seed " + seed + " at " + world.now() / World.MILLI + " ms: " + e.getMessage(), e);
        }
    }
}
