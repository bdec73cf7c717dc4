package io.craton.hsm.ops.metrics;

import io.craton.hsm.actors.view.OperationUse;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongBinaryOperator;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;

/**
 * The definition of one metric. Its {@link MetricGroup} adds the name prefix and the common labels.
 *
 * @param name in snake case, without the prefix and without {@code _total}
 * @param help one or more sentences, shown by Prometheus, JMX clients and the documentation
 * @param labels labels in addition to those of the group
 * @param zero the JMX value while there is no data; its class is the type of the attribute
 * @param <T> what the metric is read from
 */
public record Metric<T>(
        String name, Type type, Unit unit, String help, List<String> labels, Object zero, Function<T, Reading> reader) {
    private static final Pattern WORD_START = Pattern.compile("(?:^|_)([a-z])");

    public enum Type {
        GAUGE,
        COUNTER,
        /** Prometheus only. */
        HISTOGRAM,
        /** JMX only. */
        TEXT
    }

    public enum Unit {
        NONE(""),
        FLAG("flag"),
        ENTRIES("log entries"),
        SECONDS("seconds"),
        DAYS("days"),
        BYTES("bytes"),
        TIMESTAMP("seconds since the epoch");

        private final String text;

        Unit(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    /** The value of the JMX attribute, and the Prometheus samples. */
    record Reading(Object attribute, List<Sample> samples) {
        static Reading of(Object value) {
            return new Reading(value, List.of(new Sample(List.of(), value)));
        }

        static Reading absent(Object attribute) {
            return new Reading(attribute, List.of());
        }
    }

    /** @param value a number, a boolean or, for a histogram, an {@link OperationUse} */
    record Sample(List<String> labelValues, Object value) {}

    /** The name of the JMX attribute: {@code failed_logins} becomes {@code FailedLogins}. */
    public String attributeName() {
        return upperCamelCase(name);
    }

    /** The value of the JMX attribute: a boolean, a number or a string. */
    public Object attribute(T source) {
        return reader.apply(source).attribute();
    }

    static String upperCamelCase(String snakeCase) {
        return WORD_START.matcher(snakeCase).replaceAll(word -> word.group(1).toUpperCase(Locale.ROOT));
    }

    static <T> Metric<T> flag(String name, String help, Predicate<T> reader) {
        return simple(name, Type.GAUGE, Unit.FLAG, help, false, reader::test);
    }

    static <T> Metric<T> gauge(String name, String help, ToIntFunction<T> reader) {
        return simple(name, Type.GAUGE, Unit.NONE, help, 0, reader::applyAsInt);
    }

    static <T> Metric<T> longGauge(String name, Unit unit, String help, ToLongFunction<T> reader) {
        return simple(name, Type.GAUGE, unit, help, 0L, reader::applyAsLong);
    }

    static <T> Metric<T> doubleGauge(String name, Unit unit, String help, ToDoubleFunction<T> reader) {
        return simple(name, Type.GAUGE, unit, help, 0.0, reader::applyAsDouble);
    }

    static <T> Metric<T> counter(String name, String help, ToLongFunction<T> reader) {
        return simple(name, Type.COUNTER, Unit.NONE, help, 0L, reader::applyAsLong);
    }

    static <T> Metric<T> text(String name, String help, Function<T, String> reader) {
        return simple(name, Type.TEXT, Unit.NONE, help, "", reader::apply);
    }

    static Metric<OperationUse> latencyHistogram(String name, String help) {
        return simple(name, Type.HISTOGRAM, Unit.SECONDS, help, 0L, use -> use);
    }

    /** A gauge whose value can be unknown. Then Prometheus gets no sample and JMX shows -1. */
    static <T> Metric<T> optionalGauge(String name, Unit unit, String help, Function<T, Optional<Long>> reader) {
        return new Metric<>(
                name,
                Type.GAUGE,
                unit,
                help,
                List.of(),
                0L,
                source -> reader.apply(source).map(Reading::of).orElseGet(() -> Reading.absent(-1L)));
    }

    /** A gauge with one sample for each value of {@code label}. JMX combines the samples with {@code summary}. */
    static <T> Metric<T> gaugeBy(
            String label,
            LongBinaryOperator summary,
            String name,
            Unit unit,
            String help,
            Function<T, Map<String, Long>> reader) {
        return new Metric<>(name, Type.GAUGE, unit, help, List.of(label), 0L, source -> {
            Map<String, Long> values = reader.apply(source);
            return new Reading(
                    values.values().stream()
                            .mapToLong(Long::longValue)
                            .reduce(summary)
                            .orElse(0),
                    values.entrySet().stream()
                            .map(it -> new Sample(List.of(it.getKey()), it.getValue()))
                            .toList());
        });
    }

    /** A counter with one sample for each combination of label values. JMX shows the sum. */
    static <T> Metric<T> counterBy(
            List<String> labels, String name, String help, Function<T, Map<List<String>, Long>> reader) {
        return new Metric<>(name, Type.COUNTER, Unit.NONE, help, labels, 0L, source -> {
            Map<List<String>, Long> values = reader.apply(source);
            return new Reading(
                    values.values().stream().mapToLong(Long::longValue).sum(),
                    values.entrySet().stream()
                            .map(it -> new Sample(it.getKey(), it.getValue()))
                            .toList());
        });
    }

    private static <T> Metric<T> simple(
            String name, Type type, Unit unit, String help, Object zero, Function<T, Object> reader) {
        return new Metric<>(name, type, unit, help, List.of(), zero, source -> Reading.of(reader.apply(source)));
    }

    /** This metric, read from a part that can be missing. Then Prometheus gets no sample and JMX shows the zero. */
    <W> Metric<W> from(Function<W, Optional<T>> part) {
        return new Metric<>(
                name,
                type,
                unit,
                help,
                labels,
                zero,
                whole -> part.apply(whole).map(reader).orElseGet(() -> Reading.absent(zero)));
    }
}
