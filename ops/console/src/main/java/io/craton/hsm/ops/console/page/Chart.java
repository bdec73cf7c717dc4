package io.craton.hsm.ops.console.page;

import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.ops.api.PeriodText;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A time series chart, which {@code ui/chart.jte} draws as SVG. Each value covers one step and is one unit wide.
 *
 * @param start the start of the first step
 * @param series one to three series of the same length
 * @param format formats a value with its unit
 */
public record Chart(
        String title, Style style, Instant start, Duration step, List<Series> series, DoubleFunction<String> format) {
    /** The height of the drawing in SVG units. */
    public static final int HEIGHT = 100;

    private static final double[] ROUND_STEPS = {1, 2, 4, 6, 8, 10};

    private static final int BARS = 60;

    /** In seconds. Longer steps are whole days. */
    private static final List<Long> BAR_STEPS =
            List.of(1L, 2L, 5L, 10L, 30L, 60L, 120L, 300L, 600L, 1_800L, 3_600L, 10_800L, 21_600L);

    public enum Style {
        LINES,
        BARS
    }

    /** @param values oldest first; NaN where nothing was measured */
    public record Series(String name, List<Double> values) {}

    /** A bar chart of counts, for example of uses per day. */
    public static Chart counts(String title, Instant start, Duration step, List<? extends Number> counts) {
        List<Double> values = counts.stream().map(Number::doubleValue).toList();
        return new Chart(
                title,
                Style.BARS,
                start,
                step,
                List.of(new Series(title, values)),
                value -> Format.count(Math.round(value)));
    }

    /** Counts at least one event in round steps. The axis reaches from the first event to the last. */
    public static Chart histogram(String what, List<Instant> events) {
        long first = Collections.min(events).getEpochSecond();
        long last = Collections.max(events).getEpochSecond();
        long shortest = (last - first) / BARS + 1;
        long day = Duration.ofDays(1).toSeconds();
        long step =
                BAR_STEPS.stream().filter(it -> it >= shortest).findFirst().orElse(Math.ceilDiv(shortest, day) * day);
        long start = first - Math.floorMod(first, step);
        int[] counts = new int[(int) ((last - start) / step) + 1];
        events.forEach(it -> counts[(int) ((it.getEpochSecond() - start) / step)]++);
        return counts(
                what + " per " + PeriodText.of(step * 1_000),
                Instant.ofEpochSecond(start),
                Duration.ofSeconds(step),
                IntStream.of(counts).boxed().toList());
    }

    public int width() {
        return series.getFirst().values().size();
    }

    public double peak() {
        return series.stream()
                .flatMap(each -> each.values().stream())
                .filter(value -> !value.isNaN())
                .mapToDouble(Double::doubleValue)
                .max()
                .orElse(0);
    }

    /** The top of the axis: a round number that is at least the peak. */
    public double top() {
        if (style == Style.LINES && peak() <= 0) {
            return 1;
        }
        // The middle of the axis must have a label too: counts are whole, and other values have one decimal.
        double peak = Math.max(peak(), style == Style.BARS ? 2 : 0.2);
        double magnitude = Math.pow(10, Math.floor(Math.log10(peak)));
        for (double round : ROUND_STEPS) {
            if (round * magnitude >= peak) {
                return round * magnitude;
            }
        }
        return peak;
    }

    /** The SVG path of a series. */
    public String path(Series one) {
        double scale = HEIGHT / top();
        StringBuilder path = new StringBuilder();
        boolean joined = false;
        for (int i = 0; i < one.values().size(); i++) {
            double value = one.values().get(i);
            double y = HEIGHT - value * scale;
            if (style == Style.BARS && value > 0) {
                path.append(
                        String.format(Locale.ROOT, "M%d.1 %dV%.1fh.8V%dz", i, HEIGHT, Math.min(y, HEIGHT - 1), HEIGHT));
            } else if (style == Style.LINES && !Double.isNaN(value)) {
                path.append(String.format(Locale.ROOT, joined ? "L%d.5 %.1f" : "M%d.5 %.1f", i, y));
            }
            joined = !Double.isNaN(value);
        }
        return path.toString();
    }

    /** The SVG path of a dot on the last value of a line, and on each value that no line reaches. */
    public String dots(Series one) {
        List<Double> values = one.values();
        int last = values.size() - 1;
        return IntStream.rangeClosed(0, last)
                .filter(i -> !values.get(i).isNaN())
                .filter(i -> i == last
                        || (values.get(i + 1).isNaN()
                                && (i == 0 || values.get(i - 1).isNaN())))
                .mapToObj(i -> String.format(Locale.ROOT, "M%d.5 %.1fh0", i, HEIGHT - values.get(i) * HEIGHT / top()))
                .collect(Collectors.joining());
    }

    /** The labels of the time axis: start, middle and end. */
    public List<String> ticks(TimeFormat times) {
        String end = start.plus(step.multipliedBy(width())).isAfter(TimeOfDay.CLOCK.instant())
                ? "now"
                : when(width(), times);
        return List.of(when(0, times), when(width() / 2, times), step.toDays() >= 1 ? when(width() - 1, times) : end);
    }

    /** The time and values of one step. */
    public String describe(int index, TimeFormat times) {
        return series.stream()
                .map(each -> {
                    double value = each.values().get(index);
                    return (series.size() > 1 ? each.name() + " " : "")
                            + (Double.isNaN(value) ? "no data" : format.apply(value));
                })
                .collect(Collectors.joining(", ", when(index, times) + ": ", ""));
    }

    /** The text alternative. */
    public String summary(TimeFormat times) {
        return title + " from " + when(0, times) + " to " + when(width(), times) + ". Peak: " + format.apply(peak());
    }

    private String when(int index, TimeFormat times) {
        Instant at = start.plus(step.multipliedBy(index));
        if (step.toDays() >= 1) {
            // Days are counted in UTC; another zone could shift their names.
            return TimeFormat.UTC.format(at, "d MMM");
        }
        if (step.toMinutes() < 1) {
            return times.format(at, "HH:mm:ss");
        }
        return times.format(at, step.multipliedBy(width()).toHours() >= 24 ? "d MMM HH:mm" : "HH:mm");
    }
}
