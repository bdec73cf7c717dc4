package io.craton.hsm.formats.log;

import io.craton.hsm.core.audit.ChainHead;
import io.craton.hsm.core.audit.ChainLink;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.formats.record.AuditRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records after some time from copies of logs, as far as they can be read. It checks the hash chain, which
 * finds damage, but no signature. Not thread-safe.
 */
public final class LogTailReader {
    /** The most problems that are reported for one log. */
    private static final int MAX_PROBLEMS = 10;

    /**
     * What was read of one node's log.
     *
     * @param until the time of its last record
     * @param problems one line for each place where records may be missing
     */
    public record Coverage(String node, Instant until, List<String> problems) {}

    private final Instant since;
    private final RecordLine.Cache<Boolean> wanted;
    private final Consumer<AuditRecord> visitor;
    private final List<String> problems = new ArrayList<>();
    private Instant until = Instant.EPOCH;
    private @Nullable ChainHead head;

    /** The latest line, until the next one has confirmed its hash. */
    private Optional<RecordLine> unconfirmed = Optional.empty();

    private LogTailReader(Instant since, Predicate<AuditRecord> wanted, Consumer<AuditRecord> visitor) {
        this.since = since;
        this.wanted = new RecordLine.Cache<>(wanted::test);
        this.visitor = visitor;
    }

    /**
     * @param paths audit directories of nodes, exports, or files from them
     * @param wanted must depend only on the actor, operation and result
     * @param visitor receives the records of one node after another; twice if there are two copies
     * @return empty if the paths contain no log
     */
    public static List<Coverage> read(
            List<Path> paths, Instant since, Predicate<AuditRecord> wanted, Consumer<AuditRecord> visitor)
            throws IOException {
        List<Coverage> logs = new ArrayList<>();
        for (List<LogFiles.Part> parts : LogFiles.of(paths).nodes().values()) {
            logs.add(new LogTailReader(since, wanted, visitor).read(parts));
        }
        return logs;
    }

    private Coverage read(List<LogFiles.Part> parts) throws IOException {
        int first = parts.size() - 1;
        while (first > 0 && !beginsEarlier(parts.get(first))) {
            first--;
        }
        if (!beginsEarlier(parts.get(first)) && parts.get(first).begin().sequence() > 1) {
            problems.add("its records before " + parts.get(first).begin().sequence() + " are missing");
        }
        for (LogFiles.Part part : parts.subList(first, parts.size())) {
            try (Lines lines = Lines.of(part.file())) {
                boolean isFirst = true;
                for (Optional<byte[]> line = lines.next(); line.isPresent(); line = lines.next()) {
                    accept(line.get(), part.file(), isFirst);
                    isFirst = false;
                }
            } catch (IOException | CorruptRecordException e) {
                report("cannot read all of " + part.file() + ": " + e.getMessage());
            }
        }
        unconfirmed.ifPresent(this::visit);
        return new Coverage(parts.getFirst().begin().node(), until, List.copyOf(problems));
    }

    private boolean beginsEarlier(LogFiles.Part part) throws IOException {
        try (Lines lines = Lines.of(part.file())) {
            return lines.next()
                    .flatMap(RecordLine::of)
                    .filter(line -> line.time().isBefore(since.minus(ForwardLogReader.DISORDER)))
                    .isPresent();
        }
    }

    private void accept(byte[] line, Path file, boolean isFirstOfFile) {
        ChainLink link;
        try {
            link = ChainLink.of(line);
        } catch (CorruptRecordException e) {
            report(file + " has a line that is not a record");
            return;
        }
        ChainHead before = head;
        // A file that begins with earlier records is a second copy of them.
        if (before == null || before.precedes(link) || (isFirstOfFile && link.sequence() <= before.sequence())) {
            unconfirmed.ifPresent(this::visit);
        } else {
            report("records from " + before.sequence() + " on are damaged or missing in " + file);
        }
        head = new ChainHead(link.node(), link.sequence() - 1, link.previous()).after(line);
        unconfirmed = RecordLine.of(line);
    }

    private void visit(RecordLine line) {
        until = line.time().isAfter(until) ? line.time() : until;
        if (!line.time().isBefore(since) && wanted.apply(line).orElse(false)) {
            line.parse().ifPresent(visitor);
        }
    }

    private void report(String problem) {
        if (problems.size() < MAX_PROBLEMS) {
            problems.add(problem);
        }
    }
}
