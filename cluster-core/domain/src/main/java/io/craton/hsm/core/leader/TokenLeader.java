package io.craton.hsm.core.leader;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.lease.Revocation;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs the requests of one token in one term. A request is a chain of <em>steps</em>, each of which gets the committed
 * state. Changes that are waiting are decided together and committed as one write, and their next steps follow the
 * commit. During a write, only reads go on. Nobody has been told of that write yet, so they may ignore it, and a lease
 * that they grant is revoked after the commit like any other.
 *
 * <p>Not thread-safe: the host calls every method on one thread. Methods that take a step only queue it, and may be
 * called at any time, also during a write.
 */
public final class TokenLeader {
    static final int MAX_BATCH = 256;

    /** No further change joins a write with this many bytes of objects. The journal has room for the largest on top. */
    private static final int MAX_BATCH_BYTES = 256 * 1024;

    /** {@link #work} begins nothing new after this time, so that the host can admit or refuse what has arrived. */
    private static final long SLICE_NANOS = Duration.ofMillis(1).toNanos();

    /** A write waits at most this long for the steps of other changes, so that they can join it. */
    static final long MAX_DELAY_NANOS = Duration.ofMillis(5).toNanos();

    private static final Duration CHECK_AGAIN = Duration.ofMillis(500);

    /** The node around the leader. It runs every callback on the leader's thread, and loses none until it stops. */
    public interface Host extends Timers {
        /** Calls {@link #work} soon, after the messages that have already arrived. */
        void wake();

        /** Passes on whether this node has led, in the leader's term, at some instant after this call. */
        void confirmLeadership(Consumer<Boolean> then);

        /** The decision with everything that must be committed together with it. */
        Decision<TokenEvent> complete(TokenState state, Decision<TokenEvent> decision);

        /**
         * The decision, a refusal in its place, or empty if the change must wait.
         *
         * @param applied the events of the decision; they are written if it is returned
         * @param again is called once if the change must wait: to decide it again, or with a fault to refuse it
         */
        Optional<Decision<TokenEvent>> admit(
                Decision<TokenEvent> decision, List<AppliedEvent> applied, Consumer<Optional<Fault>> again);

        /** Commits the events, and then calls {@link #written}. If that fails, the host stops the leader. */
        void write(List<AppliedEvent> events);
    }

    /** A change waiting to be decided. From the state that it leaves, {@code next} makes the step after its commit. */
    private record Change(
            RequestQueue.@Nullable Ticket ticket,
            Function<TokenState, Decision<TokenEvent>> decide,
            BiFunction<TokenState, ChangeOutcome, Consumer<TokenState>> next) {}

    /** The changes of one write. */
    private static final class Batch {
        private final List<AppliedEvent> events = new ArrayList<>();
        private final List<Runnable> continuations = new ArrayList<>();
        private final RevokedAccess revoked = new RevokedAccess();
        private TokenState folded;
        private long bytes;

        Batch(TokenState state) {
            this.folded = state;
        }
    }

    private final Host host;
    private final Revocations revocations;
    private final RequestQueue queue;
    private final Deque<Change> changes = new ArrayDeque<>();

    /** Null until the token is recovered. */
    private @Nullable TokenState state;

    private @Nullable Batch writing;
    private boolean isWoken;
    private long refusedRequests;

    /** How long steps have delayed the waiting changes. */
    private long delayNanos;

    public TokenLeader(Host host, Revocations revocations, RequestQueue.Limits limits) {
        this.host = host;
        this.revocations = revocations;
        this.queue = new RequestQueue(limits);
    }

    /** Call once. Requests that were admitted before have waited for this. */
    public void recovered(TokenState recovered) {
        state = recovered;
        revocations.begin(recovered.stamp());
        wake();
    }

    /** Admits a request with its first step. Returns false if the sender must try again later. */
    public boolean offer(RequestQueue.Request request, Consumer<TokenState> first) {
        boolean isAdmitted = queue.offer(request, () -> first.accept(state()));
        if (!isAdmitted) {
            refusedRequests++;
        }
        wake();
        return isAdmitted;
    }

    /** Queues a step that belongs to no request. Whoever calls this bounds the number of such steps. */
    public void execute(Consumer<TokenState> step) {
        resume(null, step);
    }

    /** Queues the next step of the running request, behind other waiting work. */
    public void next(Consumer<TokenState> step) {
        resume(queue.hold(), step);
    }

    /** Queues the next step of the running request after a delay. */
    public void later(Duration delay, Consumer<TokenState> step) {
        host.schedule(delay, suspend(step));
    }

    /** Keeps the running request admitted until the result is run, which must happen exactly once. */
    private Runnable suspend(Consumer<TokenState> step) {
        RequestQueue.Ticket ticket = queue.hold();
        return () -> resume(ticket, step);
    }

    private void resume(RequestQueue.@Nullable Ticket ticket, Consumer<TokenState> step) {
        queue.add(ticket, () -> step.accept(state()));
        wake();
    }

    /**
     * Queues a change for the next write.
     *
     * @param decide may be called more than once
     * @param next runs after the commit, or after a leadership check if the batch changes nothing
     */
    public void change(Function<TokenState, Decision<TokenEvent>> decide, BiConsumer<TokenState, ChangeOutcome> next) {
        enqueue(new Change(queue.hold(), decide, (_, decided) -> now -> next.accept(now, decided)));
    }

    /**
     * Like {@link #change}, for a change whose answer describes the state that it leaves.
     *
     * @param describe gets that state before the next change is decided, and returns what to run after the commit
     */
    public void changeAndDescribe(
            Function<TokenState, Decision<TokenEvent>> decide,
            BiFunction<TokenState, ChangeOutcome, Runnable> describe) {
        enqueue(new Change(queue.hold(), decide, (left, decided) -> {
            Runnable answer = describe.apply(left, decided);
            return _ -> answer.run();
        }));
    }

    private void enqueue(Change change) {
        changes.add(change);
        wake();
    }

    /**
     * Runs {@code step} after a leadership check, so that a deposed leader returns nothing stale. If the check fails,
     * the request ends without a reply, and its sender finds the new leader.
     */
    public void whileLeading(Consumer<TokenState> step) {
        RequestQueue.Ticket ticket = queue.hold();
        host.confirmLeadership(leads -> resume(ticket, leads ? step : _ -> {}));
    }

    /**
     * Like {@link #whileLeading}, and also waits until the revocations that {@code shown} selects have taken effect. The
     * wait needs no second check: every later state of this leader was the latest one at some instant of the request.
     */
    public void read(Predicate<Revocation> shown, Consumer<TokenState> step) {
        whileLeading(now -> onceSettled(now, shown, step));
    }

    private void onceSettled(TokenState now, Predicate<Revocation> shown, Consumer<TokenState> step) {
        if (!defers(shown, later -> onceSettled(later, shown, step))) {
            step.accept(now);
        }
    }

    /**
     * Whether an answer must wait, because it would reveal a revocation that has not taken effect on every node.
     *
     * @param again runs when those revocations have; there may be new ones by then
     */
    public boolean defers(Predicate<Revocation> shown, Consumer<TokenState> again) {
        return revocations.defers(shown, () -> suspend(again));
    }

    /** Runs {@code answer}. If {@code mustSettle}, first waits until all revocations so far have taken effect. */
    public void whenSafe(boolean mustSettle, Runnable answer) {
        if (mustSettle) {
            revocations.whenSettled(state().stamp(), suspend(_ -> answer.run()));
        } else {
            answer.run();
        }
    }

    /**
     * Sends the reply to a change once it is true on every node. A refusal can reveal that something is gone, so it
     * waits too.
     *
     * @param mayRevoke whether this kind of change can revoke access
     */
    public void answer(ChangeOutcome decided, boolean mayRevoke, Runnable reply) {
        whenSafe(decided.mustSettle(mayRevoke), decided.isRefusal() ? () -> refuse(reply) : reply);
    }

    /** Sends a refusal once everything that it may reveal to be gone is gone on every node. */
    public void refuse(Runnable refusal) {
        if (!defers(Revocation::isLoss, _ -> refusal.run())) {
            refusal.run();
        }
    }

    /** Runs waiting steps for a short time, and may begin a write. Call once for each {@link Host#wake}. */
    public void work() {
        long startNanos = host.nanoTime();
        for (long nowNanos = startNanos; hasWork() && nowNanos - startNanos < SLICE_NANOS; nowNanos = host.nanoTime()) {
            if (!mayPrepareWrite()) {
                queue.runRead();
            } else if (queue.hasOrdered() && delayNanos < MAX_DELAY_NANOS) {
                queue.runOrdered();
                delayNanos += changes.isEmpty() ? 0 : host.nanoTime() - nowNanos;
            } else {
                flush();
            }
        }
        isWoken = false;
        wake();
    }

    private boolean hasWork() {
        return state != null && (mayPrepareWrite() || queue.hasReads());
    }

    /** This comes before reads, because they can go on while the write is committed. */
    private boolean mayPrepareWrite() {
        return writing == null && (queue.hasOrdered() || !changes.isEmpty());
    }

    private void wake() {
        if (!isWoken && hasWork()) {
            isWoken = true;
            host.wake();
        }
    }

    /** Decides the waiting changes in order, each on the state left by the previous one, and writes all their events. */
    private void flush() {
        delayNanos = 0;
        Batch batch = new Batch(state());
        for (int taken = 0; taken < MAX_BATCH && batch.bytes < MAX_BATCH_BYTES && !changes.isEmpty(); taken++) {
            Change change = changes.remove();
            Decision<TokenEvent> wanted =
                    host.complete(batch.folded, change.decide().apply(batch.folded));
            admit(change, wanted, batch);
        }
        if (!batch.events.isEmpty()) {
            writing = batch;
            host.write(batch.events);
        } else if (!batch.continuations.isEmpty()) {
            continueOnceLeading(batch);
        }
    }

    private void admit(Change change, Decision<TokenEvent> wanted, Batch batch) {
        List<AppliedEvent> applied = AppliedEvent.of(batch.folded, wanted);
        Optional<Decision<TokenEvent>> admitted = host.admit(
                wanted,
                applied,
                failure -> enqueue(
                        failure.map(fault -> new Change(change.ticket(), _ -> Decision.refused(fault), change.next()))
                                .orElse(change)));
        if (admitted.isEmpty()) {
            return;
        }
        boolean revoked = false;
        if (admitted.get() instanceof Decision.Accepted<TokenEvent>) {
            for (AppliedEvent it : applied) {
                batch.events.add(it);
                batch.bytes += WrittenObjects.bytesOf(it.event());
                batch.folded = it.after();
                revoked |= batch.revoked.add(it.before(), it.event(), it.after());
            }
        }
        Consumer<TokenState> next = change.next().apply(batch.folded, new ChangeOutcome(admitted.get(), revoked));
        batch.continuations.add(() -> queue.run(change.ticket(), () -> next.accept(state())));
    }

    /** A check can also fail by a timeout. A step that releases something, such as a turn at a PIN, must still run. */
    private void continueOnceLeading(Batch batch) {
        host.confirmLeadership(leads -> {
            if (leads) {
                execute(_ -> batch.continuations.forEach(Runnable::run));
            } else {
                host.schedule(CHECK_AGAIN, () -> continueOnceLeading(batch));
            }
        });
    }

    /** The events of {@link Host#write} are committed, and have led to {@code now}. */
    public void written(TokenState now) {
        Batch batch = Objects.requireNonNull(writing);
        state = now;
        writing = null;
        batch.revoked.taken().ifPresent(revocations::announce);
        batch.continuations.forEach(Runnable::run);
        wake();
    }

    /** How often {@link #offer} has returned false. */
    public long refusedRequests() {
        return refusedRequests;
    }

    /** Whether no request is admitted, and no work is waiting. */
    public boolean isIdle() {
        return queue.admitted() == 0 && writing == null && !mayPrepareWrite() && !queue.hasReads();
    }

    private TokenState state() {
        return Objects.requireNonNull(state);
    }
}
