package io.craton.hsm.ops.alerts;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The active alerts of the whole cluster, as this node last evaluated them. One thread posts; reading never blocks. */
public final class AlertBoard {
    /**
     * The result of an evaluation.
     *
     * @param alerts the most severe first
     * @param lastBackup empty if the cluster has recorded none, or this node has not read it yet
     * @param disk the file system of this node's data directory; empty if it cannot be measured
     */
    public record Evaluation(List<Alert> alerts, Optional<Instant> lastBackup, Optional<DiskSpace> disk) {
        public Evaluation {
            alerts = alerts.stream().sorted(Alert.ORDER).toList();
        }
    }

    /** @param freeBytes the space that the node's user may use */
    public record DiskSpace(long freeBytes, long totalBytes) {}

    /** The difference between two evaluations. Both lists are usually empty. */
    public record Changes(List<Alert> started, List<Alert> ended) {}

    private final List<Consumer<Changes>> listeners = new CopyOnWriteArrayList<>();
    private volatile Evaluation latest = new Evaluation(List.of(), Optional.empty(), Optional.empty());

    public Evaluation latest() {
        return latest;
    }

    /** The most severe first. */
    public List<Alert> active() {
        return latest.alerts();
    }

    /** @param listener called after every evaluation, which follows every change of a node's status; must not block */
    public void subscribe(Consumer<Changes> listener) {
        listeners.add(listener);
    }

    public void unsubscribe(Consumer<Changes> listener) {
        listeners.remove(listener);
    }

    public void post(Evaluation next) {
        List<Alert> before = active();
        latest = next;
        Changes changes = new Changes(without(next.alerts(), before), without(before, next.alerts()));
        listeners.forEach(listener -> listener.accept(changes));
    }

    private static List<Alert> without(List<Alert> these, List<Alert> those) {
        Set<Alert.Key> keys = those.stream().map(Alert::key).collect(Collectors.toSet());
        return these.stream().filter(alert -> !keys.contains(alert.key())).toList();
    }
}
