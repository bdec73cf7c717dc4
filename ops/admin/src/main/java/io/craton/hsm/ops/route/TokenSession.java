package io.craton.hsm.ops.route;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.keys.KeyCaller;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.exchange.Migration;
import io.craton.hsm.ops.api.Pin;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** An operator's session with a token, with or without a login. It serves one request at a time. Thread-safe. */
public final class TokenSession {
    private final String id;
    private final OperatorId owner;
    private final OperatorApplication caller;
    private final SessionHandle handle;
    private final Optional<Role> login;
    private final long openedNanos;
    private volatile long usedNanos;
    private volatile Migration migration = new Migration(List.of(), 0);

    public TokenSession(
            String id,
            OperatorId owner,
            OperatorApplication caller,
            SessionHandle handle,
            Optional<Role> login,
            long nowNanos) {
        this.id = id;
        this.owner = owner;
        this.caller = caller;
        this.handle = handle;
        this.login = login;
        this.openedNanos = nowNanos;
        this.usedNanos = nowNanos;
    }

    public String id() {
        return id;
    }

    OperatorId owner() {
        return owner;
    }

    ApplicationId application() {
        return caller.application();
    }

    public SessionHandle handle() {
        return handle;
    }

    public Optional<Role> login() {
        return login;
    }

    public Migration migration() {
        return migration;
    }

    public void begin(Migration announced) {
        migration = announced;
    }

    boolean isOver(long nowNanos, long idleNanos, long longestNanos) {
        return nowNanos - usedNanos > idleNanos || nowNanos - openedNanos > longestNanos;
    }

    /** Sends one request to the token and resets the idle time. */
    public synchronized <T> T use(Principal.Operator principal, long deadlineNanos, Function<Call, T> request) {
        usedNanos = System.nanoTime();
        return request.apply(caller.next(principal, deadlineNanos));
    }

    /** Closes the session and logs out. */
    public synchronized void leave(NodeAccess node, long deadlineNanos) {
        caller.leave(node, handle.slot(), deadlineNanos);
    }

    /** The key service for one call in this session. */
    public KeyService keys(NodeAccess node, ApiCall<?> api) {
        return OperatorApplication.keys(node, new KeyCaller() {
            @Override
            public KeyScope scope() {
                return KeyScope.of(handle);
            }

            @Override
            public <T> T call(Function<Call, T> request) {
                return use(api.principal(), api.deadlineNanos(), request);
            }
        });
    }

    /** Runs {@code work} in a session of its own, in which the security officer is logged in. Consumes the PIN. */
    public static <R> R asSecurityOfficer(
            NodeAccess node, ApiCall<?> api, SlotId slot, Pin pin, Function<KeyService, R> work) {
        HsmService hsm = node.hsm().orElseThrow(ServingNode::starting);
        OperatorApplication caller = new OperatorApplication(hsm, api.caller().id());
        SessionHandle handle = Refusal.valueOf(
                hsm.ask(caller.next(api.principal(), api.deadlineNanos()), new HsmRequest.OpenSession(slot, true)));
        try {
            Refusal.valueOf(hsm.ask(
                    caller.next(api.principal(), api.deadlineNanos()),
                    new HsmRequest.Login(handle, Role.SECURITY_OFFICER, pin.into(hsm.secrets()))));
            return work.apply(new TokenSession(
                            "",
                            api.caller().id(),
                            caller,
                            handle,
                            Optional.of(Role.SECURITY_OFFICER),
                            System.nanoTime())
                    .keys(node, api));
        } finally {
            caller.leave(node, slot, api.deadlineNanos());
        }
    }
}
