package io.craton.hsm.audit;

import io.craton.hsm.formats.file.CheckedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;

/** A durable position in the log, stored as a sequence number. One thread may move it; any thread may read it. */
final class CursorFile {
    private static final int MAX_BYTES = 32;

    private final Path file;
    private volatile long record;

    private CursorFile(Path file, long record) {
        this.file = file;
        this.record = record;
    }

    /** Starts at 0 if the file does not exist or is damaged, so that no record is skipped. */
    static CursorFile open(Path file) throws IOException {
        return new CursorFile(
                file,
                new CheckedFile(file)
                        .read(MAX_BYTES)
                        .map(text -> Long.parseLong(new String(text, StandardCharsets.US_ASCII).strip()))
                        .orElse(0L));
    }

    long record() {
        return record;
    }

    /** When the position last moved; the epoch if it never has. */
    Instant movedAt() {
        return Instant.ofEpochMilli(file.toFile().lastModified());
    }

    /** The new position is durable when this returns. */
    void move(long to) throws IOException {
        new CheckedFile(file).write((to + "\n").getBytes(StandardCharsets.US_ASCII));
        record = to;
    }
}
