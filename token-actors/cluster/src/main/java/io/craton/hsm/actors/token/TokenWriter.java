package io.craton.hsm.actors.token;

import io.craton.hsm.actors.journal.TokenJournal;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.leader.AppliedEvent;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.SnapshotFailed;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.jspecify.annotations.Nullable;

/**
 * Recovers a token and writes its events and snapshots, as the child of a {@link TokenActor}. Pekko holds back the
 * messages of such an actor during a write, and drops them if there are too many, so this one gets one at a time. The
 * journal rejects a deposed leader's writes, which stops both.
 */
final class TokenWriter extends EventSourcedBehavior<TokenWriter.Write, TokenEvent, TokenState> {
    /** @param done runs on the writer's thread, after the commit and any snapshot */
    record Write(List<AppliedEvent> events, boolean withSnapshot, Runnable done) {}

    private final Consensus consensus;
    private final SlotId slot;
    private final TokenSnapshots snapshots;
    private final Consumer<TokenState> whenRecovered;

    /** The latest write; null during the recovery. */
    private @Nullable Write write;

    /** @param whenRecovered runs on the writer's thread */
    TokenWriter(Consensus consensus, SlotId slot, TokenSnapshots snapshots, Consumer<TokenState> whenRecovered) {
        super(PersistenceId.ofUniqueId(persistenceId(consensus, slot)));
        this.consensus = consensus;
        this.slot = slot;
        this.snapshots = snapshots;
        this.whenRecovered = whenRecovered;
    }

    static String persistenceId(Consensus consensus, SlotId slot) {
        return TokenJournal.persistenceId(consensus, slot, consensus.groupOf(slot));
    }

    @Override
    public TokenState emptyState() {
        return TokenSnapshots.blank(slot);
    }

    @Override
    public CommandHandler<Write, TokenEvent, TokenState> commandHandler() {
        return (_, next) -> {
            write = next;
            return Effect()
                    .persist(next.events().stream().map(AppliedEvent::event).toList())
                    .thenRun(() -> next.done().run());
        };
    }

    /** The parent has applied new events already. Pekko needs only the state after the last one, for a snapshot. */
    @Override
    public EventHandler<TokenState, TokenEvent> eventHandler() {
        return (state, event) ->
                write == null ? replay(state, event) : write.events().getLast().after();
    }

    private TokenState replay(TokenState state, TokenEvent event) {
        TokenState after = TokenMachine.evolve(state, event);
        snapshots.replayed(state, event);
        return after;
    }

    @Override
    public String journalPluginId() {
        return consensus.journalPluginId();
    }

    @Override
    public String snapshotPluginId() {
        return consensus.snapshotPluginId();
    }

    @Override
    public SnapshotAdapter<TokenState> snapshotAdapter() {
        return snapshots;
    }

    @Override
    public boolean shouldSnapshot(TokenState state, TokenEvent event, long sequenceNumber) {
        return write != null && write.withSnapshot();
    }

    @Override
    public SignalHandler<TokenState> signalHandler() {
        return newSignalHandlerBuilder()
                .onSignal(RecoveryCompleted.instance(), whenRecovered::accept)
                .onSignal(SnapshotFailed.class, (_, it) -> {
                    // It may still take effect, so only a recovery shows which records are stored.
                    throw new IllegalStateException("a snapshot of slot " + slot.value() + " failed", it.failure());
                })
                .build();
    }
}
