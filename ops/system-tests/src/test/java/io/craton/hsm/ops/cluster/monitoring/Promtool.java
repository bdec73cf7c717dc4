package io.craton.hsm.ops.cluster.monitoring;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.Shell;
import io.craton.hsm.ops.alerts.AlertKind;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs the shipped Prometheus rules and the queries of the dashboard with {@code promtool}, on the metrics of real
 * nodes. Each scrape is repeated for ten minutes.
 */
final class Promtool {
    private static final Path RULES = Repository.resolve("docs/operate/alerts/prometheus-rules.yml");
    private static final Path DASHBOARD = Repository.resolve("docs/operate/alerts/grafana-dashboard.json");
    private static final Pattern SAMPLE = Pattern.compile("(\\w+)(?:\\{(.*)})? (-?[0-9.]+(?:E-?[0-9]+)?)");
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Not a name that the rules know. */
    private static final String JOB = "hsm";

    private final List<Map<String, Object>> tests = new ArrayList<>();

    /** @param scrapes the metrics of each node; empty text for a node that cannot be scraped */
    void expectNoAlert(Map<String, String> scrapes) {
        add(series(scrapes), List.of(query("ALERTS", List.of())));
    }

    /** Expects the rule of {@code alert}, as the API shows it, to fire once with its severity and subject. */
    void expectFiring(JsonNode alert, Map<String, String> scrapes) {
        String selector = "id=\"%s\",severity=\"%s\",subject=\"%s\""
                .formatted(
                        alert.path("id").asText(),
                        alert.path("severity").asText(),
                        alert.path("subject").asText());
        add(series(scrapes), List.of(firing(selector, 1)));
    }

    /** Expects no rule of {@code kind} to be pending or firing. */
    void expectSilent(AlertKind kind, Map<String, String> scrapes) {
        add(series(scrapes), List.of(query("ALERTS{id=\"" + kind.id() + "\"}", List.of())));
    }

    /** The first node fails after its first scrape, and then also the second. */
    void expectAlertsForFailedScrapes(String scrape) {
        String cluster = "alertname=\"CratonClusterNotScraped\"";
        List<Map<String, String>> failed = new ArrayList<>(series("n1", scrape, " stale"));
        failed.add(up("n1", "1 0+0x10"));
        add(failed, List.of(firing(cluster, 1)));
        add(
                Stream.concat(failed.stream(), series(Map.of("n2", scrape)).stream())
                        .toList(),
                List.of(firing("alertname=\"CratonNodeNotScraped\"", 1), query("ALERTS{" + cluster + "}", List.of())));
    }

    /** Expects every query of the dashboard to return data. */
    void expectDashboardData(Map<String, String> scrapes) throws IOException {
        List<String> queries = JSON.readTree(DASHBOARD.toFile()).findValuesAsText("expr");
        assertThat(queries).hasSizeGreaterThan(20);
        add(
                series(scrapes),
                queries.stream()
                        .map(it -> it.replace("$job", JOB).replace("$namespace", ".*"))
                        .map(it -> it.replace("$__rate_interval", "5m"))
                        .map(it -> query("count(" + it + ") > bool 0", List.of(Map.of("labels", "{}", "value", 1))))
                        .toList());
    }

    private static Map<String, Object> firing(String selector, int count) {
        return query(
                "count(ALERTS{alertstate=\"firing\"," + selector + "})",
                List.of(Map.of("labels", "{}", "value", count)));
    }

    private static Map<String, Object> query(String expression, List<Map<String, Object>> samples) {
        return Map.of("expr", expression, "eval_time", "9m", "exp_samples", samples);
    }

    private void add(List<Map<String, String>> series, List<Map<String, Object>> queries) {
        tests.add(Map.of("interval", "1m", "input_series", series, "promql_expr_test", queries));
    }

    private static List<Map<String, String>> series(Map<String, String> scrapes) {
        List<Map<String, String>> all = new ArrayList<>();
        scrapes.forEach((node, scrape) -> {
            all.addAll(series(node, scrape, "+0x10"));
            all.add(up(node, scrape.isEmpty() ? "0+0x10" : "1+0x10"));
        });
        return all;
    }

    /** @param continuation what follows the scraped value, in the notation of promtool */
    private static List<Map<String, String>> series(String node, String scrape, String continuation) {
        return scrape.lines()
                .map(SAMPLE::matcher)
                .filter(Matcher::matches)
                .map(sample -> Map.of(
                        "series",
                        name(sample.group(1), node, Stream.ofNullable(sample.group(2))),
                        "values",
                        new BigDecimal(sample.group(3)).toPlainString() + continuation))
                .toList();
    }

    private static Map<String, String> up(String node, String values) {
        return Map.of("series", name("up", node, Stream.empty()), "values", values);
    }

    private static String name(String metric, String node, Stream<String> labels) {
        return Stream.concat(Stream.of("job=\"" + JOB + "\"", "instance=\"" + node + "\""), labels)
                .collect(joining(",", metric + "{", "}"));
    }

    /** Checks the syntax of the rules, and all expectations so far. */
    void verify(Path directory) throws IOException {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(":")).anyMatch(it -> Files.isExecutable(Path.of(it, "promtool"))),
                "promtool is not installed");
        Path file = directory.resolve("promtool.json");
        JSON.writeValue(file.toFile(), Map.of("rule_files", List.of(RULES.toString()), "tests", tests));
        assertThat(Shell.run("promtool", "check", "rules", RULES.toString())).contains("SUCCESS");
        assertThat(Shell.run("promtool", "test", "rules", file.toString())).contains("SUCCESS");
    }
}
