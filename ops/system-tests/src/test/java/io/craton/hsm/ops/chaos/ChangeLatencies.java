package io.craton.hsm.ops.chaos;

import io.craton.hsm.ops.chaos.Step.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Compares the time that changes take from each site with the target. */
final class ChangeLatencies {
    private static final Set<Task> CHANGES = Set.of(Task.CREATE_KEY, Task.WRITE_SECRET, Task.REVOKE_KEY);

    /** To the leader, to a majority, and to the holders of leases. */
    private static final int ROUND_TRIPS = 3;

    /** For the nodes' own work. The target is thus 300 ms if the sites are 80 ms apart. */
    private static final Duration WORK = Duration.ofMillis(60);

    private ChangeLatencies() {}

    /** @param siteOf the site of a node, from 0 */
    static List<String> table(List<Step> steps, IntUnaryOperator siteOf, Duration roundTrip) {
        long target = roundTrip.multipliedBy(ROUND_TRIPS).plus(WORK).toMillis();
        int sites = 1 + steps.stream().mapToInt(Step::node).map(siteOf).max().orElse(0);
        Map<String, List<Step>> rows = steps.stream()
                .filter(step -> CHANGES.contains(step.task()))
                .collect(Collectors.groupingBy(
                        step -> step.client() + " " + step.task(), TreeMap::new, Collectors.toList()));
        List<String> lines = new ArrayList<>();
        lines.add(IntStream.rangeClosed(1, sites)
                .mapToObj(site -> " site " + site + " |")
                .collect(Collectors.joining("", "| median in ms |", " at most " + target + " ms |")));
        lines.add("|---".repeat(sites + 2) + "|");
        rows.forEach((name, row) -> {
            StringBuilder line = new StringBuilder("| " + name + " |");
            boolean isReached = true;
            for (int site = 0; site < sites; site++) {
                List<Long> millis = millisFrom(site, row, siteOf);
                line.append(millis.isEmpty() ? " none |" : " " + millis.get(millis.size() / 2) + " |");
                isReached &= !millis.isEmpty() && millis.get(millis.size() / 2) <= target;
            }
            lines.add(line + (isReached ? " yes |" : " **no** |"));
        });
        return lines;
    }

    private static List<Long> millisFrom(int site, List<Step> steps, IntUnaryOperator siteOf) {
        return steps.stream()
                .filter(step -> siteOf.applyAsInt(step.node()) == site)
                .map(step -> step.duration().toMillis())
                .sorted()
                .toList();
    }
}
