package io.craton.hsm.ops.chaos;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides from the steps of the probes whether the healthy nodes served during an outage.
 *
 * @param recovery how long after the start of the outage the healthy nodes served again. Without a healthy majority, it
 *     is the longest wait at any node.
 * @param misses for each probe that waited too long, its worst step; empty if the healthy nodes were available
 */
record AvailabilityCheck(Duration recovery, List<String> misses) {
    /** A node that answers faster than this counts as serving. */
    static final Duration SLOW = Duration.ofSeconds(1);

    /** The longest wait after the recovery. A revocation may have to wait 1.6 s for the lease of a sick node. */
    static final Duration LATER_WAIT = Duration.ofSeconds(3);

    /**
     * Added to each limit. A change takes three: to the leader, to a majority, and to the holders of leases. A client
     * that has just moved to the node needs two more for its session.
     */
    private static final int ROUND_TRIPS = 5;

    /** @param time what the step counts as: the time since the start of the outage, or only its own duration */
    private record Wait(Step step, Duration time, Duration limit) {
        Duration excess() {
            return time.minus(limit);
        }
    }

    static AvailabilityCheck during(Outage outage, List<Step> steps) {
        List<Step> overlapping = steps.stream()
                .filter(step -> step.end() > outage.start() && step.start() < outage.end())
                .toList();
        if (outage.healthy().isEmpty()) {
            return new AvailabilityCheck(longest(overlapping.stream().map(step -> waited(outage, step))), List.of());
        }
        List<Wait> waits = overlapping.stream()
                .filter(step -> step.client() == Step.Client.MOVING_PKCS11
                        || outage.healthy().contains(step.node()))
                .map(step -> wait(outage, step))
                .toList();
        Map<String, String> misses = new TreeMap<>();
        waits.stream()
                .filter(wait -> wait.excess().isPositive())
                .sorted(Comparator.comparing(Wait::excess))
                .forEach(wait -> misses.put(name(wait.step()), describe(outage, wait)));
        outage.healthy().stream()
                .filter(node -> steps.stream().noneMatch(step -> step.node() == node && step.end() > outage.start()))
                .forEach(node -> misses.put("n" + node, "n" + node + " was not probed"));
        return new AvailabilityCheck(longest(waits.stream().map(Wait::time)), List.copyOf(misses.values()));
    }

    /**
     * A node can serve from its cache for a while before it stalls. So a slow step that begins within the limit counts
     * from the start of the outage, and not from its own, unless it became slow only after the next outage began.
     */
    private static Wait wait(Outage outage, Step step) {
        Duration limit = outage.limit();
        Duration travel = outage.roundTrip().multipliedBy(ROUND_TRIPS);
        Duration waited = waited(outage, step);
        if (step.start() - outage.start() >= limit.toNanos()) {
            return new Wait(step, waited, travel.plus(limit.compareTo(LATER_WAIT) < 0 ? limit : LATER_WAIT));
        }
        long waitedInOutage = Math.min(waited.toNanos(), outage.end() - step.start());
        boolean isSlow = waitedInOutage > SLOW.plus(travel).toNanos();
        return new Wait(step, isSlow ? Duration.ofNanos(step.end() - outage.start()) : waited, limit.plus(travel));
    }

    private static Duration waited(Outage outage, Step step) {
        return Duration.ofNanos(step.end() - Math.max(step.start(), outage.start()));
    }

    private static Duration longest(Stream<Duration> times) {
        return times.max(Comparator.naturalOrder()).orElse(Duration.ZERO);
    }

    private static String name(Step step) {
        return "n" + step.node() + " " + step.client();
    }

    private static String describe(Outage outage, Wait wait) {
        Step step = wait.step();
        return String.format(
                Locale.ROOT,
                "%s %s waited from %.1f s to %.1f s",
                name(step),
                step.task(),
                (step.start() - outage.start()) / 1e9,
                (step.end() - outage.start()) / 1e9);
    }
}
