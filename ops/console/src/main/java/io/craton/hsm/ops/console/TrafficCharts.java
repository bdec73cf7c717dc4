package io.craton.hsm.ops.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.console.page.Chart;
import io.craton.hsm.ops.console.page.Chart.Series;
import io.craton.hsm.ops.console.page.Format;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;

/** The dashboard's charts of the API's traffic history. */
public record TrafficCharts(JsonNode traffic) {
    /** The rate of successful operations in a period. */
    public static double perSecond(JsonNode period) {
        double seconds = period.path("observedSeconds").asDouble();
        return seconds == 0 ? 0 : period.path("succeeded").asDouble() / seconds;
    }

    public Chart throughput() {
        return chart("Operations per second", Chart.Style.LINES, Format::rate, series("", TrafficCharts::perSecond));
    }

    public Chart errors() {
        return chart(
                "Failed operations",
                Chart.Style.BARS,
                count -> Format.count(Math.round(count)),
                series("", step -> step.path("failed").asDouble()));
    }

    public Chart latency() {
        return chart("Latency", Chart.Style.LINES, Format::micros, quantile("p50"), quantile("p99"));
    }

    private Series quantile(String name) {
        return series(
                name,
                step -> step.path("succeeded").asLong() == 0
                        ? Double.NaN
                        : step.path(name + "Micros").asDouble());
    }

    private Series series(String name, ToDoubleFunction<JsonNode> value) {
        return new Series(
                name,
                traffic.path("steps")
                        .valueStream()
                        .map(step ->
                                step.path("observedSeconds").asDouble() == 0 ? Double.NaN : value.applyAsDouble(step))
                        .toList());
    }

    private Chart chart(String title, Chart.Style style, DoubleFunction<String> format, Series... series) {
        return new Chart(
                title,
                style,
                Instant.parse(traffic.path("total").path("start").asText()),
                Duration.ofSeconds(traffic.path("stepSeconds").asLong()),
                List.of(series),
                format);
    }
}
