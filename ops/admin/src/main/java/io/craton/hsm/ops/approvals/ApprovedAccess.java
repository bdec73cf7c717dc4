package io.craton.hsm.ops.approvals;

import io.craton.hsm.auth.CommandResult;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.approval.ApprovalCommand;
import io.craton.hsm.auth.approval.ApprovalEvent;
import io.craton.hsm.auth.approval.ApprovalLimits;
import io.craton.hsm.auth.approval.ApprovalState;
import io.craton.hsm.auth.approval.ChangeRequest;
import io.craton.hsm.auth.approval.ChangeRequest.Progress;
import io.craton.hsm.auth.approval.ChangeRequests;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.core.access.AccessRequest;
import io.craton.hsm.core.access.AccessStatus;
import io.craton.hsm.core.access.Approval;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.MissingApproval;
import io.craton.hsm.core.access.TemporaryRights;
import io.craton.hsm.core.access.UseId;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.ops.approvals.ApprovalService.ApprovalStatus;
import io.craton.hsm.ops.approvals.ApprovalService.StoredRequest;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The temporary rights of applications, which are approved requests in the state of the {@link ApprovalService}. */
public final class ApprovedAccess implements TemporaryRights {
    private static final Logger LOG = LoggerFactory.getLogger(ApprovedAccess.class);

    /** An attempt fails only if another call has just changed the application's requests, of which it has few. */
    private static final int MAX_ATTEMPTS = 2 * ApprovalLimits.MAX_OPEN_PER_APPLICATION;

    private final ApprovalService approvals;
    private final ApprovalState state;
    private final Supplier<ApprovalRules> rules;
    private final ClusterTime time;

    /** Null until this node has been a witness. */
    private volatile @Nullable Long run;

    /** @param rules the latest ones; throws {@link OperatorStateUnavailableException} if it cannot know them */
    public ApprovedAccess(ApprovalService approvals, Supplier<ApprovalRules> rules, ClusterTime time) {
        this.approvals = approvals;
        this.state = approvals.state();
        this.rules = rules;
        this.time = time;
    }

    @Override
    public Outcome<Outcome.Unit> check(AccessRequest call, Optional<UseId> use) {
        return withRight(call, use, (_, _) -> Optional.of(Outcome.Unit.UNIT));
    }

    @Override
    public Outcome<Approval> use(AccessRequest call, Optional<UseId> use) {
        return withRight(call, use, (id, right) -> {
            if (!right.access().orElseThrow().request().terms().cover(call.terms())) {
                throw new IllegalArgumentException("the use of a signature needs its digest");
            }
            CommandResult<ApprovalEvent, ApprovalCommand.Fault> result =
                    state.submit(new ApprovalCommand.Use(time.millis(), id, Objects.requireNonNull(run), use));
            return result instanceof CommandResult.Refused<?, ?>
                    ? Optional.empty()
                    : Optional.of(new Approval(
                            id,
                            right.approvals().keySet().stream()
                                    .map(OperatorId::toString)
                                    .toList(),
                            result.events().stream().noneMatch(ApprovalEvent.Used.class::isInstance)));
        });
    }

    /** @param action with a right and its ID; returns empty if the right has changed meanwhile */
    private <T> Outcome<T> withRight(
            AccessRequest call, Optional<UseId> use, BiFunction<String, ChangeRequest, Optional<T>> action) {
        return decided(call, (now, needed) -> {
            String id = use.flatMap(it -> now.repeatedBy(call, it, needed, time.millis()))
                    .or(() -> now.rightFor(call, needed, time.millis()))
                    .orElse(null);
            if (id != null) {
                return action.apply(id, now.find(id).orElseThrow()).map(Outcome::done);
            }
            return requested(now, call, needed)
                    .map(it ->
                            it.flatMap(found -> Outcome.refused(Fault.KEY_FUNCTION_NOT_PERMITTED, found.reason(call))));
        });
    }

    @Override
    public Outcome<AccessStatus> request(AccessRequest request) {
        return decided(
                request,
                (now, needed) -> requested(now, request, needed)
                        .map(it -> it.map(found -> statusOf(found.stored(), time.millis()))));
    }

    private record Requested(StoredRequest stored, boolean isNew) {
        MissingApproval reason(AccessRequest call) {
            ChangeRequest request = stored.request();
            boolean isForCall = request.access().orElseThrow().request().terms().mayCover(call.terms());
            Denial denial = request.progress() instanceof Progress.Denied
                    ? Denial.APPROVAL_DENIED
                    : isForCall ? Denial.APPROVAL_PENDING : Denial.APPROVAL_QUEUED;
            return new MissingApproval(denial, stored.id(), isNew);
        }
    }

    /** Empty if another call has just made a request that takes the place of this one. */
    private Optional<Outcome<Requested>> requested(ChangeRequests now, AccessRequest wanted, int needed) {
        String known = now.insteadOf(wanted, needed, time.millis()).orElse(null);
        if (known != null) {
            return Optional.of(Outcome.done(
                    new Requested(new StoredRequest(known, now.find(known).orElseThrow()), false)));
        }
        ApprovalStatus status = approvals.store(ChangeRequest.asked(wanted, needed, time.millis()), Optional.empty());
        if (status instanceof ApprovalStatus.Pending pending) {
            return Optional.of(Outcome.done(new Requested(pending.stored(), true)));
        }
        return status.equals(new ApprovalStatus.Refused(ApprovalCommand.Fault.FULL))
                ? Optional.of(Outcome.refused(Fault.KEY_FUNCTION_NOT_PERMITTED, Denial.APPROVAL_LIMIT_REACHED))
                : Optional.empty();
    }

    /** @param decide gets the latest state and the number of approvals for a use; returns empty to be called again */
    private <T> Outcome<T> decided(
            AccessRequest about, BiFunction<ChangeRequests, Integer, Optional<Outcome<T>>> decide) {
        return available(() -> {
            int needed = rules.get().forUse(SlotSet.of(about.slot()));
            return Stream.generate(() -> decide.apply(witnessed(), needed))
                    .limit(MAX_ATTEMPTS)
                    .flatMap(Optional::stream)
                    .findFirst()
                    .orElseGet(() -> Outcome.refused(Fault.DEVICE_ERROR));
        });
    }

    /** The latest state, without the rights that a restore may have brought back. */
    private ChangeRequests witnessed() {
        ChangeRequests now = state.current();
        Long own = run;
        if (own != null && now.witnesses().contains(own)) {
            return now;
        }
        run = approvals.witness();
        return state.current();
    }

    @Override
    public Outcome<Optional<AccessStatus>> status(String application, String id, Duration wait) {
        long endNanos = System.nanoTime() + wait.toNanos();
        Function<ChangeRequests, Optional<AccessStatus>> read = now -> now.find(id)
                .filter(it -> it.subject() instanceof ChangeRequest.Access access
                        && access.request().application().equals(application))
                .map(it -> statusOf(new StoredRequest(id, it), time.millis()));
        return available(() -> {
            Optional<AccessStatus> status = read.apply(witnessed());
            while (status.filter(it -> it.state() == AccessStatus.State.PENDING).isPresent()
                    && endNanos - System.nanoTime() > 0
                    && !Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(ApprovalExecutor.POLL_INTERVAL.toNanos());
                status = read.apply(state.recent()).or(() -> read.apply(state.current()));
            }
            return Outcome.done(status);
        });
    }

    private <T> Outcome<T> available(Supplier<Outcome<T>> work) {
        try {
            return time.isAgreed() ? work.get() : Outcome.refused(Fault.NO_MAJORITY);
        } catch (OperatorStateUnavailableException e) {
            LOG.debug("cannot decide about a use on approval: {}", e.getMessage());
            return Outcome.refused(Fault.NO_MAJORITY);
        }
    }

    /** @param stored a request for access */
    private static AccessStatus statusOf(StoredRequest stored, long atMillis) {
        ChangeRequest request = stored.request();
        return new AccessStatus(
                stored.id(),
                request.accessState(atMillis),
                request.needed(),
                request.approvals().size(),
                request.isOpen(atMillis) ? request.access().orElseThrow().usesLeft() : 0,
                request.untilMillis());
    }
}
