package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.admin.Traffic;
import io.craton.hsm.ops.admin.TrafficHistory;
import io.craton.hsm.ops.route.Route;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows the cluster's throughput, errors and latency over time, as this node has observed them. */
public final class TrafficResource {
    /** The number of steps in every range, so that a step is a whole number of minutes. */
    static final int STEPS = 60;

    /** @param hours the length of the range, 1 to 24; the default is 1 */
    record TrafficQuery(@Nullable Integer hours) {}

    /**
     * @param current the last few seconds
     * @param total the whole range
     * @param steps oldest first; the last one is still in progress
     */
    record TrafficView(long stepSeconds, Period current, Period total, List<Period> steps) {}

    /**
     * @param start ISO 8601
     * @param observedSeconds how much of the period this node has observed; 0 if it was not running
     */
    record Period(
            String start, double observedSeconds, long succeeded, long failed, double p50Micros, double p99Micros) {
        static Period of(Instant start, Traffic traffic) {
            return new Period(
                    start.toString(),
                    traffic.millis() / 1_000.0,
                    traffic.succeeded(),
                    traffic.failed(),
                    Quantiles.micros(traffic.buckets(), 0.5),
                    Quantiles.micros(traffic.buckets(), 0.99));
        }
    }

    private final TrafficHistory history;

    public TrafficResource(TrafficHistory history) {
        this.history = history;
    }

    public List<Route<?, ?>> routes() {
        return List.of(new Route<>(
                AdminOperation.TRAFFIC_SHOW, TrafficQuery.class, TrafficView.class, call -> show(call.request())));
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
        List<Period> steps = new ArrayList<>();
        Traffic total = Traffic.NONE;
        for (int i = 0; i < STEPS; i++) {
            Instant from = start.plusSeconds(i * stepSeconds);
            Traffic step = history.between(from, from.plusSeconds(stepSeconds));
            steps.add(Period.of(from, step));
            total = total.plus(step);
        }
        Traffic recent = history.recent();
        return new TrafficView(
                stepSeconds, Period.of(now.minusMillis(recent.millis()), recent), Period.of(start, total), steps);
    }
}
