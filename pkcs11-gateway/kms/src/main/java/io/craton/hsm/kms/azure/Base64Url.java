package io.craton.hsm.kms.azure;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Bytes that JSON carries in Base64 for URLs (RFC 4648, section 5). Closing wipes them, and the text form omits them. */
final class Base64Url implements AutoCloseable {
    private static final Base64.Encoder ENCODER = Base64.getUrlEncoder().withoutPadding();

    private final byte[] bytes;

    /** Takes ownership of the array. */
    Base64Url(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Azure also reads the standard alphabet, which Jsign sends. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static Base64Url parse(String text) {
        return new Base64Url(
                Base64.getUrlDecoder().decode(text.replace('+', '-').replace('/', '_')));
    }

    static byte[] orEmpty(@Nullable Base64Url value) {
        return value == null ? new byte[0] : value.bytes;
    }

    byte[] bytes() {
        return bytes;
    }

    @JsonValue
    String text() {
        return ENCODER.encodeToString(bytes);
    }

    @Override
    public void close() {
        Arrays.fill(bytes, (byte) 0);
    }
}
