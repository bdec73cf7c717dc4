package io.craton.hsm.ops.route;

import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.keys.token.KeyCaller;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;

/** An operator's session with a token, for one request. Thread-safe. */
record OperatorSession(NodeAccess node, OperatorApplication caller, SessionHandle handle) {
    /** For logging out, also after the request has used up its own time. */
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(5);

    /** If the login fails, nothing stays open. */
    static OperatorSession open(NodeAccess node, ApiCall<?> api, SlotId slot, Consumer<OperatorSession> logIn) {
        HsmService hsm = node.serving().hsm();
        OperatorApplication caller = new OperatorApplication(hsm, api.caller().id());
        try {
            OperatorSession session = new OperatorSession(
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

    KeyCaller keyCaller(ApiCall<?> api) {
        return new KeyCaller() {
            @Override
            public KeyScope scope() {
                return KeyScope.of(handle);
            }

            @Override
            public <T> T call(Function<Call, T> request) {
                return OperatorSession.this.call(api, request);
            }
        };
    }

    synchronized void leave() {
        caller.leave(node, handle.slot(), System.nanoTime() + LEAVE_TIMEOUT.toNanos());
    }
}
