package io.craton.hsm.core.simulation;

import io.craton.hsm.core.codec.TokenEventCodec;
import io.craton.hsm.core.codec.TokenStateCodec;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.leader.AppliedEvent;
import io.craton.hsm.core.leader.ChangeOutcome;
import io.craton.hsm.core.leader.RequestQueue;
import io.craton.hsm.core.leader.TokenLeader;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.token.TokenState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Runs the real {@link TokenLeader} on a simulated node for one term, as the token's actor does on a real one. */
final class TokenHost implements TokenLeader.Host {
    /** Small enough to be reached. */
    private static final RequestQueue.Limits LIMITS = new RequestQueue.Limits(32, Long.MAX_VALUE);

    private static final Duration WATCH = Duration.ofMillis(500);

    private final World world;
    private final Node node;
    private final TokenHosts hosts;
    private final long term;
    private final SlotId slot;
    private final long writer;
    private final LeaseGrantor leases;
    private final SearchGrantor searches;
    private final TokenLeader leader;
    private final ChangeHandler changes;
    private final LifecycleHandler lifecycle;

    private TokenHistory committed;

    /** With all changes that have been decided. */
    private TokenHistory decided;

    /** Gets the history after the change that is being decided. */
    private Consumer<TokenHistory> deciding = _ -> {};

    private long head;
    private boolean isWriting;
    private boolean stopped;

    /** Admitted requests whose first step has not run. */
    private int notBegun;

    private int idleWatches;

    TokenHost(World world, Node node, TokenHosts hosts, long term, SlotId slot, boolean isRestart) {
        this.world = world;
        this.node = node;
        this.hosts = hosts;
        this.term = term;
        this.slot = slot;
        this.writer = world.nextUnique();
        Journal.TokenRecord written = node.raft().journal().token(slot);
        this.committed = recovered(written.chronicle());
        this.decided = committed;
        this.head = written.head();
        this.leases = new LeaseGrantor(world, node, this, isRestart);
        this.leader = new TokenLeader(this, leases.revocations(), LIMITS);
        this.searches = new SearchGrantor(world, node, this, isRestart);
        this.changes = new ChangeHandler(world, node, this);
        this.lifecycle = new LifecycleHandler(world, node, this);
        world.searches().known(head, committed.state());
        leases.open();
        leader.recovered(committed.state());
        watch();
    }

    /** Recovers through a snapshot half of the time. */
    private TokenHistory recovered(TokenHistory from) {
        return world.chance(500)
                ? new TokenHistory(TokenStateCodec.decode(TokenStateCodec.encode(from.state())), from.epochs())
                : from;
    }

    private void watch() {
        idleWatches = notBegun > 0 && !isWriting ? idleWatches + 1 : 0;
        Invariants.require(idleWatches < 3, "a token has jammed: requests wait although nothing is being written");
        schedule(WATCH, this::watch);
    }

    void receive(Message.ForToken message) {
        switch (message) {
            case Message.Request it -> request(it, reply -> answer(it.cause(), reply));
            case Message.Relayed it ->
                request(it.request(), reply -> reply(it.node(), new Message.Replied(it.ask(), reply)));
            case Message.Renew it -> offer(it.getClass(), true, now -> leases.renew(now, it));
            case Message.Fetch it -> offer(it.application(), true, _ -> leases.fetch(it));
            case Message.GiveBack it -> offer(it.getClass(), false, _ -> leases.givenBack(it));
            case Message.Confirm it -> leases.confirmed(it);
            case Message.LeaseSearch it -> offer(it.search().application(), true, now -> searches.search(now, it));
            case Message.ConfirmInvalidation it -> searches.confirmed(it);
            case Message.Reserve it -> offer(it.getClass(), false, _ -> changes.reserve(it));
            case Message.ReserveUses it -> offer(it.getClass(), false, _ -> lifecycle.reserve(it));
            case Message.Attach it -> offer(it.application(), false, _ -> changes.attach(it));
            case Message.Detach it -> offer(it.getClass(), false, _ -> changes.detach(it));
            case Message.ReadLogin it -> offer(it.application(), true, _ -> readLogin(it));
            case Message.Barrier it -> {
                Message reached =
                        new Message.Reached(it.ask(), node.raft().journal().applied());
                node.raft().confirmLeadership(term, () -> node.send(it.node(), reached));
            }
        }
    }

    private void request(Message.Request it, Consumer<Reply> replyTo) {
        offer(it.cause().request().application(), false, _ -> {
            if (it.operation() instanceof ClientOperation.OnKey operation) {
                lifecycle.change(it.cause(), operation, replyTo);
            } else {
                changes.request(it.cause(), it.operation(), replyTo);
            }
        });
    }

    private void readLogin(Message.ReadLogin it) {
        leader.read(taken -> taken.isShownTo(it.application()), now -> {
            boolean isUser = now.login(it.application()).equals(Optional.of(Role.USER));
            reply(it.node(), new Message.Login(it.ask(), isUser));
        });
    }

    /** A request that is turned away gets no reply. Its sender repeats it, as after a real node's refusal. */
    private void offer(Object sender, boolean isRead, Consumer<TokenState> first) {
        if (world.areTokensLeftAlone()) {
            return;
        }
        boolean isAdmitted = leader.offer(new RequestQueue.Request(sender, 1, isRead), now -> {
            notBegun--;
            idleWatches = 0;
            world.invariants().tally().readsDuringWrites += isWriting ? 1 : 0;
            first.accept(now);
        });
        notBegun += isAdmitted ? 1 : 0;
        world.invariants().tally().turnedAway += isAdmitted ? 0 : 1;
    }

    /** Offers a slow read of a new sender, which is turned away only if the queue is completely full. */
    private boolean admitsStranger() {
        Duration takes = Duration.ofNanos(world.between(0, 500 * World.MILLI));
        return leader.offer(new RequestQueue.Request(world.nextUnique(), 1, true), _ -> leader.later(takes, _ -> {}));
    }

    /** See {@link TokenLeader#change}. {@code next} gets the history just after the decision. */
    void change(Function<TokenState, Decision<TokenEvent>> decide, BiConsumer<TokenHistory, ChangeOutcome> next) {
        TokenHistory[] after = {decided};
        leader.change(
                now -> {
                    deciding = history -> after[0] = history;
                    return decide.apply(now);
                },
                (_, result) -> next.accept(after[0], result));
    }

    private void answer(Cause cause, Reply reply) {
        if (!losesReply()) {
            world.tell(cause.request().application(), new Message.Answer(cause.request(), reply));
        }
    }

    void reply(int asker, Message reply) {
        if (!losesReply()) {
            node.send(asker, reply);
        }
    }

    /** Replies are lost more often than other messages, because the retry then meets a change that is already made. */
    private boolean losesReply() {
        boolean isLost = !world.isCalm() && world.chance(30);
        world.invariants().tally().lostReplies += isLost ? 1 : 0;
        return isLost;
    }

    @Override
    public long nanoTime() {
        return node.clock().nanos();
    }

    @Override
    public void schedule(Duration delay, Runnable task) {
        node.after(delay.toNanos(), _ -> unlessStopped(task));
    }

    private void unlessStopped(Runnable task) {
        if (!stopped) {
            task.run();
        }
    }

    @Override
    public void wake() {
        if (!world.deviates(Deviation.OWN_MESSAGE_DROPPED_WHEN_FULL) || admitsStranger()) {
            schedule(Duration.ofNanos(world.between(0, 50_000)), leader::work);
        }
    }

    @Override
    public void confirmLeadership(Consumer<Boolean> then) {
        boolean timesOut = !world.isCalm() && world.chance(10);
        node.raft().confirmLeadership(term, () -> unlessStopped(() -> then.accept(!timesOut)));
    }

    @Override
    public Decision<TokenEvent> complete(TokenState state, Decision<TokenEvent> decision) {
        return decision;
    }

    @Override
    public Optional<Decision<TokenEvent>> admit(
            Decision<TokenEvent> decision, List<AppliedEvent> applied, Consumer<Optional<Fault>> again) {
        if (!searches.admits(applied, () -> again.accept(Optional.empty()))) {
            return Optional.empty();
        }
        applied.forEach(it -> decided = decided.after(it.event(), it.after()));
        deciding.accept(decided);
        return Optional.of(decision);
    }

    @Override
    public void write(List<AppliedEvent> events) {
        isWriting = true;
        world.invariants().tally().batches += events.size() > 1 ? 1 : 0;
        List<byte[]> encoded =
                events.stream().map(it -> TokenEventCodec.encode(it.event())).toList();
        node.raft()
                .write(
                        new LogEntry.Write(slot, Optional.empty(), writer, term, head + 1, encoded),
                        accepted -> schedule(
                                Duration.ZERO, accepted ? () -> written(events.size()) : () -> hosts.failed(this)));
        if (!world.isCalm() && world.chance(30)) {
            IntStream.range(0, LIMITS.requests()).forEach(_ -> admitsStranger());
        }
        if (world.workload() == World.Workload.SEARCHES && !world.isCalm() && world.chance(200)) {
            // The write times out, and may be committed after the next host has recovered.
            hosts.failed(this);
        }
    }

    private void written(int events) {
        isWriting = false;
        committed = decided;
        head += events;
        searches.written();
        world.searches().known(head, committed.state());
        leader.written(committed.state());
    }

    void stop() {
        stopped = true;
    }

    TokenLeader leader() {
        return leader;
    }

    boolean isWriting() {
        return isWriting;
    }

    TokenHistory committed() {
        return committed;
    }

    SlotId slot() {
        return slot;
    }

    long term() {
        return term;
    }
}
