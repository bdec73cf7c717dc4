package io.craton.hsm.ops.approvals;

import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.auth.CommandResult;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.approval.ApprovalCommand;
import io.craton.hsm.auth.approval.ApprovalCommand.Fault;
import io.craton.hsm.auth.approval.ApprovalEvent;
import io.craton.hsm.auth.approval.ApprovalState;
import io.craton.hsm.auth.approval.ChangeRequest;
import io.craton.hsm.auth.approval.ChangeRequest.Progress;
import io.craton.hsm.auth.approval.ChangeRequests;
import io.craton.hsm.auth.approval.ChangeText;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.access.AccessRequest;
import io.craton.hsm.core.access.AccessTerms;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.secret.PasswordVerifier;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.ops.api.PeriodText;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores changes until other operators have approved them. Methods that read or change requests block, and throw {@link
 * OperatorStateUnavailableException} if there is no quorum. Thread-safe.
 */
public final class ApprovalService implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ApprovalService.class);
    private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(1);
    private static final int ID_BYTES = 6;

    /** For this long after an execution, the same request counts as a retry and does not ask for a new approval. */
    public static final Duration RETRY_WINDOW = Duration.ofMinutes(5);

    /**
     * A change that an operator requests.
     *
     * @param needed the number of approvals required
     * @param text a {@link ChangeText}
     */
    public record ProposedChange(OperatorId requester, AdminOperation operation, int needed, String text) {
        private boolean isCoveredBy(ChangeRequest request, char[] whole, long nowMillis) {
            return isFor(request)
                    && request.isOpen(nowMillis)
                    && request.text().equals(text)
                    && request.needed() >= needed
                    && request.subject() instanceof ChangeRequest.Change it
                    && it.whole().matches(whole);
        }

        private boolean isFor(ChangeRequest request) {
            return request.requester().equals(requester)
                    && request.operation().equals(operation.id())
                    && ChangeText.parse(request.text())
                            .request()
                            .equals(ChangeText.parse(text).request());
        }
    }

    /** A request and its ID. */
    public record StoredRequest(String id, ChangeRequest request) {
        /** What is to be approved: an imperative sentence without a full stop, and without the requester's own words. */
        public String description() {
            return request.access()
                    .map(it -> describe(it.request()))
                    .orElseGet(() -> ChangeText.parse(request.text()).description());
        }

        private static String describe(AccessRequest access) {
            AccessTerms terms = access.terms();
            return "Let application " + Wording.quote(access.application()) + " "
                    + terms.rights().stream().map(Right::text).collect(Collectors.joining(" and "))
                    + (terms.digests().isEmpty()
                            ? " any data"
                            : " " + Wording.count(terms.digests().size(), "given digest"))
                    + " with " + access.keyName()
                    + terms.unauthenticatedMode()
                            .map(it -> " in the unauthenticated mode " + it.name())
                            .orElse("") + ", "
                    + (terms.uses() == 1 ? "once" : "at most " + terms.uses() + " times")
                    + " within " + PeriodText.of(terms.periodMillis());
        }
    }

    /** The result of {@link #ask}. */
    public sealed interface ApprovalStatus {
        /** @param before if the request is new, the most recent identical request that is outdated or has ended */
        record Pending(StoredRequest stored, Optional<StoredRequest> before) implements ApprovalStatus {}

        /** The caller has claimed the request, must execute it now, and then calls {@link #finish}. */
        record Started(StoredRequest stored) implements ApprovalStatus {}

        /** The same request was executed, or started, within the last {@link #RETRY_WINDOW}. */
        record AlreadyExecuted(StoredRequest stored) implements ApprovalStatus {}

        record Refused(Fault fault) implements ApprovalStatus {}
    }

    /** The runs of the nodes. A run ends when its node stops. */
    public interface Runs {
        /** Those of a cluster that is this one object. */
        Runs ALONE = () -> List.of(0L);

        /**
         * The runs of a majority of the nodes, this node's first. Blocks.
         *
         * @throws OperatorStateUnavailableException if fewer answer
         */
        List<Long> running();
    }

    private final ApprovalState state;
    private final Runs runs;
    private final Function<char[], PasswordVerifier> verifiers;
    private final Consumer<StoredRequest> onRequested;
    private final OperatorTrail trail;
    private final Clock clock;
    private final ApprovalExecutor executor;
    private final AtomicBoolean pollIsDue = new AtomicBoolean();
    private final SecureRandom random = ModuleRandom.secure();
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-approvals").factory());

    public ApprovalService(ApprovalState state, OperatorTrail trail, Clock clock) {
        this(state, trail, clock, Runs.ALONE, ApprovalService::verifierOf, _ -> {});
    }

    /**
     * @param verifiers {@link #verifierOf}, or a test's cache of it
     * @param onRequested is called on the node that has stored a new request; must not block
     */
    public ApprovalService(
            ApprovalState state,
            OperatorTrail trail,
            Clock clock,
            Runs runs,
            Function<char[], PasswordVerifier> verifiers,
            Consumer<StoredRequest> onRequested) {
        this.state = state;
        this.runs = runs;
        this.verifiers = verifiers;
        this.onRequested = onRequested;
        this.trail = trail;
        this.clock = clock;
        this.executor = new ApprovalExecutor(state, clock, this::pollSoon);
        long every = SWEEP_INTERVAL.toMillis();
        var _ = scheduler.scheduleWithFixedDelay(this::trySweep, every, every, TimeUnit.MILLISECONDS);
    }

    /** A request can contain a PIN, so it is hashed like a password, which takes about half a second. */
    public static PasswordVerifier verifierOf(char[] whole) {
        return PasswordVerifier.of(whole, ModuleRandom.secure());
    }

    public ApprovalExecutor executor() {
        return executor;
    }

    /** The audit log for changes that {@link #executor} runs. */
    public OperatorTrail trail() {
        return trail;
    }

    /**
     * Stores a new request, or finds the open request for the same change and claims it if it is approved.
     *
     * @param whole the request including its secrets; the caller wipes it
     * @param run a unique hexadecimal ID for this attempt
     */
    public ApprovalStatus ask(ProposedChange change, char[] whole, String run) {
        long now = clock.millis();
        List<StoredRequest> similar =
                list().stream().filter(stored -> change.isFor(stored.request())).toList();
        Optional<StoredRequest> same = similar.stream()
                .filter(stored -> change.isCoveredBy(stored.request(), whole, now))
                .max(Comparator.comparingInt(
                        stored -> stored.request().approvals().size()));
        if (same.isEmpty()) {
            Optional<StoredRequest> previous = latest(similar, now);
            return change.operation().executesOnApproval()
                            && previous.filter(it -> wasJustExecuted(it.request(), now))
                                    .isPresent()
                    ? new ApprovalStatus.AlreadyExecuted(previous.orElseThrow())
                    : store(change, whole, outdated(change, similar, now).or(() -> previous));
        }
        return claim(same.get(), run);
    }

    /** Like {@link #ask}, but only for the request {@code id}. Stores nothing, and is empty if the change differs from it. */
    public Optional<ApprovalStatus> repeat(String id, ProposedChange change, char[] whole, String run) {
        return find(id).filter(stored -> change.isCoveredBy(stored.request(), whole, clock.millis()))
                .map(stored -> claim(stored, run));
    }

    private ApprovalStatus claim(StoredRequest stored, String run) {
        if (!stored.request().isApproved()) {
            return new ApprovalStatus.Pending(stored, Optional.empty());
        }
        return begin(stored, run) instanceof CommandResult.Refused(Fault fault)
                ? new ApprovalStatus.Refused(fault)
                : new ApprovalStatus.Started(stored);
    }

    /**
     * Claims an approved request for execution. The cluster accepts one claim; if the caller crashes before
     * {@link #finish}, the request can never be claimed again.
     */
    public CommandResult<ApprovalEvent, Fault> begin(StoredRequest stored, String run) {
        return state.submit(new ApprovalCommand.Begin(clock.millis(), stored.id(), run));
    }

    private static boolean wasJustExecuted(ChangeRequest request, long nowMillis) {
        return switch (request.progress()) {
            case Progress.Begun(String _, long atMillis) -> nowMillis - atMillis < RETRY_WINDOW.toMillis();
            case Progress.CarriedOut(String _, long atMillis) -> nowMillis - atMillis < RETRY_WINDOW.toMillis();
            case Progress.Open _, Progress.Denied _, Progress.Expired _ -> false;
        };
    }

    private static Optional<StoredRequest> latest(List<StoredRequest> similar, long nowMillis) {
        return similar.stream()
                .filter(stored -> !stored.request().isOpen(nowMillis))
                .max(Comparator.comparingLong(stored -> stored.request().askedMillis()));
    }

    /** An open request for the same change that was described differently, because its subject has changed since. */
    private static Optional<StoredRequest> outdated(
            ProposedChange change, List<StoredRequest> similar, long nowMillis) {
        return similar.stream()
                .filter(stored -> stored.request().isOpen(nowMillis)
                        && !stored.request().text().equals(change.text()))
                .max(Comparator.comparingLong(stored -> stored.request().askedMillis()));
    }

    private ApprovalStatus store(ProposedChange change, char[] whole, Optional<StoredRequest> before) {
        return store(
                ChangeRequest.asked(
                        change.requester(),
                        change.operation().id(),
                        change.text(),
                        verifiers.apply(whole),
                        change.needed(),
                        clock.millis()),
                before);
    }

    /** Stores a request under a new ID. The status is pending or refused. */
    ApprovalStatus store(ChangeRequest request, Optional<StoredRequest> before) {
        byte[] id = new byte[ID_BYTES];
        random.nextBytes(id);
        StoredRequest stored = new StoredRequest(HexFormat.of().formatHex(id), request);
        if (state.submit(new ApprovalCommand.Ask(stored.id(), request)) instanceof CommandResult.Refused(Fault fault)) {
            return new ApprovalStatus.Refused(fault);
        }
        onRequested.accept(stored);
        return new ApprovalStatus.Pending(stored, before);
    }

    ApprovalState state() {
        return state;
    }

    /** Records the running nodes as witnesses, which ends the rights that have lost theirs. Returns this node's run. */
    long witness() {
        List<Long> running = runs.running();
        expire(new ApprovalCommand.Witness(running));
        return running.getFirst();
    }

    /**
     * Records the result of a claimed request. If that fails, the request stays claimed and cannot run again.
     *
     * @param done false if the change was refused and had no effect; its approvals then stay valid
     */
    public void finish(StoredRequest stored, String run, boolean done) {
        try {
            var _ = state.submit(new ApprovalCommand.Finish(clock.millis(), stored.id(), run, done));
        } catch (OperatorStateUnavailableException e) {
            LOG.warn(
                    "cannot store the result of approved request {}; see the audit log: {}",
                    stored.id(),
                    e.getMessage());
        }
    }

    public CommandResult<ApprovalEvent, Fault> approve(String id, OperatorId by) {
        if (state.current().find(id).flatMap(ChangeRequest::access).isPresent()) {
            // The witnesses of a new right must be running now.
            var _ = witness();
        }
        return state.submit(new ApprovalCommand.Approve(clock.millis(), id, by));
    }

    public CommandResult<ApprovalEvent, Fault> deny(String id, OperatorId by) {
        return state.submit(new ApprovalCommand.Deny(clock.millis(), id, by));
    }

    /** Denies the open requests that match, each with an audit record. This also ends rights. Returns their IDs. */
    public List<String> denyAll(Predicate<ChangeRequest> matches, OperatorId by) {
        List<String> open = list().stream()
                .filter(it -> it.request().isOpen(clock.millis()) && matches.test(it.request()))
                .map(StoredRequest::id)
                .toList();
        open.forEach(id -> expire(new ApprovalCommand.Deny(clock.millis(), id, by)));
        return open;
    }

    /** Call this before a token is deleted; see {@link ApprovalCommand.Disown}. */
    public CommandResult<ApprovalEvent, Fault> disown(SlotId token) {
        return state.submit(new ApprovalCommand.Disown(token));
    }

    /** All open and recently ended requests. */
    public List<StoredRequest> list() {
        return state.current().all().entrySet().stream()
                .map(entry -> new StoredRequest(entry.getKey(), entry.getValue()))
                .toList();
    }

    public Optional<StoredRequest> find(String id) {
        return state.current().find(id).map(request -> new StoredRequest(id, request));
    }

    private void pollSoon() {
        try {
            if (pollIsDue.compareAndSet(false, true)) {
                var _ = scheduler.schedule(
                        this::tryPoll, ApprovalExecutor.POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (RejectedExecutionException e) {
            LOG.debug("stopped checking for approved requests: the node is shutting down");
        }
    }

    /** Repeats itself while a registered request waits for approvals. */
    private void tryPoll() {
        pollIsDue.set(false);
        try {
            executor.poll();
        } catch (OperatorStateUnavailableException e) {
            LOG.debug("cannot check for approved requests, will retry: {}", e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("failed to check for approved requests", e);
        }
        if (executor.hasWaitingRequests()) {
            pollSoon();
        }
    }

    private void trySweep() {
        try {
            sweep();
        } catch (OperatorStateUnavailableException e) {
            LOG.info("cannot check for expired requests, will retry: {}", e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("failed to close expired requests", e);
        }
    }

    /**
     * Closes expired requests, and renews the witnesses of rights. This happens every minute. A node that has just
     * started must also call it, so that rights outlast a rolling restart.
     */
    public void sweep() {
        expire(new ApprovalCommand.Sweep(clock.millis()));
        if (state.recent().all().values().stream().anyMatch(it -> it.isRight(clock.millis()))) {
            var _ = witness();
        }
    }

    /** The node that closes a request writes the audit record. */
    private void expire(ApprovalCommand command) {
        ChangeRequests before = state.current();
        if (state.submit(command) instanceof CommandResult.Accepted(List<ApprovalEvent> events)) {
            for (ApprovalEvent event : events) {
                if (event instanceof ApprovalEvent.Progressed(String id, Progress _)) {
                    before.find(id).ifPresent(request -> trail.byItself(expiry(id, request)));
                }
            }
        }
    }

    private static AuditAction expiry(String id, ChangeRequest request) {
        return AuditAction.of(
                "ExpireApproval",
                AuditAction.detail("approval", id),
                AuditAction.detail("operation", request.operation()),
                AuditAction.detail("operator", request.requester()));
    }

    @Override
    public void close() {
        scheduler.shutdownNow();
    }
}
