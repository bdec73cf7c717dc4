package io.craton.hsm.ops.route.key;

import io.craton.hsm.actors.view.ObjectSummary;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyChanged;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.limit.Limit;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitLedger;
import io.craton.hsm.core.limit.LimitStatus;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.TokenSessions;
import io.craton.hsm.ops.route.token.TokenWords;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows, sets and removes the usage limits of keys. */
public final class KeyLimitResource {
    /**
     * Whatever is absent stays as it is.
     *
     * @param operation for example {@code sign} or {@code decrypt}
     * @param total the maximum for the life of the key, including the uses counted so far
     * @param perDay the maximum for each day in UTC
     * @param used raises the total count; required for a total limit after a restore
     * @param usedToday raises today's count; required for a daily limit after a restore
     */
    record LimitRequest(
            String operation,
            @Nullable Long total,
            @Nullable Long perDay,
            @Nullable Long used,
            @Nullable Long usedToday)
            implements Route.OnRecord {}

    /** @param period {@code total} or {@code day}; both if absent */
    record LimitRemoval(String operation, @Nullable String period) implements Route.OnRecord {}

    private record LimitedObject(TokenAccess access, ObjectSummary key, LimitStatus status) {}

    private final NodeAccess node;
    private final TokenSessions sessions;

    public KeyLimitResource(NodeAccess node, TokenSessions sessions) {
        this.node = node;
        this.sessions = sessions;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                        AdminOperation.KEY_LIMIT_SHOW,
                        Route.Nothing.class,
                        KeyLimitView.class,
                        call -> read(call).then(it -> RouteResult.of(KeyLimitView.of(it.key(), it.status())))),
                new Route<>(
                                AdminOperation.KEY_LIMIT_SET,
                                LimitRequest.class,
                                Route.Done.class,
                                call -> setting(call.request()).then(change -> apply(call, change)))
                        .describedBy(call -> setting(call.request()).then(change -> describe(call, change))),
                new Route<>(
                                AdminOperation.KEY_LIMIT_REMOVE,
                                LimitRemoval.class,
                                Route.Done.class,
                                call -> removal(call.request()).then(change -> apply(call, change)))
                        .describedBy(call -> removal(call.request()).then(change -> describe(call, change))));
    }

    private RouteResult<LimitedObject> read(ApiCall<?> call) {
        return TokenAccess.of(
                node,
                sessions,
                call,
                access -> access.object(call.parameter("key")).then(key -> {
                    if (key.attributes()
                                    .objectClass()
                                    .filter(ObjectClass::isKey)
                                    .isEmpty()
                            || key.object().isSessionObject()) {
                        return RouteResult.refused(
                                ProblemKind.REFUSED, "Only keys that are stored in a token can have usage limits.");
                    }
                    return access.askAboutKeys(scope -> new KeyRequest.ReadLimits(scope, key.object()))
                            .then(status -> RouteResult.of(new LimitedObject(access, key, status)));
                }));
    }

    private RouteResult<LimitedObject> checked(ApiCall<?> call, LimitChange change) {
        return read(call)
                .then(it -> problem(it, change)
                        .map(text -> RouteResult.<LimitedObject>refused(ProblemKind.REFUSED, text))
                        .orElseGet(() -> RouteResult.of(it)));
    }

    private static Optional<String> problem(LimitedObject it, LimitChange change) {
        LimitedOperation operation = change.operation();
        if (change instanceof LimitChange.RemoveLimits) {
            return change.applyTo(it.status().limits()).equals(it.status().limits())
                    ? Optional.of("The key has no such limit.")
                    : Optional.empty();
        }
        if (!KeyGroup.is(it.key(), ObjectClass.SECRET_KEY) && !KeyGroup.is(it.key(), operation.halfOfPair())) {
            return Optional.of(
                    "The other key of the pair is used to " + operation.label() + ". Select it by its handle.");
        }
        return change.problem(it.status());
    }

    private RouteResult<Route.Done> apply(ApiCall<?> call, LimitChange change) {
        return checked(call, change).then(it -> {
            TokenAccess access = it.access();
            Outcome<KeyChanged> changed = access.hsm()
                    .ask(
                            Call.withoutSession(access.principal(), access.deadlineNanos()),
                            new KeyRequest.Change(
                                    KeyScope.of(access.slot()), it.key().object(), new KeyChange.SetLimits(change)));
            if (changed.equals(Outcome.refused(Fault.ARGUMENTS_BAD))) {
                return RouteResult.refused(
                        ProblemKind.REFUSED,
                        "The key was used in the meantime, and counts never decrease. Give a higher count.");
            }
            if (changed.equals(Outcome.refused(Fault.DEVICE_MEMORY))) {
                return RouteResult.refused(
                        ProblemKind.REFUSED,
                        "At most " + LimitLedger.MAX_KEYS + " keys of a token can have usage limits.");
            }
            return RouteResult.of(changed, _ -> Route.Done.DONE);
        });
    }

    /** It has no counts, which change while the request waits. */
    private RouteResult<ChangeSummary> describe(ApiCall<?> call, LimitChange change) {
        return checked(call, change)
                .then(it -> TokenWords.describe(
                        node,
                        it.access().slot(),
                        call,
                        token -> "Change the usage limits of "
                                + ObjectView.of(it.key()).inWords() + " in " + token.name()
                                + " from " + words(it.status().limits()) + " to "
                                + words(change.applyTo(it.status().limits()))
                                + (change instanceof LimitChange.SetLimits set ? counts(set, it.status()) : "")));
    }

    private static String words(KeyLimits limits) {
        return limits.isEmpty() ? "none" : limits.text();
    }

    private static String counts(LimitChange.SetLimits change, LimitStatus status) {
        String operation = change.operation().label();
        return change.used()
                        .map(used -> "; set the total count of " + operation + " to " + used)
                        .orElse("")
                + change.usedToday()
                        .map(used -> "; set today's count of " + operation + " to " + used)
                        .orElse("")
                + (status.count(change.operation()).isBlocked() ? "; unblock it after a restore" : "");
    }

    private static RouteResult<LimitChange> setting(LimitRequest request) {
        if (Stream.of(request.total(), request.perDay(), request.used(), request.usedToday())
                .allMatch(Objects::isNull)) {
            return RouteResult.refused(ProblemKind.MALFORMED_REQUEST, "Give a total limit, a daily limit or a count.");
        }
        return operation(request.operation()).then(operation -> {
            try {
                return RouteResult.of(new LimitChange.SetLimits(
                        operation,
                        Optional.ofNullable(request.total()),
                        Optional.ofNullable(request.perDay()),
                        Optional.ofNullable(request.used()),
                        Optional.ofNullable(request.usedToday())));
            } catch (IllegalArgumentException e) {
                return RouteResult.refused(
                        ProblemKind.MALFORMED_REQUEST, "Limits and counts must be between 0 and " + Limit.MAX + ".");
            }
        });
    }

    private static RouteResult<LimitChange> removal(LimitRemoval request) {
        boolean total = !KeyLimitView.DAILY.equals(request.period());
        boolean daily = !KeyLimitView.TOTAL.equals(request.period());
        return request.period() != null && total && daily
                ? RouteResult.refused(ProblemKind.MALFORMED_REQUEST, "The period must be total or day.")
                : operation(request.operation())
                        .then(operation -> RouteResult.of(new LimitChange.RemoveLimits(operation, total, daily)));
    }

    private static RouteResult<LimitedOperation> operation(String label) {
        return LimitedOperation.labelled(label)
                .map(RouteResult::of)
                .orElseGet(() -> RouteResult.refused(
                        ProblemKind.MALFORMED_REQUEST,
                        "The operation must be one of "
                                + Stream.of(LimitedOperation.values())
                                        .map(LimitedOperation::label)
                                        .collect(Collectors.joining(", "))
                                + "."));
    }
}
