package io.craton.hsm.ops.admin;

import io.craton.hsm.actors.view.OperationUse;
import io.craton.hsm.formats.file.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keeps the traffic history across restarts. After a header, the file has one line of decimal numbers for each minute:
 * its start in seconds since the epoch, the observed milliseconds, the failed operations and the latency buckets.
 */
public final class TrafficFile {
    public static final String NAME = "traffic-history";

    /** More than a day of minutes with the largest counts needs. */
    static final int MAX_BYTES = 1024 * 1024;

    private static final String HEADER = "craton-traffic 1";
    private static final int FIRST_BUCKET = 3;
    private static final String LINE = "\\d{1,15}( \\d{1,15}){" + (FIRST_BUCKET + OperationUse.BUCKETS - 1) + "}";

    private TrafficFile() {}

    public static void write(Path file, SortedMap<Instant, Traffic> minutes) throws IOException {
        StringBuilder text = new StringBuilder(HEADER).append('\n');
        minutes.forEach((start, traffic) -> {
            text.append(start.getEpochSecond())
                    .append(' ')
                    .append(traffic.millis())
                    .append(' ')
                    .append(traffic.failed());
            traffic.buckets().forEach(count -> text.append(' ').append(count));
            text.append('\n');
        });
        PrivateFile.replace(file, text.toString().getBytes(StandardCharsets.US_ASCII));
    }

    /** @throws IOException also if the file is damaged or has another format */
    static SortedMap<Instant, Traffic> read(Path file) throws IOException {
        if (Files.size(file) > MAX_BYTES) {
            throw new IOException("the file is too large");
        }
        List<String> lines = Files.readAllLines(file, StandardCharsets.US_ASCII);
        if (lines.isEmpty() || !lines.getFirst().equals(HEADER)) {
            throw new IOException("unknown format");
        }
        SortedMap<Instant, Traffic> minutes = new TreeMap<>();
        for (String line : lines.subList(1, lines.size())) {
            if (!line.matches(LINE)) {
                throw new IOException("malformed line");
            }
            List<Long> numbers =
                    Arrays.stream(line.split(" ")).map(Long::valueOf).toList();
            minutes.put(
                    Instant.ofEpochSecond(numbers.get(0)),
                    new Traffic(numbers.get(1), numbers.get(2), numbers.subList(FIRST_BUCKET, numbers.size())));
        }
        return minutes;
    }
}
