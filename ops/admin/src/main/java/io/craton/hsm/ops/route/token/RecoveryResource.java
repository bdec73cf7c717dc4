package io.craton.hsm.ops.route.token;

import static io.craton.hsm.ops.route.token.SlotResource.inSlot;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.FaultText;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorApplication;
import io.craton.hsm.ops.route.Problem;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.Route.Done;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.ServingNode;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Recovers tokens whose PINs are locked or lost. */
public final class RecoveryResource {
    /** @param pin {@code user} or {@code security-officer} */
    public record UnlockRequest(String pin) implements Route.OnRecord {}

    /** @param serial the token's serial number, as a confirmation */
    public record BlankRequest(String serial) implements Route.OnRecord {}

    private final NodeAccess access;

    public RecoveryResource(NodeAccess access) {
        this.access = access;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                                AdminOperation.PIN_UNLOCK,
                                UnlockRequest.class,
                                Done.class,
                                call -> inSlot(call, slot -> unlock(slot, call)))
                        .describedBy(call -> TokenWords.describe(
                                access,
                                call,
                                token -> "Unlock the " + (call.request().pin().equals("user") ? "user" : "SO")
                                        + " PIN of " + token.name())),
                new Route<>(
                                AdminOperation.TOKEN_DESTROY,
                                BlankRequest.class,
                                Done.class,
                                call -> inSlot(call, slot -> blank(slot, call)))
                        .describedBy(call -> TokenWords.describe(
                                access,
                                call,
                                token -> "Delete " + token.name() + ": " + token.loss()
                                        + TokenWords.clause(
                                                "removes the grants of",
                                                token.token().grants().named()))));
    }

    private RouteResult<Done> unlock(SlotId slot, ApiCall<UnlockRequest> call) {
        Optional<Role> role = role(call.request().pin());
        return role.isEmpty()
                ? RouteResult.refused(
                        ProblemKind.MALFORMED_REQUEST, "The field 'pin' must be 'user' or 'security-officer'.")
                : change(call, (admin, by) -> admin.unlockPin(slot, role.get(), by, call.deadlineNanos()));
    }

    private static Optional<Role> role(String pin) {
        return switch (pin) {
            case "user" -> Optional.of(Role.USER);
            case "security-officer" -> Optional.of(Role.SECURITY_OFFICER);
            default -> Optional.empty();
        };
    }

    private RouteResult<Done> blank(SlotId slot, ApiCall<BlankRequest> call) {
        String serial = call.request().serial();
        return new SlotReader(access).token(slot, call).then(token -> {
            if (!token.initialized()) {
                return RouteResult.of(Done.DONE);
            }
            if (!serial.equals(token.serial()) || token.sessions() > 0) {
                return refused(serial.equals(token.serial()) ? Fault.SESSION_EXISTS : Fault.ARGUMENTS_BAD);
            }
            new SlotReader(access).expect(slot, call, now -> !serial.equals(now.serial()));
            // The grants go first: after a crash in between, they must not remain for the next token.
            return new TokenApplications(access)
                    .withdraw(slot, call)
                    .then(_ -> destroy(slot, serial, token.grants(), call));
        });
    }

    private RouteResult<Done> destroy(SlotId slot, String serial, SlotGrants withdrawn, ApiCall<?> call) {
        RouteResult<Done> result =
                change(call, (admin, by) -> admin.blankToken(slot, serial, by, call.deadlineNanos()));
        return result instanceof RouteResult.Refused<Done>(Problem problem)
                        && !withdrawn.named().isEmpty()
                ? new RouteResult.Refused<>(new Problem(
                        problem.type(),
                        problem.title(),
                        problem.status(),
                        problem.detail() + " The grants for this slot have already been removed.",
                        null,
                        problem.fault()))
                : result;
    }

    public static <R> RouteResult<R> refused(Fault fault) {
        return new RouteResult.Refused<>(Problem.of(fault, detail(fault)));
    }

    private RouteResult<Done> change(
            ApiCall<?> call, BiFunction<AdminService, RequestId, Outcome<Outcome.Unit>> change) {
        return ServingNode.hsm(
                access,
                hsm -> ServingNode.admin(access, admin -> switch (change.apply(
                        admin, new OperatorApplication(hsm, call.caller().id()).request())) {
                    case Outcome.Done<Outcome.Unit> _ -> RouteResult.of(Done.DONE);
                    case Outcome.Refused<Outcome.Unit>(Fault fault) -> refused(fault);
                }));
    }

    private static String detail(Fault fault) {
        return switch (fault) {
            case SESSION_EXISTS -> "Applications have sessions open with this token; close or evict them first.";
            case ARGUMENTS_BAD -> "The serial number does not match the token in this slot.";
            case ACTION_PROHIBITED -> "Another request has just changed the token in this slot. Try again.";
            default -> FaultText.of(fault);
        };
    }
}
