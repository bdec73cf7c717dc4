package io.craton.hsm.ops.route.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.admin.NodeDescription.Backend;
import io.craton.hsm.actors.admin.NodeDescription.Group;
import io.craton.hsm.actors.admin.NodeDescription.Role;
import io.craton.hsm.ops.api.cluster.Health;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HealthResourceTest {
    @Test
    void isReadyWhileItServesAndDoesNotDrain() {
        assertThat(HealthResource.ready(node(true, false), Optional.empty()).ok())
                .isTrue();
        assertThat(HealthResource.ready(node(true, true), Optional.empty()).words())
                .isEqualTo("the node is draining");
        assertThat(HealthResource.ready(node(false, false), Optional.of("it is starting")))
                .isEqualTo(new Health(false, "the node is not serving applications: it is starting"));
    }

    @Test
    void hasAQuorumWhileEveryGroupHasALeader() {
        assertThat(HealthResource.quorum(node(true, false)).ok()).isFalse();
        assertThat(HealthResource.quorum(node(true, false)).words())
                .isEqualTo("no majority: there is no leader for g2");
    }

    @Test
    void failsTheSelfTestWhenABackendDidNotPass() {
        assertThat(HealthResource.selfTest(node(true, false)).ok()).isFalse();
        assertThat(HealthResource.selfTest(node(true, false)).words())
                .isEqualTo("1 of 2 backends passed their self-tests and are in use");
    }

    private static NodeDescription node(boolean serving, boolean draining) {
        return new NodeDescription(
                "n1",
                "1",
                new NodeDescription.Levels(2, 2),
                5,
                serving,
                draining,
                List.of(
                        new Group("g1", Role.FOLLOWER, 1, Optional.of("n2"), 1, 1, true),
                        new Group("g2", Role.CANDIDATE, 1, Optional.empty(), 1, 1, true)),
                List.of(),
                List.of(
                        new Backend("jdk", "25", true, "passed", 0, List.of()),
                        new Backend("awslc", "", false, "not loaded", 0, List.of())),
                List.of());
    }
}
