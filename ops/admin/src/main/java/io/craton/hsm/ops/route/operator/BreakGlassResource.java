package io.craton.hsm.ops.route.operator;

import io.craton.hsm.auth.state.BreakGlass;
import io.craton.hsm.core.secret.BreakGlassPassword;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.ops.api.operator.ActionResult;
import io.craton.hsm.ops.api.operator.OperatorApi;
import io.craton.hsm.ops.api.operator.OperatorApi.NewPassword;
import io.craton.hsm.ops.operators.OperatorSignInService;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Refusals;
import io.craton.hsm.ops.route.Route;
import java.util.List;

/** Rotates and disables the password of the break-glass account. */
public final class BreakGlassResource {

    private final NodeAccess node;

    public BreakGlassResource(NodeAccess node) {
        this.node = node;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(OperatorApi.BREAK_GLASS_ROTATE, _ -> Refusals.ofSignIn(node, BreakGlassResource::rotate))
                        .describedAs(_ -> "Give the requester a new break-glass password: its holder can change roles"
                                + " and approval rules without approval"),
                Route.of(OperatorApi.BREAK_GLASS_DISABLE, _ -> Refusals.ofSignIn(node, BreakGlassResource::disable))
                        .describedAs(_ -> "Disable the break-glass account and end its sessions"));
    }

    private static NewPassword rotate(OperatorSignInService signIn) {
        try (BreakGlassPassword password = new BreakGlassPassword(ModuleRandom.secure())) {
            signIn.register().rotateBreakGlass(password.verifier());
            return new NewPassword(password.reveal());
        }
    }

    private static ActionResult disable(OperatorSignInService signIn) {
        boolean changed = signIn.register().disableBreakGlass();
        return new ActionResult(
                changed,
                BreakGlass.ID.toString(),
                changed ? "Break-glass account disabled." : "The break-glass account is already disabled.");
    }
}
