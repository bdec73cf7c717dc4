package io.craton.hsm.ops.metrics;

import static io.craton.hsm.ops.metrics.Metric.counter;
import static io.craton.hsm.ops.metrics.Metric.longGauge;

import io.craton.hsm.actors.memory.NodeMemory;
import io.craton.hsm.core.memory.MemoryBudget.Use;
import io.craton.hsm.ops.metrics.Metric.Unit;
import io.craton.hsm.ops.metrics.MetricGroup.Instance;
import io.craton.hsm.ops.metrics.MetricGroup.Label;
import java.lang.management.ManagementFactory;
import java.util.List;

/** Metrics of this node's heap, and of the budgets into which it is divided. */
final class MemoryMetrics {
    static final MetricGroup<?> HEAP = MetricGroup.group("heap", "Heap", "The heap of this node.", MemoryMetrics::heap)
            .with(longGauge("limit_bytes", Unit.BYTES, "Largest size of the heap.", NodeMemory::heapBytes))
            .with(longGauge(
                    "used_bytes",
                    Unit.BYTES,
                    "Heap in use, including garbage.",
                    _ -> ManagementFactory.getMemoryMXBean()
                            .getHeapMemoryUsage()
                            .getUsed()))
            .with(longGauge(
                    "smallest_bytes",
                    Unit.BYTES,
                    "Smallest heap of any node, or an eighth of its data disk if that is less. It limits the tokens.",
                    NodeMemory::smallestHeapBytes));

    static final MetricGroup<?> BUDGET = MetricGroup.group(
                    "budget",
                    "Memory budgets",
                    "A memory budget of this node. The leader of a group reports the budgets of its tokens.",
                    MemoryMetrics::budgets,
                    Label.of("name"))
            .with(longGauge("limit_bytes", Unit.BYTES, "Size of the budget.", Use::limitBytes))
            .with(longGauge("used_bytes", Unit.BYTES, "Bytes that are charged to the budget.", Use::usedBytes))
            .with(counter(
                    "refusals",
                    "Times that there was no room. A call then fails or waits, or a cache drops an entry.",
                    Use::refusals));

    private MemoryMetrics() {}

    private static List<Instance<NodeMemory>> heap(Snapshot snapshot) {
        return snapshot.memory().stream().map(memory -> Instance.of(memory)).toList();
    }

    private static List<Instance<Use>> budgets(Snapshot snapshot) {
        return snapshot.memory().stream()
                .flatMap(memory -> memory.reports().stream())
                .map(report -> Instance.of(report.use(), report.name()))
                .toList();
    }
}
