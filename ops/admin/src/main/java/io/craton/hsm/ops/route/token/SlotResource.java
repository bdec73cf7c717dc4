package io.craton.hsm.ops.route.token;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.NodeRefusal;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.keys.FaultText;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.api.token.TokenApi.InitRequest;
import io.craton.hsm.ops.api.token.TokenApi.Slots;
import io.craton.hsm.ops.api.token.TokenApi.SoPinRequest;
import io.craton.hsm.ops.api.token.TokenApi.UserPinRequest;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.Impact;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorApplication;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Route;
import java.util.List;
import java.util.function.BiFunction;

/** Slots and tokens. */
public final class SlotResource {
    private final NodeAccess access;
    private final SlotReader slots;

    public SlotResource(NodeAccess access) {
        this.access = access;
        this.slots = new SlotReader(access);
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(TokenApi.LIST, this::list).keptToOwnTokens(),
                Route.of(TokenApi.SHOW, call -> slots.one(Parameters.slot(call), call)),
                Route.of(TokenApi.INIT, this::init)
                        .assessedBy(this::initImpact)
                        .describedBy(call -> TokenWording.describe(
                                access,
                                call,
                                token -> describeInit(token, call.request().label()))),
                Route.of(TokenApi.RESET_PIN, this::userPin)
                        .describedBy(call -> TokenWording.describe(
                                access,
                                call,
                                token -> "Set a new user PIN for " + token.name()
                                        + ": the current user PIN stops working")),
                Route.of(TokenApi.CHANGE_SO_PIN, this::soPin)
                        .describedBy(call -> TokenWording.describe(
                                access,
                                call,
                                token -> "Change the SO PIN of " + token.name()
                                        + ": the current SO PIN stops working")));
    }

    private Slots list(ApiCall<?> call) {
        SlotSet visible = call.caller().tokensFor(AdminOperation.TOKEN_LIST);
        return new Slots(slots.all(call).stream()
                .filter(view -> visible.has(new SlotId(view.slot())))
                .toList());
    }

    /** Labels are names in the whole cluster, so a team cannot choose another one. */
    private Impact initImpact(ApiCall<InitRequest> call) {
        SlotId slot = Parameters.slot(call);
        boolean keepsLabel = call.caller().may(AdminOperation.TOKEN_INIT, SlotSet.of(slot))
                && call.request().label().equals(slots.token(slot, call).label());
        return Impact.of(AdminOperation.TOKEN_INIT, keepsLabel ? SlotSet.of(slot) : SlotSet.ALL);
    }

    private static String describeInit(TokenWording token, String label) {
        return "Initialise " + token.name()
                + (label.equals(token.label()) ? "" : " with the label " + Wording.quote(label))
                + (token.token().initialized() ? ": " + token.loss() : "");
    }

    /** The refusal of a new PIN that is too short or too long. */
    public static Refusal wrongLength(int minPinBytes) {
        return wrongLength("A new PIN", minPinBytes);
    }

    static Refusal wrongLength(String pin, int minPinBytes) {
        return Refusal.of(
                Fault.PIN_LEN_RANGE,
                pin + " must have " + minPinBytes + " to " + TokenLimits.MAX_PIN_BYTES + " bytes.");
    }

    private Refusal refused(Outcome.Refused<?> refused, String detail, SlotId slot, ApiCall<?> call) {
        if (refused.reason(NodeRefusal.class).isPresent()) {
            return Refusal.of(refused);
        }
        return refused.isRefused(Fault.PIN_LEN_RANGE)
                ? wrongLength(slots.token(slot, call).minPinLength())
                : Refusal.of(refused.fault(), detail);
    }

    private Empty init(ApiCall<InitRequest> call) {
        SlotId slot = Parameters.slot(call);
        String label = call.request().label();
        SlotView.Token former = slots.token(slot, call);
        slots.requireNoDeleted(slot, call);
        TokenLabels.check(label, slot.value(), slots.all(call));
        slots.expectNewToken(slot, call, former.serial(), label);
        HsmService hsm = access.serving().hsm();
        OperatorApplication caller = new OperatorApplication(hsm, call.caller().id());
        Secret soPin = call.request().soPin().into(hsm.secrets());
        Outcome<Outcome.Unit> done = hsm.ask(
                caller.next(call.principal(), call.deadlineNanos()), new HsmRequest.InitToken(slot, soPin, label));
        if (done instanceof Outcome.Refused<Outcome.Unit> refused) {
            // The token keeps state for an application that tried a PIN until the application leaves.
            caller.leave(access, slot, call.deadlineNanos());
            throw refused(refused, initDetail(refused.fault()), slot, call);
        }
        return new Empty();
    }

    private static String initDetail(Fault fault) {
        return switch (fault) {
            case SESSION_EXISTS -> "Applications have sessions open with this token; close or evict them first.";
            case PIN_INCORRECT -> "The token is already initialised, and the SO PIN is incorrect.";
            default -> FaultText.of(fault);
        };
    }

    private Empty userPin(ApiCall<UserPinRequest> call) {
        UserPinRequest pins = call.request();
        return asSecurityOfficer(
                call,
                pins.soPin(),
                (hsm, session) -> new HsmRequest.InitPin(session, pins.newPin().into(hsm.secrets())));
    }

    private Empty soPin(ApiCall<SoPinRequest> call) {
        SoPinRequest pins = call.request();
        try (Pin forLogin = new Pin(pins.soPin().copy())) {
            return asSecurityOfficer(
                    call,
                    forLogin,
                    (hsm, session) -> new HsmRequest.SetPin(
                            session,
                            pins.soPin().into(hsm.secrets()),
                            pins.newPin().into(hsm.secrets())));
        }
    }

    private Empty asSecurityOfficer(
            ApiCall<?> call, Pin soPin, BiFunction<HsmService, SessionHandle, HsmRequest<Outcome.Unit>> change) {
        SlotId slot = Parameters.slot(call);
        HsmService hsm = access.serving().hsm();
        OperatorApplication caller = new OperatorApplication(hsm, call.caller().id());
        Outcome<SessionHandle> opened =
                hsm.ask(caller.next(call.principal(), call.deadlineNanos()), new HsmRequest.OpenSession(slot, true));
        try {
            Outcome<Outcome.Unit> done = opened.flatMap(session -> hsm.ask(
                            caller.next(call.principal(), call.deadlineNanos()),
                            new HsmRequest.Login(session, Role.SECURITY_OFFICER, soPin.into(hsm.secrets())))
                    .flatMap(_ ->
                            hsm.ask(caller.next(call.principal(), call.deadlineNanos()), change.apply(hsm, session))));
            if (done instanceof Outcome.Refused<Outcome.Unit> refused) {
                Fault fault = refused.fault();
                String detail = fault == Fault.PIN_INCORRECT ? "The SO PIN is incorrect." : FaultText.of(fault);
                throw refused(refused, detail, slot, call);
            }
            return new Empty();
        } finally {
            if (opened.isDone()) {
                caller.leave(access, slot, call.deadlineNanos());
            }
        }
    }
}
