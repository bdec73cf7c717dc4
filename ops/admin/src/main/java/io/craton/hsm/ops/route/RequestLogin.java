package io.craton.hsm.ops.route;

import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.ClientRequest;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.token.KeyCaller;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.Problem;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One request's login to its token. It begins when a handler first needs it and ends with the request, so an operator
 * leaves no session behind. Thread-safe.
 */
public final class RequestLogin implements AutoCloseable {
    /** The user of an unattended token, who gets a session only for a step that needs one. */
    private final class UnattendedCaller implements KeyCaller {
        private final NodeAccess node;
        private final ApiCall<?> api;
        private final TokenView token;

        UnattendedCaller(NodeAccess node, ApiCall<?> api, TokenView token) {
            this.node = node;
            this.api = api;
            this.token = token;
        }

        @Override
        public KeyScope scope() {
            return session instanceof OperatorSession open
                    ? KeyScope.of(open.handle())
                    : KeyScope.ofUnattended(token.slot(), token.serial());
        }

        @Override
        public Optional<SessionHandle> session() {
            return Optional.of(loggedIn(node, api, token.slot()).handle());
        }

        @Override
        public Optional<TokenView> knownToken() {
            return Optional.of(token);
        }

        @Override
        public <T> T call(Function<Call, T> request) {
            return opened().orElse(null) instanceof OperatorSession open
                    ? open.call(api, request)
                    : request.apply(nextCall(node, api));
        }
    }

    /** Numbers the calls that have no session. */
    private record Sessionless(NodeAccess node, OperatorApplication caller) {}

    private final TokenCredential credential;
    private final Map<SlotId, TokenDescription> tokens = new ConcurrentHashMap<>();
    private @Nullable ClientRequest client;
    private volatile @Nullable OperatorSession session;
    private @Nullable Sessionless sessionless;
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
    public KeyService keys(NodeAccess node, ApiCall<?> api, SlotId slot) {
        KeyCaller caller = unattended(node, api, slot)
                .<KeyCaller>map(token -> new UnattendedCaller(node, api, token))
                .orElseGet(() -> loggedIn(node, api, slot).keyCaller(api));
        return OperatorApplication.keys(node, api, caller);
    }

    /** Binds the request to the token that it has seen in a slot. */
    TokenDescription noteToken(TokenDescription token) {
        tokens.putIfAbsent(token.view().slot(), token);
        return token;
    }

    /** Empty if the request needs a session in any case. */
    private Optional<TokenView> unattended(NodeAccess node, ApiCall<?> api, SlotId slot) {
        if (credential != TokenCredential.WithoutPin.ROLE || opened().isPresent()) {
            return Optional.empty();
        }
        TokenDescription token =
                Optional.ofNullable(tokens.get(slot)).orElseGet(() -> noteToken(describe(node, api, slot)));
        return Optional.of(token.view())
                .filter(it -> token.isUnattended() && it.device().isEmpty());
    }

    private synchronized void requireRunning() {
        if (hasEnded) {
            throw Refusal.of(Fault.USER_NOT_LOGGED_IN);
        }
    }

    private synchronized Optional<OperatorSession> opened() {
        requireRunning();
        return Optional.ofNullable(session);
    }

    private synchronized Call nextCall(NodeAccess node, ApiCall<?> api) {
        requireRunning();
        if (sessionless == null) {
            sessionless = new Sessionless(
                    node,
                    new OperatorApplication(node.serving().hsm(), api.caller().id()));
        }
        return sessionless.caller().next(api.principal(), api.deadlineNanos());
    }

    private synchronized OperatorSession loggedIn(NodeAccess node, ApiCall<?> api, SlotId slot) {
        OperatorSession open = opened().orElseGet(() -> OperatorSession.open(node, api, slot, it -> {
            requireNotedToken(node, api, slot);
            logIn(it, api);
        }));
        session = open;
        if (!open.handle().slot().equals(slot)) {
            throw new IllegalStateException("a request logs in to one token only");
        }
        return open;
    }

    /** A session ends with its token. Before it was opened, another token may have taken the slot. */
    private void requireNotedToken(NodeAccess node, ApiCall<?> api, SlotId slot) {
        TokenDescription noted = tokens.get(slot);
        if (noted != null
                && !describe(node, api, slot)
                        .view()
                        .serial()
                        .equals(noted.view().serial())) {
            throw Refusal.of(Fault.SESSION_HANDLE_INVALID);
        }
    }

    private static TokenDescription describe(NodeAccess node, ApiCall<?> api, SlotId slot) {
        return Refusal.valueOf(node.serving().admin().token(slot, api.deadlineNanos()));
    }

    /** For work that needs no login. With a PIN it logs in, which makes the names of private keys readable. */
    public synchronized KeyService keysWithOptionalPin(NodeAccess node, ApiCall<?> api, SlotId slot) {
        return !hasEnded && credential instanceof TokenCredential.UserPin
                ? keys(node, api, slot)
                : OperatorApplication.keys(node, api, slot);
    }

    private void logIn(OperatorSession opened, ApiCall<?> api) {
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
        OperatorSession session = OperatorSession.open(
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
            return work.apply(OperatorApplication.keys(node, api, session.keyCaller(api)));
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
        if (sessionless != null) {
            sessionless.caller().end(sessionless.node());
            sessionless = null;
        }
    }
}
