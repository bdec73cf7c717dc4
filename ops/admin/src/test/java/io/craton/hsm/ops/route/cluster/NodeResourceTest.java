package io.craton.hsm.ops.route.cluster;

import static io.craton.hsm.ops.route.Fixture.assertRefused;
import static io.craton.hsm.ops.route.Fixture.reason;
import static io.craton.hsm.ops.route.Fixture.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.cluster.ClusterApi.BackendTests;
import io.craton.hsm.ops.api.cluster.ClusterApi.KnownAnswer;
import io.craton.hsm.ops.api.cluster.ClusterApi.NodeTests;
import io.craton.hsm.ops.api.cluster.ClusterApi.SelfTests;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.api.cluster.NodeApi.DrainRequest;
import io.craton.hsm.ops.api.cluster.NodeApi.LeaderRequest;
import io.craton.hsm.ops.route.Fixture;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteResult;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NodeResourceTest {
    private final Fixture fixture = new Fixture();
    private final List<Route<?, ?>> routes = Stream.of(
                    new ClusterResource(fixture, "test").routes(),
                    new NodeResource(fixture, "test").routes(),
                    new SelfTestResource(fixture).routes())
            .flatMap(List::stream)
            .toList();

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void showsTheClusterAndEachNode() {
        ClusterView view = value(call("GET", "/api/v1/cluster", new Empty()), ClusterView.class);
        assertThat(view.name()).isEqualTo("test");
        assertThat(view.answeredBy()).isEqualTo("n1");
        assertThat(view.nodes()).hasSize(2);
        assertThat(value(call("GET", "/api/v1/nodes/{node}", new Empty(), "node", "n2"), ClusterView.Node.class)
                        .answers())
                .isFalse();
        assertRefused(call("GET", "/api/v1/nodes/{node}", new Empty(), "node", "n9"), 404, null);
    }

    @Test
    void showsTheSelfTestsOfEveryNode() {
        SelfTests tests = value(call("GET", "/api/v1/self-tests", new Empty()), SelfTests.class);
        assertThat(tests.nodes().getFirst().backends())
                .containsExactly(new BackendTests(
                        "jdk",
                        "25",
                        true,
                        "passed",
                        Instant.parse("2023-11-14T22:13:20Z"),
                        List.of(new KnownAnswer("SHA256", "FIPS 180-4", true, 12))));
        assertThat(tests.approvedOnly()).isFalse();
        assertThat(tests.notTested()).isNotEmpty();
        assertThat(tests.nodes().getLast().answers()).isFalse();
    }

    @Test
    void runsSelfTestsOnTheRequestedNode() {
        NodeTests tests = value(call("POST", "/api/v1/self-tests", new Empty()), NodeTests.class);
        assertThat(tests.node()).isEqualTo("n1");
        assertThat(fixture.selfTests).isOne();
    }

    @Test
    void movesLeadershipOrReportsWhyNot() {
        value(lead("g1", "n1"), Empty.class);
        assertRefused(lead("g1", "n2"), 409, null);
        assertRefused(lead("g9", "n1"), 404, null);
    }

    @Test
    void drainsOrReportsWhyNot() {
        value(drain("n1"), Empty.class);
        assertRefused(drain("n2"), 503, "DEVICE_ERROR");
        assertRefused(drain("n9"), 404, null);
        assertRefused(drain("n3"), 409, null);
        assertThat(reason(drain("n3")))
                .isEqualTo("draining n3 leaves 1 of 3 voters, but 2 are needed: n2 is draining.");
    }

    private RouteResult<?> drain(String node) {
        return call("PUT", "/api/v1/nodes/{node}/drain", new DrainRequest(true), "node", node);
    }

    private RouteResult<?> lead(String group, String node) {
        return call("PUT", "/api/v1/groups/{group}/leader", new LeaderRequest(node), "group", group);
    }

    private RouteResult<?> call(String method, String path, Record request, String... variables) {
        return fixture.call(routes, method, path, request, variables);
    }
}
