package io.craton.hsm.ops.jmx;

import io.craton.hsm.ops.alerts.Alert;
import io.craton.hsm.ops.alerts.AlertBoard;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.metrics.Readings;
import io.craton.hsm.ops.metrics.Snapshot;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Sends notifications and updates the set of MBeans after each evaluation of the alerts, on that thread. */
final class Notifier implements Consumer<AlertBoard.Changes> {
    private static final String LEADER_CHANGED = "craton.leader.changed";

    private final Readings readings;
    private final BeanSet beans;

    /** The last known leader of each group. */
    private final Map<String, String> leaders = new HashMap<>();

    Notifier(Readings readings, BeanSet beans) {
        this.readings = readings;
        this.beans = beans;
    }

    static String[] types() {
        return Stream.concat(
                        Stream.of(LEADER_CHANGED),
                        Stream.of(AlertKind.values()).flatMap(kind -> Stream.of(started(kind), ended(kind))))
                .toArray(String[]::new);
    }

    /** The severity comes first, so that clients can filter by a prefix. */
    private static String started(AlertKind kind) {
        return "craton.alert.started." + kind.severity().word() + "." + kind.id();
    }

    private static String ended(AlertKind kind) {
        return "craton.alert.ended." + kind.severity().word() + "." + kind.id();
    }

    @Override
    public void accept(AlertBoard.Changes changes) {
        long nowMillis = readings.clock().millis();
        for (Alert alert : changes.ended()) {
            beans.cluster().send(ended(alert.kind()), alert.subject(), "Ended: " + alert.describe(), nowMillis);
        }
        for (Alert alert : changes.started()) {
            String message = alert.describe() + " " + alert.kind().action();
            beans.cluster()
                    .send(
                            started(alert.kind()),
                            alert.subject(),
                            message,
                            alert.since().toEpochMilli());
        }
        Snapshot snapshot = readings.snapshot();
        snapshot.cluster().ifPresent(cluster -> {
            beans.update(snapshot);
            cluster.groups().forEach(group -> noteLeader(group, nowMillis));
        });
    }

    private void noteLeader(ClusterView.Group group, long nowMillis) {
        String leader = group.leader();
        String former = leader == null ? null : leaders.put(group.name(), leader);
        if (former != null && !former.equals(leader)) {
            String message = leader + " now leads " + group.name() + ", replacing " + former;
            beans.cluster().send(LEADER_CHANGED, group.name(), message, nowMillis);
        }
    }
}
