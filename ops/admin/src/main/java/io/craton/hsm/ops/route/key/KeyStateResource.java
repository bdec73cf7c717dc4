package io.craton.hsm.ops.route.key;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyStatus;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Problem;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.ServingNode;
import io.craton.hsm.ops.route.UnknownOutcome;
import io.craton.hsm.ops.route.token.SlotResource;
import io.craton.hsm.ops.route.token.TokenWords;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows and changes the states of keys. It needs no token session, so a key can be suspended without the PIN. */
public final class KeyStateResource {
    /** @param reason one line, which the token and the audit log keep */
    public record StateRequest(String reason) implements Route.OnRecord {}

    /** @param objects the handles of the key and of the keys that changed with it, separated by commas */
    record StateChanged(String state, String objects) implements Route.ResultOnRecord {}

    private record Target(HsmService hsm, AdminService admin, SlotId slot, ObjectHandle key, KeyStatus status) {
        /** The time of the change that the operator has seen. */
        long changedMillis() {
            return status.record().last().map(StateChange::atMillis).orElse(0L);
        }
    }

    private final NodeAccess node;

    public KeyStateResource(NodeAccess node) {
        this.node = node;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                        AdminOperation.KEY_SHOW_STATE,
                        Route.Nothing.class,
                        KeyStateView.class,
                        call -> target(call)
                                .then(it -> RouteResult.of(KeyStateView.of(
                                        it.key(), it.status(), it.admin().time().millis())))),
                route(AdminOperation.KEY_SUSPEND, KeyState.SUSPENDED, "Suspend %s"),
                route(AdminOperation.KEY_ACTIVATE, KeyState.ACTIVE, "Activate %s"),
                route(AdminOperation.KEY_DEACTIVATE, KeyState.DEACTIVATED, "Deactivate %s permanently"),
                route(AdminOperation.KEY_COMPROMISE, KeyState.COMPROMISED, "Mark %s as compromised permanently"));
    }

    /** An approval holds only for the recorded state that the requester saw, so it cannot end a later suspension. */
    private Route<StateRequest, StateChanged> route(AdminOperation operation, KeyState to, String words) {
        return new Route<>(
                        operation,
                        StateRequest.class,
                        StateChanged.class,
                        call -> checked(call).then(target -> change(target, to, call)))
                .describedBy(call -> checked(call)
                        .then(target -> TokenWords.describe(
                                        node,
                                        target.slot(),
                                        call,
                                        token -> words.replace(
                                                        "%s",
                                                        "the key with handle " + KeyEntry.handle(target.key()) + " in "
                                                                + token.name())
                                                + ", because "
                                                + ChangeSummary.quote(
                                                        call.request().reason()))
                                .then(summary -> RouteResult.of(
                                        to == KeyState.ACTIVE ? summary.basedOn(target.changedMillis()) : summary))));
    }

    private RouteResult<Target> checked(ApiCall<StateRequest> call) {
        String reason = call.request().reason();
        if (reason.isBlank()
                || reason.getBytes(StandardCharsets.UTF_8).length > StateChange.MAX_REASON_BYTES
                || reason.codePoints()
                        .anyMatch(it -> Character.isISOControl(it) || Character.getType(it) == Character.SURROGATE)) {
            return RouteResult.refused(
                    ProblemKind.MALFORMED_REQUEST,
                    "The reason must be one line of 1 to " + StateChange.MAX_REASON_BYTES + " bytes.");
        }
        return target(call)
                .then(target -> target.status().exists()
                        ? RouteResult.of(target)
                        : RouteResult.refused(ProblemKind.NOT_FOUND, "This key has been destroyed."));
    }

    private RouteResult<Target> target(ApiCall<?> call) {
        return SlotResource.inSlot(
                call,
                slot -> Parameters.object(call.parameter("key"))
                        .map(key -> ServingNode.admin(
                                node,
                                admin -> ServingNode.hsm(
                                        node,
                                        hsm -> explained(
                                                        hsm.ask(
                                                                Call.withoutSession(
                                                                        call.principal(), call.deadlineNanos()),
                                                                new KeyRequest.ReadState(KeyScope.of(slot), key)),
                                                        KeyState.ACTIVE)
                                                .then(status ->
                                                        RouteResult.of(new Target(hsm, admin, slot, key, status))))))
                        .orElseGet(() -> Parameters.noSuch("key")));
    }

    private static RouteResult<StateChanged> change(Target target, KeyState to, ApiCall<StateRequest> call) {
        ClusterTime time = target.admin().time();
        if (to == KeyState.ACTIVE && !time.isAgreed()) {
            return new RouteResult.Refused<>(Problem.of(
                    Fault.NO_MAJORITY, "This node does not know the cluster time. Check the clocks of the nodes."));
        }
        UnknownOutcome.checkBy(
                call,
                later -> RouteResult.of(
                        target.hsm()
                                .ask(
                                        Call.withoutSession(call.principal(), later.deadlineNanos()),
                                        new KeyRequest.ReadState(KeyScope.of(target.slot()), target.key())),
                        now -> now.record()
                                .last()
                                .filter(last -> last.to() == to)
                                .isPresent()));
        KeyChange change = new KeyChange.SetState(to, call.request().reason(), target.changedMillis());
        return explained(
                        target.hsm()
                                .ask(
                                        Call.withoutSession(call.principal(), call.deadlineNanos()),
                                        new KeyRequest.Change(KeyScope.of(target.slot()), target.key(), change)),
                        to)
                .then(changed -> RouteResult.of(new StateChanged(
                        to.word(),
                        changed.objects().stream().map(KeyEntry::handle).collect(Collectors.joining(",")))));
    }

    private static <T> RouteResult<T> explained(Outcome<T> outcome, KeyState to) {
        return switch (outcome) {
            case Outcome.Done<T>(T value) -> RouteResult.of(value);
            case Outcome.Refused<T>(Fault fault) -> new RouteResult.Refused<>(problem(fault, to));
        };
    }

    private static Problem problem(Fault fault, KeyState to) {
        return switch (fault) {
            case OBJECT_HANDLE_INVALID -> Problem.of(fault, "There is no such key.");
            case KEY_HANDLE_INVALID -> Problem.of(fault, "This object is not a key.");
            case ACTION_PROHIBITED ->
                Problem.of(
                        fault,
                        "A key can become " + to.word() + " only if it is "
                                + Stream.of(KeyState.values())
                                        .filter(from -> from.mayBecome(to))
                                        .map(KeyState::word)
                                        .collect(Collectors.joining(" or "))
                                + ". This key is in another state, or has changed meanwhile, or is a copy whose original must change.");
            case USER_NOT_LOGGED_IN ->
                Problem.of(
                        ProblemKind.REFUSED,
                        "Nobody is logged in to the token, so it cannot read the private key. Open the token with its user PIN first"
                                + (to == KeyState.ACTIVE ? "." : ", or give the handle of the private key."));
            default -> Problem.of(fault);
        };
    }
}
