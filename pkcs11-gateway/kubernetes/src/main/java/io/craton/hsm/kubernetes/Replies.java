package io.craton.hsm.kubernetes;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.function.Supplier;
import java.util.logging.Logger;

/** Answers the calls of Kubernetes, and logs those that fail. */
final class Replies {
    private static final Logger LOG = Logger.getLogger(Replies.class.getName());

    private Replies() {}

    static <R> void send(String method, StreamObserver<R> caller, Supplier<R> reply) {
        try {
            caller.onNext(reply.get());
            caller.onCompleted();
        } catch (StatusRuntimeException e) {
            // The message can quote a SecretProviderClass, whose author must not be able to forge lines.
            LOG.warning((method + " failed: " + e.getMessage()).replaceAll("\\p{Cc}", " "));
            caller.onError(e);
        }
    }

    static StatusRuntimeException invalid(String reason) {
        return Status.INVALID_ARGUMENT.withDescription(reason).asRuntimeException();
    }

    static StatusRuntimeException unusable(String reason) {
        return Status.FAILED_PRECONDITION.withDescription(reason).asRuntimeException();
    }
}
