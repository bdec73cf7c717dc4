package io.craton.hsm.auth;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Identifies an operator by provider and name. The same name at two providers identifies two operators.
 *
 * @param provider the configured name of the provider: at most {@value #MAX_PROVIDER_BYTES} lower-case letters, digits
 *     and hyphens
 * @param name in the provider's spelling: 1 to {@value #MAX_NAME_BYTES} bytes of UTF-8, without control characters
 */
public record OperatorId(String provider, String name) implements Comparable<OperatorId> {
    /** The provider name of operators who use a client certificate. */
    public static final String CERTIFICATE = "certificate";

    public static final int MAX_PROVIDER_BYTES = 32;
    public static final int MAX_NAME_BYTES = 256;

    private static final Pattern PROVIDER = Pattern.compile("[a-z][a-z0-9-]{0," + (MAX_PROVIDER_BYTES - 1) + "}");

    private static final Comparator<OperatorId> ORDER =
            Comparator.comparing(OperatorId::provider).thenComparing(OperatorId::name);

    public OperatorId {
        requireProvider(provider);
        if (!isName(name)) {
            throw new IllegalArgumentException(
                    "an operator name must have 1 to " + MAX_NAME_BYTES + " bytes and no control characters");
        }
    }

    /** Returns empty if the provider or the name is invalid. */
    public static Optional<OperatorId> of(String provider, String name) {
        return PROVIDER.matcher(provider).matches() && isName(name)
                ? Optional.of(new OperatorId(provider, name))
                : Optional.empty();
    }

    /** Whether {@code text} can be the name of an operator. */
    public static boolean isName(String text) {
        return !text.isBlank()
                && text.length() <= MAX_NAME_BYTES
                && text.getBytes(StandardCharsets.UTF_8).length <= MAX_NAME_BYTES
                && text.codePoints()
                        .noneMatch(point -> Character.getType(point) == Character.CONTROL
                                || Character.getType(point) == Character.FORMAT
                                || Character.getType(point) == Character.SURROGATE
                                || Character.getType(point) == Character.LINE_SEPARATOR
                                || Character.getType(point) == Character.PARAGRAPH_SEPARATOR);
    }

    /** Returns {@code provider} if it is a valid provider name, and throws otherwise. */
    public static String requireProvider(String provider) {
        if (!PROVIDER.matcher(provider).matches()) {
            throw new IllegalArgumentException("a provider name must have at most " + MAX_PROVIDER_BYTES
                    + " lower-case letters, digits and hyphens, and start with a letter");
        }
        return provider;
    }

    /**
     * Normalizes the spellings that a directory treats as one name (case, width, repeated spaces). Failed attempts are
     * counted under this id.
     */
    public OperatorId folded() {
        String plain = Normalizer.normalize(name, Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT)
                .strip()
                .replaceAll("\\s+", " ");
        return isName(plain) ? new OperatorId(provider, plain) : this;
    }

    /**
     * The same name at any provider counts as the same person, so that operators cannot approve their own requests by
     * signing in another way.
     */
    public boolean isSamePerson(OperatorId other) {
        return folded().name().equals(other.folded().name());
    }

    @Override
    public int compareTo(OperatorId other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return provider + ":" + name;
    }
}
