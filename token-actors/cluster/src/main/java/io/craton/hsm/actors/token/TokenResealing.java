package io.craton.hsm.actors.token;

import io.craton.hsm.actors.journal.SealedRecords;
import io.craton.hsm.actors.seal.Resealer;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.table.Table;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.Purpose;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;

/**
 * Walks through a token in small steps, first its objects and then its stored records, and reseals what is under a
 * former cluster key. A new actor begins again. Owned by the token actor; not thread-safe.
 */
public final class TokenResealing {
    /** A request is answered after this many steps at the latest. The walk then goes on. */
    private static final int STEPS_BEFORE_ANSWER = 8;

    /** Queues a change of the token. */
    public interface Writer {
        /** @param events may be asked more than once; the last answer is written before {@code then} runs */
        void write(Function<TokenState, List<TokenEvent>> events, Consumer<TokenState> then);
    }

    /**
     * @param object the last object that is done; empty when all are
     * @param record the next stored key; empty when all are done
     * @param unopened see {@link Resealer.Step}
     */
    private record Position(Optional<ObjectHandle> object, Optional<Octets> record, long unopened) {
        boolean isEnd() {
            return object.isEmpty() && record.isEmpty();
        }
    }

    private final ClusterKey key;
    private final Resealer resealer;
    private final SealedRecords records;
    private final Writer writer;

    /** The active key when the last walk through the objects began; empty if one may have been missed since. */
    private Octets walkedFor = Octets.EMPTY;

    /** The active key when the last walk through the records began. All later records are sealed under it. */
    private Octets recordsWalkedFor = Octets.EMPTY;

    private Position position = new Position(Optional.empty(), Optional.empty(), 0);
    private Position afterWrite = position;

    public TokenResealing(ClusterKey key, SealedRecords records, Writer writer) {
        this.key = key;
        this.resealer = new Resealer(key);
        this.records = records;
        this.writer = writer;
    }

    /** Call with the objects of every event. */
    public void written(List<StoredObject> objects) {
        if (!walkedFor.isEmpty() && objects.stream().anyMatch(resealer::isFormer)) {
            walkedFor = Octets.EMPTY;
        }
    }

    /**
     * Begins a walk if one is needed and none is under way.
     *
     * @param withRecords whether the journal has anything of this token under a former key
     * @param answer gets the state, and a lower bound of what is left that is 0 only if nothing is
     */
    public void request(TokenState state, boolean withRecords, ObjLongConsumer<TokenState> answer) {
        if (position.isEnd()) {
            Octets firstRecord = Table.start(recordsWalkedFor.equals(activeKey()) ? Table.MAX_ID + 1 : 0);
            position = new Position(
                    Optional.of(FoundObjects.START).filter(_ -> left(state) > 0),
                    Optional.of(firstRecord).filter(_ -> withRecords),
                    0);
            walkedFor = activeKey();
            recordsWalkedFor = withRecords ? walkedFor : recordsWalkedFor;
            if (!position.isEnd()) {
                step(1, answer);
                return;
            }
        }
        writer.write(_ -> List.of(), now -> answer.accept(now, left(now)));
    }

    private void step(int number, ObjLongConsumer<TokenState> answer) {
        writer.write(this::next, now -> {
            position = afterWrite;
            if (position.isEnd() ? number <= STEPS_BEFORE_ANSWER : number == STEPS_BEFORE_ANSWER) {
                answer.accept(now, left(now));
            }
            if (!position.isEnd()) {
                step(number + 1, answer);
            }
        });
    }

    private List<TokenEvent> next(TokenState state) {
        if (position.object().isPresent()) {
            Resealer.Step step = resealer.next(state, position.object().get());
            afterWrite = new Position(step.reached(), position.record(), position.unopened() + step.unopened());
            return step.event().isEmpty() ? List.of() : List.of(step.event());
        }
        afterWrite = new Position(Optional.empty(), position.record().flatMap(records::reseal), position.unopened());
        // An empty event causes a snapshot. The last one replaces the head and the events.
        return records.hasResealed() || afterWrite.isEnd()
                ? List.of(new TokenEvent.Resealed(List.of(), Optional.empty(), Optional.empty()))
                : List.of();
    }

    /** The journal counts the records itself. */
    private long left(TokenState state) {
        boolean hasSeenAll = position.object().isEmpty() && walkedFor.equals(activeKey());
        return resealer.countDataKeys(state) + position.unopened() + (hasSeenAll ? 0 : 1);
    }

    private Octets activeKey() {
        return Octets.wrap(key.beginning(Purpose.OBJECT));
    }
}
