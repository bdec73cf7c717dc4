package io.craton.hsm.ops.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The availability of the cluster during the faults of a run. */
final class Recoveries {
    private static final class Row {
        private final List<Duration> times = new ArrayList<>();
        private final List<Duration> links = new ArrayList<>();
        private int faults;
        private int missed;
        private String limit = "none";
    }

    private final Map<Fault, Row> rows = new EnumMap<>(Fault.class);
    private final List<String> misses = new ArrayList<>();

    /** Checks a fault that has ended, and prints the result. */
    void add(String name, Fault fault, Injection injection, Probes probes) {
        Row row = rows.computeIfAbsent(fault, _ -> new Row());
        List<Step> steps = probes.steps();
        List<String> found = new ArrayList<>(injection.misses());
        List<Long> millis = new ArrayList<>();
        for (Outage outage : injection.outages()) {
            AvailabilityCheck availability = AvailabilityCheck.during(outage, steps);
            row.times.add(availability.recovery());
            millis.add(availability.recovery().toMillis());
            found.addAll(availability.misses());
            if (!outage.healthy().isEmpty()) {
                row.limit = String.valueOf(outage.limit().toMillis());
            }
        }
        found.addAll(probes.takeRejections());
        row.faults++;
        row.links.addAll(injection.linkRecoveries());
        System.out.printf(
                "  recovery in ms: %s; of the links: %s%n",
                millis,
                injection.linkRecoveries().stream().map(Duration::toMillis).toList());
        found.forEach(miss -> System.out.println("  MISSED: " + miss));
        if (!found.isEmpty()) {
            row.missed++;
            misses.add(name + ": " + found.getFirst() + " (" + found.size() + " in all)");
        }
    }

    /** One line for each fault during which the cluster was unavailable or did not say what was wrong. */
    List<String> misses() {
        return List.copyOf(misses);
    }

    void print() {
        System.out.println(
                "| fault | times | recovery, median ms | longest ms | limit ms | links, longest ms | missed |");
        System.out.println("|---|---|---|---|---|---|---|");
        rows.forEach((fault, row) -> {
            List<Long> sorted =
                    row.times.stream().map(Duration::toMillis).sorted().toList();
            System.out.printf(
                    "| %s | %d | %d | %d | %s | %d | %d |%n",
                    fault.option(),
                    row.faults,
                    sorted.get(sorted.size() / 2),
                    sorted.getLast(),
                    row.limit,
                    Collections.max(row.links).toMillis(),
                    row.missed);
        });
    }
}
