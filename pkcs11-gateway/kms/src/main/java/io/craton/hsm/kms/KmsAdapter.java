package io.craton.hsm.kms;

import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.fault.Refusal;
import java.util.Optional;

/**
 * One protocol of the KMS listener. An adapter translates routes, formats, errors and credentials, and leaves every
 * decision to the key service. Implementations are thread-safe, and may block until the deadline of the request.
 */
public interface KmsAdapter {
    /** The name in metrics, such as {@code vault}. */
    String protocol();

    /** The interface that an application must name to use this protocol. */
    ApplicationInterface served();

    /** Whether the request belongs to this protocol. Its body has not been read yet. */
    boolean serves(KmsRequest request);

    /**
     * The token in the headers. The listener checks it before it reads a long body from an anonymous connection.
     *
     * @throws Refusal if the headers are malformed
     */
    default Optional<String> token(KmsRequest head) {
        return head.bearerToken();
    }

    /** The longest body that the listener reads for this request; at least {@link KmsRequest#MAX_BODY_BYTES}. */
    default int maxBodyBytes(KmsRequest head) {
        return KmsRequest.MAX_BODY_BYTES;
    }

    /** @throws Refusal if the request is not carried out; {@link #refused} then makes the response */
    KmsResponse handle(KmsRequest request);

    /** The protocol's own error. The listener also calls this for its limits, with at most the start of the body. */
    KmsResponse refused(KmsRequest request, Refusal refusal);

    /** Present if the client waits for replies before it ends its body. The listener then does not call {@link #handle}. */
    default Optional<Conversation> conversation(KmsRequest request) {
        return Optional.empty();
    }

    /** A request whose body and response are streams. The body has the same limits in total. Not thread-safe. */
    interface Conversation {
        /** The status and headers. Its body is empty, and its trailers end a conversation that was not refused. */
        KmsResponse opening();

        /**
         * Takes the next bytes of the body, which can end anywhere, and returns the next bytes of the response.
         *
         * @throws Refusal to end the response with the trailers of {@link KmsAdapter#refused}
         */
        byte[] received(byte[] bytes);
    }
}
