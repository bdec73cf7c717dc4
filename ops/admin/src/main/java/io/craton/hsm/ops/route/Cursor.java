package io.craton.hsm.ops.route;

import io.craton.hsm.core.fault.Refusal;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An opaque position in a paged list. It grants no access, so it is not signed or encrypted. */
public final class Cursor {
    static final int DEFAULT_LIMIT = 100;
    public static final int MAX_LIMIT = 1_000;

    /** The longest position is an operator's provider and name. */
    private static final int MAX_CHARS = 512;

    private Cursor() {}

    public static String of(String position) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(position.getBytes(StandardCharsets.UTF_8));
    }

    /** Decodes a cursor. Returns {@code start} if there is none, and empty if it is malformed. */
    public static <T> Optional<T> position(@Nullable String cursor, T start, Function<String, T> parse) {
        return position(cursor, MAX_CHARS, start, parse);
    }

    public static <T> Optional<T> position(@Nullable String cursor, int maxChars, T start, Function<String, T> parse) {
        if (cursor == null) {
            return Optional.of(start);
        }
        if (cursor.length() > maxChars) {
            return Optional.empty();
        }
        try {
            return Optional.of(parse.apply(new String(Base64.getUrlDecoder().decode(cursor), StandardCharsets.UTF_8)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    public static Optional<Integer> limit(@Nullable Integer asked) {
        int limit = asked == null ? DEFAULT_LIMIT : asked;
        return limit >= 1 && limit <= MAX_LIMIT ? Optional.of(limit) : Optional.empty();
    }

    public static Refusal invalid() {
        return Refusal.malformed("The cursor is invalid, or the limit is not between 1 and " + MAX_LIMIT + ".");
    }
}
