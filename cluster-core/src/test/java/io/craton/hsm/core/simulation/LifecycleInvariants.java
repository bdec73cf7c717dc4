package io.craton.hsm.core.simulation;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import java.util.HashMap;
import java.util.Map;

/** The invariants of the lifecycle workload. It sees every committed event, every answer and every signature. */
final class LifecycleInvariants {
    private final Tally tally;

    /** The token just after each request in a session was committed. */
    private final Map<RequestId, TokenHistory> concluded = new HashMap<>();

    /** By key, the epoch of its latest acknowledged suspension. */
    private final Map<ObjectHandle, Long> suspended = new HashMap<>();

    /** By key, the epoch of its latest committed activation. */
    private final Map<ObjectHandle, Long> activated = new HashMap<>();

    private TokenState answered = TokenState.blank(World.TOKEN);

    LifecycleInvariants(Tally tally) {
        this.tally = tally;
    }

    /** The latest state on which a leader has based an answer. */
    TokenState answered() {
        return answered;
    }

    void committed(TokenEvent.KeyEvent event, TokenHistory after) {
        switch (event) {
            case TokenEvent.KeyRequestDone it -> concluded.put(it.cause().request(), after);
            case TokenEvent.KeyStatesChanged it
            when it.change().to() == KeyState.ACTIVE -> it.keys().forEach(key -> activated.put(key, after.epoch(key)));
            case TokenEvent.KeyEvent _ -> {}
        }
    }

    /** A leader answers an operator. {@code decided} is its state just after the decision. */
    void answered(RequestId request, ClientOperation.OnKey operation, Result result, TokenHistory decided) {
        if (decided.state().stamp() > answered.stamp()) {
            answered = decided.state();
        }
        if (result instanceof Result.KeyRefused) {
            return;
        }
        ObjectHandle key = operation.key();
        // A retry in a session acknowledges the first attempt, which later changes may have undone.
        long epoch = concluded.getOrDefault(request, decided).epoch(key);
        if (operation.suspends()) {
            suspended.merge(key, epoch, Math::max);
            tally.suspensions++;
        }
    }

    /** A node returns a signature. */
    void signed(KeyEntry entry) {
        ObjectHandle key = entry.key().handle();
        long suspension = suspended.getOrDefault(key, -1L);
        Invariants.require(
                suspension < activated.getOrDefault(key, 0L) && suspension <= entry.keyEpoch(),
                "a key was used after its suspension was acknowledged");
    }
}
