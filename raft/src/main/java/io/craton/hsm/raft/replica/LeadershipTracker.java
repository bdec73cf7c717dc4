package io.craton.hsm.raft.replica;

import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.LeadershipListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies listeners of leadership changes in one group. It compares the state of the replica with the last announced
 * state, so lost or duplicate notifications from Ratis are harmless; they only trigger an immediate check.
 */
final class LeadershipTracker implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipTracker.class);

    /**
     * A replica's view of the leadership of its group.
     *
     * @param readyTerm the current term if this node is the leader and has applied the entries of all earlier terms
     * @param leader name of the leader, if known
     */
    record Leadership(OptionalLong readyTerm, Optional<String> leader) {
        static final Leadership NONE = new Leadership(OptionalLong.empty(), Optional.empty());
    }

    private final GroupId group;
    private final Supplier<Leadership> replica;
    private final ExecutorService thread;
    private final AtomicBoolean checkPending = new AtomicBoolean();
    private final List<LeadershipListener> listeners = new ArrayList<>(); // confined to the executor's thread
    private volatile Leadership announced = Leadership.NONE;

    LeadershipTracker(GroupId group, Supplier<Leadership> replica) {
        this.group = group;
        this.replica = replica;
        this.thread = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().daemon().name("raft-leadership-" + group).factory());
    }

    /** The last announced state. A term is set before {@code leaderReady} and cleared before {@code leadershipLost}. */
    Leadership announced() {
        return announced;
    }

    void add(LeadershipListener listener) {
        submit(() -> {
            listeners.add(listener);
            Leadership now = announced;
            if (now.leader().isPresent()) {
                call(() -> listener.leaderChanged(group, now.leader()));
            }
            if (now.readyTerm().isPresent()) {
                call(() -> listener.leaderReady(group, now.readyTerm().getAsLong()));
            }
        });
    }

    /** Schedules a check, unless one is pending. */
    void scheduleCheck() {
        if (checkPending.compareAndSet(false, true)) {
            submit(this::compare);
        }
    }

    /**
     * Schedules a check if the leadership has changed. The comparison runs on the calling thread, so frequent calls are
     * cheap.
     */
    void checkIfChanged() {
        if (!replica.get().equals(announced)) {
            scheduleCheck();
        }
    }

    private void compare() {
        checkPending.set(false);
        Leadership before = announced;
        Leadership now = replica.get();
        if (now.equals(before)) {
            return;
        }
        boolean termChanged = !now.readyTerm().equals(before.readyTerm());
        if (termChanged && before.readyTerm().isPresent()) {
            announced = new Leadership(OptionalLong.empty(), before.leader());
            announce(l -> l.leadershipLost(group));
        }
        if (!now.leader().equals(before.leader())) {
            announced = new Leadership(announced.readyTerm(), now.leader());
            announce(l -> l.leaderChanged(group, now.leader()));
            LOG.info("{}: the leader is {}", group, now.leader().orElse("unknown"));
        }
        if (termChanged && now.readyTerm().isPresent()) {
            announced = now;
            announce(l -> l.leaderReady(group, now.readyTerm().getAsLong()));
        }
    }

    private void announce(Consumer<LeadershipListener> event) {
        for (LeadershipListener listener : listeners) {
            call(() -> event.accept(listener));
        }
    }

    private void call(Runnable callback) {
        try {
            callback.run();
        } catch (RuntimeException e) {
            LOG.error("a leadership listener of {} failed", group, e);
        }
    }

    private void submit(Runnable work) {
        try {
            thread.execute(work);
        } catch (RejectedExecutionException e) {
            LOG.debug("{}: no longer tracked", group);
        }
    }

    /** Notifies listeners that any leadership is lost, and stops. */
    @Override
    public void close() {
        submit(() -> {
            if (announced.readyTerm().isPresent()) {
                announced = Leadership.NONE;
                announce(l -> l.leadershipLost(group));
            }
        });
        thread.shutdown();
    }
}
