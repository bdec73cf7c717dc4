package io.craton.hsm.ops.cluster.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The resources of a node's process: threads, file descriptors and gateway connections. Not thread-safe. */
final class NodeFootprint {
    /** Allows for the node's own threads and peer connections. A real leak is in the hundreds. */
    private static final long SLACK = 12;

    /**
     * @param descriptors -1 if counting them requires root: a node is not dumpable, so root owns its /proc directory
     */
    private record Held(long threads, long descriptors, long connections) {}

    private final Path process;
    private final Path socket;
    private Held before = new Held(0, 0, 0);

    NodeFootprint(long pid, Path socket) {
        this.process = Path.of("/proc", String.valueOf(pid));
        this.socket = socket;
    }

    void remember() {
        before = held();
    }

    void assertNoMoreThanBefore() {
        Held now = held();
        System.out.println("held by the node: before " + before + ", now " + now);
        assertThat(now.connections()).as("connections").isLessThanOrEqualTo(before.connections());
        assertThat(now.threads()).as("threads").isLessThanOrEqualTo(before.threads() + SLACK);
        assertThat(now.descriptors()).as("descriptors").isLessThanOrEqualTo(before.descriptors() + SLACK);
    }

    private Held held() {
        try {
            return new Held(entries(process.resolve("task")), descriptors(), connections());
        } catch (IOException e) {
            throw new UncheckedIOException("the node is gone", e);
        }
    }

    private long descriptors() throws IOException {
        try {
            return entries(process.resolve("fd"));
        } catch (AccessDeniedException e) {
            return -1;
        }
    }

    /** Accepted connections show the path of the listening socket (proc(5), /proc/net/unix). */
    private long connections() throws IOException {
        try (Stream<String> lines = Files.lines(Path.of("/proc/net/unix"))) {
            return lines.filter(line -> line.endsWith(" " + socket)).count();
        }
    }

    private static long entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.count();
        }
    }
}
