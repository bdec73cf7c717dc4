package io.craton.hsm.ops.metrics;

import static io.craton.hsm.ops.metrics.Metric.counter;
import static io.craton.hsm.ops.metrics.Metric.flag;
import static io.craton.hsm.ops.metrics.Metric.gauge;
import static io.craton.hsm.ops.metrics.Metric.gaugeBy;
import static io.craton.hsm.ops.metrics.Metric.longGauge;
import static io.craton.hsm.ops.metrics.Metric.optionalGauge;
import static io.craton.hsm.ops.metrics.Metric.text;
import static io.craton.hsm.ops.metrics.MetricGroup.group;
import static java.util.stream.Collectors.toMap;

import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.core.hsm.TokenView.PinStanding;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.metrics.Metric.Unit;
import io.craton.hsm.ops.metrics.MetricGroup.Instance;
import io.craton.hsm.ops.metrics.MetricGroup.Label;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Metrics of the whole cluster: quorum, Raft groups, nodes and tokens. */
public final class ClusterMetrics {
    public static final MetricGroup<?> CLUSTER = group(
                    "cluster", "Cluster", "The cluster, as this node last saw it.", ClusterMetrics::cluster)
            .with(text("name", "Name of the cluster.", ClusterView::name))
            .with(text("node", "Name of this node.", ClusterView::answeredBy))
            .with(flag(
                    "quorum_available",
                    "Whether the cluster accepts changes.",
                    it -> it.failureTolerance().quorum()))
            .with(gauge(
                    "failure_tolerance",
                    "Number of additional nodes that can fail without loss of quorum. A negative value is the number of nodes missing for a quorum.",
                    it -> it.failureTolerance().nodes()))
            .with(text(
                    "failure_tolerance_text",
                    "Failure tolerance as a sentence.",
                    it -> it.failureTolerance().words()))
            .with(gauge(
                    "voters",
                    "Number of nodes in the cluster.",
                    it -> it.nodes().size()))
            .with(gauge(
                    "version_skew",
                    "Number of different versions on reachable nodes, minus 1. Above 0 during an upgrade.",
                    it -> Math.max(0, it.versions().size() - 1)))
            .with(gauge("level", "Feature level of the cluster; 0 if unknown.", ClusterView::level));

    static final MetricGroup<?> GROUP = group(
                    "group",
                    "Raft groups",
                    "A Raft group, as this node last saw it.",
                    ClusterMetrics::groups,
                    new Label("group", "name"))
            .with(
                    Group::view,
                    text("leader_id", "Name of the leader; empty if unknown.", it -> Objects.toString(it.leader(), "")))
            .with(optionalGauge(
                    "term", Unit.NONE, "Current Raft term.", it -> it.view().map(ClusterView.Group::term)))
            .with(longGauge(
                    "commit_index",
                    Unit.NONE,
                    "Highest log index that this node knows to be stored on a majority of nodes.",
                    it -> it.replica().committedIndex()))
            .with(longGauge(
                    "applied_index",
                    Unit.NONE,
                    "Last log index applied on this node; -1 if none.",
                    it -> it.replica().appliedIndex()))
            .with(flag(
                    "leads",
                    "Whether this node is the leader.",
                    it -> it.replica().role() == NodeDescription.Role.LEADER));

    public static final MetricGroup<?> PEER = group(
                    "peer",
                    "Nodes",
                    "A node of the cluster, as this node last saw it.",
                    ClusterMetrics::peers,
                    Label.of("id"))
            .with(flag(
                    "reachable",
                    "Whether the node is reachable.",
                    it -> it.node().answers()))
            .with(flag(
                    "sealed",
                    "Whether the node waits for a passphrase, shares or its device.",
                    it -> it.node().sealed()))
            .with(flag(
                    "serving",
                    "Whether the node serves applications.",
                    it -> it.node().serving()))
            .with(flag(
                    "draining", "Whether the node is drained.", it -> it.node().draining()))
            .with(flag(
                    "recovering",
                    "Whether the node started without data and does not count towards a quorum yet.",
                    it -> it.node().recovering()))
            .with(text(
                    "leads",
                    "Raft groups that the node leads, separated by spaces.",
                    it -> String.join(" ", it.node().leads())))
            .with(gaugeBy(
                    "group",
                    Math::max,
                    "lag_entries",
                    Unit.ENTRIES,
                    "Committed log entries that the node has not applied yet. JMX shows the maximum of all groups.",
                    Peer::lagByGroup))
            .with(optionalGauge(
                    "last_contact_seconds",
                    Unit.SECONDS,
                    "Time since the node last responded. Normally below 10 seconds.",
                    Peer::lastContactSeconds))
            .with(text(
                    "version",
                    "Software version of the node; empty if it is unreachable.",
                    it -> Objects.toString(it.node().version(), "")))
            .with(gauge("level", "Highest feature level that the node supports; 0 if it is unreachable.", Peer::level))
            .with(text(
                    "cert_not_after",
                    "Earliest expiry time of the node's certificates (ISO 8601); empty if the node is unreachable.",
                    Peer::earliestExpiry))
            .with(gaugeBy(
                    "use",
                    Math::min,
                    "cert_not_after_seconds",
                    Unit.TIMESTAMP,
                    "Expiry time of the node's certificate. JMX shows the earliest of all certificates.",
                    Peer::expiryByUse));

    static final MetricGroup<?> SLOT = group(
                    "slot",
                    "Tokens",
                    "A slot and its token, across all nodes. Empty slots have no metrics. While the token's leader is unreachable, the other values are missing in Prometheus and are zero or empty in JMX.",
                    ClusterMetrics::slots,
                    Label.of("id"))
            .with(flag(
                    "reachable",
                    "Whether the token's leader is reachable.",
                    it -> it.token().isPresent()))
            .with(
                    Slot::token,
                    flag(
                            "initialized",
                            "Whether the token is initialised.",
                            it -> it.view().initialized()))
            .with(
                    Slot::token,
                    text(
                            "token_label",
                            "Label of the token.",
                            it -> it.view().initialized() ? it.view().label() : ""))
            .with(Slot::token, gauge("objects", "Number of token objects.", TokenDescription::objects))
            .with(
                    Slot::token,
                    gauge("applications", "Number of applications that use the token.", TokenDescription::applications))
            .with(
                    Slot::token,
                    gauge(
                            "sessions",
                            "Number of open sessions.",
                            it -> it.view().sessions()))
            .with(Slot::token, gauge("logged_in", "Number of logged-in applications.", TokenDescription::logins))
            .with(
                    Slot::token,
                    counter(
                            "busy_refusals",
                            "Requests that had to be sent again because the token was overloaded. Starts at 0 with each leader.",
                            TokenDescription::refusedRequests))
            .with(
                    Slot::token,
                    gauge(
                            "failed_logins",
                            "Failed user PIN attempts since the last successful one.",
                            TokenDescription::userPinFailures))
            .with(
                    Slot::token,
                    flag(
                            "locked",
                            "Whether the user PIN is locked.",
                            it -> it.view().userPin() == PinStanding.LOCKED));

    private ClusterMetrics() {}

    private record Group(NodeDescription.Group replica, Snapshot snapshot) {
        Optional<ClusterView.Group> view() {
            return snapshot.cluster().stream()
                    .flatMap(cluster -> cluster.groups().stream())
                    .filter(group -> group.name().equals(replica.name()))
                    .findFirst();
        }
    }

    private record Peer(ClusterView.Node node, Instant now) {
        int level() {
            Integer level = node.level();
            return level == null ? 0 : level;
        }

        Map<String, Long> lagByGroup() {
            return node.groups().stream().collect(toMap(ClusterView.Replica::group, ClusterView.Replica::lagEntries));
        }

        Optional<Long> lastContactSeconds() {
            return Optional.ofNullable(node.lastContact())
                    .map(last -> Math.max(0, Duration.between(last, now).toSeconds()));
        }

        Map<String, Long> expiryByUse() {
            return node.certificates().stream()
                    .collect(toMap(
                            ClusterView.Certificate::use, it -> it.notAfter().getEpochSecond()));
        }

        String earliestExpiry() {
            return node.certificates().stream()
                    .map(ClusterView.Certificate::notAfter)
                    .min(Comparator.naturalOrder())
                    .map(Instant::toString)
                    .orElse("");
        }
    }

    private record Slot(SlotId id, Snapshot snapshot) {
        Optional<TokenDescription> token() {
            return snapshot.token(id);
        }
    }

    private static List<Instance<ClusterView>> cluster(Snapshot snapshot) {
        return snapshot.cluster().stream().map(view -> Instance.of(view)).toList();
    }

    private static List<Instance<Group>> groups(Snapshot snapshot) {
        return snapshot.self().groups().stream()
                .map(replica -> Instance.of(new Group(replica, snapshot), replica.name()))
                .toList();
    }

    private static List<Instance<Peer>> peers(Snapshot snapshot) {
        return snapshot.cluster().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .map(node -> Instance.of(new Peer(node, snapshot.time()), node.name()))
                .toList();
    }

    private static List<Instance<Slot>> slots(Snapshot snapshot) {
        return snapshot.slots().stream()
                .map(id -> Instance.of(new Slot(id, snapshot), String.valueOf(id.value())))
                .toList();
    }
}
