package io.craton.hsm.ops.chaos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

/**
 * The logs of a run.
 *
 * @param files the log of each node that was ever started
 * @param directory has the output of the clients
 */
record NodeLogs(Map<Integer, Path> files, Path directory) {
    private static final int SHOWN_LINES = 6;

    String lastLines() {
        StringBuilder text = new StringBuilder();
        files.forEach((node, file) -> {
            List<String> lines = lines(file);
            lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size())
                    .forEach(
                            line -> text.append("\nn").append(node).append(": ").append(line));
        });
        return text.toString();
    }

    /** The lines in which nodes report that they ran out of memory. */
    List<String> outOfMemory() {
        return containing("OutOfMemoryError");
    }

    /** Whether a node has stopped a group, because it found that the replicas differ. */
    boolean showAFork() {
        return !containing("its nodes have acknowledged different changes").isEmpty();
    }

    private List<String> containing(String words) {
        return files.values().stream()
                .flatMap(file -> lines(file).stream())
                .filter(line -> line.contains(words))
                .toList();
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds a line to a log of the clients. Thread-safe. */
    void append(String name, String line) {
        try {
            Files.write(directory.resolve(name), List.of(line), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Saves the node logs and the output of the clients. */
    void keep(Path where) {
        try {
            Files.createDirectories(where);
            for (Map.Entry<Integer, Path> log : files.entrySet()) {
                Files.copy(
                        log.getValue(),
                        where.resolve("n" + log.getKey() + ".log"),
                        StandardCopyOption.REPLACE_EXISTING);
            }
            try (var outputs = Files.newDirectoryStream(directory, "*.{history,log}")) {
                for (Path file : outputs) {
                    Files.copy(file, where.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
