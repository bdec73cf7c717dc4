package io.craton.hsm.raft.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Finds the last entry in a group's log that contains outdated records. Closed segments are read only once. Not
 * thread-safe.
 */
public final class OutdatedLogScanner {
    private final Path directory;
    private final Predicate<byte[]> outdated;
    private final Map<Path, OptionalLong> closed = new HashMap<>();

    /** Uploads whose first piece is not outdated. Later pieces cannot be classified on their own. */
    private final Set<UUID> upToDate = new HashSet<>();

    /** @param directory the group's {@code current} directory */
    public OutdatedLogScanner(Path directory, Predicate<byte[]> outdated) {
        this.directory = directory;
        this.outdated = outdated;
    }

    /** The number of entries from the start of the log to the last one with an outdated record; 0 if there is none. */
    public long entries() throws IOException {
        List<LogSegment> segments = LogSegment.list(directory);
        closed.keySet().retainAll(segments.stream().map(LogSegment::file).toList());
        long reach = 0;
        for (LogSegment segment : segments) {
            OptionalLong last = last(segment);
            if (last.isPresent()) {
                reach = last.getAsLong() - segments.getFirst().start() + 1;
            }
        }
        return reach;
    }

    private OptionalLong last(LogSegment segment) throws IOException {
        OptionalLong known = closed.get(segment.file());
        if (known != null) {
            return known;
        }
        OptionalLong last = OptionalLong.empty();
        for (LogEntryProto entry : segment.entries(segment.bytes())) {
            if (entry.hasStateMachineLogEntry() && isOutdated(entry)) {
                last = OptionalLong.of(entry.getIndex());
            }
        }
        if (segment.end().isPresent()) {
            closed.put(segment.file(), last);
        }
        return last;
    }

    private boolean isOutdated(LogEntryProto entry) {
        boolean found = false;
        for (JournalOp op : JournalStateMachine.ops(entry)) {
            found |= isOutdated(op);
        }
        return found;
    }

    private boolean isOutdated(JournalOp op) {
        return switch (op) {
            case JournalOp.Write write ->
                write.events().stream().flatMap(Optional::stream).anyMatch(outdated);
            case JournalOp.SnapshotChunk piece -> {
                if (piece.index() == 0 && !outdated.test(piece.bytes())) {
                    upToDate.add(piece.upload());
                }
                yield !upToDate.contains(piece.upload()) || RecordBatch.writes(piece.records(), outdated);
            }
            case JournalOp.DeleteEvents _, JournalOp.DeleteSnapshots _, JournalOp.Forget _, JournalOp.Barrier _ ->
                false;
        };
    }
}
