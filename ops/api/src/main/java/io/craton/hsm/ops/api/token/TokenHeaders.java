package io.craton.hsm.ops.api.token;

import io.craton.hsm.core.PercentEncoding;
import io.craton.hsm.ops.api.Pin;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/** The headers with which a request gets into an attended token. Reads have no body, and URLs end up in logs. */
public final class TokenHeaders {
    /** The user PIN in UTF-8. Percent signs, and bytes that are not visible ASCII characters, are percent-encoded. */
    public static final String USER_PIN = "Craton-User-Pin";

    /** With the value {@code true}, the request does not log in, and sees only public objects. */
    public static final String PUBLIC_ONLY = "Craton-Public-Only";

    private TokenHeaders() {}

    /** The value of {@link #USER_PIN}. */
    public static String encode(Pin pin) {
        byte[] bytes = pin.utf8();
        String text = PercentEncoding.encodeHeader(bytes, '!');
        Arrays.fill(bytes, (byte) 0);
        return text;
    }

    /** The bytes of the PIN, which the caller must wipe; empty if the value is malformed. */
    public static Optional<byte[]> decode(String value) {
        byte[] bytes = new byte[value.length()];
        try {
            int length = 0;
            for (int at = 0; at < value.length(); at++) {
                char next = value.charAt(at);
                if (!isVisible(next) && next != ' ') {
                    return Optional.empty();
                }
                if (next == '%') {
                    next = (char) HexFormat.fromHexDigits(value, at + 1, at + 3);
                    at += 2;
                }
                bytes[length++] = (byte) next;
            }
            return Optional.of(Arrays.copyOf(bytes, length));
        } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
            return Optional.empty();
        } finally {
            Arrays.fill(bytes, (byte) 0);
        }
    }

    private static boolean isVisible(int character) {
        return character > ' ' && character <= '~';
    }
}
