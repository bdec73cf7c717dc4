package io.craton.hsm.core.token;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import java.util.Optional;

/** Decides who may have a single-use login, and what it permits. */
public final class ContextLogins {
    private ContextLogins() {}

    /**
     * Only an application with a logged-in user sees private keys, so no other can have started an operation with one.
     */
    static Optional<Fault> refusal(TokenState state, ApplicationId application, SessionHandle session) {
        if (!state.hasSession(application, session)) {
            return Optional.of(Fault.SESSION_HANDLE_INVALID);
        }
        return state.login(application).equals(Optional.of(Role.USER))
                ? Optional.empty()
                : Optional.of(Fault.OPERATION_NOT_INITIALIZED);
    }

    static Decision<TokenEvent> logIn(TokenState state, TokenCommand.LogInForUse it) {
        return refusal(state, it.application(), it.session())
                .map(Decision::<TokenEvent>refused)
                .orElseGet(() -> Decision.accepted(
                        new TokenEvent.LoggedInForUse(it.cause(), it.session(), it.key(), it.use(), it.atMillis()),
                        Result.NOTHING));
    }

    /** The login, spent or not, under which the application may use the key now. */
    public static Optional<ContextLogin> valid(
            TokenState state,
            ApplicationId application,
            SessionHandle session,
            ObjectHandle key,
            long use,
            long nowMillis) {
        return refusal(state, application, session).isPresent()
                ? Optional.empty()
                : state.application(application)
                        .flatMap(app -> Optional.ofNullable(app.contextLogins().get(use)))
                        .filter(login -> login.isFor(session, key) && login.isAlive(nowMillis));
    }

    /** A retry after a failover has the same input and is accepted. For any other input the login is spent. */
    static Decision<TokenEvent> spend(TokenState state, TokenCommand.SpendLogin it) {
        if (!it.key().isSessionObject() && state.object(it.key()).isEmpty()) {
            return Decision.refused(Fault.KEY_HANDLE_INVALID);
        }
        Optional<ContextLogin> login = valid(state, it.application(), it.session(), it.key(), it.use(), it.atMillis());
        if (login.isEmpty()) {
            return Decision.refused(Fault.USER_NOT_LOGGED_IN);
        }
        return login.get()
                .spentOn()
                .map(first -> first.equals(it.input())
                        ? Decision.<TokenEvent>unchanged()
                        : Decision.<TokenEvent>refused(Fault.USER_NOT_LOGGED_IN))
                .orElseGet(() -> Decision.accepted(
                        new TokenEvent.LoginSpent(it.application(), it.use(), it.input()), Result.NOTHING));
    }
}
