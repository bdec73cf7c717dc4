package io.craton.hsm.ops.monitor;

import io.craton.hsm.actors.memory.NodeMemory;
import io.craton.hsm.actors.memory.NodeMemory.Budget;
import io.craton.hsm.actors.memory.NodeMemory.Report;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.ops.alerts.AlertKind;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks this node's heap and memory budgets. */
final class MemoryCheck {
    /** A single application is refused at 75 %. */
    static final int BUDGET_PERCENT = 60;

    /** The collector lets garbage accumulate well above the half of the heap. */
    static final int HEAP_PERCENT = 90;

    /** Full caches are normal, and requests give their memory back at once. */
    private static final Set<Budget> WATCHED = EnumSet.complementOf(EnumSet.of(Budget.CACHES, Budget.REQUESTS));

    private static final int MEGABYTE_BITS = 20;

    private MemoryCheck() {}

    static Optional<Finding> of(String node, NodeMemory memory, Function<SlotId, String> tokens) {
        return of(node, memory.reports(), oldBytes(), memory.heapBytes(), tokens);
    }

    /** @param oldBytes the objects that have survived collections */
    static Optional<Finding> of(
            String node, List<Report> reports, long oldBytes, long heapBytes, Function<SlotId, String> tokens) {
        Stream<String> heap = Stream.of("The heap is over " + HEAP_PERCENT + " % full.")
                .filter(_ -> oldBytes > heapBytes / 100 * HEAP_PERCENT);
        Stream<String> budgets = reports.stream()
                .filter(report -> WATCHED.contains(report.budget()))
                .filter(report -> report.use().usedBytes() > report.use().limitBytes() / 100 * BUDGET_PERCENT)
                .map(report -> describe(report, tokens));
        return Stream.concat(heap, budgets)
                .map(detail -> Finding.local(AlertKind.MEMORY_LOW, node, detail))
                .reduce(Finding::and);
    }

    private static String describe(Report report, Function<SlotId, String> tokens) {
        return "The budget " + report.name() + " has " + (report.use().usedBytes() >> MEGABYTE_BITS) + " of "
                + (report.use().limitBytes() >> MEGABYTE_BITS) + " MiB in use"
                + report.use()
                        .largestToken()
                        .map(slot -> ", most in " + tokens.apply(slot))
                        .orElse("") + ".";
    }

    /** Only the pool of old objects supports a threshold. The others fill up and are emptied all the time. */
    private static long oldBytes() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
                .map(MemoryPoolMXBean::getUsage)
                .mapToLong(usage -> usage.getUsed())
                .sum();
    }
}
