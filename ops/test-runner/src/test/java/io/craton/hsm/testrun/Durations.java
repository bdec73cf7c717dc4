package io.craton.hsm.testrun;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * How long each test class takes, stored as lines of {@code SECONDS TAB CLASS}. The resource {@code seconds.tsv} has the
 * durations of the slow classes on two cores.
 */
final class Durations {
    private final Map<String, Double> seconds = new TreeMap<>();

    private Durations() {}

    /** The durations in the resource, which are the same on every machine. */
    static Durations published() throws IOException {
        Durations durations = new Durations();
        try (InputStream known = Durations.class.getResourceAsStream("seconds.tsv")) {
            durations.add(new String(Objects.requireNonNull(known).readAllBytes(), StandardCharsets.UTF_8));
        }
        return durations;
    }

    /** The published durations, corrected by those that earlier runs have written to the file. */
    static Durations read(Path file) throws IOException {
        Durations durations = published();
        if (Files.exists(file)) {
            durations.add(Files.readString(file));
        }
        return durations;
    }

    private void add(String lines) {
        lines.lines()
                .map(line -> line.split("\t", 2))
                .forEach(parts -> seconds.put(parts[1], Double.valueOf(parts[0])));
    }

    double seconds(TestClass test) {
        return seconds.getOrDefault(test.name(), 0.0);
    }

    void set(TestClass test, double taken) {
        seconds.put(test.name(), taken);
    }

    void write(Path file) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.write(
                file,
                seconds.entrySet().stream()
                        .map(each -> Math.round(each.getValue()) + "\t" + each.getKey())
                        .toList());
    }
}
