package io.craton.hsm.ops.route.operator;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.signin.OperatorRegister;
import io.craton.hsm.auth.signin.OperatorRegister.Act;
import io.craton.hsm.auth.signin.OperatorRegister.Entry;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.OnRecord;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.Cursor;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorEntry;
import io.craton.hsm.ops.route.OptionalServices;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.ServingNode;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets security officers list operators and manage their sign-ins. Each action is logged with the officer and the
 * affected operator.
 */
public final class OperatorResource {
    private static final Logger LOG = LoggerFactory.getLogger(OperatorResource.class);
    private static final int DEFAULT_HOURS = 24;
    private static final int MAX_HOURS = 168;

    record PageRequest(@Nullable String cursor, @Nullable Integer limit) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Operators(
            List<OperatorEntry> operators, @Nullable String next) {}

    /** The affected operator, with provider and name as listed. */
    record Subject(String provider, String name) implements OnRecord {
        String quoted() {
            return Wording.quote(name) + " of provider " + Wording.quote(provider);
        }
    }

    /** @param hours how long enrolment is allowed; default 24, at most 168 */
    record Allowance(String provider, String name, @Nullable Integer hours) implements OnRecord {}

    /**
     * @param changed false if there was nothing to change
     * @param words the result, for people
     */
    record ActionResult(boolean changed, String words) {}

    private final NodeAccess node;

    public OperatorResource(NodeAccess node) {
        this.node = node;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(AdminOperation.OPERATOR_LIST, PageRequest.class, Operators.class, this::list),
                act(
                                AdminOperation.OPERATOR_UNLOCK,
                                (register, subject) -> done(
                                        register.unlock(subject),
                                        "Operator unlocked.",
                                        "The operator has no failed sign-in attempts."))
                        .describedAs(call -> "Unlock operator " + call.request().quoted()),
                new Route<>(AdminOperation.OPERATOR_ALLOW_ENROLMENT, Allowance.class, ActionResult.class, this::allow)
                        .describedAs(call -> "Allow operator "
                                + new Subject(
                                                call.request().provider(),
                                                call.request().name())
                                        .quoted() + " to enrol a second factor within "
                                + Wording.count(
                                        Objects.requireNonNullElse(
                                                call.request().hours(), DEFAULT_HOURS),
                                        "hour")),
                act(
                                AdminOperation.OPERATOR_RESET_SECOND_FACTOR,
                                (register, subject) -> done(
                                        register.resetSecondFactor(subject),
                                        "Second factor removed and all sessions ended.",
                                        "The operator has no second factor and no sessions."))
                        .describedAs(call -> "Remove the second factor of operator "
                                + call.request().quoted() + " and end their sessions"),
                act(
                                AdminOperation.OPERATOR_END_SESSIONS,
                                (register, subject) -> done(
                                        register.endSessions(subject),
                                        "All sessions ended.",
                                        "The operator has no sessions."))
                        .describedAs(call ->
                                "End all sessions of operator " + call.request().quoted()));
    }

    private Route<Subject, ActionResult> act(
            AdminOperation operation, BiFunction<OperatorRegister, OperatorId, ActionResult> act) {
        return new Route<>(
                operation,
                Subject.class,
                ActionResult.class,
                call -> forOperator(
                        call, call.request().provider(), call.request().name(), act));
    }

    private static ActionResult done(Act.Done done, String changed, String unchanged) {
        return new ActionResult(done.changed(), done.changed() ? changed : unchanged);
    }

    private ActionResult allow(ApiCall<Allowance> call) {
        Allowance request = call.request();
        int hours = request.hours() == null ? DEFAULT_HOURS : request.hours();
        if (hours < 1 || hours > MAX_HOURS) {
            throw Refusal.malformed("The number of hours must be between 1 and " + MAX_HOURS + ".");
        }
        return forOperator(
                call, request.provider(), request.name(), (register, subject) -> switch (register.allowEnrolment(
                        subject, Duration.ofHours(hours))) {
                    case Act.Allowed(long untilMillis) ->
                        new ActionResult(true, "The operator may enrol until " + OperatorEntry.time(untilMillis) + ".");
                    case Act.Done(boolean changed) ->
                        throw new IllegalStateException("unexpected result of allowing enrolment: " + changed);
                    case Act.Refused refused ->
                        throw switch (refused) {
                            case ENROLLED ->
                                Refusal.conflict("The operator already has a second factor. Reset it first.");
                            case FULL -> new Refusal(ProblemKind.FULL, "Too many enrolments are pending.");
                        };
                });
    }

    private ActionResult forOperator(
            ApiCall<?> call, String provider, String name, BiFunction<OperatorRegister, OperatorId, ActionResult> act) {
        OperatorId subject = OperatorId.of(provider, name)
                .orElseThrow(() -> Refusal.malformed("Invalid provider or operator name."));
        ActionResult acted = withRegister(register -> act.apply(register, subject));
        LOG.info(
                "request {} of {} about {}: {}", call.requestId(), call.caller().id(), subject, acted.words());
        return acted;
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
                    page.stream()
                            .map(it -> OperatorEntry.of(it, known.rolesOf(it.id())))
                            .toList(),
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

    private <R> R withRegister(Function<OperatorRegister, R> next) {
        try {
            return next.apply(ServingNode.signIn(node).register());
        } catch (OperatorStateUnavailableException e) {
            throw OptionalServices.failed(e);
        }
    }
}
