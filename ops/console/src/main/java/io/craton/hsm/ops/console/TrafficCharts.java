package io.craton.hsm.ops.console;

import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.ClusterApi.TrafficPeriod;
import io.craton.hsm.ops.console.page.Chart;
import io.craton.hsm.ops.console.page.Chart.Series;
import io.craton.hsm.ops.console.page.Format;
import java.time.Duration;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;

/** The dashboard's charts of the API's traffic history. */
public record TrafficCharts(ClusterApi.TrafficView traffic) {
    /** The rate of successful operations in a period. */
    public static double perSecond(TrafficPeriod period) {
        double seconds = period.observedSeconds();
        return seconds == 0 ? 0 : period.succeeded() / seconds;
    }

    public Chart throughput() {
        return chart("Operations per second", Chart.Style.LINES, Format::rate, series("", TrafficCharts::perSecond));
    }

    public Chart errors() {
        return chart(
                "Failed operations",
                Chart.Style.BARS,
                count -> Format.count(Math.round(count)),
                series("", TrafficPeriod::failed));
    }

    public Chart latency() {
        return chart(
                "Latency",
                Chart.Style.LINES,
                Format::micros,
                quantile("p50", TrafficPeriod::p50Micros),
                quantile("p99", TrafficPeriod::p99Micros));
    }

    private Series quantile(String name, ToDoubleFunction<TrafficPeriod> micros) {
        return series(name, step -> step.succeeded() == 0 ? Double.NaN : micros.applyAsDouble(step));
    }

    private Series series(String name, ToDoubleFunction<TrafficPeriod> value) {
        return new Series(
                name,
                traffic.steps().stream()
                        .map(step -> step.observedSeconds() == 0 ? Double.NaN : value.applyAsDouble(step))
                        .toList());
    }

    private Chart chart(String title, Chart.Style style, DoubleFunction<String> format, Series... series) {
        return new Chart(
                title,
                style,
                traffic.total().start(),
                Duration.ofSeconds(traffic.stepSeconds()),
                List.of(series),
                format);
    }
}
