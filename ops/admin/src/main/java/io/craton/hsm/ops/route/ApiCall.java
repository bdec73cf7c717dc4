package io.craton.hsm.ops.route;

import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.core.access.Approval;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.Caller;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A request that has passed authentication and the permission check.
 *
 * @param source the caller's address
 * @param chain the client certificate chain; empty if there is none
 * @param operator the caller; empty only on open routes
 * @param parameters the path variables, by name, and the slot that {@link TokenResolver} has found
 * @param request the query of a GET or DELETE request, otherwise the body
 * @param deadlineNanos on the clock of {@link System#nanoTime}
 * @param clearance the approvals that the call has
 */
public record ApiCall<Q>(
        String requestId,
        String source,
        List<X509Certificate> chain,
        Optional<Operator> operator,
        Map<String, String> parameters,
        Q request,
        long deadlineNanos,
        GivenApprovals clearance,
        RequestLogin login) {
    /** A call without approvals, which cannot log in to a token. */
    public ApiCall(
            String requestId,
            String source,
            List<X509Certificate> chain,
            Optional<Operator> operator,
            Map<String, String> parameters,
            Q request,
            long deadlineNanos) {
        this(
                requestId,
                source,
                chain,
                operator,
                parameters,
                request,
                deadlineNanos,
                GivenApprovals.NONE,
                RequestLogin.ended());
    }

    /** The value of a path variable. */
    public String parameter(String name) {
        String value = parameters.get(name);
        if (value == null) {
            throw new IllegalArgumentException("the route has no parameter " + name);
        }
        return value;
    }

    public ApiCall<Q> withDeadline(long newDeadlineNanos) {
        return new ApiCall<>(
                requestId, source, chain, operator, parameters, request, newDeadlineNanos, clearance, login);
    }

    public ApiCall<Q> withParameters(Map<String, String> resolved) {
        return new ApiCall<>(requestId, source, chain, operator, resolved, request, deadlineNanos, clearance, login);
    }

    public ApiCall<Q> with(RequestLogin newLogin) {
        return new ApiCall<>(
                requestId, source, chain, operator, parameters, request, deadlineNanos, clearance, newLogin);
    }

    /** This call with the caller's roles as they are now. */
    public ApiCall<Q> by(Operator caller) {
        return new ApiCall<>(
                requestId, source, chain, Optional.of(caller), parameters, request, deadlineNanos, clearance, login);
    }

    public ApiCall<Q> approvedAs(ChangeSummary change, int approvals, Optional<Approval> keyUse) {
        return new ApiCall<>(
                requestId,
                source,
                chain,
                operator,
                parameters,
                request,
                deadlineNanos,
                new GivenApprovals(approvals, Optional.of(change), keyUse),
                login);
    }

    /** Whether the caller's roles and the approvals of this call are enough for an impact. */
    public boolean isClearedFor(Impact impact, ApprovalRules rules) {
        return caller().may(impact.operation(), impact.tokens())
                && impact.approvals(rules, caller()) <= clearance.approvals();
    }

    /** The authenticated caller. Not available on open routes. */
    public Operator caller() {
        return operator.orElseThrow();
    }

    /** The principal of the calls that this request makes to tokens. Not available on open routes. */
    public Principal.Operator principal() {
        OperatorId id = caller().id();
        return new Principal.Operator(
                Caller.operator(id.folded().toString()),
                new Actor.Person(id.toString(), source),
                requestId,
                clearance.keyUse());
    }
}
