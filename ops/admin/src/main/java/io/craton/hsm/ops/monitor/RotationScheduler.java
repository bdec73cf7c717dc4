package io.craton.hsm.ops.monitor;

import io.craton.hsm.actors.edge.object.RotationService;
import io.craton.hsm.actors.edge.object.RotationService.Reply;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.view.DueRotation;
import io.craton.hsm.actors.view.KeySummary;
import io.craton.hsm.actors.view.TokenSlots;
import io.craton.hsm.core.audit.Act;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.rotation.KeyVersion;
import io.craton.hsm.core.rotation.RotationRefusal;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.audit.OperatorTrail;
import io.craton.hsm.ops.route.FaultText;
import java.time.Duration;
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
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out scheduled rotations, and finds those that are overdue. Every node asks the tokens what is
 * due, but only after a token has changed or when something becomes due, so an idle cluster stays idle. One node acts.
 * If several do, the token accepts only the first. Thread-safe.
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

    /** The keys that an alert names; it counts the others. */
    private static final int MAX_NAMED = 2;

    private record Job(SlotId slot, ObjectHandle key) {}

    private record Failure(String reason, long nanos) {}

    private final Supplier<Optional<RotationService>> service;
    private final OperatorTrail trail;
    private final boolean auditsLabels;
    private final Executor executor;
    private final AtomicBoolean isRunning = new AtomicBoolean();

    /** A token whose leader is unreachable keeps its entry. */
    private final Map<SlotId, TokenReply.DueRotations> tokens = new ConcurrentHashMap<>();

    private final Map<Job, Failure> failures = new ConcurrentHashMap<>();

    /** Whether every token responded to the last query. */
    private volatile boolean isComplete;

    /** Guarded by {@link #isRunning}, like the following fields. */
    private long readNanos;

    private long readAtChange;
    private boolean acted;
    private OptionalLong waitNanos = OptionalLong.empty();

    /** @param executor runs the queries and rotations, which block */
    public RotationScheduler(
            Supplier<Optional<RotationService>> service,
            OperatorTrail trail,
            boolean auditsLabels,
            Executor executor,
            long nanos) {
        this.service = service;
        this.trail = trail;
        this.auditsLabels = auditsLabels;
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
        Optional<RotationService> present = service.get();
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

    private void round(RotationService rotations, boolean acts, long nanos) {
        TokenSlots slots = rotations.tokenSlots(System.nanoTime() + READ_TIMEOUT.toNanos());
        tokens.keySet().retainAll(slots.all());
        List<SlotId> answered = slots.found().stream()
                .gather(Gatherers.mapConcurrent(
                        rotations.slots(), slot -> Optional.of(slot).filter(_ -> read(rotations, slot))))
                .flatMap(Optional::stream)
                .toList();
        isComplete = answered.size() == slots.all().size();
        Set<Job> due = new HashSet<>();
        for (SlotId slot : answered) {
            TokenReply.DueRotations token = Objects.requireNonNull(tokens.get(slot));
            token.due().forEach(it -> due.add(new Job(slot, it.version().key())));
            List<DueRotation> possible = token.due().stream()
                    .filter(it -> acts && it.obstacle().isEmpty())
                    .toList();
            possible.forEach(it -> attempt(rotations, slot, token.token(), it, nanos));
            if (!possible.isEmpty()) {
                var _ = read(rotations, slot);
            }
        }
        failures.keySet().retainAll(due);
        // Dates change the state of a key without changing its token.
        waitNanos = tokens.values().stream()
                .flatMap(it -> it.due().isEmpty()
                        ? it.nextInMillis().stream()
                        : Stream.concat(it.nextInMillis().stream(), Stream.of(RETRY.toMillis())))
                .mapToLong(millis -> TimeUnit.MILLISECONDS.toNanos(Math.min(millis, MAX_WAIT.toMillis())))
                .min();
    }

    private boolean read(RotationService rotations, SlotId slot) {
        if (rotations.due(slot, System.nanoTime() + READ_TIMEOUT.toNanos())
                instanceof Reply.Done<TokenReply.DueRotations>(TokenReply.DueRotations token)) {
            tokens.put(slot, token);
            return true;
        }
        return false;
    }

    private void attempt(RotationService rotations, SlotId slot, String token, DueRotation due, long nanos) {
        Job job = new Job(slot, due.version().key());
        Failure last = failures.get(job);
        if (last != null && nanos - last.nanos() < RETRY.toNanos() || !trail.isWritable()) {
            return;
        }

        long deadline = System.nanoTime() + ROTATION_TIMEOUT.toNanos();
        Act act = Act.of(
                        "RotateKey",
                        Act.detail("slot", slot.value()),
                        Act.detail("token", token),
                        Act.detail("key", job.key()))
                .with(
                        auditsLabels && !due.label().isEmpty()
                                ? List.of(Act.detail("key_label", due.label()))
                                : List.of());
        switch (rotations.rotateIfDue(slot, job.key(), deadline)) {
            case Reply.Done<TokenReply.Versions>(TokenReply.Versions after) -> {
                failures.remove(job);
                audit(act.with(successor(after.versions().getLast())), AuditEntry.SUCCESS);
            }
            case Reply.Refused<TokenReply.Versions>(RotationRefusal reason) -> {
                // The next login may be short, so it is not missed for a delay.
                if (reason != RotationRefusal.NO_LOGIN) {
                    failures.put(job, new Failure(reason.text(), nanos));
                }
            }
            case Reply.Failed<TokenReply.Versions>(Fault fault) -> {
                failures.put(job, new Failure("The last attempt failed. " + FaultText.of(fault), nanos));
                // The change may have been made.
                audit(act, fault.name());
            }
        }
    }

    private static List<Act.Detail> successor(KeySummary newest) {
        return List.of(
                Act.detail("object", newest.key()),
                Act.detail("version", newest.number()),
                Act.detail("staged", newest.stage() == KeyVersion.Stage.STAGED));
    }

    private void audit(Act act, String result) {
        if (!trail.writeAsNode(act, result)) {
            LOG.error("cannot write the audit record of {}", act.name());
        }
    }

    /** Whether the findings cover all tokens. */
    public boolean isComplete() {
        return isComplete;
    }

    /** One finding for each token. */
    public List<Finding> findings() {
        return new TreeMap<>(tokens)
                .entrySet().stream()
                        .filter(token -> !token.getValue().due().isEmpty())
                        .map(token -> finding(token.getKey(), token.getValue()))
                        .toList();
    }

    private Finding finding(SlotId slot, TokenReply.DueRotations token) {
        int others = token.due().size() - MAX_NAMED;
        String named = token.due().stream()
                .limit(MAX_NAMED)
                .map(due -> describe(slot, due))
                .collect(Collectors.joining(" "));
        return Finding.shared(
                AlertKind.ROTATION_OVERDUE,
                token.token().isBlank() ? "slot " + slot.value() : token.token().strip(),
                named + (others > 0 ? " Further overdue keys: " + others + "." : ""));
    }

    /** Alerts go to monitoring systems, so they name handles and not labels. */
    private String describe(SlotId slot, DueRotation due) {
        String reason = due.obstacle()
                .map(RotationRefusal::text)
                .or(() -> Optional.ofNullable(
                                failures.get(new Job(slot, due.version().key())))
                        .map(Failure::reason))
                .orElse("It is being attempted.");
        return "Key " + Long.toUnsignedString(due.version().key().value()) + " in slot " + slot.value() + ": " + reason;
    }
}
