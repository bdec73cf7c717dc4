package io.craton.hsm.ops.route.token;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.FaultText;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorApplication;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Problem;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.Route.Done;
import io.craton.hsm.ops.route.Route.Nothing;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.ServingNode;
import java.util.List;
import java.util.function.Function;

/** Slots and tokens. */
public final class SlotResource {
    public record Slots(List<SlotView> slots) {}

    public record InitRequest(String label, Pin soPin) implements Route.OnRecord {}

    public record UserPinRequest(Pin soPin, Pin newPin) {}

    /** @param soPin the current one */
    public record SoPinRequest(Pin soPin, Pin newPin) {}

    private final NodeAccess access;
    private final SlotReader slots;

    public SlotResource(NodeAccess access) {
        this.access = access;
        this.slots = new SlotReader(access);
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                        AdminOperation.TOKEN_LIST,
                        Nothing.class,
                        Slots.class,
                        call -> slots.all(call).then(all -> RouteResult.of(new Slots(all)))),
                new Route<>(
                        AdminOperation.TOKEN_SHOW,
                        Nothing.class,
                        SlotView.class,
                        call -> inSlot(call, slot -> slots.one(slot, call))),
                new Route<>(
                                AdminOperation.TOKEN_INIT,
                                InitRequest.class,
                                Done.class,
                                call -> inSlot(call, slot -> init(slot, call)))
                        .describedBy(call -> TokenWords.describe(
                                access,
                                call,
                                token -> describeInit(token, call.request().label()))),
                new Route<>(
                                AdminOperation.PIN_RESET,
                                UserPinRequest.class,
                                Done.class,
                                call -> inSlot(call, slot -> ServingNode.hsm(access, hsm -> userPin(hsm, slot, call))))
                        .describedBy(call -> TokenWords.describe(
                                access,
                                call,
                                token -> "Set a new user PIN for " + token.name()
                                        + ": the current user PIN stops working")),
                new Route<>(
                                AdminOperation.PIN_CHANGE_SO,
                                SoPinRequest.class,
                                Done.class,
                                call -> inSlot(call, slot -> ServingNode.hsm(access, hsm -> soPin(hsm, slot, call))))
                        .describedBy(call -> TokenWords.describe(
                                access,
                                call,
                                token -> "Change the SO PIN of " + token.name()
                                        + ": the current SO PIN stops working")));
    }

    public static <Q, R> RouteResult<R> inSlot(ApiCall<Q> call, Function<SlotId, RouteResult<R>> next) {
        return Parameters.slot(call.parameter("slot")).map(next).orElseGet(() -> Parameters.noSuch("slot"));
    }

    private static String describeInit(TokenWords token, String label) {
        return "Initialise " + token.name()
                + (label.equals(token.label()) ? "" : " with the label " + ChangeSummary.quote(label))
                + (token.token().initialized() ? ": " + token.loss() : "");
    }

    /** The refusal of a new PIN that is too short or too long. */
    public static Problem wrongLength(int minPinBytes) {
        return Problem.of(
                Fault.PIN_LEN_RANGE,
                "A new PIN must have " + minPinBytes + " to " + TokenLimits.MAX_PIN_BYTES + " bytes.");
    }

    private RouteResult<Done> refused(Fault fault, String detail, SlotId slot, ApiCall<?> call) {
        return fault == Fault.PIN_LEN_RANGE
                ? slots.token(slot, call).then(token -> new RouteResult.Refused<>(wrongLength(token.minPinLength())))
                : new RouteResult.Refused<>(Problem.of(fault, detail));
    }

    private RouteResult<Done> init(SlotId slot, ApiCall<InitRequest> call) {
        String label = call.request().label();
        return slots.token(slot, call)
                .then(former -> slots.all(call)
                        .then(all -> TokenLabels.check(label, slot.value(), all))
                        .then(_ -> {
                            slots.expectNewToken(slot, call, former.serial(), label);
                            return ServingNode.hsm(access, hsm -> init(hsm, slot, call));
                        }));
    }

    private RouteResult<Done> init(HsmService hsm, SlotId slot, ApiCall<InitRequest> call) {
        String label = call.request().label();
        OperatorApplication caller = new OperatorApplication(hsm, call.caller().id());
        Secret soPin = call.request().soPin().into(hsm.secrets());
        Outcome<Outcome.Unit> done = hsm.ask(
                caller.next(call.principal(), call.deadlineNanos()), new HsmRequest.InitToken(slot, soPin, label));
        if (done instanceof Outcome.Refused<Outcome.Unit>(Fault fault)) {
            // The token keeps state for an application that tried a PIN until the application leaves.
            caller.leave(access, slot, call.deadlineNanos());
            return refused(fault, initDetail(fault), slot, call);
        }
        return RouteResult.of(Done.DONE);
    }

    private static String initDetail(Fault fault) {
        return switch (fault) {
            case SESSION_EXISTS -> "Applications have sessions open with this token; close or evict them first.";
            case PIN_INCORRECT -> "The token is already initialised, and the SO PIN is incorrect.";
            default -> FaultText.of(fault);
        };
    }

    private RouteResult<Done> userPin(HsmService hsm, SlotId slot, ApiCall<UserPinRequest> call) {
        UserPinRequest pins = call.request();
        return asSecurityOfficer(
                hsm,
                slot,
                call,
                pins.soPin(),
                session -> new HsmRequest.InitPin(session, pins.newPin().into(hsm.secrets())));
    }

    private RouteResult<Done> soPin(HsmService hsm, SlotId slot, ApiCall<SoPinRequest> call) {
        SoPinRequest pins = call.request();
        try (Pin forLogin = new Pin(pins.soPin().copy())) {
            return asSecurityOfficer(
                    hsm,
                    slot,
                    call,
                    forLogin,
                    session -> new HsmRequest.SetPin(
                            session,
                            pins.soPin().into(hsm.secrets()),
                            pins.newPin().into(hsm.secrets())));
        }
    }

    private RouteResult<Done> asSecurityOfficer(
            HsmService hsm,
            SlotId slot,
            ApiCall<?> call,
            Pin soPin,
            Function<SessionHandle, HsmRequest<Outcome.Unit>> change) {
        OperatorApplication caller = new OperatorApplication(hsm, call.caller().id());
        Outcome<SessionHandle> opened =
                hsm.ask(caller.next(call.principal(), call.deadlineNanos()), new HsmRequest.OpenSession(slot, true));
        try {
            Outcome<Outcome.Unit> done = opened.flatMap(session -> hsm.ask(
                            caller.next(call.principal(), call.deadlineNanos()),
                            new HsmRequest.Login(session, Role.SECURITY_OFFICER, soPin.into(hsm.secrets())))
                    .flatMap(_ -> hsm.ask(caller.next(call.principal(), call.deadlineNanos()), change.apply(session))));
            return done instanceof Outcome.Refused<Outcome.Unit>(Fault fault)
                    ? refused(
                            fault,
                            fault == Fault.PIN_INCORRECT
                                    ? "The SO PIN is incorrect."
                                    : Problem.of(fault).detail(),
                            slot,
                            call)
                    : RouteResult.of(Done.DONE);
        } finally {
            if (opened.isDone()) {
                caller.leave(access, slot, call.deadlineNanos());
            }
        }
    }
}
