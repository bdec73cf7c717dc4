package io.craton.hsm.raft.transport;

import java.util.Optional;
import java.util.function.Function;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;

/** Closes a call at the first rejected message. The handler sees this as a cancellation by the caller. */
public final class RefusableCall<Q> extends SimpleForwardingServerCallListener<Q> {
    private final ServerCall<Q, ?> call;
    private final Function<Q, Optional<Status>> refusal;
    private boolean refused;

    /** @param refusal returns the reason to reject a message, or empty to accept it */
    public RefusableCall(ServerCall.Listener<Q> handler, ServerCall<Q, ?> call, Function<Q, Optional<Status>> refusal) {
        super(handler);
        this.call = call;
        this.refusal = refusal;
    }

    @Override
    public void onMessage(Q message) {
        if (refused) {
            return;
        }
        Optional<Status> reason = refusal.apply(message);
        if (reason.isEmpty()) {
            super.onMessage(message);
            return;
        }
        refused = true;
        call.close(reason.get(), new Metadata());
        super.onCancel();
    }

    @Override
    public void onHalfClose() {
        if (!refused) {
            super.onHalfClose();
        }
    }

    @Override
    public void onReady() {
        if (!refused) {
            super.onReady();
        }
    }

    @Override
    public void onCancel() {
        if (!refused) {
            super.onCancel();
        }
    }

    @Override
    public void onComplete() {
        if (!refused) {
            super.onComplete();
        }
    }
}
