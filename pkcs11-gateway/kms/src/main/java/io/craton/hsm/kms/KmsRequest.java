package io.craton.hsm.kms;

import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An HTTP request of an application. Its text form omits everything that can be secret.
 *
 * @param path as it was sent, with percent-encoding
 * @param query as it was sent, without the question mark; empty if there is none
 * @param headers by name in lower case
 * @param body at most {@link KmsAdapter#maxBodyBytes}; the listener wipes it after the response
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

    /**
     * The limit of a request that only decrypts or verifies. It has room for a body of {@link #MAX_BODY_BYTES} together
     * with the results of that batch, and still fits the memory budget of the smallest node.
     */
    public static final int MAX_REVERSING_BODY_BYTES = 5 << 20;

    /** What a page of keys reserves, because its length is not known in advance. */
    public static final int PAGE_BYTES = 256 << 10;

    private static final String BEARER = "Bearer ";
    private static final Pattern JSON = Pattern.compile("(?i)application/json *(; *charset=\"?utf-8\"?)?");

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

    /** @throws Refusal TOO_LARGE if a body of this length exceeds the limit, which is a whole number of MiB */
    public static void requireAtMost(int maxBytes, long bodyBytes) {
        if (bodyBytes > maxBytes) {
            throw new Refusal(
                    ProblemKind.TOO_LARGE,
                    "The request is longer than " + (maxBytes >> 20)
                            + " MiB. Send smaller batches, encrypt long data with a data key, and sign its digest.");
        }
    }

    /** For the metrics of a protocol that sends its failures with the status 200. Does nothing outside the listener. */
    public static void countAs(ProblemKind failure) {
        if (KmsExchange.CURRENT.isBound()) {
            KmsExchange.CURRENT.get().report(failure.httpStatus());
        }
    }

    /**
     * @param name in lower case
     * @throws Refusal if the header has several values that differ, because a proxy could read another one than this node
     */
    public Optional<String> header(String name) {
        List<String> values = headers.getOrDefault(name, List.of());
        if (values.size() > 1 && values.stream().distinct().count() > 1) {
            throw Refusal.malformed("The header " + name + " must not be repeated with another value.");
        }
        return values.stream().findFirst();
    }

    /**
     * The token in the Authorization header (RFC 6750, section 2.1).
     *
     * @throws Refusal if the header has another scheme
     */
    public Optional<String> bearerToken() {
        return header("authorization").map(value -> {
            if (!value.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
                throw new Refusal(
                        ProblemKind.NOT_SIGNED_IN, "The Authorization header must have the form 'Bearer TOKEN'.");
            }
            return value.substring(BEARER.length()).strip();
        });
    }

    /**
     * The decoded parameters of the query, in their order.
     *
     * @throws Refusal if one is repeated or malformed
     */
    public Map<String, String> parameters() {
        return parameters(query);
    }

    /** As {@link #parameters()}, for any query or form. */
    public static Map<String, String> parameters(String query) {
        Map<String, String> parameters = new LinkedHashMap<>();
        for (String pair : query.split("&", -1)) {
            String[] parts = pair.split("=", 2);
            if (!pair.isEmpty()
                    && parameters.put(decoded(parts[0]), parts.length == 2 ? decoded(parts[1]) : "") != null) {
                throw Refusal.malformed("A query parameter must not be repeated.");
            }
        }
        return parameters;
    }

    /**
     * Decodes a part of a path, in which a plus sign is not a space.
     *
     * @throws Refusal if it is malformed
     */
    public static String decodePath(String part) {
        return decoded(part.replace("+", "%2B"));
    }

    private static String decoded(String encoded) {
        try {
            String text = URLDecoder.decode(encoded, StandardCharsets.UTF_8);
            // The decoder replaces invalid bytes, so that different names would become the same.
            if (text.chars().noneMatch(it -> it == 0xFFFD || Character.isISOControl(it))) {
                return text;
            }
        } catch (IllegalArgumentException _) {
            // Refused below.
        }
        throw Refusal.malformed("The path and query must be percent-encoded UTF-8 without control characters.");
    }

    /** A web page cannot make a browser send this type, with its client certificate, to another origin. */
    public void requireJson() {
        if (!JSON.matcher(header("content-type").orElse("")).matches()) {
            throw new Refusal(ProblemKind.WRONG_CONTENT_TYPE, "Send the header 'Content-Type: application/json'.");
        }
    }

    public KmsRequest withBody(byte[] received) {
        return new KmsRequest(method, path, query, headers, received, address, certificates, deadlineNanos);
    }

    @Override
    public String toString() {
        return "a request from " + address;
    }
}
