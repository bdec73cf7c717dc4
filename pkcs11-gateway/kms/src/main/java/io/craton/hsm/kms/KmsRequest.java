package io.craton.hsm.kms;

import io.craton.hsm.core.fault.Refusal;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An HTTP request of an application. Its text form omits everything that can be secret.
 *
 * @param path as it was sent, with percent-encoding
 * @param query as it was sent, without the question mark; empty if there is none
 * @param headers by name in lower case
 * @param body at most {@link #MAX_BODY_BYTES}; the listener wipes it after the response
 * @param address the client's IP address
 * @param certificates the client's verified chain; empty if it presented none
 * @param deadlineNanos in terms of {@link System#nanoTime}
 */
@SuppressWarnings("ArrayRecordComponent") // The body must be wipeable.
public record KmsRequest(
        String method,
        String path,
        String query,
        Map<String, List<String>> headers,
        byte[] body,
        String address,
        List<X509Certificate> certificates,
        long deadlineNanos) {
    /** Room for the longest plaintext and its associated data in Base64. */
    public static final int MAX_BODY_BYTES = 2 << 20;

    /** What a list reserves, because its length is not known in advance. */
    public static final int LIST_BYTES = 256 << 10;

    /**
     * Reserves memory for a result that can be far longer than its request, before that result is made. A further call
     * gives the new total. Does nothing outside the listener.
     *
     * @throws Refusal TOO_MANY_REQUESTS if there is none
     */
    public static void reserveResult(long bytes) {
        if (KmsExchange.CURRENT.isBound()) {
            KmsExchange.CURRENT.get().reserve(bytes);
        }
    }

    /**
     * @param name in lower case
     * @throws Refusal if the header is repeated, because a proxy could read another value than this node
     */
    public Optional<String> header(String name) {
        List<String> values = headers.getOrDefault(name, List.of());
        if (values.size() > 1) {
            throw Refusal.malformed("The header " + name + " must not be repeated.");
        }
        return values.stream().findFirst();
    }

    public KmsRequest withBody(byte[] received) {
        return new KmsRequest(method, path, query, headers, received, address, certificates, deadlineNanos);
    }

    @Override
    public String toString() {
        return "a request from " + address;
    }
}
