package io.craton.hsm.ops.backup;

import java.util.Optional;
import java.util.function.Consumer;

/** The progress of a cluster backup. One thread works at a time; any thread may ask. */
public final class BackupProgress {
    static final long STEP_BYTES = 128L << 20;

    private final Consumer<String> lines;
    private String activity = "";
    private long totalBytes;
    private long doneBytes;
    private volatile Optional<String> now = Optional.empty();

    /** @param lines gets a line for each pass and every 128 MiB, and none for a smaller backup */
    public BackupProgress(Consumer<String> lines) {
        this.lines = lines;
    }

    /**
     * @param pass such as "Writing"
     * @param bytes 0 if the size is not known yet
     */
    public void begin(String pass, long bytes) {
        activity = pass + " a backup";
        totalBytes = bytes;
        doneBytes = 0;
        show(activity + (bytes == 0 ? "" : " of " + (bytes >> 20) + " MiB"), bytes >= STEP_BYTES);
    }

    void add(long bytes) {
        boolean isStep = (doneBytes + bytes) / STEP_BYTES > doneBytes / STEP_BYTES;
        doneBytes += bytes;
        show(activity + ": " + (doneBytes >> 20) + " of " + (totalBytes >> 20) + " MiB", isStep);
    }

    private void show(String line, boolean isStep) {
        now = Optional.of(line);
        if (isStep) {
            lines.accept(line);
        }
    }

    void end() {
        now = Optional.empty();
    }

    Optional<String> now() {
        return now;
    }
}
