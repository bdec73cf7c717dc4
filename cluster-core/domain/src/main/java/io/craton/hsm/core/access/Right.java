package io.craton.hsm.core.access;

import io.craton.hsm.core.mechanism.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An operation that a {@link Grant} permits. The names are persisted in the text of grants, and never change. {@link
 * RequiredRights} says which rights a call needs.
 */
public enum Right {
    ENCRYPT,
    DECRYPT,
    /** Compute signatures and MACs. */
    SIGN,
    VERIFY,
    /** Derive other keys from the key, or digest its value. */
    DERIVE,
    /** Wrap or encapsulate other keys with the key. */
    WRAP,
    /** Unwrap or decapsulate other keys with the key. */
    UNWRAP,
    /** Read the value of a key or data object, or wrap the key, if its attributes allow that. */
    EXPORT,
    /** Generate, import, unwrap, derive and copy token objects. */
    CREATE,
    /** Destroy token objects. Together with {@link #CREATE}, also change their attributes. */
    DESTROY,
    /** Rotate a key, and change its state, dates, limits and schedules. */
    LIFECYCLE,
    /** Log in as security officer, initialise the token and set its PINs. It applies to the whole token. */
    SO,
    /** See the key, and ask approvers for a {@linkplain TemporaryRights temporary right} to use it. */
    ON_APPROVAL;

    /** The rights that {@code use} stands for. */
    public static final Set<Right> USE = Collections.unmodifiableSet(EnumSet.range(ENCRYPT, UNWRAP));

    /** The rights that show the public keys and certificates of a key. */
    public static final Set<Right> USE_OR_ASK = Collections.unmodifiableSet(
            EnumSet.copyOf(Stream.concat(USE.stream(), Stream.of(ON_APPROVAL)).toList()));

    /** All rights that allow something without an approval. */
    public static final Set<Right> DIRECT = Collections.unmodifiableSet(EnumSet.range(ENCRYPT, SO));

    private static final String USE_TEXT = "use";

    private final String text = name().toLowerCase(Locale.ROOT).replace('_', '-');

    /** The right for an operation with an existing key, or for generating one. */
    public static Right of(Operation operation) {
        return switch (operation) {
            case ENCRYPT -> ENCRYPT;
            case DECRYPT -> DECRYPT;
            case SIGN, SIGN_RECOVER -> SIGN;
            case VERIFY, VERIFY_RECOVER -> VERIFY;
            case DERIVE, DIGEST -> DERIVE;
            case WRAP, ENCAPSULATE -> WRAP;
            case UNWRAP, DECAPSULATE -> UNWRAP;
            case GENERATE, GENERATE_KEY_PAIR -> CREATE;
        };
    }

    /** Whether {@link #ON_APPROVAL} holds it back, because it would let an application use a key without asking. */
    public boolean yieldsToApproval() {
        return this == EXPORT || USE.contains(this);
    }

    /** The name in the text of a grant. */
    public String text() {
        return text;
    }

    /** The names of these rights in a fixed order, with {@code use} in place of the seven that it stands for. */
    public static List<String> words(Set<Right> rights) {
        boolean hasUse = rights.containsAll(USE);
        List<String> words = new ArrayList<>(hasUse ? List.of(USE_TEXT) : List.of());
        rights.stream()
                .filter(right -> !hasUse || !USE.contains(right))
                .sorted()
                .forEach(right -> words.add(right.text()));
        return List.copyOf(words);
    }

    /**
     * Reads names that are separated by commas, such as {@code use,export}.
     *
     * @throws IllegalArgumentException with a message for the operator
     */
    public static Set<Right> parse(String text) {
        Set<Right> rights = EnumSet.noneOf(Right.class);
        for (String word : text.split(",", -1)) {
            rights.addAll(word.equals(USE_TEXT) ? USE : Set.of(named(word)));
        }
        return rights;
    }

    private static Right named(String word) {
        for (Right right : values()) {
            if (right.text().equals(word)) {
                return right;
            }
        }
        throw new IllegalArgumentException("unknown operation \"" + word + "\": expected one of " + USE_TEXT + ", "
                + Arrays.stream(values()).map(Right::text).collect(Collectors.joining(", ")));
    }
}
