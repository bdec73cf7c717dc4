package io.craton.hsm.testrun;

import io.craton.hsm.testrun.TestClass.Cluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Orders test classes. Those that {@linkplain TestClass#computes compute} come first: they run beside the build, and
 * never beside the others, whose timers they would delay. Then come the integration tests, because they mostly wait:
 * those on the shared cluster, and then those that need it exclusively. Those with their own nodes run last:
 * two at a time if they have a single node, and otherwise alone. Within a group, the longest class is first. Not thread-safe.
 */
final class TestQueue {
    private final Comparator<TestClass> order;
    private final List<TestClass> waiting = new ArrayList<>();
    private final List<TestClass> running = new ArrayList<>();
    private boolean isBuilding = true;

    /** @param expectedSeconds how long a class takes, for instance by its last run; only the order depends on it */
    TestQueue(ToDoubleFunction<TestClass> expectedSeconds) {
        order = Comparator.comparingInt(TestQueue::rank)
                .thenComparing(Comparator.comparingDouble(expectedSeconds).reversed());
    }

    void add(List<TestClass> classes) {
        waiting.addAll(classes);
        waiting.sort(order);
    }

    private static int rank(TestClass test) {
        return switch (test.cluster()) {
            case SHARED -> 0;
            case EXCLUSIVE -> 1;
            case UNUSED -> test.computes() ? -1 : test.isIntegrationTest() ? 2 : 3;
            case OWN_NODE -> 4;
            case OWN -> 5;
        };
    }

    /** Until this is called, one class at a time runs beside the build. */
    void endBuild() {
        isBuilding = false;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Whether a class of this module is waiting. */
    boolean has(Path module) {
        return waiting.stream().anyMatch(test -> test.module().equals(module));
    }

    /** Whether an integration test runs or waits. */
    boolean hasIntegrationTests() {
        return Stream.concat(running.stream(), waiting.stream()).anyMatch(TestClass::isIntegrationTest);
    }

    /** Whether a class that uses the shared cluster runs or waits. */
    boolean needsCluster() {
        return Stream.concat(running.stream(), waiting.stream())
                .anyMatch(test -> test.cluster() == Cluster.SHARED || test.cluster() == Cluster.EXCLUSIVE);
    }

    /**
     * Returns the next class that may run now, or nothing if every waiting class conflicts with a running one. Starting
     * a JVM and its shared fixtures is expensive, so a worker stays with its module while that has unit tests left, and
     * then prefers a module that no other worker is testing.
     *
     * @param idle the module in which the calling worker ran its last class
     */
    Optional<TestClass> take(@Nullable Path idle) {
        Optional<TestClass> next = first(_ -> true);
        if (next.isPresent() && !next.get().isIntegrationTest()) {
            next = first(test -> test.module().equals(idle))
                    .or(() -> first(test ->
                            running.stream().noneMatch(other -> other.module().equals(test.module()))))
                    .or(() -> first(_ -> true));
        }
        next.ifPresent(test -> {
            waiting.remove(test);
            running.add(test);
        });
        return next;
    }

    private Optional<TestClass> first(Predicate<TestClass> wanted) {
        return waiting.stream().filter(wanted).filter(this::mayRun).findFirst();
    }

    private boolean mayRun(TestClass test) {
        if (test.computes()) {
            return !isBuilding || running.isEmpty();
        }
        if (isBuilding || Stream.concat(running.stream(), waiting.stream()).anyMatch(TestClass::computes)) {
            return false;
        }
        return switch (test.cluster()) {
            case UNUSED -> true;
            case SHARED -> running.stream().noneMatch(other -> other.cluster() == Cluster.EXCLUSIVE);
            case EXCLUSIVE -> running.stream().allMatch(other -> other.cluster() == Cluster.UNUSED);
            case OWN_NODE ->
                !needsCluster()
                        && running.size() < test.classesAtOnce()
                        && waiting.getFirst().cluster() == Cluster.OWN_NODE;
            case OWN -> running.isEmpty() && waiting.getFirst().cluster() == Cluster.OWN;
        };
    }

    void ended(TestClass test) {
        running.remove(test);
    }
}
