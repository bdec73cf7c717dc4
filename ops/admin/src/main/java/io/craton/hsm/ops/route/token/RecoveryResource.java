package io.craton.hsm.ops.route.token;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.keys.FaultText;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.api.token.TokenApi.UnlockRequest;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorApplication;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Route;
import java.util.List;

/** Recovers tokens whose PINs are locked or lost. */
public final class RecoveryResource {
    private final NodeAccess access;

    public RecoveryResource(NodeAccess access) {
        this.access = access;
    }

    public List<Route<?, ?>> routes() {
        return List.of(Route.of(TokenApi.UNLOCK_PIN, this::unlock)
                .describedBy(call -> TokenWording.describe(
                        access,
                        call,
                        token -> "Unlock the " + (call.request().pin().equals("user") ? "user" : "SO") + " PIN of "
                                + token.name())));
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
