package io.craton.hsm.ops.metrics;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.metrics.Metric.Type;
import io.craton.hsm.ops.metrics.Metric.Unit;
import io.craton.hsm.ops.metrics.MetricGroup.Label;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Generates the lists of metrics and MBeans. Run with {@code -Dcraton.golden.update=true} to rewrite them. */
class MetricPagesTest {
    @Test
    void theMetricsPageListsTheDefinitions() throws IOException {
        GeneratedSection section = new GeneratedSection();
        for (MetricGroup<?> group : Metrics.ALL) {
            List<String> labels = group.labels().stream().map(Label::name).toList();
            section.paragraph("## " + group.title());
            section.paragraph(group.help() + labels(labels.size() == 1 ? " Label: " : " Labels: ", labels));
            for (Metric<?> metric : group.exported()) {
                String name = group.prometheusName(metric) + (metric.type() == Type.COUNTER ? "_total" : "");
                section.item(
                        0,
                        "`" + name + "` (" + kind(metric) + "): " + metric.help()
                                + labels(" Additional label: ", metric.labels()));
            }
        }
        section.verify("docs/reference/metrics.md", MetricPagesTest.class);
    }

    @Test
    void theJmxPageListsTheDefinitions() throws IOException {
        GeneratedSection section = new GeneratedSection();
        for (MetricGroup<?> group : Metrics.ALL) {
            String keys =
                    group.labels().stream().map(it -> "," + it.beanKey() + "=*").collect(joining());
            section.item(0, "`craton:type=" + group.beanType() + keys + "`");
            section.item(
                    1,
                    group.attributes().stream()
                            .filter(it -> it.type() != Type.TEXT)
                            .map(it -> "`" + it.attributeName() + "`")
                            .collect(joining(", ", "Metrics: ", ".")));
            group.attributes().stream()
                    .filter(it -> it.type() == Type.TEXT)
                    .forEach(it -> section.item(1, "`" + it.attributeName() + "`: " + it.help()));
        }
        section.verify("docs/reference/jmx.md", MetricPagesTest.class);
    }

    @Test
    void definitionsFollowTheNamingConventions() {
        for (MetricGroup<?> group : Metrics.ALL) {
            assertThat(group.metrics().stream().map(Metric::name)).doesNotHaveDuplicates();
            for (Metric<?> metric : group.metrics()) {
                assertThat(metric.name())
                        .matches("[a-z][a-z0-9]*(_[a-z][a-z0-9]*)*")
                        .doesNotMatch("(.*_)?(total|count|sum|bucket)");
                assertThat(metric.name().endsWith("seconds"))
                        .as(metric.name())
                        .isEqualTo(metric.unit() == Unit.SECONDS || metric.unit() == Unit.TIMESTAMP);
                assertThat(metric.help()).endsWith(".");
            }
        }
    }

    private static String kind(Metric<?> metric) {
        String type = metric.type().name().toLowerCase(Locale.ROOT);
        if (metric.unit() == Unit.FLAG) {
            return metric.unit().text();
        }
        return metric.unit() == Unit.NONE ? type : type + ", " + metric.unit().text();
    }

    private static String labels(String prefix, List<String> names) {
        return names.isEmpty() ? "" : names.stream().collect(joining("`, `", prefix + "`", "`."));
    }
}
