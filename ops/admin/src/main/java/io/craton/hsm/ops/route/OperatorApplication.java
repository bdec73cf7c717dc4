package io.craton.hsm.ops.route;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.token.KeyCaller;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The PKCS#11 application through which an operator uses a token for one request. Not thread-safe. */
public final class OperatorApplication {
    private static final Logger LOG = LoggerFactory.getLogger(OperatorApplication.class);

    private final ApplicationId application;
    private long sequence;

    public OperatorApplication(HsmService hsm, OperatorId operator) {
        Peer peer = new Peer.Operator(operator.folded().toString());
        this.application = hsm.admit(peer).application();
    }

    public ApplicationId application() {
        return application;
    }

    public Call next(Principal.Operator principal, long deadlineNanos) {
        sequence++;
        return new Call(principal, application, sequence, sequence, deadlineNanos, 0);
    }

    public RequestId request() {
        sequence++;
        return new RequestId(application, sequence);
    }

    /** Closes the application's session, logs it out on all nodes and removes its state from the token. */
    public void leave(NodeAccess node, SlotId slot, long deadlineNanos) {
        node.ifServing(ServingServices::admin).ifPresent(admin -> {
            if (admin.evictApplication(slot, application, request(), deadlineNanos)
                    instanceof Outcome.Refused<Outcome.Unit>(Fault fault, var _)) {
                LOG.warn("failed to close an operator's session in slot {}: {}", slot.value(), fault);
            }
        });
        end(node);
    }

    /** For an application that has opened no session. */
    void end(NodeAccess node) {
        node.ifServing(ServingServices::hsm).ifPresent(hsm -> hsm.applicationEnded(application));
    }

    /** The key service for one call without a login. It reads keys, and changes their states and limits. */
    public static KeyService keys(NodeAccess node, ApiCall<?> api, SlotId slot) {
        return keys(node, api, new KeyCaller() {
            @Override
            public KeyScope scope() {
                return KeyScope.of(slot);
            }

            @Override
            public <T> T call(Function<Call, T> request) {
                return request.apply(Call.withoutSession(api.principal(), api.deadlineNanos()));
            }
        });
    }

    static KeyService keys(NodeAccess node, ApiCall<?> api, KeyCaller caller) {
        return new KeyService(
                api.login().identified(node.serving().hsm()),
                node.serving().admin().time(),
                node.serving().keyGrants(),
                caller);
    }
}
