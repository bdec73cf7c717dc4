package io.craton.hsm.ops.audit;

import io.craton.hsm.ops.files.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/** A durable position in the log, stored as a sequence number. One thread may move it; any thread may read it. */
final class CursorFile {
    private final Path file;
    private volatile long record;

    private CursorFile(Path file, long record) {
        this.file = file;
        this.record = record;
    }

    /** Starts at 0 if the file does not exist. */
    static CursorFile open(Path file) throws IOException {
        try {
            return new CursorFile(
                    file,
                    Files.exists(file)
                            ? Long.parseLong(Files.readString(file, StandardCharsets.US_ASCII)
                                    .strip())
                            : 0);
        } catch (NumberFormatException e) {
            throw new IOException(file + " does not contain a number", e);
        }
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
        PrivateFile.replace(file, (to + "\n").getBytes(StandardCharsets.US_ASCII));
        record = to;
    }
}
