package io.craton.hsm.actors.token;

import io.craton.hsm.actors.journal.SealedRecords;
import io.craton.hsm.actors.journal.TokenJournal;
import io.craton.hsm.actors.shard.Tenure;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.SnapshotCompleted;
import org.apache.pekko.persistence.typed.SnapshotFailed;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * Recovers a token and writes its events and snapshots, as the child of a {@link TokenActor}. Pekko holds back the
 * messages of such an actor during a write, and drops them if there are too many, so this one gets one at a time. Parent
 * and child share the token's records: the parent uses them only between an answer and the next write. The journal
 * rejects a deposed leader's writes, which stops both.
 */
final class TokenWriter extends EventSourcedBehavior<TokenWriter.Write, TokenEvent, TokenState> {
    /** @param written gets the state on the writer's thread, after the commit and any snapshot */
    record Write(List<TokenEvent> events, Consumer<TokenState> written) {}

    private final TokenEnvironment environment;
    private final SlotId slot;
    private final Tenure tenure;
    private final TokenSnapshots snapshots;
    private final Consumer<TokenState> whenRecovered;

    /**
     * Sessions ended by events being persisted, or by replayed events that the previous leader may not have cleaned up.
     */
    private final List<SessionHandle> ended = new ArrayList<>();

    /** @param whenRecovered gets the state on the writer's thread */
    TokenWriter(
            TokenEnvironment environment,
            SlotId slot,
            Tenure tenure,
            SealedRecords records,
            Consumer<TokenState> whenRecovered) {
        super(PersistenceId.ofUniqueId(persistenceId(environment, slot)));
        this.environment = environment;
        this.slot = slot;
        this.tenure = tenure;
        this.snapshots = new TokenSnapshots(records);
        this.whenRecovered = whenRecovered;
    }

    static String persistenceId(TokenEnvironment environment, SlotId slot) {
        return TokenJournal.persistenceId(
                environment.consensus(), slot, environment.consensus().groupOf(slot));
    }

    @Override
    public TokenState emptyState() {
        return TokenSnapshots.blank(slot);
    }

    @Override
    public CommandHandler<Write, TokenEvent, TokenState> commandHandler() {
        return (_, write) -> {
            environment.directory().writing(slot);
            snapshots.countWrite();
            return Effect().persist(write.events()).thenRun(now -> {
                environment.directory().settled(now, tenure.term());
                forgetEnded();
                write.written().accept(now);
            });
        };
    }

    @Override
    public EventHandler<TokenState, TokenEvent> eventHandler() {
        return (state, event) -> {
            TokenState after = snapshots.evolve(state, event);
            ended.addAll(EndedSessions.of(state, event, after));
            return after;
        };
    }

    @Override
    public String journalPluginId() {
        return environment.consensus().journalPluginId();
    }

    @Override
    public String snapshotPluginId() {
        return environment.consensus().snapshotPluginId();
    }

    @Override
    public SnapshotAdapter<TokenState> snapshotAdapter() {
        return snapshots;
    }

    @Override
    public boolean shouldSnapshot(TokenState state, TokenEvent event, long sequenceNumber) {
        return snapshots.isDue(state, event);
    }

    @Override
    public SignalHandler<TokenState> signalHandler() {
        return newSignalHandlerBuilder()
                .onSignal(RecoveryCompleted.instance(), this::recovered)
                .onSignal(SnapshotCompleted.class, (_, _) -> snapshots.saved())
                .onSignal(SnapshotFailed.class, (_, it) -> {
                    // It may still take effect, so only a recovery shows which records are stored.
                    throw new IllegalStateException("a snapshot of slot " + slot.value() + " failed", it.failure());
                })
                .build();
    }

    private void recovered(TokenState state) {
        forgetEnded();
        // The last write of a failed predecessor may still be committed.
        if (!tenure.isRestart()) {
            environment.directory().settled(state, tenure.term());
        }
        whenRecovered.accept(state);
    }

    private void forgetEnded() {
        environment.endedSessions().forget(ended);
        ended.clear();
    }
}
