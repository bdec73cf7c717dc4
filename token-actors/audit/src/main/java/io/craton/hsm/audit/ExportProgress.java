package io.craton.hsm.audit;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.audit.MerkleHash;
import io.craton.hsm.formats.log.AuditLogException;
import io.craton.hsm.formats.log.LogReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;

/** Tracks up to which record an auditor has confirmed the export of this node's log. Thread-safe. */
public final class ExportProgress {
    private final CursorFile cursor;
    private final LogReader reader;

    private ExportProgress(CursorFile cursor, LogReader reader) {
        this.cursor = cursor;
        this.reader = reader;
    }

    /** @param directory the log directory */
    public static ExportProgress open(Path directory) throws IOException {
        return new ExportProgress(CursorFile.open(directory.resolve("exported.cursor")), new LogReader(directory));
    }

    /** The sequence number of the last confirmed record; 0 if there is none. */
    public long confirmed() {
        return cursor.record();
    }

    /** The time of the last confirmation; the epoch if there is none. */
    public Instant confirmedAt() {
        return cursor.movedAt();
    }

    /**
     * Records an auditor's confirmation that they have all records up to {@code record}. Blocks.
     *
     * @param hash the hash of that record, as proof that the auditor has it
     * @return false if the record is missing or has a different hash; nothing is confirmed then
     */
    public synchronized boolean confirm(long record, Octets hash) throws IOException, AuditLogException {
        AtomicBoolean isSame = new AtomicBoolean();
        reader.read(
                record, record, (_, line) -> isSame.set(MerkleHash.ofLeaf(line).equals(hash)));
        if (isSame.get() && record > cursor.record()) {
            cursor.move(record);
        }
        return isSame.get();
    }
}
