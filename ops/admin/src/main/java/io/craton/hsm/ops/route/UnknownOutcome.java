package io.craton.hsm.ops.route;

import io.craton.hsm.actors.agreed.OutcomeCheck;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Permission;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.Problem;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What one call knows about a change that the cluster did not answer. The caller and the audit log are told that its
 * outcome is unknown, and {@link LateOutcomes} finds it out if there is a check. Used by the thread of the call only.
 */
public final class UnknownOutcome {
    /** The changes that matter although no approval rule applies to them. */
    private static final Set<AdminOperation> WITHOUT_EFFECT = Set.of(
            AdminOperation.MIGRATION_BATCH, AdminOperation.BACKUP_CREATE, AdminOperation.OPERATOR_CERTIFICATE_RENEW);

    private static final ScopedValue<UnknownOutcome> OF_CALL = ScopedValue.newInstance();
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(3);

    private @Nullable OutcomeCheck check;

    /** Runs the handler of a call, which can then use {@link #checkBy}. */
    <T> T during(Supplier<T> handler) {
        return ScopedValue.where(OF_CALL, this).call(handler::get);
    }

    Optional<OutcomeCheck> check() {
        return Optional.ofNullable(check);
    }

    /**
     * Says how to tell afterwards whether the call's change was made. Call this just before the change is sent.
     *
     * @param isMade reads the state; it gets the call with a new deadline and with wiped secrets, and throws a
     *     {@link Refusal} if it cannot tell yet
     */
    public static <Q> void checkBy(ApiCall<Q> call, Predicate<ApiCall<Q>> isMade) {
        expect(() -> {
            try {
                return Optional.of(isMade.test(call.withDeadline(System.nanoTime() + CHECK_TIMEOUT.toNanos())));
            } catch (Refusal e) {
                return Optional.empty();
            }
        });
    }

    private static void expect(OutcomeCheck check) {
        if (OF_CALL.isBound()) {
            OF_CALL.get().check = check;
        }
    }

    /** Returns the route with a handler that reports a missing answer to its change as an unknown outcome. */
    public static <Q extends Record, R> Route<Q, R> reportedBy(Route<Q, R> route) {
        if (!route.operation().supportsApproval() && !WITHOUT_EFFECT.contains(route.operation())) {
            return route;
        }
        return route.handledBy(call -> reported(
                isOneAgreedChange(route.operation())
                        ? OutcomeCheck.collect(UnknownOutcome::expect, () -> route.handle(call))
                        : route.handle(call),
                call));
    }

    /** Whether the operation has succeeded as soon as one change of an agreed state is committed. */
    private static boolean isOneAgreedChange(AdminOperation operation) {
        Permission permission = operation.permission().orElseThrow();
        return permission == Permission.MANAGE_OPERATORS
                || permission == Permission.MANAGE_APPLICATIONS
                || operation == AdminOperation.CLUSTER_KEY_PROTECT;
    }

    private static <R> RouteResult<R> reported(RouteResult<R> result, ApiCall<?> call) {
        if (!(result instanceof RouteResult.Refused<R>(Problem problem))
                || !problem.kind().equals(ProblemKind.UNAVAILABLE.name())
                || problem.is(Problem.Cause.NODE_STARTING)) {
            return result;
        }
        boolean isFollowed = OF_CALL.isBound() && OF_CALL.get().check != null;
        return new RouteResult.Refused<>(problem.as(
                ProblemKind.OUTCOME_UNKNOWN,
                problem.detail()
                        + " The outcome is unknown: the change may have been made, so check before you repeat it."
                        + (isFollowed
                                ? " This node will add the outcome to its audit log, for request " + call.requestId()
                                        + "."
                                : "")));
    }
}
