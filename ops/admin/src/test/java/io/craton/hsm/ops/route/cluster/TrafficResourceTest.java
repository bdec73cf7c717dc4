package io.craton.hsm.ops.route.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.admin.TrafficHistory;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.cluster.TrafficResource.TrafficQuery;
import io.craton.hsm.ops.route.cluster.TrafficResource.TrafficView;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class TrafficResourceTest {
    private final TrafficResource resource =
            new TrafficResource(new TrafficHistory(InstantSource.fixed(Instant.parse("2026-12-01T10:07:30Z"))));

    @Test
    void endsARangeWithTheStepThatIsInProgress() {
        TrafficView view = ((RouteResult.Value<TrafficView>) resource.show(new TrafficQuery(6))).value();

        assertThat(view.stepSeconds()).isEqualTo(360);
        assertThat(view.steps()).hasSize(TrafficResource.STEPS);
        assertThat(view.total().start()).isEqualTo("2026-12-01T04:12:00Z");
        assertThat(view.steps().getLast().start()).isEqualTo("2026-12-01T10:06:00Z");
    }

    @Test
    void rejectsRangesThatTheNodeDoesNotKeep() {
        assertThat(resource.show(new TrafficQuery(24))).isInstanceOf(RouteResult.Value.class);
        assertThat(resource.show(new TrafficQuery(25))).isInstanceOf(RouteResult.Refused.class);
        assertThat(resource.show(new TrafficQuery(0))).isInstanceOf(RouteResult.Refused.class);
    }
}
