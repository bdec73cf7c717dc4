package io.craton.hsm.actors.token;

import io.craton.hsm.actors.crypto.PinScheduler;
import io.craton.hsm.actors.device.DeviceReconciler;
import io.craton.hsm.actors.journal.SealedRecords;
import io.craton.hsm.actors.journal.TokenJournal;
import io.craton.hsm.actors.memory.GroupMemory;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.seal.LoginKeys;
import io.craton.hsm.actors.shard.Tenure;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.lease.Revocation;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.DeviceDecisions;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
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
import org.jspecify.annotations.Nullable;

/**
 * One token, for one leadership term of its group. Changes that arrive during a write are decided together and
 * committed as the next write; every reply follows the commit. Reads are answered only after a leadership check that
 * began after the request, so a deposed leader returns nothing stale. The journal rejects a deposed leader's writes,
 * which stops the actor.
 */
public final class TokenActor extends EventSourcedBehavior<TokenMessage, TokenEvent, TokenState> {
    private static final int MAX_BATCH = 256;

    /** No further change joins a write with this many bytes of objects. The journal has room for the largest on top. */
    private static final int MAX_BATCH_BYTES = 256 * 1024;

    private static final Duration ORPHAN_INTERVAL = Duration.ofSeconds(30);

    /** A change waiting to be decided, and the continuation to run after its commit. */
    private record Pending(Function<TokenState, Decision<TokenEvent>> decide, BiConsumer<TokenState, Decided> next) {}

    /**
     * The result of a change.
     *
     * @param revoked whether it revoked access, so that its reply must wait for the lease holders
     */
    record Decided(Decision<TokenEvent> decision, boolean revoked) {
        /**
         * A change that is already made may be a retry, and what its first attempt revoked may still be under a lease.
         *
         * @param mayRevoke whether this kind of change can revoke access
         */
        boolean mustSettle(boolean mayRevoke) {
            boolean isAlreadyMade =
                    decision instanceof Decision.Repeated<TokenEvent> || decision.equals(Decision.unchanged());
            return revoked || (mayRevoke && isAlreadyMade);
        }
    }

    private final TokenEnvironment environment;
    private final SlotId slot;
    private final long term;
    private final long sinceNanos;
    private final boolean isRestart;
    private final long startedNanos = System.nanoTime();
    private final ActorContext<TokenMessage> context;
    private final ObjectVault vault;
    private final Revocations revocations;
    private final SearchLeases searches;
    private final PinService pins;
    private final TokenReader reader;
    private final ReadHandler reads;
    private final LimitHandler limits;
    private final Orphans orphans;
    private final DeviceReconciler reconciler;
    private final LoginSecretKeeper loginSecret;
    private final TokenResealing resealing;
    private final TokenSnapshots snapshots;
    private final Deque<Pending> pending = new ArrayDeque<>();
    private final GroupMemory budgets;

    /** Set when the state is recovered. */
    private @Nullable MemoryAdmission memory;

    /**
     * Sessions ended by events being persisted, or by replayed events that the previous leader may not have cleaned up.
     */
    private final List<SessionHandle> ended = new ArrayList<>();

    /** Whether the last message was the periodic timer. The actor of an empty slot ends if the next one is too. */
    private boolean isIdle;

    /** The actor of {@code slot}'s token in {@code group}. */
    public static Behavior<TokenMessage> create(
            TokenEnvironment environment, SlotId slot, int group, Tenure tenure, Map<String, Octets> unreadable) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new TokenActor(environment, slot, group, tenure, unreadable, context, timers)));
    }

    private TokenActor(
            TokenEnvironment environment,
            SlotId slot,
            int group,
            Tenure tenure,
            Map<String, Octets> unreadable,
            ActorContext<TokenMessage> context,
            TimerScheduler<TokenMessage> timers) {
        super(PersistenceId.ofUniqueId(TokenJournal.persistenceId(environment.consensus(), slot, group)));
        this.environment = environment;
        this.slot = slot;
        this.term = tenure.term();
        this.sinceNanos = tenure.sinceNanos();
        this.isRestart = tenure.isRestart();
        this.context = context;
        LoginKeys loginKeys = environment.loginSecrets().keysOf(slot);
        this.vault = new ObjectVault(slot, environment.clusterKey(), loginKeys);
        this.loginSecret = new LoginSecretKeeper(
                environment.loginSecrets(), loginKeys, context, command -> enqueue(command, (_, _) -> {}));
        this.revocations = new Revocations(environment, slot, group, term, sinceNanos, context.getSelf(), timers);
        this.searches = new SearchLeases(environment, slot, tenure, vault, context.getSelf(), timers);
        this.pins = new PinService(
                slot,
                environment.crypto(),
                environment.clusterKey(),
                environment.pinIterations(),
                vault,
                new PinHost());
        long epoch = environment.consensus().epoch(group);
        this.reader = new TokenReader(term, vault, revocations, () -> KeyClock.of(environment.time(), epoch));
        this.reads = new ReadHandler(
                context,
                environment.consensus(),
                group,
                term,
                reader,
                new TokenAdministration(vault, reader, pins.backOff(), environment.maxFailedLogins()),
                revocations,
                searches);
        this.limits = new LimitHandler(environment, slot, group, context, vault, reads, this::enqueue);
        this.budgets = environment.memory().ofTokens(group, term, environment.clusterKey());
        this.reconciler = new DeviceReconciler(
                environment.devices(),
                environment.time(),
                context.getSelf(),
                context.getSystem().ignoreRef());
        SealedRecords records = new SealedRecords(
                environment.consensus()::records,
                environment.clusterKey(),
                persistenceId().id(),
                unreadable);
        this.snapshots = new TokenSnapshots(records);
        this.resealing = new TokenResealing(
                environment.clusterKey(),
                records,
                (events, then) -> enqueue(
                        now -> new Decision.Accepted<>(events.apply(now), Result.NOTHING),
                        (now, _) -> then.accept(now)));
        this.orphans = new Orphans(sinceNanos);
        timers.startTimerWithFixedDelay(TokenMessage.Internal.FindOrphans.FIND_ORPHANS, ORPHAN_INTERVAL);
    }

    @Override
    public TokenState emptyState() {
        return TokenSnapshots.blank(slot);
    }

    @Override
    public CommandHandler<TokenMessage, TokenEvent, TokenState> commandHandler() {
        return this::handle;
    }

    @Override
    public EventHandler<TokenState, TokenEvent> eventHandler() {
        return (state, event) -> {
            TokenState after = snapshots.evolve(state, event);
            ended.addAll(EndedSessions.of(state, event, after));
            resealing.written(MemoryAdmission.written(event));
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
                .onSignal(PostStop.instance(), _ -> {
                    pins.close();
                    reconciler.close();
                    searches.close();
                    vault.close();
                })
                .build();
    }

    private MemoryAdmission memory() {
        return Objects.requireNonNull(memory);
    }

    private void recovered(TokenState state) {
        memory = new MemoryAdmission(budgets, state, context.getSelf());
        forgetEnded();
        // The last write of a failed predecessor may still be committed.
        if (!isRestart) {
            environment.directory().settled(state, term);
        }
        revocations.begin(state.stamp());
        loginSecret.begin(state);
        limits.begin(state);
        reconciler.committed(state);
        context.getLog()
                .info(
                        "leading {} in term {}: {} objects, {} applications, recovered in {} ms, {} ms after the election",
                        state.name(),
                        term,
                        state.objects().size(),
                        state.applications().size(),
                        millisSince(startedNanos),
                        millisSince(sinceNanos));
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    private Effect<TokenEvent, TokenState> handle(TokenState state, TokenMessage message) {
        boolean wasIdle = isIdle;
        isIdle = message instanceof TokenMessage.Internal.FindOrphans;
        switch (message) {
            case TokenMessage.Internal.FindOrphans _
            when wasIdle && pending.isEmpty() && TokenDirectory.isEmpty(state) -> {
                return Effect().stop();
            }
            case TokenMessage.ListSlots _ -> throw new IllegalStateException("the guardian answers this message");
            case TokenMessage.Asked it when loginSecret.isWaiting(state) -> reads.askAgain(it.replyTo());
            case TokenMessage.NeedsLoginSecret it ->
                reads.whileLeading(now -> it.replyTo().tell(loginSecret.needs(now, it.digest())));
            case TokenMessage.Change it
            when it.command() instanceof TokenCommand.Detach && orphans.awaitsArrivals(System.nanoTime()) -> {
                var _ = context.scheduleOnce(Orphans.ARRIVALS, context.getSelf(), it);
            }
            case TokenMessage.Change it
            when MemoryAdmission.overloads(it, pending.size()) -> reads.askAgain(it.replyTo());
            case TokenMessage.ChangeAttributes it
            when MemoryAdmission.overloads(it, pending.size()) -> reads.askAgain(it.replyTo());
            case TokenMessage.ChangeLedger it ->
                enqueue(
                        now -> DeviceDecisions.decide(now, it.command(), reader.clock()),
                        answering(false, it.replyTo()));
            case TokenMessage.Change it ->
                enqueue(it.command(), answering(RevokedAccess.mayRevoke(it.command()), it.replyTo()));
            case TokenMessage.InitializeToken it -> pins.initialize(state, it);
            case TokenMessage.CreateToken it -> pins.create(it);
            case TokenMessage.LogIn it -> pins.logIn(it);
            case TokenMessage.LogInForUse it -> pins.logInForUse(it);
            case TokenMessage.SetUserPin it -> pins.setUserPin(state, it);
            case TokenMessage.ChangePin it -> pins.changePin(state, it);
            case TokenMessage.AboutUnattended it -> pins.handle(state, it);
            case TokenMessage.ChangeAttributes it ->
                enqueue(now -> reader.changed(now, it, environment.time().millis()), answering(true, it.replyTo()));
            case TokenMessage.RestoreToken it -> {
                orphans.restoreContinued(System.nanoTime());
                enqueue(now -> WholeTokens.decide(now, it), answering(true, it.replyTo()));
            }
            case TokenMessage.ChangeKey it
            when MemoryAdmission.overloads(it, pending.size())
                    || (it.command().needsTime() && !environment.time().isAgreed()) -> reads.askAgain(it.replyTo());
            case TokenMessage.ChangeKey it -> changeKey(it);
            case TokenMessage.ReserveEncryptions it ->
                enqueue(
                        new TokenCommand.ReserveEncryptions(it.key(), TokenLimits.MAX_ENCRYPTIONS),
                        (now, decided) -> it.replyTo().tell(reader.reserved(now, decided.decision())));
            case TokenMessage.AboutLimits it -> limits.handle(state, it);
            case TokenMessage.AttachSession it -> attach(it);
            case TokenMessage.AttachApplication it -> reads.whileLeading(now -> attach(now, it));
            case TokenMessage.Question it -> {
                if (it instanceof TokenMessage.RenewLease renewal) {
                    orphans.heard(renewal.incarnation(), System.nanoTime());
                }
                reads.answer(state, it);
            }
            case TokenMessage.SealAgain it -> sealAgain(state, it);
            case TokenMessage.GiveBackLease it -> {
                revocations.givenBack(it);
                it.replyTo().tell(new TokenReply.Answer(Result.NOTHING));
            }
            case TokenMessage.ConfirmRevocation it -> revocations.confirmed(it);
            case TokenMessage.ConfirmInvalidation it -> searches.confirmed(it);
            case TokenMessage.Internal.Flush _ -> {
                return flush(state);
            }
            case TokenMessage.Internal.Tick _ -> revocations.tick();
            case TokenMessage.Internal.Release _ -> searches.release();
            case TokenMessage.Internal.FindOrphans _ -> {
                removeOrphans(state);
                loginSecret.shareAgain(state);
            }
            case TokenMessage.Internal.Continue it -> it.next().accept(state);
        }
        return Effect().none();
    }

    /** Even a change that is already recorded is answered only when no lease holder can ignore it. */
    private void changeKey(TokenMessage.ChangeKey it) {
        enqueue(new TokenCommand.ChangeKey(it.command(), reader.clock()), (now, decided) -> {
            TokenReply reply = reader.keyChanged(now, it.command(), decided.decision());
            whenSafe(now, true, () -> it.replyTo().tell(reply));
        });
    }

    private void sealAgain(TokenState state, TokenMessage.SealAgain it) {
        resealing.request(state, it.thenSnapshot(), (now, left) -> {
            environment.endedSessions().forget(EndedSessions.among(it.sessions(), now));
            it.replyTo().tell(new TokenReply.SealedAgain(left));
        });
    }

    private void attach(TokenMessage.AttachSession it) {
        enqueue(new TokenCommand.Attach(it.application(), it.session(), it.node()), (now, decided) -> {
            TokenReply reply = reader.attached(now, it, decided.decision());
            whenShowable(reply, () -> it.replyTo().tell(reply));
        });
    }

    /** Attaches the application through any one of its sessions. */
    private void attach(TokenState state, TokenMessage.AttachApplication it) {
        state.application(it.application())
                .flatMap(application -> application.sessions().keySet().stream().findAny())
                .ifPresentOrElse(
                        session -> attach(new TokenMessage.AttachSession(
                                it.application(), session, it.node(), true, it.replyTo())),
                        () -> it.replyTo().tell(new TokenReply.Refusal(Fault.SESSION_HANDLE_INVALID)));
    }

    /** Queues a change for the next write. */
    private void enqueue(TokenCommand command, BiConsumer<TokenState, Decided> next) {
        enqueue(
                state -> TokenMachine.decide(
                        state,
                        sealedForStorage(command, state),
                        vault.keys(state).reader()),
                next);
    }

    private void enqueue(Function<TokenState, Decision<TokenEvent>> decide, BiConsumer<TokenState, Decided> next) {
        pending.add(new Pending(decide, next));
        if (pending.size() == 1) {
            context.getSelf().tell(TokenMessage.Internal.Flush.FLUSH);
        }
    }

    /**
     * Decides the waiting changes in order, each on the state left by the previous one, and persists all their events
     * in one write. A change that affects cached searches is left out, and decided again when they are invalidated.
     */
    private Effect<TokenEvent, TokenState> flush(TokenState state) {
        List<TokenEvent> events = new ArrayList<>();
        List<Consumer<TokenState>> continuations = new ArrayList<>();
        RevokedAccess revokedAccess = new RevokedAccess();
        TokenState folded = state;
        long bytes = 0;
        for (int taken = 0; taken < MAX_BATCH && bytes < MAX_BATCH_BYTES && !pending.isEmpty(); taken++) {
            Pending next = pending.remove();
            Decision<TokenEvent> wanted =
                    limits.withLimitsMoved(folded, next.decide().apply(folded));
            List<AppliedEvent> applied = AppliedEvent.of(folded, wanted);
            Decision<TokenEvent> decision = admit(next, wanted, applied).orElse(null);
            if (decision == null) {
                continue;
            }
            boolean revoked = false;
            if (decision instanceof Decision.Accepted<TokenEvent>(List<TokenEvent> happened, Result _)) {
                for (AppliedEvent it : applied) {
                    bytes += MemoryAdmission.writtenBytes(it.event());
                    revoked |= revokedAccess.add(it.before(), it.event(), it.after());
                    folded = it.after();
                }
                events.addAll(happened);
                vault.happened(happened, folded);
            }
            Decided decided = new Decided(decision, revoked);
            continuations.add(now -> next.next().accept(now, decided));
        }
        if (!pending.isEmpty()) {
            context.getSelf().tell(TokenMessage.Internal.Flush.FLUSH);
        }
        return write(events, revokedAccess, continuations);
    }

    /** Empty if the change must wait. It is then queued again later. */
    private Optional<Decision<TokenEvent>> admit(
            Pending change, Decision<TokenEvent> decision, List<AppliedEvent> applied) {
        Runnable again = () -> enqueue(change.decide(), change.next());
        return memory().admit(
                        decision,
                        applied,
                        () -> searches.admits(applied, again),
                        failure -> failure.ifPresentOrElse(
                                fault -> enqueue(_ -> Decision.refused(fault), change.next()), again));
    }

    private Effect<TokenEvent, TokenState> write(
            List<TokenEvent> events, RevokedAccess revokedAccess, List<Consumer<TokenState>> continuations) {
        if (events.isEmpty()) {
            if (!continuations.isEmpty()) {
                reads.onceLeading(now -> continuations.forEach(next -> next.accept(now)));
            }
            return Effect().none();
        }
        environment.directory().writing(slot);
        snapshots.countWrite();
        return Effect().persist(events).thenRun(now -> {
            environment.directory().settled(now, term);
            searches.written();
            pins.happened(now);
            reconciler.committed(now);
            Evictions.announce(events, slot, environment);
            revokedAccess.taken().ifPresent(revocations::announce);
            forgetEnded();
            continuations.forEach(next -> next.accept(now));
        });
    }

    private void forgetEnded() {
        environment.endedSessions().forget(ended);
        ended.clear();
    }

    private TokenCommand sealedForStorage(TokenCommand command, TokenState state) {
        return switch (command) {
            case TokenCommand.CreateObjects it -> it.resealed(object -> vault.reseal(object, state));
            case TokenCommand.ChangeKey it ->
                new TokenCommand.ChangeKey(it.command().resealed(object -> vault.reseal(object, state)), it.clock());
            case TokenCommand other -> other;
        };
    }

    /** Replies to a change. If it revoked access, waits until the revocation has taken effect. */
    private BiConsumer<TokenState, Decided> answering(boolean mayRevoke, ActorRef<TokenReply> replyTo) {
        return (state, decided) -> {
            TokenReply reply = withDevice(state, replyOf(decided.decision()));

            whenSafe(state, decided.mustSettle(mayRevoke), () -> whenShowable(reply, () -> replyTo.tell(reply)));
        };
    }

    /** Runs {@code answer}. If {@code mustSettle}, first waits until all revocations so far have taken effect. */
    private void whenSafe(TokenState state, boolean mustSettle, Runnable answer) {
        if (mustSettle) {
            revocations.whenSettled(state.stamp(), answer);
        } else {
            answer.run();
        }
    }

    /**
     * Runs {@code answer}. A refusal can reveal that something is gone, so it waits until that is true on every node.
     */
    private void whenShowable(TokenReply reply, Runnable answer) {
        if (!(reply instanceof TokenReply.Refusal) || !revocations.defers(Revocation::isLoss, answer)) {
            answer.run();
        }
    }

    private static TokenReply withDevice(TokenState state, TokenReply reply) {
        TokenReply first = reply instanceof TokenReply.Repeated it ? it.first() : reply;
        return state.device().isPresent() && first instanceof TokenReply.Answer(Result.Session _)
                ? new TokenReply.InDevice(state.device().get(), reply)
                : reply;
    }

    static TokenReply replyOf(Decision<TokenEvent> decision) {
        return switch (decision) {
            case Decision.Accepted<TokenEvent>(List<TokenEvent> _, Result result) -> replyOf(result);
            // Only senders that include the request content understand a Repeated reply.
            case Decision.Repeated<TokenEvent>(Result result, boolean isCertain) ->
                isCertain ? new TokenReply.Repeated(replyOf(result)) : replyOf(result);
            case Decision.Refused<TokenEvent> refused -> new TokenReply.Refusal(refused);
        };
    }

    static TokenReply replyOf(Result result) {
        return switch (result) {
            case Result.Failed(Fault fault) -> new TokenReply.Refusal(fault);

            case Result other -> new TokenReply.Answer(other);
        };
    }

    private void removeOrphans(TokenState state) {
        orphans.detachments(state, System.nanoTime()).forEach(detach -> enqueue(detach, (_, _) -> {}));
        if (!orphans.cancellations(state, System.nanoTime()).isEmpty()) {
            enqueue(
                    now -> new Decision.Accepted<>(orphans.cancellations(now, System.nanoTime()), Result.NOTHING),
                    (_, _) -> {});
        }
    }

    /** Connects the {@link PinService} to this actor. */
    private final class PinHost implements PinService.Host {
        @Override
        public boolean isOperational() {
            return environment.isOperational().getAsBoolean();
        }

        @Override
        public int maxFailedLogins() {
            return environment.maxFailedLogins();
        }

        @Override
        public long nanoTime() {
            return System.nanoTime();
        }

        @Override
        public void askAgain(ActorRef<TokenReply> replyTo) {
            reads.askAgain(replyTo);
        }

        /** The sessions that prevent an initialisation may belong to an application whose end is being held back. */
        @Override
        public void change(TokenCommand command, BiConsumer<TokenState, Decided> next) {
            enqueue(command, (state, decided) -> {
                if (decided.decision().equals(Decision.refused(Fault.SESSION_EXISTS))) {
                    searches.afterHeldChanges(() -> enqueue(command, next));
                } else {
                    next.accept(state, decided);
                }
            });
        }

        @Override
        public <T> void continueWith(CompletionStage<T> work, BiConsumer<TokenState, T> next, Runnable failed) {
            context.pipeToSelf(
                    work,
                    (done, failure) -> new TokenMessage.Internal.Continue(state -> {
                        if (failure != null) {
                            context.getLog().error("a PIN operation failed: {}", failure.toString());
                            failed.run();
                        } else {
                            next.accept(state, done);
                        }
                    }));
        }

        @Override
        public void whenSafe(TokenState state, boolean mustSettle, Runnable answer) {
            TokenActor.this.whenSafe(state, mustSettle, answer);
        }

        @Override
        public void later(Duration delay, Consumer<TokenState> next) {
            var _ = context.scheduleOnce(delay, context.getSelf(), new TokenMessage.Internal.Continue(next));
        }

        @Override
        public Optional<PinScheduler.Ticket> requestTurn(OwnerId owner, PinScheduler.Pin pin) {
            return environment.dispatcher().requestPinTurn(owner, pin);
        }

        @Override
        public <T> CompletionStage<T> offload(Supplier<T> work) {
            return environment.dispatcher().submit(work);
        }
    }
}
