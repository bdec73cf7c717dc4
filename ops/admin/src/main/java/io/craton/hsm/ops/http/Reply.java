package io.craton.hsm.ops.http;

import io.craton.hsm.ops.api.operator.PendingApproval;
import java.util.Optional;

/** The result of a call through {@link RouteCaller}: the response, a refusal, or a request that waits for approval. */
public sealed interface Reply<R> {
    record Answered<R>(R value) implements Reply<R> {}

    /** The operation has no response. The texts are for people. */
    sealed interface Unanswered<R> extends Reply<R> {
        /** The HTTP status. */
        int status();

        String title();

        String detail();

        /** Identifies the request in the node's log; empty if it did not reach the API. */
        String requestId();
    }

    record Refused<R>(int status, String title, String detail, String requestId) implements Unanswered<R> {}

    /** The change needs approval, and has not been made. */
    record Pending<R>(PendingApproval approval, String requestId) implements Unanswered<R> {
        @Override
        public int status() {
            return PendingApproval.STATUS;
        }

        @Override
        public String title() {
            return PendingApproval.TITLE;
        }

        @Override
        public String detail() {
            return approval.words();
        }
    }

    default Optional<R> answer() {
        return this instanceof Answered<R>(R value) ? Optional.of(value) : Optional.empty();
    }
}
