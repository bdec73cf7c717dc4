package io.craton.hsm.keys.lifecycle;

import io.craton.hsm.core.catalog.HandleIndex;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.TokenSlots;
import io.craton.hsm.core.key.DueKeys;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.limit.KeyName;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out scheduled rotations and deletions, and finds those that are overdue. Every node asks the tokens what is
 * due, but only after a token has changed or when something becomes due, so an idle cluster stays idle. One node acts.
 * If several do, the token accepts only the first. A round handles one page of each token, and the next round continues
 * behind it, so keys that cannot be changed hold up no others. Thread-safe.
 */
public final class RotationScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(RotationScheduler.class);

    /** Limits the work on a busy cluster, where tokens change all the time. */
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(5);

    /** Cluster time can be corrected, so a long wait is interrupted. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(10);

    private static final Duration RETRY = Duration.ofMinutes(1);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration ROTATION_TIMEOUT = Duration.ofMinutes(1);

    /**
     * The tokens of a serving node.
     *
     * @param hsm audits the changes, and makes none while the audit log cannot be written
     * @param slots finds the slots that may hold a token, by a deadline
     */
    public record Tokens(HsmService hsm, LongFunction<TokenSlots> slots, KeyGrants grants) {}

    /** @param token its label */
    public record Overdue(SlotId slot, String token, List<OverdueKey> keys) {}

    /**
     * @param obstacle why the token refuses the change, if that is known
     * @param failure the fault of the last attempt
     */
    public record OverdueKey(
            KeyName name, boolean isDeletion, Optional<KeyRefusal> obstacle, Optional<Fault> failure) {}

    private record Job(SlotId slot, ObjectHandle key, boolean isDeletion) {
        Job(SlotId slot, DueKeys.Due due) {
            this(slot, due.key(), due.isDeletion());
        }
    }

    private record Failure(Fault fault, Optional<KeyRefusal> reason, long nanos) {}

    /**
     * The progress through the pages of one token.
     *
     * @param after where {@code page} began
     * @param shown the keys of the latest page that had any, until a whole pass has found none
     * @param hadKeys whether an earlier page of this pass had any
     */
    private record Pass(HandleIndex.Entry after, DueKeys page, List<DueKeys.Due> shown, boolean hadKeys) {
        static final Pass NONE = new Pass(
                HandleIndex.Entry.START,
                new DueKeys("", List.of(), Optional.empty(), Optional.empty()),
                List.of(),
                false);

        Pass advanced() {
            return new Pass(
                    page.next().orElse(HandleIndex.Entry.START),
                    page,
                    shown,
                    page.next().isPresent() && (hadKeys || !page.due().isEmpty()));
        }

        Pass with(DueKeys read) {
            boolean keepsShown = read.due().isEmpty() && (hadKeys || read.next().isPresent());
            return new Pass(after, read, keepsShown ? shown : read.due(), hadKeys);
        }

        /** Dates change the state of a key without changing its token, and earlier pages may have changed. */
        Stream<Long> waitMillis() {
            return shown.isEmpty() && after.equals(HandleIndex.Entry.START)
                    ? page.nextInMillis().stream()
                    : Stream.concat(page.nextInMillis().stream(), Stream.of(RETRY.toMillis()));
        }
    }

    private final Supplier<Optional<Tokens>> service;
    private final Executor executor;
    private final AtomicBoolean isRunning = new AtomicBoolean();

    /** A token whose leader is unreachable keeps its entry. */
    private final Map<SlotId, Pass> tokens = new ConcurrentHashMap<>();

    private final Map<Job, Failure> failures = new ConcurrentHashMap<>();

    /** Whether every token responded to the last query. */
    private volatile boolean isComplete;

    /** Guarded by {@link #isRunning}, like the following fields. */
    private long readNanos;

    private long readAtChange;
    private boolean acted;
    private OptionalLong waitNanos = OptionalLong.empty();

    /** @param executor runs the queries and rotations, which block */
    public RotationScheduler(Supplier<Optional<Tokens>> service, Executor executor, long nanos) {
        this.service = service;
        this.executor = executor;
        this.readNanos = nanos - MIN_INTERVAL.toNanos();
    }

    /**
     * Starts a round if one is needed and none is running.
     *
     * @param change increases with every change of a token
     * @param acts whether this is the node that rotates
     */
    public void poll(long change, boolean acts, long nanos) {
        Optional<Tokens> present = service.get();
        if (present.isEmpty()) {
            isComplete = false;
            return;
        }
        if (!isRunning.compareAndSet(false, true)) {
            return;
        }
        long waited = nanos - readNanos;
        boolean isStale =
                !isComplete || change != readAtChange || acts != acted || waited >= waitNanos.orElse(Long.MAX_VALUE);
        if (!isStale || waited < MIN_INTERVAL.toNanos()) {
            isRunning.set(false);
            return;
        }
        readNanos = nanos;
        readAtChange = change;
        acted = acts;
        executor.execute(() -> {
            try {
                round(present.get(), acts, nanos);
            } catch (RuntimeException e) {
                isComplete = false;
                LOG.warn("cannot carry out the rotation schedules", e);
            } finally {
                isRunning.set(false);
            }
        });
    }

    private void round(Tokens rotations, boolean acts, long nanos) {
        TokenSlots slots = rotations.slots().apply(System.nanoTime() + READ_TIMEOUT.toNanos());
        tokens.keySet().retainAll(slots.all());
        List<SlotId> answered = slots.found().stream()
                .gather(Gatherers.mapConcurrent(
                        rotations.hsm().slots(),
                        slot -> Optional.of(slot)
                                .filter(_ -> read(
                                        rotations,
                                        slot,
                                        tokens.getOrDefault(slot, Pass.NONE).advanced()))))
                .flatMap(Optional::stream)
                .toList();
        isComplete = answered.size() == slots.all().size();
        Set<Job> due = new HashSet<>();
        for (SlotId slot : answered) {
            Pass pass = Objects.requireNonNull(tokens.get(slot));
            DueKeys token = pass.page();
            pass.shown().forEach(it -> due.add(new Job(slot, it)));
            List<DueKeys.Due> possible = token.due().stream()
                    .filter(it -> acts && it.obstacle().isEmpty())
                    .sorted(Comparator.comparingLong(it -> -sinceFailure(new Job(slot, it), nanos)))
                    .toList();
            // A device that does not answer costs the other tokens one wait. Deletions do not need it.
            boolean isDeviceDown = false;
            for (DueKeys.Due next : possible) {
                if (next.isDeletion() || !isDeviceDown) {
                    isDeviceDown |=
                            attempt(rotations, slot, next, nanos).equals(Optional.of(KeyRefusal.DEVICE_UNAVAILABLE));
                }
            }
            if (!possible.isEmpty() && token.next().isEmpty()) {
                read(rotations, slot, pass);
            }
        }
        failures.keySet().removeIf(job -> !due.contains(job) && sinceFailure(job, nanos) >= RETRY.toNanos());
        waitNanos = tokens.values().stream()
                .flatMap(Pass::waitMillis)
                .mapToLong(millis -> TimeUnit.MILLISECONDS.toNanos(Math.min(millis, MAX_WAIT.toMillis())))
                .min();
    }

    private boolean read(Tokens rotations, SlotId slot, Pass pass) {
        if (rotations.hsm().ask(call(READ_TIMEOUT), new KeyRequest.ListDue(slot, pass.after()))
                instanceof Outcome.Done<DueKeys>(DueKeys token)) {
            tokens.put(slot, pass.with(token));
            return true;
        }
        return false;
    }

    private static Call call(Duration timeout) {
        return Call.withoutSession(Principal.NODE, System.nanoTime() + timeout.toNanos());
    }

    private long sinceFailure(Job job, long nanos) {
        Failure last = failures.get(job);
        return last == null ? Long.MAX_VALUE : nanos - last.nanos();
    }

    /** Returns the reason if this attempt was refused with one. */
    private Optional<KeyRefusal> attempt(Tokens rotations, SlotId slot, DueKeys.Due due, long nanos) {
        Job job = new Job(slot, due);
        if (sinceFailure(job, nanos) < RETRY.toNanos()) {
            return Optional.empty();
        }
        Call call = call(ROTATION_TIMEOUT);
        KeyRequest.Changing request = due.isDeletion()
                ? new KeyRequest.Change(KeyScope.of(slot), due.key(), new KeyChange.DestroyIfDue())
                : new KeyRequest.RotateIfDue(slot, due.key(), mayLockOut(rotations, slot, due.key()));
        if (!(rotations.hsm().ask(call, request) instanceof Outcome.Refused<KeyChangeResult> refused)) {
            failures.remove(job);
            return Optional.empty();
        }
        Fault fault = refused.fault();
        Optional<KeyRefusal> reason = refused.reason(KeyRefusal.class);
        // The next login may be short, so it is not missed for a delay.
        if (!reason.equals(Optional.of(KeyRefusal.NO_LOGIN))) {
            failures.put(job, new Failure(fault, reason, nanos));
        }
        return reason;
    }

    /** Grants can change after a schedule was set. A key that cannot be read is staged, which takes it from nobody. */
    private static boolean mayLockOut(Tokens rotations, SlotId slot, ObjectHandle key) {
        KeyRequest.Find find = new KeyRequest.Find(KeyScope.of(slot), new KeySelector.WithHandle(key));
        return !(rotations.hsm().ask(call(ROTATION_TIMEOUT), find) instanceof Outcome.Done<Key>(Key found))
                || found.selectedVersion().isLocked()
                || !rotations.grants().losingNextVersion(slot, found).isEmpty();
    }

    /** Whether {@link #overdue} covers all tokens. */
    public boolean isComplete() {
        return isComplete;
    }

    /** The tokens in which a rotation or deletion is due, by slot. */
    public List<Overdue> overdue() {
        return new TreeMap<>(tokens)
                .entrySet().stream()
                        .filter(token -> !token.getValue().shown().isEmpty())
                        .map(token -> overdue(token.getKey(), token.getValue()))
                        .toList();
    }

    private Overdue overdue(SlotId slot, Pass pass) {
        return new Overdue(
                slot,
                pass.page().token(),
                pass.shown().stream().map(due -> key(slot, due)).toList());
    }

    private OverdueKey key(SlotId slot, DueKeys.Due due) {
        Optional<Failure> last = Optional.ofNullable(failures.get(new Job(slot, due)));
        return new OverdueKey(
                new KeyName(due.key(), due.name(), true),
                due.isDeletion(),
                due.obstacle().or(() -> last.flatMap(Failure::reason)),
                last.map(Failure::fault));
    }
}
