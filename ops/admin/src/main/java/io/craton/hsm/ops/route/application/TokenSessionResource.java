package io.craton.hsm.ops.route.application;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.ops.api.Done;
import io.craton.hsm.ops.api.Nothing;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorApplication;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.ServingNode;
import io.craton.hsm.ops.route.TokenSession;
import io.craton.hsm.ops.route.TokenSessions;
import io.craton.hsm.ops.route.token.TokenWords;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Opens and closes the caller's token sessions. */
public final class TokenSessionResource {
    /** @param pin the user PIN; without it the session sees only public objects */
    public record OpenRequest(@Nullable Pin pin) {}

    /**
     * @param tokenSession the session ID, valid only for its owner and on this node
     * @param idleSeconds the idle timeout
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Opened(
            String tokenSession, int slot, @Nullable String login, String node, long idleSeconds) {}

    private final NodeAccess access;
    private final TokenSessions sessions;

    public TokenSessionResource(NodeAccess access, TokenSessions sessions) {
        this.access = access;
        this.sessions = sessions;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(AdminOperation.TOKEN_SESSION_OPEN, OpenRequest.class, Opened.class, this::open, 201)
                        .describedBy(call -> TokenWords.describe(
                                access,
                                call,
                                token -> "Open a session with " + token.name()
                                        + (call.request().pin() == null
                                                ? " without a PIN"
                                                : " and log in with the user PIN"))),
                new Route<>(AdminOperation.TOKEN_SESSION_CLOSE, Nothing.class, Done.class, this::end));
    }

    private Opened open(ApiCall<OpenRequest> call) {
        SlotId slot = Parameters.slot(call);
        HsmService hsm = ServingNode.hsm(access);
        if (!sessions.hasRoom(call.caller().id())) {
            throw full();
        }
        OperatorApplication caller = new OperatorApplication(hsm, call.caller().id());
        SessionHandle handle = Refusal.valueOf(
                hsm.ask(caller.next(call.principal(), call.deadlineNanos()), new HsmRequest.OpenSession(slot, true)));
        try {
            return logIn(hsm, caller, handle, call);
        } catch (Refusal e) {
            caller.leave(access, slot, call.deadlineNanos());
            throw e;
        }
    }

    private Opened logIn(HsmService hsm, OperatorApplication caller, SessionHandle handle, ApiCall<OpenRequest> call) {
        Optional<Role> login = Optional.empty();
        Pin pin = call.request().pin();
        if (pin != null) {
            login = Optional.of(Role.USER);
            var _ = Refusal.valueOf(hsm.ask(
                    caller.next(call.principal(), call.deadlineNanos()),
                    new HsmRequest.Login(handle, Role.USER, pin.into(hsm.secrets()))));
        }
        TokenSession session =
                new TokenSession(sessions.newId(), call.caller().id(), caller, handle, login, System.nanoTime());
        if (!sessions.add(session)) {
            throw full();
        }
        return new Opened(
                session.id(),
                handle.slot().value(),
                ApplicationResource.label(login),
                access.self().node(),
                TokenSessions.IDLE.toSeconds());
    }

    private static Refusal full() {
        return new Refusal(ProblemKind.FULL, "Too many token sessions are open on this node.");
    }

    private Done end(ApiCall<Nothing> call) {
        sessions.end(
                sessions.require(call.parameter("token-session"), call.caller().id()));
        return Done.DONE;
    }
}
