package io.craton.hsm.actors.usage;

import io.craton.hsm.core.hsm.CallNames;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UsageLimits;
import io.craton.hsm.core.usage.UsageReport;
import io.craton.hsm.core.usage.UseTally;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/**
 * Counts this node's key uses and reports them to the leaders of their tokens. A timer runs only after a use. Each token
 * has at most one unacknowledged report, which is repeated unchanged, so that the token can recognise a repetition.
 * Thread-safe; counting takes no lock.
 */
public final class KeyUseCollector implements AutoCloseable {
    /** The time from a use to its report. A node that crashes loses the counts of this time. */
    public static final Duration INTERVAL = Duration.ofSeconds(10);

    /** The pairs of key and user that may wait for their tokens, for example while there is no majority. */
    static final int MAX_WAITING = 65_536;

    private static final Duration RETRY = Duration.ofSeconds(1);

    /** Sends a report. The stage fails if the report may not have been counted. */
    public interface Sender extends BiFunction<SlotId, UsageReport, CompletionStage<?>> {}

    private record Subject(ObjectHandle key, KeyUser user, boolean needsActiveKey) {}

    private static final class Outbox {
        final SequencedMap<Subject, UseTally> waiting = new LinkedHashMap<>();
        long sequence;

        /** Incomplete exactly while a report is unacknowledged. */
        CompletableFuture<Void> emptied = CompletableFuture.completedFuture(null);
    }

    private final KeyUseMeter meter;
    private final String reporter;
    private final Sender sender;
    private final BiConsumer<Duration, Runnable> timer;
    private final AtomicBoolean isTimerSet = new AtomicBoolean();
    private final LongAdder dropped = new LongAdder();

    /** Guarded by this, like the fields below. */
    private final Map<SlotId, Outbox> outboxes = new HashMap<>();

    private final SeriesTable series = new SeriesTable();
    private int waiting;
    private boolean closed;

    /**
     * @param reporter identifies this run of the node
     * @param timer runs a task once, after a delay
     */
    public KeyUseCollector(String reporter, Sender sender, BiConsumer<Duration, Runnable> timer, InstantSource clock) {
        this.meter = new KeyUseMeter(clock);
        this.reporter = reporter;
        this.sender = sender;
        this.timer = timer;
    }

    void count(SlotId slot, ObjectHandle key, CallNames names, boolean needsActiveKey) {
        if (!meter.count(slot, key, names, needsActiveKey)) {
            dropped.increment();
        }
        if (!isTimerSet.get() && isTimerSet.compareAndSet(false, true)) {
            timer.accept(INTERVAL, () -> {
                isTimerSet.set(false);
                var _ = report();
            });
        }
    }

    /** The counts for metrics, up to this moment. */
    public synchronized List<KeyUseSeries> series() {
        collect();
        return series.series();
    }

    /** The number of uses that are missing from the statistics because of a limit. */
    public long dropped() {
        return dropped.sum();
    }

    /** Reports everything counted so far. Completes when the tokens have acknowledged it. */
    public synchronized CompletableFuture<Void> report() {
        collect();
        outboxes.forEach((slot, outbox) -> {
            if (outbox.emptied.isDone()) {
                outbox.emptied = new CompletableFuture<>();
                sendNext(slot, outbox);
            }
        });
        return CompletableFuture.allOf(
                outboxes.values().stream().map(outbox -> outbox.emptied).toArray(CompletableFuture<?>[]::new));
    }

    private void collect() {
        for (KeyUseMeter.Taken taken : meter.take()) {
            series.add(taken);
            enqueue(taken);
        }
    }

    private void enqueue(KeyUseMeter.Taken taken) {
        Outbox outbox = outboxes.computeIfAbsent(taken.slot(), _ -> new Outbox());
        Subject subject = new Subject(taken.key(), taken.count().last().user(), taken.needsActiveKey());
        boolean isNew = !outbox.waiting.containsKey(subject);
        if (isNew && waiting == MAX_WAITING) {
            dropped.add(taken.count().uses());
        } else {
            outbox.waiting.merge(subject, taken.count(), UseTally::plus);
            waiting += isNew ? 1 : 0;
        }
    }

    private synchronized void sendNext(SlotId slot, Outbox outbox) {
        List<UsageReport.Entry> entries = new ArrayList<>();
        while (entries.size() < UsageLimits.MAX_REPORT_ENTRIES && !outbox.waiting.isEmpty()) {
            Map.Entry<Subject, UseTally> next = outbox.waiting.pollFirstEntry();
            entries.add(new UsageReport.Entry(
                    next.getKey().key(), next.getValue(), next.getKey().needsActiveKey()));
        }
        waiting -= entries.size();
        if (entries.isEmpty()) {
            outbox.emptied.complete(null);
        } else {
            outbox.sequence++;
            send(slot, outbox, new UsageReport(reporter, outbox.sequence, entries));
        }
    }

    private synchronized void send(SlotId slot, Outbox outbox, UsageReport report) {
        if (closed) {
            return;
        }
        var _ = sender.apply(slot, report).whenComplete((_, failure) -> {
            if (failure == null) {
                sendNext(slot, outbox);
            } else {
                timer.accept(RETRY, () -> send(slot, outbox, report));
            }
        });
    }

    /** Stops repeating reports. To lose no counts, wait for {@link #report} first. */
    @Override
    public synchronized void close() {
        closed = true;
    }
}
