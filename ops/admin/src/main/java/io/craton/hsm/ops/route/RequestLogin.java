package io.craton.hsm.ops.route;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.ClientRequest;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.token.KeyCaller;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.Problem;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One request's login to its token. It begins when a handler first needs it and ends with the request, so an operator
 * leaves nothing behind in the token or on the node. Thread-safe.
 */
public final class RequestLogin implements AutoCloseable {
    /** For logging out, also after the request has used up its own time. */
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(5);

    private record Session(NodeAccess node, OperatorApplication caller, SessionHandle handle) {
        static Session open(NodeAccess node, ApiCall<?> api, SlotId slot, Consumer<Session> logIn) {
            HsmService hsm = node.serving().hsm();
            OperatorApplication caller =
                    new OperatorApplication(hsm, api.caller().id());
            try {
                Session session = new Session(
                        node,
                        caller,
                        Refusal.valueOf(hsm.ask(
                                caller.next(api.principal(), api.deadlineNanos()),
                                new HsmRequest.OpenSession(slot, true))));
                logIn.accept(session);
                return session;
            } catch (RuntimeException e) {
                caller.leave(node, slot, System.nanoTime() + LEAVE_TIMEOUT.toNanos());
                throw e;
            }
        }

        Outcome<Outcome.Unit> ask(ApiCall<?> api, HsmRequest<Outcome.Unit> request) {
            return call(api, call -> node.serving().hsm().ask(call, request));
        }

        synchronized <T> T call(ApiCall<?> api, Function<Call, T> request) {
            return request.apply(caller.next(api.principal(), api.deadlineNanos()));
        }

        KeyService keys(ApiCall<?> api) {
            return OperatorApplication.keys(node, api, new KeyCaller() {
                @Override
                public KeyScope scope() {
                    return KeyScope.of(handle);
                }

                @Override
                public <T> T call(Function<Call, T> request) {
                    return Session.this.call(api, request);
                }
            });
        }

        synchronized void leave() {
            caller.leave(node, handle.slot(), System.nanoTime() + LEAVE_TIMEOUT.toNanos());
        }
    }

    private final TokenCredential credential;
    private @Nullable ClientRequest client;
    private @Nullable Session session;
    private boolean hasEnded;

    /** The caller closes {@code credential}. */
    public RequestLogin(TokenCredential credential) {
        this.credential = credential;
    }

    /** For work that the node does after the request has been answered. It cannot log in. */
    static RequestLogin ended() {
        RequestLogin login = new RequestLogin(TokenCredential.WithoutPin.ROLE);
        login.close();
        return login;
    }

    /** Has the token remember the request's change of a key. Call this before the handler. */
    public synchronized void identify(ClientRequest request) {
        client = request;
    }

    synchronized HsmService identified(HsmService hsm) {
        return client == null ? hsm : client.through(hsm);
    }

    public boolean isPublicOnly() {
        return credential == TokenCredential.WithoutPin.PUBLIC_ONLY;
    }

    /** The keys of the request's token. Refuses if the token is attended and the request has no correct PIN. */
    public synchronized KeyService keys(NodeAccess node, ApiCall<?> api, SlotId slot) {
        if (hasEnded) {
            throw Refusal.of(Fault.USER_NOT_LOGGED_IN);
        }
        if (session == null) {
            session = Session.open(node, api, slot, opened -> logIn(opened, api));
        }
        if (!session.handle().slot().equals(slot)) {
            throw new IllegalStateException("a request logs in to one token only");
        }
        return session.keys(api);
    }

    /** For work that needs no login. With a PIN it logs in, which makes the names of private keys readable. */
    public synchronized KeyService keysWithOptionalPin(NodeAccess node, ApiCall<?> api, SlotId slot) {
        return !hasEnded && credential instanceof TokenCredential.UserPin
                ? keys(node, api, slot)
                : OperatorApplication.keys(node, api, slot);
    }

    private void logIn(Session opened, ApiCall<?> api) {
        switch (credential) {
            case TokenCredential.WithoutPin.PUBLIC_ONLY -> {}
            case TokenCredential.WithoutPin.ROLE -> {
                Outcome<Outcome.Unit> login = opened.ask(api, new HsmRequest.LoginWithoutPin(opened.handle()));
                if (login.isRefused(Fault.USER_NOT_LOGGED_IN)) {
                    throw pinRequired();
                }
                Refusal.valueOf(login);
            }
            case TokenCredential.UserPin pin -> {
                Secret copy =
                        pin.copyInto(opened.node().serving().hsm().secrets()).orElseThrow(RequestLogin::pinRequired);
                Outcome<Outcome.Unit> login = opened.ask(api, new HsmRequest.Login(opened.handle(), Role.USER, copy));
                if (login.isRefused(Fault.PIN_INCORRECT) || login.isRefused(Fault.PIN_LOCKED)) {
                    // Further requests with it would lock the PIN for everyone.
                    pin.close();
                }
                Refusal.valueOf(login);
            }
        }
    }

    private static Refusal pinRequired() {
        return Refusal.of(Fault.USER_NOT_LOGGED_IN, "This token is attended, so the request needs its user PIN.")
                .because(Problem.Cause.PIN_REQUIRED);
    }

    /** Runs {@code work} in a login of its own, as the security officer. Consumes the PIN. */
    public static <R> R asSecurityOfficer(
            NodeAccess node, ApiCall<?> api, SlotId slot, Pin pin, Function<KeyService, R> work) {
        Session session = Session.open(
                node,
                api,
                slot,
                opened -> Refusal.valueOf(opened.ask(
                        api,
                        new HsmRequest.Login(
                                opened.handle(),
                                Role.SECURITY_OFFICER,
                                pin.into(node.serving().hsm().secrets())))));
        try {
            return work.apply(session.keys(api));
        } finally {
            session.leave();
        }
    }

    @Override
    public synchronized void close() {
        hasEnded = true;
        if (session != null) {
            session.leave();
            session = null;
        }
    }
}
