package io.craton.hsm.ops.jmx;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.approval.InMemoryApprovalState;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.Authentication;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.approvals.ApprovalService;
import io.craton.hsm.ops.config.NodeFiles;
import io.craton.hsm.ops.metrics.GeneratedSection;
import io.craton.hsm.ops.metrics.Readings;
import io.craton.hsm.ops.metrics.SlotReadings;
import io.craton.hsm.ops.rest.Api;
import io.craton.hsm.ops.route.ClusterOfTwo;
import io.craton.hsm.ops.route.FakeNode;
import io.craton.hsm.ops.route.Route;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.management.JMX;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** JMX operations, from the guard through the routes of the administration API. */
class ClusterOperationsTest {
    public interface ClusterMXBean {
        void drain(String node, boolean draining);

        void transferLeadership(String group, String node);

        String addNode(String name, String host, int raftPort, int actorPort);

        String removeNode(String node, boolean force);
    }

    private final ClusterOfTwo cluster = new ClusterOfTwo();
    private final FakeNode node = new FakeNode(cluster.admin(), cluster.self());
    private final MemoryTrail trail = new MemoryTrail();

    @TempDir
    Path directory;

    private List<Route<?, ?>> routes;

    @BeforeEach
    void connect() throws Exception {
        routes = routes(new NodeFiles(directory));
        Peer.serve(new Peer(List.of(), InetAddress.getLoopbackAddress(), () -> {}));
    }

    @AfterEach
    void disconnect() {
        Peer.leave();
    }

    private List<Route<?, ?>> routes(NodeFiles files) throws Exception {
        return Api.routes(files.load(), node, () -> new Route.Text("text/plain", ""), "test");
    }

    private MBeanServer server(Role role) {
        Operator operator =
                new Operator(new OperatorId("certificate", "anne"), Set.of(role), SecondFactorUse.NOT_REQUIRED);
        ClusterOperations operations = new ClusterOperations(routes, trail.operators());
        MBeanServer server = MBeanServerFactory.newMBeanServer(Names.DOMAIN);
        Readings readings = new Readings(node, "test", new SlotReadings(node), List::of, Clock.systemUTC());
        var _ = new BeanSet(server, readings, operations, List.of());
        return CallGuard.before(server, () -> operator, trail.operators(), operations);
    }

    private ClusterMXBean as(Role role) {
        return JMX.newMXBeanProxy(server(role), Names.CLUSTER, ClusterMXBean.class);
    }

    private void assertAudited(String operation, String result) {
        AuditEntry entry = trail.entries.getLast();
        assertThat(entry.actor())
                .isEqualTo(new Actor.Person("certificate:anne", "127.0.0.1", Authentication.through("jmx")));
        assertThat(entry.act().name()).isEqualTo(operation);
        assertThat(entry.result()).isEqualTo(result);
    }

    @Test
    void auditsEachOperationOnceUnderItsApiId() {
        ClusterMXBean bean = as(Role.CLUSTER_ADMIN);

        bean.drain("n1", true);
        assertAudited("node.drain", AuditEntry.SUCCESS);
        assertThat(trail.entries.getLast().act().details())
                .contains(AuditAction.detail("node", "n1"), AuditAction.detail("draining", true));
        bean.transferLeadership("g1", "n1");
        assertThat(bean.addNode("n4", "host", 1, 2)).isEqualTo("n4 is being added.");
        assertThat(bean.removeNode("n2", true)).isEqualTo("n2 leaves.");

        assertThat(trail.entries)
                .extracting(it -> it.act().name())
                .containsExactly("node.drain", "group.transfer-leadership", "node.add", "node.remove");
    }

    @Test
    void operationsTakeTheirPermissionAndNoOtherBean() {
        assertThatThrownBy(() -> as(Role.VIEWER).drain("n1", true))
                .isInstanceOf(SecurityException.class)
                .hasMessageContaining("requires the role operator or cluster-admin");
        assertAudited("node.drain", "NOT_ALLOWED");
        assertThatThrownBy(() -> as(Role.OPERATOR).removeNode("n2", true))
                .isInstanceOf(SecurityException.class)
                .hasMessageContaining("requires the role cluster-admin");

        MBeanServer server = server(Role.CLUSTER_ADMIN);
        Object[] arguments = {"n1", true};
        assertThatThrownBy(() -> server.invoke(Names.CLUSTER, "sendNotification", arguments, null))
                .isInstanceOf(SecurityException.class);
        assertThatThrownBy(() -> server.invoke(new ObjectName("craton:type=Gateway"), "drain", arguments, null))
                .isInstanceOf(SecurityException.class);
        assertAudited("jmx", "NOT_ALLOWED");
    }

    @Test
    void reportsTheErrorsOfTheApi() {
        ClusterMXBean bean = as(Role.CLUSTER_ADMIN);

        assertThatThrownBy(() -> bean.drain("n9", true)).isInstanceOf(IllegalArgumentException.class);
        assertAudited("node.drain", "NOT_FOUND");
        assertThatThrownBy(() -> bean.removeNode("n2", false))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("both must be up");
        trail.writable = false;
        assertThatThrownBy(() -> bean.drain("n1", true)).hasMessageContaining("audit log");
    }

    @Test
    void refusesArgumentsThatDoNotMatchTheSignature() {
        MBeanServer server = server(Role.CLUSTER_ADMIN);

        for (Object[] arguments : new Object[][] {null, {"n1"}, {"n1", "true"}, {null, true}, {"n1", true, 1}}) {
            assertThatThrownBy(() -> server.invoke(Names.CLUSTER, "drain", arguments, null))
                    .hasCauseInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("drain(java.lang.String node, boolean draining)");
        }
    }

    @Test
    void holdsBackAChangeThatOthersHaveToApproveAndNoOther() throws Exception {
        try (ApprovalService approvals =
                new ApprovalService(new InMemoryApprovalState(), trail.operators(), Clock.systemUTC())) {
            node.with(ApprovalRules.NONE.with(Effect.CLUSTER, 2)).approvals = approvals;
            routes = routes(new NodeFiles(directory));

            assertThatThrownBy(() -> as(Role.CLUSTER_ADMIN).removeNode("n2", true))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("Waiting for 2 more approvals");
            assertAudited("node.remove", "APPROVAL_PENDING");
            as(Role.CLUSTER_ADMIN).drain("n1", true);
            assertAudited("node.drain", AuditEntry.SUCCESS);
        }
    }

    @Test
    void exposesNoOperationThatCarriesASecretOrIsPublic() {
        assertThat(ClusterOperations.EXPOSED.values())
                .map(Endpoint::operation)
                .noneMatch(it -> it.carriesSecret() || it.permission().isEmpty());
    }

    @Test
    void theJmxPageListsTheOperations() throws Exception {
        GeneratedSection section = new GeneratedSection();
        for (MBeanOperationInfo info :
                server(Role.VIEWER).getMBeanInfo(Names.CLUSTER).getOperations()) {
            String parameters =
                    Stream.of(info.getSignature()).map(it -> it.getName()).collect(joining(", "));
            String id = Objects.requireNonNull(ClusterOperations.EXPOSED.get(info.getName()))
                    .operation()
                    .id();
            section.item(
                    0,
                    "`" + info.getName() + "(" + parameters + ")` calls `" + id + "`: " + info.getDescription() + ".");
        }
        section.verify("docs/reference/jmx.md", ClusterOperationsTest.class);
    }
}
