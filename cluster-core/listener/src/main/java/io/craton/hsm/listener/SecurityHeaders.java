package io.craton.hsm.listener;

import java.util.HashMap;
import java.util.Map;

/** Security headers for every response: no caching, no subresources, no framing, and HTTPS only. */
public final class SecurityHeaders {
    public static final Map<String, String> ALL = Map.of(
            "Cache-Control", "no-store",
            "Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'",
            "Referrer-Policy", "no-referrer",
            "Strict-Transport-Security", "max-age=31536000",
            "X-Content-Type-Options", "nosniff",
            "X-Frame-Options", "DENY");

    /** For console pages: only scripts, styles, images and requests from the same origin, and nothing inline. */
    public static final Map<String, String> OF_PAGES = pages();

    /**
     * For the documentation, which shares the console's address. The sandbox gives its pages an origin of their own, so
     * the console and the API treat their scripts like those of any other site.
     */
    public static final Map<String, String> OF_DOCUMENTATION = documentation();

    private static Map<String, String> documentation() {
        Map<String, String> headers = new HashMap<>(ALL);
        headers.put(
                "Content-Security-Policy",
                "sandbox allow-scripts allow-forms allow-downloads; default-src 'none'; "
                        + "script-src 'self' 'unsafe-inline'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; "
                        + "form-action 'self'; base-uri 'none'; frame-ancestors 'none'");
        return Map.copyOf(headers);
    }

    private static Map<String, String> pages() {
        Map<String, String> headers = new HashMap<>(ALL);
        headers.put(
                "Content-Security-Policy",
                "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
                        + "form-action 'self'; base-uri 'none'; frame-ancestors 'none'");
        // With no-referrer, browsers would also omit the origin of a form.
        headers.put("Referrer-Policy", "same-origin");
        headers.put("Cross-Origin-Opener-Policy", "same-origin");
        headers.put("Cross-Origin-Resource-Policy", "same-origin");
        return Map.copyOf(headers);
    }

    private SecurityHeaders() {}
}
