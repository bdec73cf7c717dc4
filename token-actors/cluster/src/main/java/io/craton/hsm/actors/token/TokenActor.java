package io.craton.hsm.actors.token;

import io.craton.hsm.actors.device.DeviceReconciler;
import io.craton.hsm.actors.journal.SealedRecords;
import io.craton.hsm.actors.memory.GroupMemory;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.shard.Busy;
import io.craton.hsm.actors.shard.Tenure;
import io.craton.hsm.actors.system.WatchedMailbox;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.leader.AppliedEvent;
import io.craton.hsm.core.leader.RequestQueue;
import io.craton.hsm.core.leader.Revocations;
import io.craton.hsm.core.leader.TokenLeader;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.crypto.seal.ClusterKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.jspecify.annotations.Nullable;

/**
 * The actor of one token, for one leadership term of its group. It connects a {@link TokenLeader} to messages, timers
 * and the journal. It takes every message from its mailbox at once, also during a write: a request is admitted to the
 * leader's queue or answered with {@link Busy}, and nothing else is ever refused or held back.
 */
public final class TokenActor extends AbstractBehavior<TokenMessage> {
    private static final Duration MAINTENANCE_INTERVAL = Duration.ofSeconds(30);
    private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(10);

    private final TokenEnvironment environment;
    private final SlotId slot;
    private final Tenure tenure;
    private final long startedNanos = System.nanoTime();
    private final Mailbox mailbox;
    private final TokenSnapshots snapshots;
    private final ObjectVault vault;
    private final Revocations revocations;
    private final SearchLeases searches;
    private final TokenLeader leader;
    private final TokenRequests requests;
    private final DeviceReconciler reconciler;
    private final GroupMemory budgets;
    private final ActorRef<TokenWriter.Write> writer;

    /** Set when the state is recovered. */
    private @Nullable MemoryAdmission memory;

    /** The state after the last write; null during the recovery. */
    private @Nullable TokenState committed;

    /** The requests since the last maintenance. The actor of an empty slot ends if there were none. */
    private long offered;

    private long loggedRefusals;

    private boolean isDone;

    /** The actor of {@code slot}'s token. */
    public static Behavior<TokenMessage> create(
            TokenEnvironment environment, SlotId slot, Tenure tenure, Map<String, Octets> unreadable) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new TokenActor(
                context, new Mailbox(context.getSelf(), timers), environment, slot, tenure, unreadable)));
    }

    private TokenActor(
            ActorContext<TokenMessage> context,
            Mailbox mailbox,
            TokenEnvironment environment,
            SlotId slot,
            Tenure tenure,
            Map<String, Octets> unreadable) {
        super(context);
        this.environment = environment;
        this.slot = slot;
        this.tenure = tenure;
        this.mailbox = mailbox;
        ActorRef<TokenMessage> self = context.getSelf();
        ClusterKey key = environment.clusterKey();
        SealedRecords records = new SealedRecords(
                environment.consensus()::records,
                key,
                TokenWriter.persistenceId(environment.consensus(), slot),
                unreadable);
        this.snapshots = new TokenSnapshots(records);
        this.vault = new ObjectVault(slot, key, environment.loginSecrets().keysOf(slot));
        this.revocations = new Revocations(
                tenure.term(), tenure.sinceNanos(), new LeaseHolders(environment, slot, tenure, self), mailbox);
        revocations.showTo(vault::revoked);
        this.searches = new SearchLeases(environment, slot, tenure, vault, mailbox);
        this.leader = new TokenLeader(new Host(), revocations, RequestQueue.Limits.DEFAULT);
        this.requests = new TokenRequests(
                environment,
                slot,
                tenure,
                new TokenRequests.Parts(leader, mailbox, revocations, vault, searches, records));
        this.budgets = environment.memory().ofTokens(environment.consensus().groupOf(slot), tenure.term(), key);
        this.reconciler = new DeviceReconciler(
                environment.devices(),
                environment.time(),
                self,
                context.getSystem().ignoreRef());
        this.writer = context.spawn(
                new TokenWriter(environment.consensus(), slot, snapshots, it -> mailbox.execute(() -> recovered(it))),
                "writer",
                WatchedMailbox.PROPS);
        context.watch(writer);
    }

    @Override
    public Receive<TokenMessage> createReceive() {
        return newReceiveBuilder()
                .onAnyMessage(this::on)
                .onSignal(Terminated.class, _ -> Behaviors.stopped())
                .onSignalEquals(PostStop.instance(), this::close)
                .build();
    }

    /** Every case returns quickly, and leaves the token's state to the steps of the leader. */
    private Behavior<TokenMessage> on(TokenMessage message) {
        switch (message) {
            case TokenMessage.Question<?> it -> offer(it);
            case TokenMessage.ConfirmRevocation it -> revocations.confirmed(it.node(), it.stamp(), it.settledStamp());
            case TokenMessage.ConfirmInvalidation it -> searches.confirmed(it);
            case TokenMessage.Internal it -> it.task().run();
        }
        return isDone ? Behaviors.stopped() : this;
    }

    private void offer(TokenMessage.Question<?> request) {
        offered++;
        if (!leader.offer(QueueShares.of(request), state -> requests.begin(state, request))) {
            Busy.tell(request.replyTo());
        }
    }

    private void recovered(TokenState state) {
        committed = state;
        sweep();
        // The last write of a failed predecessor may still be committed.
        if (!tenure.isRestart()) {
            environment.directory().settled(state, tenure.term());
        }
        memory = new MemoryAdmission(budgets, state, mailbox);
        leader.recovered(state);
        requests.recovered(state);
        reconciler.committed(state);
        leader.later(MAINTENANCE_INTERVAL, this::maintain);
        getContext()
                .getLog()
                .info(
                        "leading {} in term {}: {} objects, {} applications, recovered in {} ms, {} ms after the election",
                        state.name(),
                        tenure.term(),
                        state.objects().size(),
                        state.applications().size(),
                        millisSince(startedNanos),
                        millisSince(tenure.sinceNanos()));
    }

    private void sweep() {
        environment.endedSessions().sweep(slot, tenure.term(), mailbox, () -> Objects.requireNonNull(committed));
        mailbox.schedule(SWEEP_INTERVAL, this::sweep);
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    private void maintain(TokenState state) {
        long refused = leader.refusedRequests() - loggedRefusals;
        loggedRefusals += refused;
        if (refused > 0) {
            getContext()
                    .getLog()
                    .warn(
                            "{} is overloaded: {} of the last {} requests had to be sent again",
                            state.name(),
                            refused,
                            offered);
        }
        isDone = offered == 0 && leader.isIdle() && TokenDirectory.isEmpty(state);
        offered = 0;
        requests.maintain(state);
        leader.later(MAINTENANCE_INTERVAL, this::maintain);
    }

    private void written(List<AppliedEvent> applied) {
        TokenState now = snapshots.written(applied.getLast().after());
        committed = now;
        List<TokenEvent> events = applied.stream().map(AppliedEvent::event).toList();
        environment.directory().settled(now, tenure.term());
        applied.forEach(
                it -> environment.endedSessions().forget(EndedSessions.of(it.before(), it.event(), it.after())));
        vault.committed(now);
        searches.written();
        requests.written(events, now);
        reconciler.committed(now);
        Evictions.announce(events, slot, environment);
        leader.written(now);
    }

    private Behavior<TokenMessage> close() {
        requests.close();
        reconciler.close();
        searches.close();
        vault.close();
        snapshots.close();
        return this;
    }

    private final class Host implements TokenLeader.Host {
        @Override
        public long nanoTime() {
            return mailbox.nanoTime();
        }

        @Override
        public void schedule(Duration delay, Runnable task) {
            mailbox.schedule(delay, task);
        }

        @Override
        public void wake() {
            mailbox.execute(leader::work);
        }

        @Override
        public void confirmLeadership(Consumer<Boolean> then) {
            Consensus consensus = environment.consensus();
            var _ = consensus
                    .confirmLeadership(consensus.groupOf(slot), tenure.term())
                    .whenComplete((_, failure) -> mailbox.execute(() -> then.accept(failure == null)));
        }

        @Override
        public Decision<TokenEvent> complete(TokenState state, Decision<TokenEvent> decision) {
            return requests.complete(state, decision);
        }

        @Override
        public Optional<Decision<TokenEvent>> admit(
                Decision<TokenEvent> decision, List<AppliedEvent> applied, Consumer<Optional<Fault>> again) {
            return Objects.requireNonNull(memory)
                    .admit(
                            decision,
                            applied,
                            () -> searches.admits(applied, () -> again.accept(Optional.empty())),
                            again);
        }

        @Override
        public void write(List<AppliedEvent> events) {
            environment.directory().writing(slot);
            writer.tell(new TokenWriter.Write(
                    events, snapshots.writing(events), () -> mailbox.execute(() -> written(events))));
        }
    }
}
