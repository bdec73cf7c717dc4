package io.craton.hsm.raft.replica;

import io.craton.hsm.raft.JournalException;
import io.craton.hsm.raft.storage.JournalCodec;
import io.craton.hsm.raft.storage.JournalResult;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Batches waiting operations into Raft entries: while one entry is being replicated and synced, the next one fills.
 * Callers that were answered together usually write again at once, so the next entry waits up to {@link #LINGER} for
 * them. One sync then serves them all; otherwise the fastest caller would make the others wait for a second sync. Uses
 * one thread per group. Thread-safe.
 */
public final class EntryWriter implements AutoCloseable {
    /** Maximum number of entries in flight. The second is sent only if the waiting operations fill a whole entry. */
    static final int IN_FLIGHT = 2;

    /** How long the next entry waits for as many operations as the previous entry had. */
    static final Duration LINGER = Duration.ofNanos(500_000);

    /** Maximum number of queued operations. */
    static final int MAX_WAITING = 10_000;

    /** Maximum number of queued bytes. */
    static final long MAX_WAITING_BYTES = 64L << 20;

    /** Ratis normally answers earlier, because a leader without a majority steps down. */
    static final Duration ENTRY_DEADLINE = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(EntryWriter.class);

    /** Submits an entry to Raft. The result is the reply of the state machine. */
    interface Submitter {
        CompletableFuture<Committed> submit(byte[] entry);
    }

    /** An entry that is committed and applied here. */
    record Committed(long logIndex, ByteBuffer reply) {}

    /** An operation that is committed and applied here. */
    public record Done(JournalResult outcome, long logIndex) {}

    private record Waiting(byte[] op, CompletableFuture<Done> result) {}

    /** An entry that was submitted and has no result yet. */
    private record InFlight(List<Waiting> batch, CompletableFuture<Committed> result, long sinceNanos) {}

    /** An entry to send, or to give up on. */
    private record Due(InFlight entry, boolean overdue) {}

    private final Submitter submitter;
    private final Duration deadline;
    private final Thread thread;
    private final Lock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    /** Guarded by the lock, like the non-volatile fields below. */
    private final Queue<Waiting> queue = new ArrayDeque<>();

    /** Oldest first. */
    private final Queue<InFlight> inFlight = new ArrayDeque<>();

    private long waitingBytes;
    private int answered;
    private long answeredNanos = System.nanoTime();
    private boolean closed;

    private volatile long lastEntryNanos = System.nanoTime() - TimeUnit.HOURS.toNanos(1);

    EntryWriter(String name, Submitter submitter) {
        this(name, submitter, ENTRY_DEADLINE);
    }

    EntryWriter(String name, Submitter submitter, Duration deadline) {
        this.deadline = deadline;
        this.submitter = submitter;
        this.thread = Thread.ofPlatform().daemon().name(name).start(this::run);
    }

    /** Queues one encoded operation. The result completes on a Raft thread, so dependent stages must not block. */
    CompletableFuture<Done> write(byte[] op) {
        lock.lock();
        try {
            if (closed) {
                return CompletableFuture.failedFuture(shuttingDown());
            }
            if (queue.size() == MAX_WAITING || waitingBytes + op.length > MAX_WAITING_BYTES) {
                return CompletableFuture.failedFuture(new JournalException.Overloaded("more than " + MAX_WAITING
                        + " changes or " + MAX_WAITING_BYTES + " bytes are queued for the Raft log"));
            }
            Waiting waiting = new Waiting(op, new CompletableFuture<>());
            queue.add(waiting);
            waitingBytes += op.length;
            if (queue.size() == 1 && inFlight.isEmpty() || mayBegin()) {
                changed.signal();
            }
            return waiting.result();
        } finally {
            lock.unlock();
        }
    }

    /** Time since the last entry was submitted. */
    Duration idle() {
        return Duration.ofNanos(System.nanoTime() - lastEntryNanos);
    }

    private void run() {
        try {
            while (true) {
                Due next = nextEntry();
                if (next.overdue()) {
                    next.entry().result().completeExceptionally(new TimeoutException());
                } else {
                    send(next.entry());
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("{} stopped", Thread.currentThread().getName());
        }
    }

    /**
     * Waits until an entry may be sent or is overdue. This thread watches the deadlines itself, because a timer would
     * be woken twice for each entry.
     */
    private Due nextEntry() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (!mayBegin()) {
                InFlight oldest = inFlight.peek();
                if (oldest == null) {
                    awaitOperations();
                } else if (remainingNanos(oldest) > 0) {
                    var _ = changed.awaitNanos(remainingNanos(oldest));
                } else {
                    inFlight.remove();
                    return new Due(oldest, true);
                }
            }
            InFlight entry = new InFlight(takeBatch(), new CompletableFuture<>(), System.nanoTime());
            inFlight.add(entry);
            return new Due(entry, false);
        } finally {
            lock.unlock();
        }
    }

    private void awaitOperations() throws InterruptedException {
        if (queue.isEmpty()) {
            changed.await();
        } else {
            var _ = changed.awaitNanos(lingerNanos());
        }
    }

    private long remainingNanos(InFlight entry) {
        return deadline.toNanos() - (System.nanoTime() - entry.sinceNanos());
    }

    private List<Waiting> takeBatch() {
        List<Waiting> batch = new ArrayList<>();
        int bytes = JournalCodec.HEADER_BYTES;
        for (Waiting next = queue.peek(); next != null && fits(next, batch, bytes); next = queue.peek()) {
            batch.add(queue.remove());
            bytes += next.op().length;
            waitingBytes -= next.op().length;
        }
        return batch;
    }

    private boolean mayBegin() {
        if (!inFlight.isEmpty()) {
            return inFlight.size() < IN_FLIGHT && fillsAnEntry();
        }
        return !queue.isEmpty() && (queue.size() >= answered || lingerNanos() <= 0);
    }

    private boolean fillsAnEntry() {
        return queue.size() >= JournalCodec.MAX_OPS
                || waitingBytes >= JournalCodec.MAX_ENTRY_BYTES - JournalCodec.HEADER_BYTES;
    }

    /** The remaining linger time. */
    private long lingerNanos() {
        return LINGER.toNanos() - (System.nanoTime() - answeredNanos);
    }

    private static boolean fits(Waiting next, List<Waiting> batch, int bytes) {
        return batch.isEmpty()
                || batch.size() < JournalCodec.MAX_OPS && bytes + next.op().length <= JournalCodec.MAX_ENTRY_BYTES;
    }

    private void ended(InFlight entry) {
        lock.lock();
        try {
            inFlight.removeIf(other -> other.result() == entry.result());
            answered = entry.batch().size();
            answeredNanos = System.nanoTime();
            if (!queue.isEmpty()) {
                changed.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    private void send(InFlight entry) {
        lastEntryNanos = entry.sinceNanos();
        var _ = entry.result().whenComplete((committed, failure) -> {
            try {
                complete(entry.batch(), committed, failure);
            } finally {
                ended(entry);
            }
        });
        try {
            var _ = submitter
                    .submit(JournalCodec.entry(
                            entry.batch().stream().map(Waiting::op).toList()))
                    .handle((committed, failure) -> failure == null
                            ? entry.result().complete(committed)
                            : entry.result().completeExceptionally(failure));
        } catch (RuntimeException e) {
            entry.result().completeExceptionally(e);
        }
    }

    private static void complete(List<Waiting> batch, @Nullable Committed entry, @Nullable Throwable failure) {
        List<JournalResult> outcomes = List.of();
        Throwable problem = failure;
        if (entry != null) {
            try {
                outcomes = JournalCodec.decodeReply(entry.reply());
                if (outcomes.size() != batch.size()) {
                    problem = new IllegalStateException(
                            "the state machine answered " + outcomes.size() + " of " + batch.size() + " operations");
                }
            } catch (JournalCodec.MalformedException e) {
                problem = e;
            }
        }
        for (int i = 0; i < batch.size(); i++) {
            CompletableFuture<Done> result = batch.get(i).result();
            if (problem != null || entry == null) {
                result.completeExceptionally(Failures.journal(problem));
            } else {
                result.complete(new Done(outcomes.get(i), entry.logIndex()));
            }
        }
    }

    private static JournalException shuttingDown() {
        return new JournalException.Unavailable("this node is shutting down");
    }

    /** Fails the queued operations. Entries in flight are not cancelled, and keep their deadline. */
    @Override
    public void close() {
        List<Waiting> left;
        lock.lock();
        try {
            closed = true;
            left = List.copyOf(queue);
            for (InFlight entry : inFlight) {
                var _ = entry.result().orTimeout(Math.max(0, remainingNanos(entry)), TimeUnit.NANOSECONDS);
            }
            queue.clear();
            waitingBytes = 0;
        } finally {
            lock.unlock();
        }
        thread.interrupt();
        left.forEach(waiting -> waiting.result().completeExceptionally(shuttingDown()));
    }
}
