package io.craton.hsm.ops.route;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotSet;

/** Finds the token that the path of a call names. Thread-safe. */
public record CallTarget(TokenSessions sessions) {
    /** That token, or all tokens if the path names none. Throws a {@link Refusal} if there is no such token. */
    public SlotSet tokens(AdminOperation operation, ApiCall<?> call) {
        if (!operation.namesToken()) {
            return SlotSet.ALL;
        }
        String session = call.parameters().get(AdminOperation.TOKEN_SESSION);
        return SlotSet.of(
                session == null
                        ? Parameters.slot(call)
                        : sessions.require(session, call.caller().id()).handle().slot());
    }
}
