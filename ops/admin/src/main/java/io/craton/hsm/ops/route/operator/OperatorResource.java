package io.craton.hsm.ops.route.operator;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.signin.OperatorAdministration;
import io.craton.hsm.auth.signin.OperatorAdministration.Entry;
import io.craton.hsm.auth.signin.OperatorAdministration.SignedIn;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.auth.state.SessionTimeouts;
import io.craton.hsm.auth.state.SignInSession;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.PageRequest;
import io.craton.hsm.ops.api.operator.ActionResult;
import io.craton.hsm.ops.api.operator.OperatorApi;
import io.craton.hsm.ops.api.operator.OperatorApi.OperatorName;
import io.craton.hsm.ops.api.operator.OperatorApi.Operators;
import io.craton.hsm.ops.api.operator.OperatorEntry;
import io.craton.hsm.ops.api.operator.SecondFactor;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.Cursor;
import io.craton.hsm.ops.route.Impact;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Periods;
import io.craton.hsm.ops.route.Refusals;
import io.craton.hsm.ops.route.Route;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets security officers list operators and manage their sign-ins. Each action is logged with the officer and the
 * affected operator.
 */
public final class OperatorResource {
    private static final Logger LOG = LoggerFactory.getLogger(OperatorResource.class);

    private final NodeAccess node;

    public OperatorResource(NodeAccess node) {
        this.node = node;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(OperatorApi.LIST, this::list),
                act(
                                OperatorApi.UNLOCK,
                                (register, subject) -> done(
                                        subject,
                                        register.unlock(subject),
                                        "Operator unlocked.",
                                        "The operator has no failed sign-in attempts."))
                        .describedAs(call -> "Unlock operator " + quoted(call.request()))
                        // The operator still has to sign in.
                        .assessedBy(
                                _ -> Impact.of(AdminOperation.OPERATOR_UNLOCK).onlyItsOwnAnd(Effect.NONE)),
                signOut(
                                OperatorApi.RESET_SECOND_FACTOR,
                                (register, subject) -> done(
                                        subject,
                                        register.resetSecondFactor(subject),
                                        "Second factor removed and all sessions ended. The operator enrols a new one"
                                                + " at the next sign-in.",
                                        "The operator has no second factor and no sessions."))
                        .describedAs(call -> "Remove the second factor of operator "
                                + quoted(call.request())
                                + " and end their sessions; their password or certificate then suffices to"
                                + " enrol a new one")
                        .assessedBy(call -> impact(AdminOperation.OPERATOR_RESET_SECOND_FACTOR, call, call.request())),
                signOut(
                                OperatorApi.END_SESSIONS,
                                (register, subject) -> done(
                                        subject,
                                        register.endSessions(subject),
                                        "All sessions ended.",
                                        "The operator has no sessions."))
                        .describedAs(call -> "End all sessions of operator " + quoted(call.request())));
    }

    /** A change of one's own second factor gives no second identity. */
    private static Impact impact(AdminOperation operation, ApiCall<?> call, OperatorName subject) {
        return OperatorId.of(subject.provider(), subject.name())
                        .equals(Optional.of(call.caller().id()))
                ? Impact.of(operation).onlyItsOwnAnd(Effect.NONE)
                : Impact.of(operation);
    }

    private Route<OperatorName, ActionResult> act(
            Endpoint<OperatorName, ActionResult> endpoint,
            BiFunction<OperatorAdministration, OperatorId, ActionResult> act) {
        return Route.of(
                endpoint,
                call -> forOperator(
                        call, call.request().provider(), call.request().name(), act));
    }

    /** The operator may have left, or an intruder may have voted in their name, so their votes end with their sessions. */
    private Route<OperatorName, ActionResult> signOut(
            Endpoint<OperatorName, ActionResult> endpoint,
            BiFunction<OperatorAdministration, OperatorId, ActionResult> act) {
        return Route.of(
                endpoint,
                call -> forOperator(
                        call, call.request().provider(), call.request().name(), (register, subject) -> {
                            ActionResult acted = act.apply(register, subject);
                            var _ = Refusals.ofApprovals(
                                    node,
                                    it -> it.denyAll(
                                            request -> request.isApprovedBy(subject),
                                            call.caller().id()));
                            return acted;
                        }));
    }

    private static ActionResult done(OperatorId subject, boolean hasChanged, String changed, String unchanged) {
        return new ActionResult(hasChanged, subject.toString(), hasChanged ? changed : unchanged);
    }

    private ActionResult forOperator(
            ApiCall<?> call,
            String provider,
            String name,
            BiFunction<OperatorAdministration, OperatorId, ActionResult> act) {
        OperatorId subject = requireValid(provider, name);
        ActionResult acted = withRegister(register -> act.apply(register, subject));
        LOG.info(
                "request {} of {} about {}: {}", call.requestId(), call.caller().id(), subject, acted.words());
        return acted;
    }

    private static OperatorId requireValid(String provider, String name) {
        return OperatorId.of(provider, name).orElseThrow(() -> Refusal.malformed("Invalid provider or operator name."));
    }

    /** For approvers, who must not be asked about a name that no operator can have. */
    private static String quoted(OperatorName operator) {
        requireValid(operator.provider(), operator.name());
        return operator.quoted();
    }

    private Operators list(ApiCall<PageRequest> call) {
        Optional<OperatorId> after = Cursor.<Optional<OperatorId>>position(
                        call.request().cursor(), Optional.empty(), OperatorResource::position)
                .orElseThrow(Cursor::invalid);
        int limit = Cursor.limit(call.request().limit()).orElseThrow(Cursor::invalid);
        return withRegister(register -> {
            KnownOperators known = KnownOperators.of(node);
            List<Entry> found = register.list(after, limit + 1, known.roles().keySet());
            List<Entry> page = found.subList(0, Math.min(limit, found.size()));
            return new Operators(
                    page.stream().map(it -> entry(it, known.rolesOf(it.id()))).toList(),
                    page.size() == found.size()
                            ? null
                            : Cursor.of(page.getLast().id().toString()));
        });
    }

    /** Provider names contain no colon. */
    private static Optional<OperatorId> position(String text) {
        String[] part = text.split(":", 2);
        if (part.length != 2) {
            throw new IllegalArgumentException("no operator");
        }
        return Optional.of(new OperatorId(part[0], part[1]));
    }

    private <R> R withRegister(Function<OperatorAdministration, R> next) {
        try {
            return next.apply(node.serving().signIn().register());
        } catch (OperatorStateUnavailableException e) {
            throw Refusals.failed(e);
        }
    }

    private static OperatorEntry entry(Entry entry, Set<Role> known) {
        Stream<Role> signedIn = entry.sessions().stream().flatMap(it -> it.session().operator().roles().stream());
        return new OperatorEntry(
                entry.id().provider(),
                entry.id().name(),
                Stream.concat(known.stream(), signedIn)
                        .distinct()
                        .sorted()
                        .map(Role::label)
                        .toList(),
                entry.sessions().stream().map(OperatorResource::session).toList(),
                entry.failures(),
                entry.lockedUntilMillis().isPresent()
                        ? Periods.instant(entry.lockedUntilMillis().getAsLong())
                        : null,
                entry.secondFactor());
    }

    private static OperatorEntry.Session session(SignedIn signedIn) {
        SignInSession session = signedIn.session();
        SessionTimeouts terms = session.timeouts();
        return new OperatorEntry.Session(
                signedIn.id(),
                session.operator().roles().stream().sorted().map(Role::label).toList(),
                SecondFactor.valueOf(session.operator().secondFactor().name()),
                session.source(),
                Periods.instant(session.openedMillis()),
                Periods.instant(session.seenMillis()),
                Periods.instant(session.openedMillis() + terms.absoluteMillis()));
    }
}
