package io.craton.hsm.core;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.function.IntPredicate;

/** Percent-encoding (RFC 3986, section 2.1) for URIs and headers. */
public final class PercentEncoding {

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private PercentEncoding() {}

    /** Encodes a path segment or a query value, as UTF-8. */
    public static String encode(String text) {
        return encode(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Encodes every byte except the unreserved characters (section 2.3). */
    public static String encode(byte[] bytes) {
        return encodeExcept(bytes, it -> it > 0 && (Character.isLetterOrDigit(it) || "-._~".indexOf(it) >= 0));
    }

    /** For a header value: keeps the ASCII characters from {@code lowest} to the tilde, except the percent sign. */
    public static String encodeHeader(byte[] bytes, char lowest) {
        return encodeExcept(bytes, it -> it >= lowest && it <= '~' && it != '%');
    }

    private static String encodeExcept(byte[] bytes, IntPredicate isKept) {
        StringBuilder text = new StringBuilder(3 * bytes.length);
        for (byte octet : bytes) {
            if (isKept.test(octet)) {
                text.append((char) octet);
            } else {
                HEX.toHexDigits(text.append('%'), octet);
            }
        }
        return text.toString();
    }
}
