package io.craton.hsm.auth.application;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.application.Credential;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * The text of API tokens: {@code craton_api_}, a public ID, an underscore, and 256 random bits, both in hexadecimal. That
 * many bits cannot be guessed, so a plain SHA-256 digest protects the stored form.
 */
public final class ApiTokens {
    /** Lets secret scanners find a token. */
    static final String PREFIX = "craton_api_";

    private static final int SECRET_BYTES = 32;
    private static final int ID_END = PREFIX.length() + Credential.ApiToken.ID_CHARS;

    /** @param credential what the cluster stores */
    public record Issued(String token, Credential.ApiToken credential) {
        @Override
        public String toString() {
            return credential.text();
        }
    }

    private ApiTokens() {}

    public static Issued issue(SecureRandom random, Instant expires) {
        String id = hex(random, Credential.ApiToken.ID_CHARS / 2);
        String token = PREFIX + id + "_" + hex(random, SECRET_BYTES);
        return new Issued(
                token,
                new Credential.ApiToken(
                        id, Sha256.hex(token.getBytes(StandardCharsets.UTF_8)), expires.toEpochMilli()));
    }

    private static String hex(SecureRandom random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        String text = HexFormat.of().formatHex(bytes);
        Arrays.fill(bytes, (byte) 0);
        return text;
    }

    /** Empty unless the text has the prefix and the length of a token. */
    static Optional<String> idOf(String token) {
        return token.startsWith(PREFIX) && token.length() == ID_END + 1 + 2 * SECRET_BYTES
                ? Optional.of(token.substring(PREFIX.length(), ID_END))
                : Optional.empty();
    }

    /** Compares in constant time. */
    static boolean matches(String token, Credential.ApiToken credential) {
        return Sha256.matches(token.getBytes(StandardCharsets.UTF_8), credential.digest());
    }
}
