package io.craton.hsm.ops.api;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.secret.BreakGlassPassword;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.ops.api.OperatorResource.ActionResult;
import io.craton.hsm.ops.api.Route.Nothing;
import io.craton.hsm.ops.operators.OperatorSignInService;
import java.util.List;

/** Rotates and disables the password of the break-glass account. */
final class BreakGlassResource {
    /** @param password the cluster keeps only its verifier */
    record NewPassword(String password) implements Route.NotCached {
        @Override
        public String toString() {
            return "(secret)";
        }
    }

    private final NodeAccess node;

    BreakGlassResource(NodeAccess node) {
        this.node = node;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                                AdminOperation.BREAK_GLASS_ROTATE,
                                Nothing.class,
                                NewPassword.class,
                                _ -> OptionalServices.ofSignIn(node, BreakGlassResource::rotate))
                        .describedAs(
                                _ ->
                                        "Give the requester a new break-glass password: its holder can change roles and approval rules without approval"),
                new Route<>(
                                AdminOperation.BREAK_GLASS_DISABLE,
                                Nothing.class,
                                ActionResult.class,
                                _ -> OptionalServices.ofSignIn(node, BreakGlassResource::disable))
                        .describedAs(_ -> "Disable the break-glass account and end its sessions"));
    }

    private static RouteResult<NewPassword> rotate(OperatorSignInService signIn) {
        try (BreakGlassPassword password = new BreakGlassPassword(ModuleRandom.secure())) {
            signIn.register().rotateBreakGlass(password.verifier());
            return RouteResult.of(new NewPassword(password.reveal()));
        }
    }

    private static RouteResult<ActionResult> disable(OperatorSignInService signIn) {
        boolean changed = signIn.register().disableBreakGlass().changed();
        return RouteResult.of(new ActionResult(
                changed, changed ? "Break-glass account disabled." : "The break-glass account is already disabled."));
    }
}
