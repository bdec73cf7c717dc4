package io.craton.hsm.ops.chaos;

import io.craton.hsm.ops.chaos.Observation.Act;
import io.craton.hsm.ops.chaos.Observation.Result;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Checks that the observations of one label can be ordered consistently with real time and {@link ReplicatedState}.
 * Uses the search of Wing and Gong (Testing and Verifying Concurrent Objects, 1993) with the memoization of Lowe
 * (Testing for linearizability, 2017).
 */
final class Linearizability {
    /** A history with more states should be investigated rather than searched. */
    private static final int MAX_REACHED = 2_000_000;

    private record Reached(BitSet done, ReplicatedState state) {}

    private final List<Observation> seen;

    private Linearizability(List<Observation> seen) {
        this.seen = seen;
    }

    /** @param ofOneLabel in any order */
    static boolean holds(List<Observation> ofOneLabel) {
        return new Linearizability(ofOneLabel.stream()
                        .filter(told(ofOneLabel))
                        .sorted(Comparator.comparingLong(Observation::start))
                        .toList())
                .search();
    }

    /** Ignores unanswered reads, and unanswered writes whose value was never read. */
    private static Predicate<Observation> told(List<Observation> all) {
        Set<Long> read = all.stream()
                .filter(each -> each.act() == Act.GET && each.result() == Result.OK)
                .map(Observation::value)
                .collect(Collectors.toSet());
        return each -> each.result() != Result.UNKNOWN
                || each.act().changes() && (each.act() != Act.SET || read.contains(each.value()));
    }

    private boolean search() {
        if (seen.isEmpty()) {
            return true;
        }
        Set<Reached> known = new HashSet<>();
        Deque<Reached> open = new ArrayDeque<>();
        open.push(new Reached(new BitSet(), seen.getFirst().act().start()));
        while (!open.isEmpty()) {
            Reached reached = open.pop();
            if (isWhole(reached.done())) {
                return true;
            }
            if (known.add(reached)) {
                steps(reached, open);
            }
            if (known.size() > MAX_REACHED) {
                throw new IllegalStateException("undecided: too many calls at once on "
                        + seen.getFirst().label());
            }
        }
        return false;
    }

    /** All answered calls are ordered; calls with an unknown result may never have happened. */
    private boolean isWhole(BitSet done) {
        for (int i = done.nextClearBit(0); i < seen.size(); i = done.nextClearBit(i + 1)) {
            if (seen.get(i).result() != Result.UNKNOWN) {
                return false;
            }
        }
        return true;
    }

    /**
     * Any call that began before the first pending call ended may come next. A matching call that changes nothing can
     * be taken at once, because every order that has it later is also valid with it here. Calls known to have completed
     * are tried first.
     */
    private void steps(Reached reached, Deque<Reached> open) {
        List<Integer> candidates = candidates(reached.done());
        for (int index : candidates) {
            if (reached.state().after(seen.get(index)).equals(Optional.of(reached.state()))) {
                step(reached, index, open);
                return;
            }
        }
        Set<Map.Entry<Act, Long>> unknown = new HashSet<>();
        for (int index : candidates) {
            Observation each = seen.get(index);
            // Try only one of several equivalent calls.
            if (each.result() == Result.UNKNOWN && unknown.add(Map.entry(each.act(), each.value()))) {
                step(reached, index, open);
            }
        }
        for (int index : candidates.reversed()) {
            if (seen.get(index).result() != Result.UNKNOWN) {
                step(reached, index, open);
            }
        }
    }

    private List<Integer> candidates(BitSet done) {
        List<Integer> candidates = new ArrayList<>();
        long firstOver = Long.MAX_VALUE;
        for (int i = done.nextClearBit(0);
                i < seen.size() && seen.get(i).start() <= firstOver;
                i = done.nextClearBit(i + 1)) {
            candidates.add(i);
            firstOver = Math.min(firstOver, seen.get(i).over());
        }
        long first = firstOver;
        candidates.removeIf(index -> seen.get(index).start() > first);
        return candidates;
    }

    private void step(Reached reached, int index, Deque<Reached> open) {
        reached.state().after(seen.get(index)).ifPresent(state -> {
            BitSet done = (BitSet) reached.done().clone();
            done.set(index);
            open.push(new Reached(done, state));
        });
    }
}
