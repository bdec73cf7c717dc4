package io.craton.hsm.actors.token;

import io.craton.hsm.actors.journal.SealedRecords;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.catalog.Salt;
import io.craton.hsm.core.codec.TokenRecords;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.leader.AppliedEvent;
import io.craton.hsm.core.leader.WrittenObjects;
import io.craton.hsm.core.limit.LimitEvent;
import io.craton.hsm.core.memory.TokenFootprint;
import io.craton.hsm.core.table.RecordSnapshot;
import io.craton.hsm.core.token.RestoreStep;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenPart;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.token.UnattendedChange;
import io.craton.hsm.crypto.random.ModuleRandom;
import java.util.List;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.jspecify.annotations.Nullable;

/**
 * Moves the changes of a token from the heap to its records (ADR 33). Snapshots are frequent and small, which bounds the
 * heap, the pause between two writes and a new leader's replay. Not thread-safe: the {@link TokenWriter} uses it during
 * the recovery and a write, and the token actor in between.
 */
final class TokenSnapshots implements SnapshotAdapter<TokenState>, AutoCloseable {
    /** The work of an event, and of each object that it concerns, besides the bytes of the objects that it contains. */
    static final int UNIT_BYTES = 2 * 1024;

    /** After this many writes, a snapshot needs only as much work as its head. It adds one commit to them. */
    static final int WRITES = 32;

    /** Applications are waiting for the first writes of a new leader, so these need no snapshot for their number. */
    static final int FIRST_WRITES = 4;

    private final SealedRecords records;
    private long workBytes;
    private int writes;
    private int headBytes;

    /** Releases the records that reads use while a snapshot replaces them. Null unless one is being written. */
    private @Nullable Runnable held;

    TokenSnapshots(SealedRecords records) {
        this.records = records;
    }

    /** The state of a slot that has no snapshot. */
    static TokenState blank(SlotId slot) {
        byte[] salt = new byte[Salt.BYTES];
        ModuleRandom.fill(salt);
        return TokenState.blank(slot, new Salt(Octets.wrap(salt)));
    }

    /** Call for every event of the recovery. It counts as a write, or frequent elections would put snapshots off. */
    void replayed(TokenState before, TokenEvent event) {
        writes = Math.min(writes + 1, WRITES - FIRST_WRITES - 1);
        workBytes += work(before, event);
    }

    /** Call before each write. Returns whether a snapshot must follow its events. */
    boolean writing(List<AppliedEvent> events) {
        writes++;
        events.forEach(it -> workBytes += work(it.before(), it.event()));
        boolean isDue = workBytes >= Math.max(writes < WRITES ? TokenFootprint.UNSAVED_BYTES : 0, headBytes)
                || events.stream().anyMatch(it -> needsSnapshot(it.before(), it.event()));
        held = isDue ? records.source().hold() : null;
        return isDue;
    }

    /** Call after each write with the state that it has led to. Returns the same state, on the latest records. */
    TokenState written(TokenState state) {
        if (held == null) {
            return state;
        }
        close();
        records.saved();
        workBytes = 0;
        writes = 0;
        return TokenRecords.rebased(state, records.source());
    }

    private static long work(TokenState state, TokenEvent event) {
        return (1L + concerned(state, event)) * UNIT_BYTES + WrittenObjects.bytesOf(event);
    }

    private static int concerned(TokenState state, TokenEvent event) {
        return switch (event) {
            case TokenEvent.ObjectsCreated it -> it.objects().size();
            case TokenEvent.UsesReported it -> it.report().entries().size();
            case TokenEvent.LimitsChanged(LimitEvent.EpochBegan _) ->
                state.lifecycles().limits().keys().size();
            case TokenEvent.DeletionsErased it -> it.deletions().size();
            case TokenEvent.KeyEvent it -> it.revoked().size();
            case TokenEvent.Restoring(var _, RestoreStep.Add(TokenPart part)) ->
                part.objects().size()
                        + part.lifecycles().states().records().size()
                        + part.encryptions().counts().size();
            case TokenEvent _ -> 1;
        };
    }

    /**
     * An event that discards keys needs a snapshot that deletes their records now: the token may stay idle afterwards,
     * and every later backup would still contain them. An empty resealing exists only to cause a snapshot.
     */
    private static boolean needsSnapshot(TokenState before, TokenEvent event) {
        return switch (event) {
            case TokenEvent.TokenInitialized _,
                    TokenEvent.TokenBlanked _,
                    TokenEvent.Restoring(var _, RestoreStep.Cancel _) ->
                !before.stored().isEmpty();
            case TokenEvent.DeletionsErased it -> it.isUrgent();
            case TokenEvent.KeyRotated it ->
                it.versions().stream()
                        .anyMatch(version -> !version.hasValue()
                                && before.outline(version.key())
                                        .flatMap(StoredObject::material)
                                        .isPresent());
            case TokenEvent.UnattendedChanged it -> it.change() instanceof UnattendedChange.Disabled;
            case TokenEvent.Resealed it -> it.isEmpty();
            case TokenEvent _ -> false;
        };
    }

    @Override
    public Object toJournal(TokenState state) {
        byte[] head = TokenRecords.head(state);
        headBytes = head.length;
        return records.snapshot(head, TokenRecords.tables(state));
    }

    @Override
    public TokenState fromJournal(Object snapshot) {
        byte[] head = records.load((RecordSnapshot) snapshot);
        headBytes = head.length;
        TokenState state = TokenRecords.read(head, records.source());
        records.requireReadable(TokenRecords.tables(state));
        return state;
    }

    /** The token actor may call this at any time. */
    @Override
    public void close() {
        if (held != null) {
            held.run();
            held = null;
        }
    }
}
