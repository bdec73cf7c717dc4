package io.craton.hsm.ops.route.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.admin.TrafficHistory;
import io.craton.hsm.ops.api.cluster.ClusterApi.TrafficQuery;
import io.craton.hsm.ops.api.cluster.ClusterApi.TrafficView;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class TrafficResourceTest {
    private final TrafficResource resource =
            new TrafficResource(new TrafficHistory(InstantSource.fixed(Instant.parse("2026-12-01T10:07:30Z"))));

    @Test
    void endsARangeWithTheStepThatIsInProgress() {
        TrafficView view = resource.show(new TrafficQuery(6));

        assertThat(view.stepSeconds()).isEqualTo(360);
        assertThat(view.steps()).hasSize(TrafficResource.STEPS);
        assertThat(view.total().start()).isEqualTo("2026-12-01T04:12:00Z");
        assertThat(view.steps().getLast().start()).isEqualTo("2026-12-01T10:06:00Z");
    }

    @Test
    void rejectsRangesThatTheNodeDoesNotKeep() {
        assertThat(resource.show(new TrafficQuery(24)).steps()).hasSize(TrafficResource.STEPS);
        assertThatThrownBy(() -> resource.show(new TrafficQuery(25))).isInstanceOf(Refusal.class);
        assertThatThrownBy(() -> resource.show(new TrafficQuery(0))).isInstanceOf(Refusal.class);
    }
}
