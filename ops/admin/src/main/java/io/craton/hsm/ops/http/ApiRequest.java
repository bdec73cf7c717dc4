package io.craton.hsm.ops.http;

import io.craton.hsm.ops.route.TokenCredential;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An unparsed API request.
 *
 * @param source the client's address
 * @param chain the client's certificates from the TLS handshake; empty if it presented none
 * @param authorization the header of that name, which can contain a secret
 * @param crossOrigin whether a browser sent the request on behalf of another origin
 * @param body wiped by the {@link Dispatcher}
 */
record ApiRequest(
        String source,
        List<X509Certificate> chain,
        Optional<String> authorization,
        boolean crossOrigin,
        Optional<String> contentType,
        Optional<IdempotencyKey> idempotencyKey,
        Map<String, String> pathParameters,
        Map<String, List<String>> query,
        byte[] body,
        TokenCredential credential) {
    /** Whether the request only asks for the answer to an earlier one, and must not be executed. */
    boolean isRepetition() {
        return idempotencyKey
                .filter(key -> key.attempt() == IdempotencyKey.Attempt.LATER)
                .isPresent();
    }

    @Override
    public String toString() {
        return "ApiRequest[" + source + "]";
    }
}
