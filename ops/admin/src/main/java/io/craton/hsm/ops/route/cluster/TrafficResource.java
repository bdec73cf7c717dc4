package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.admin.Traffic;
import io.craton.hsm.ops.admin.TrafficHistory;
import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.ClusterApi.TrafficPeriod;
import io.craton.hsm.ops.api.cluster.ClusterApi.TrafficQuery;
import io.craton.hsm.ops.api.cluster.ClusterApi.TrafficView;
import io.craton.hsm.ops.route.Route;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Shows the cluster's throughput, errors and latency over time, as this node has observed them. */
public final class TrafficResource {
    /** The number of steps in every range, so that a step is a whole number of minutes. */
    static final int STEPS = 60;

    private final TrafficHistory history;

    public TrafficResource(TrafficHistory history) {
        this.history = history;
    }

    public List<Route<?, ?>> routes() {
        return List.of(Route.of(ClusterApi.TRAFFIC, call -> show(call.request())));
    }

    TrafficView show(TrafficQuery query) {
        int hours = query.hours() == null ? 1 : query.hours();
        long most = TrafficHistory.RETENTION.toHours();
        if (hours < 1 || hours > most) {
            throw Refusal.malformed("The hours must be between 1 and " + most + ".");
        }
        Instant now = history.now();
        long stepSeconds = Duration.ofHours(hours).toSeconds() / STEPS;
        Instant start = Instant.ofEpochSecond((now.getEpochSecond() / stepSeconds + 1 - STEPS) * stepSeconds);
        List<TrafficPeriod> steps = new ArrayList<>();
        Traffic total = Traffic.NONE;
        for (int i = 0; i < STEPS; i++) {
            Instant from = start.plusSeconds(i * stepSeconds);
            Traffic step = history.between(from, from.plusSeconds(stepSeconds));
            steps.add(period(from, step));
            total = total.plus(step);
        }
        Traffic recent = history.recent();
        return new TrafficView(
                stepSeconds, period(now.minusMillis(recent.millis()), recent), period(start, total), steps);
    }

    private static TrafficPeriod period(Instant start, Traffic traffic) {
        return new TrafficPeriod(
                start,
                traffic.millis() / 1_000.0,
                traffic.succeeded(),
                traffic.failed(),
                Quantiles.micros(traffic.buckets(), 0.5),
                Quantiles.micros(traffic.buckets(), 0.99));
    }
}
