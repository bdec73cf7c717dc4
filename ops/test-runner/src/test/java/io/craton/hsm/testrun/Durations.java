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
 * The duration of each test class in its last run, stored as lines of {@code SECONDS TAB CLASS}. The resource {@code
 * seconds.tsv} has estimates for slow classes that have not run on this machine yet.
 */
final class Durations {
    private final Path file;
    private final Map<String, Double> seconds = new TreeMap<>();

    private Durations(Path file) {
        this.file = file;
    }

    static Durations read(Path file) throws IOException {
        Durations durations = new Durations(file);
        try (InputStream known = Durations.class.getResourceAsStream("seconds.tsv")) {
            durations.add(new String(Objects.requireNonNull(known).readAllBytes(), StandardCharsets.UTF_8));
        }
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

    void write() throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.write(
                file,
                seconds.entrySet().stream()
                        .map(each -> each.getValue() + "\t" + each.getKey())
                        .toList());
    }
}
