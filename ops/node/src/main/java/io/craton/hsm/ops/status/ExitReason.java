package io.craton.hsm.ops.status;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Determines from the launcher's log why a node's process exited. */
final class ExitReason {
    /** A node that fails to start prints the reason at the end of its log. */
    private static final int TAIL_BYTES = 16 * 1024;

    private static final int MAX_LINE = 300;

    /** The prefix of fatal error messages. */
    private static final String REFUSAL = "craton: ";

    private ExitReason() {}

    /** @param node the directory of a node that is not running */
    static String of(Path node) {
        Path log = node.resolve("log").resolve("node.log");
        try {
            return of(tail(log, startOffset(log)), log);
        } catch (NoSuchFileException e) {
            return "it has not been started";
        } catch (IOException e) {
            return "its log cannot be read: " + e;
        }
    }

    private static String of(List<String> lines, Path log) {
        String refusals = lines.stream()
                .filter(line -> line.startsWith(REFUSAL))
                .map(line -> line.substring(REFUSAL.length()))
                .collect(Collectors.joining("; "));
        if (!refusals.isEmpty()) {
            return refusals;
        }
        if (lines.stream().anyMatch(line -> line.endsWith(" is stopping"))) {
            return "it was stopped";
        }
        String last = lines.isEmpty() ? "nothing" : lines.getLast();
        return "its process was killed or exited unexpectedly; last log line: "
                + last.substring(0, Math.min(MAX_LINE, last.length())) + " (" + log + ")";
    }

    /** The log offset at which the most recent start begins. */
    private static long startOffset(Path log) throws IOException {
        Path file = log.resolveSibling("start-offset");
        try {
            return Files.exists(file) ? Long.parseLong(Files.readString(file).strip()) : 0;
        } catch (NumberFormatException e) {
            throw new IOException(file + " does not contain a number", e);
        }
    }

    /** The last complete lines after {@code offset}. */
    private static List<String> tail(Path log, long offset) throws IOException {
        try (FileChannel channel = FileChannel.open(log)) {
            long begin = Math.max(offset, channel.size() - TAIL_BYTES);
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.max(0, channel.size() - begin));
            channel.position(begin);
            while (bytes.hasRemaining() && channel.read(bytes) >= 0) {
                // A read may return fewer bytes than requested.
            }
            List<String> lines = StandardCharsets.UTF_8
                    .decode(bytes.flip())
                    .toString()
                    .lines()
                    .toList();
            return begin == offset || lines.isEmpty() ? lines : lines.subList(1, lines.size());
        }
    }
}
