package io.craton.hsm.core.simulation;

import io.craton.hsm.core.codec.SessionEventCodec;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.residency.Residency;
import io.craton.hsm.core.session.CommittedVersion;
import io.craton.hsm.core.session.Receipt;
import io.craton.hsm.core.session.ReceiptState;
import io.craton.hsm.core.session.SessionBuffer;
import io.craton.hsm.core.session.SessionCommand;
import io.craton.hsm.core.session.SessionLimits;
import io.craton.hsm.core.session.SessionState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A session's copy on one node, using the real buffer and state machine. It reads the journal, writes first, and stops
 * when the journal fences it. Callbacks get false or empty if the copy stops first.
 */
final class SessionCopy {
    private static final long LOOK = 5 * World.MILLI;

    private record Waiter(long changes, Consumer<Boolean> then) {}

    private final World world;
    private final Node node;
    private final LeaderRequests asks;
    private final ApplicationId application;
    private final SessionHandle handle;
    private final Residency.Copy copy;
    private final Consumer<SessionCopy> whenStopped;
    private final long writer;
    private final Deque<Waiter> waiters = new ArrayDeque<>();
    private final List<Consumer<Boolean>> whenReady = new ArrayList<>();
    private final List<Runnable> whenOver = new ArrayList<>();
    private SessionBuffer buffer;
    private long head;

    /** Whether it is reading or writing the journal, or waits for its predecessor. */
    private boolean busy = true;

    private boolean ready;
    private boolean leaving;
    private boolean discarded;
    private boolean superseded;
    private boolean open = true;

    SessionCopy(
            World world,
            Node node,
            LeaderRequests asks,
            ApplicationId application,
            SessionHandle handle,
            Residency.Copy copy,
            Consumer<SessionCopy> whenStopped) {
        this.world = world;
        this.node = node;
        this.asks = asks;
        this.application = application;
        this.handle = handle;
        this.copy = copy;
        this.whenStopped = whenStopped;
        this.writer = world.nextUnique();
        this.buffer = new SessionBuffer(SessionState.fresh(handle), _ -> {});
    }

    ApplicationId application() {
        return application;
    }

    SessionHandle handle() {
        return handle;
    }

    Residency.Copy copy() {
        return copy;
    }

    SessionState state() {
        return buffer.state();
    }

    boolean isOpen() {
        return open;
    }

    /** Whether the call predates a move and must not be answered. */
    boolean isAheadOf(RoamingCall call) {
        return superseded || state().isAheadOf(moves(call.moves()));
    }

    private long moves(long real) {
        return world.deviates(Deviation.OUTDATED_REQUEST_SERVED)
                ? Math.max(real, state().receipts().map(ReceiptState::moves).orElse(0L))
                : real;
    }

    CommittedVersion committedVersion() {
        return world.deviates(Deviation.COMMIT_REPORTED_TOO_SOON)
                ? new CommittedVersion(
                        handle, state().receipts().map(ReceiptState::version).orElse(0L))
                : buffer.committedVersion();
    }

    /** Starts with an empty state, which is correct only if nothing was written. */
    void start() {
        node.after(world.between(0, World.MILLI), _ -> {
            becomeReady(true);
            next();
        });
    }

    void takeOver() {
        read(journal -> {
            buffer = new SessionBuffer(
                    world.deviates(Deviation.NUMBERS_NOT_SKIPPED) ? withoutSkip(journal) : journal, _ -> {});
            superseded = !buffer.takeOver("n" + node.index(), moves(copy.moves()));
            if (superseded) {
                stop();
            } else {
                world.invariants().tally().takeOvers++;
                commit(this::becomeReady);
                next();
            }
        });
    }

    private static SessionState withoutSkip(SessionState it) {
        boolean skips = it.receipts().filter(ReceiptState::isIssuing).isPresent();
        long counter = it.objectCounter() - (skips ? SessionLimits.MAX_OPEN_RECEIPTS : 0);
        return new SessionState(it.handle(), it.host(), it.objects(), counter, it.results(), false, it.receipts());
    }

    private void read(Consumer<SessionState> then) {
        asks.ask(
                ask -> new Message.Barrier(node.index(), ask),
                told -> told.ifPresentOrElse(it -> read(((Message.Reached) it).applied(), then), this::failed));
    }

    /** Reads once the local replica has caught up with the leader. */
    private void read(int applied, Consumer<SessionState> then) {
        if (node.raft().journal().applied() < applied) {
            node.after(LOOK, _ -> read(applied, then));
            return;
        }
        Journal.SessionRecord written = node.raft().journal().session(handle);
        head = written.head();
        then.accept(written.state());
    }

    private void becomeReady(boolean lives) {
        ready = lives;
        List<Consumer<Boolean>> waiting = List.copyOf(whenReady);
        whenReady.clear();
        waiting.forEach(this::whenReady);
    }

    /** Passes true to {@code then} once the state matches the journal and other writers are fenced. */
    void whenReady(Consumer<Boolean> then) {
        if (ready || !open) {
            then.accept(open && !leaving);
        } else {
            whenReady.add(then);
        }
    }

    void execute(SessionCommand command, SessionBuffer.Caller caller, Consumer<Optional<SessionBuffer.Answer>> then) {
        whenReady(lives -> {
            if (!lives) {
                then.accept(Optional.empty());
                return;
            }
            SessionBuffer.Answer answer = buffer.execute(
                    command,
                    new SessionBuffer.Caller(moves(caller.moves()), caller.oldestUnanswered(), caller.receiptKey()));
            if (answer.needsCommit()) {
                commit(committed -> then.accept(Optional.of(answer).filter(_ -> committed)));
            } else {
                node.after(world.between(50 * World.MILLI, 5 * World.SECOND), _ -> write());
                then.accept(Optional.of(answer));
            }
        });
    }

    void restore(List<Receipt> receipts, Consumer<Boolean> then) {
        whenReady(lives -> {
            if (!lives) {
                then.accept(false);
                return;
            }
            long before = buffer.allChanges();
            receipts.stream()
                    .sorted(Comparator.comparingLong(Receipt::version))
                    .forEach(receipt -> buffer.restore(new SessionBuffer.VersionedEvent(
                            receipt.version(),
                            SessionEventCodec.decode(receipt.sealed().toByteArray()))));
            world.invariants().tally().restored += buffer.allChanges() - before;
            if (buffer.isRestoring()) {
                commit(then);
            } else {
                then.accept(true);
            }
        });
    }

    /** Waits until no crash can undo what a search by {@code call} has seen. */
    void whenCertain(RoamingCall call, Consumer<Boolean> then) {
        if (buffer.inDoubt(call.cause().oldestUnanswered()).isEmpty() || world.deviates(Deviation.DOUBT_IGNORED)) {
            then.accept(true);
        } else {
            commit(then);
        }
    }

    private void commit(Consumer<Boolean> then) {
        if (buffer.isCommitted() || !open) {
            then.accept(buffer.isCommitted());
        } else {
            waiters.add(new Waiter(buffer.allChanges(), then));
            write();
        }
    }

    private void next() {
        busy = false;
        while (!waiters.isEmpty() && waiters.getFirst().changes() <= buffer.committedChanges()) {
            waiters.remove().then().accept(true);
        }
        if (!busy && (discarded || leaving && buffer.isCommitted())) {
            stop();
        } else if (leaving || !waiters.isEmpty()) {
            write();
        }
    }

    private void write() {
        if (busy || !open || buffer.isCommitted()) {
            return;
        }
        busy = true;
        List<byte[]> encoded =
                buffer.nextWrite().stream().map(SessionEventCodec::encode).toList();
        LogEntry.Write write =
                new LogEntry.Write(handle.slot(), Optional.of(handle), writer, LogEntry.ANY_TERM, head + 1, encoded);
        if (buffer.hasOpenReceipts() && world.chance(100)) {
            // The journal reports a failure, although the write may still arrive.
            if (world.chance(500)) {
                Message lastTry = new Message.Forwarded(node.index(), world.nextUnique(), write);
                node.raft().leaderHint().ifPresent(leader -> node.send(leader, lastTry));
            }
            node.after(world.between(0, 20 * World.MILLI), _ -> failed());
            return;
        }
        asks.ask(ask -> new Message.Forwarded(node.index(), ask, write), told -> {
            if (told.filter(it -> ((Message.Written) it).accepted()).isPresent()) {
                head += encoded.size();
                buffer.written();
                next();
            } else {
                failed();
            }
        });
    }

    private void failed() {
        if (discarded || !buffer.hasOpenReceipts() || world.deviates(Deviation.FAILED_WRITE_GIVEN_UP)) {
            stop();
            return;
        }
        read(journal -> {
            discarded |= !buffer.resume(journal);
            next();
            write();
        });
    }

    /** Stops when its changes are committed. */
    void leave() {
        leaving = true;
        if (open && !busy) {
            next();
        }
    }

    /** Stops without writing its remaining changes. */
    void discard() {
        discarded = true;
        leave();
    }

    /** Runs {@code then} once the copy will not write again. */
    void whenOver(Runnable then) {
        if (open) {
            whenOver.add(then);
        } else {
            then.run();
        }
    }

    private void stop() {
        if (!open) {
            return;
        }
        open = false;
        whenStopped.accept(this);
        whenOver.forEach(Runnable::run);
        becomeReady(false);
        while (!waiters.isEmpty()) {
            waiters.remove().then().accept(false);
        }
    }
}
