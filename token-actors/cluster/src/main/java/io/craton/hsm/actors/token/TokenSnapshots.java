package io.craton.hsm.actors.token;

import io.craton.hsm.actors.journal.SealedRecords;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.catalog.Salt;
import io.craton.hsm.core.codec.TokenRecords;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.leader.WrittenObjects;
import io.craton.hsm.core.limit.LimitEvent;
import io.craton.hsm.core.memory.TokenFootprint;
import io.craton.hsm.core.table.RecordSnapshot;
import io.craton.hsm.core.token.RestoreStep;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenPart;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.token.UnattendedChange;
import io.craton.hsm.crypto.random.ModuleRandom;
import org.apache.pekko.persistence.typed.SnapshotAdapter;

/**
 * Moves the changes of a token from the heap to its records (ADR 53). Snapshots are frequent and small, which bounds the
 * heap, the pause of the actor and a new leader's replay. Owned by the token actor; not thread-safe.
 */
final class TokenSnapshots implements SnapshotAdapter<TokenState> {
    /** The work of an event, and of each object that it concerns, besides the bytes of the objects that it contains. */
    static final int UNIT_BYTES = 2 * 1024;

    /** After this many writes, a snapshot needs only as much work as its head. It adds one commit to them. */
    static final int WRITES = 32;

    private final SealedRecords records;
    private long workBytes;
    private int writes;
    private int headBytes;
    private boolean isJustSaved;

    TokenSnapshots(SealedRecords records) {
        this.records = records;
    }

    /** The state of a slot that has no snapshot. */
    static TokenState blank(SlotId slot) {
        byte[] salt = new byte[Salt.BYTES];
        ModuleRandom.fill(salt);
        return TokenState.blank(slot, new Salt(Octets.wrap(salt)));
    }

    /** Call for every event, also during recovery. Pekko lets only an event replace the state that was saved. */
    TokenState evolve(TokenState state, TokenEvent event) {
        TokenState before = isJustSaved ? TokenRecords.rebased(state, records.source()) : state;
        isJustSaved = false;
        workBytes += work(state, event);
        return TokenMachine.evolve(before, event);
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
            case TokenEvent.KeyEvent it -> it.revoked().size();
            case TokenEvent.Restoring(var _, RestoreStep.Add(TokenPart part)) ->
                part.objects().size()
                        + part.lifecycles().states().destroyed().size()
                        + part.encryptions().counts().size();
            case TokenEvent _ -> 1;
        };
    }

    /** Call before each write. */
    void countWrite() {
        writes++;
    }

    /** Whether to take a snapshot after the write that contains this event. Pekko asks before it applies the event. */
    boolean isDue(TokenState before, TokenEvent event) {
        return workBytes + work(before, event)
                        >= Math.max(writes < WRITES ? TokenFootprint.UNSAVED_BYTES : 0, headBytes)
                || dropsKeys(before, event)
                || (event instanceof TokenEvent.Resealed it && it.isEmpty());
    }

    /**
     * Whether the event discards keys. A snapshot must then delete their records now: the token may stay idle
     * afterwards, and every later backup would still contain them.
     */
    private static boolean dropsKeys(TokenState before, TokenEvent event) {
        return switch (event) {
            case TokenEvent.TokenInitialized _,
                    TokenEvent.TokenBlanked _,
                    TokenEvent.Restoring(var _, RestoreStep.Cancel _) ->
                !before.objects().isEmpty();
            case TokenEvent.UnattendedChanged it -> it.change() instanceof UnattendedChange.Disabled;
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

    void saved() {
        records.saved();
        workBytes = 0;
        writes = 0;
        isJustSaved = true;
    }
}
