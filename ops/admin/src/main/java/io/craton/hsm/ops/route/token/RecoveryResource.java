package io.craton.hsm.ops.route.token;

import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.keys.FaultText;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.api.token.TokenApi.BlankRequest;
import io.craton.hsm.ops.api.token.TokenApi.UnlockRequest;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorApplication;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Refusals;
import io.craton.hsm.ops.route.Route;
import java.util.List;
import java.util.function.UnaryOperator;

/** Recovers tokens whose PINs are locked or lost. */
public final class RecoveryResource {
    private final NodeAccess access;

    public RecoveryResource(NodeAccess access) {
        this.access = access;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(TokenApi.UNLOCK_PIN, this::unlock)
                        .describedBy(call -> TokenWording.describe(
                                access,
                                call,
                                token -> "Unlock the " + (call.request().pin().equals("user") ? "user" : "SO")
                                        + " PIN of " + token.name())),
                Route.of(TokenApi.DESTROY, this::blank)
                        .describedBy(call -> TokenWording.describe(
                                access,
                                call,
                                token -> "Delete " + token.name() + ": " + token.loss()
                                        + TokenWording.clause(
                                                "removes the grants of",
                                                token.token().grants().named()))));
    }

    private Empty unlock(ApiCall<UnlockRequest> call) {
        SlotId slot = Parameters.slot(call);
        Role role = switch (call.request().pin()) {
            case "user" -> Role.USER;
            case "security-officer" -> Role.SECURITY_OFFICER;
            default -> throw Refusal.malformed("The field 'pin' must be 'user' or 'security-officer'.");
        };
        require(access.serving().admin().unlockPin(slot, role, request(access, call), call.deadlineNanos()));
        return new Empty();
    }

    private Empty blank(ApiCall<BlankRequest> call) {
        SlotId slot = Parameters.slot(call);
        String serial = call.request().serial();
        SlotView.Token token = new SlotReader(access).token(slot, call);
        if (!token.initialized()) {
            changeSettings(now -> now.with(now.approvals().withoutToken(slot)));
            return new Empty();
        }
        if (!serial.equals(token.serial())) {
            throw refused(Fault.ARGUMENTS_BAD);
        }
        if (Refusal.valueOf(access.serving().admin().token(slot, call.deadlineNanos()))
                        .blockingSessions()
                > 0) {
            throw refused(Fault.SESSION_EXISTS);
        }
        new SlotReader(access).expect(slot, call, now -> !serial.equals(now.serial()));
        // Roles, grants and requests go first: after a crash in between, they must not remain for the next token.
        // Without their roles, the token's officers can add no further ones.
        changeSettings(now -> now.withoutRolesIn(slot));
        new TokenApplications(access).withdraw(slot, call);
        Refusals.ofApprovals(access, approvals -> approvals.disown(slot));
        try {
            require(access.serving().admin().blankToken(slot, serial, request(access, call), call.deadlineNanos()));
        } catch (Refusal e) {
            throw token.grants().named().isEmpty()
                    ? e
                    : new Refusal(
                            e.kind(),
                            e.fault().orElse(null),
                            Refusals.problem(e).detail() + " The grants for this slot have already been removed.");
        }
        changeSettings(now -> now.with(now.approvals().withoutToken(slot)));
        return new Empty();
    }

    private void changeSettings(UnaryOperator<OperatorSettings> edit) {
        try {
            access.local().operatorSettings().change(edit);
        } catch (OperatorStateUnavailableException e) {
            throw Refusals.failed(e);
        }
    }

    /** A new request ID of the caller. */
    static RequestId request(NodeAccess node, ApiCall<?> call) {
        return new OperatorApplication(node.serving().hsm(), call.caller().id()).request();
    }

    /** Throws the fault of a change to a whole token. */
    public static void require(Outcome<Outcome.Unit> outcome) {
        if (outcome instanceof Outcome.Refused<Outcome.Unit>(Fault fault, var _)) {
            throw refused(fault);
        }
    }

    public static Refusal refused(Fault fault) {
        return Refusal.of(fault, detail(fault));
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
