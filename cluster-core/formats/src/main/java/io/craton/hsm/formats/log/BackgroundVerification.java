package io.craton.hsm.formats.log;

import io.craton.hsm.core.audit.NoteKey;
import io.craton.hsm.core.time.TimeOfDay;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Verifies the log of a running node on one thread, and keeps the latest result in memory. Thread-safe. */
public final class BackgroundVerification {
    /** A status must fit into a message between nodes. */
    static final int MAX_FINDINGS = 10;

    /** The node may compress or delete a file after it has been listed. */
    private static final int MAX_ATTEMPTS = 3;

    public enum State {
        NOT_STARTED,
        RUNNING,
        PASSED,
        FAILED,
        /** The files could not be read, or no signature covers their records, so that anyone can rewrite them. */
        INCOMPLETE
    }

    /** @param findings the first {@link #MAX_FINDINGS} */
    public record Status(State state, @Nullable Instant started, String words, List<String> findings) {}

    private final Path directory;
    private volatile Status status = new Status(State.NOT_STARTED, null, "", List.of());

    BackgroundVerification(Path directory) {
        this.directory = directory;
    }

    public Status status() {
        return status;
    }

    /** @throws IllegalStateException if one is running, whose keys may differ */
    public synchronized Status start(List<NoteKey> keys) {
        if (status.state() == State.RUNNING) {
            throw new IllegalStateException("it is still verifying its log");
        }
        Status running = new Status(State.RUNNING, TimeOfDay.CLOCK.instant(), "", List.of());
        status = running;
        Thread.ofPlatform().daemon().name("craton-audit-verification").start(() -> run(keys));
        return running;
    }

    private void run(List<NoteKey> keys) {
        try {
            Verification.Result result = check(keys);
            report(
                    !result.isWhole() ? State.FAILED : result.isVerified(keys) ? State.PASSED : State.INCOMPLETE,
                    result.verdict(keys)
                            + result.logs().stream()
                                    .limit(MAX_FINDINGS)
                                    .map(BackgroundVerification::beginning)
                                    .collect(Collectors.joining()),
                    Stream.concat(
                                    result.findings().stream().map(Object::toString),
                                    result.others().stream().map(file -> file.getFileName() + ": not an audit log"))
                            .limit(MAX_FINDINGS)
                            .toList());
        } catch (IOException | RuntimeException e) {
            report(State.INCOMPLETE, "The log cannot be read: " + e, List.of());
        }
    }

    /** A log whose oldest files were deleted still passes. */
    private static String beginning(Verification.Log log) {
        return " The log of " + log.node() + " begins at record " + log.first()
                + (log.first() > 1 ? "; earlier records are no longer on the node and were not checked." : ".");
    }

    private Verification.Result check(List<NoteKey> keys) throws IOException {
        for (int attempt = 1; ; attempt++) {
            List<Path> files = files();
            try {
                Verification.Result result = new Verification(
                                keys, records -> report(State.RUNNING, records + " records read.", List.of()))
                        .checkGrowing(files);
                // The tree may already anchor the records of a newer file.
                if (result.isWhole() || files.equals(files()) || attempt == MAX_ATTEMPTS) {
                    return result;
                }
            } catch (NoSuchFileException e) {
                if (attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private List<Path> files() throws IOException {
        return Stream.concat(SegmentFiles.tree(directory).stream(), SegmentFiles.log(directory).stream())
                .toList();
    }

    private synchronized void report(State state, String words, List<String> findings) {
        status = new Status(state, status.started(), words, findings);
    }
}
