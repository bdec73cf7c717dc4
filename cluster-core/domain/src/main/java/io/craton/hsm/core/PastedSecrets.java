package io.craton.hsm.core;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds secrets that someone has put where a name or other text belongs, by their form. Everything that records or
 * repeats such text passes it through {@link #masked}. A secret is also found if only its beginning is there, and the time is
 * linear in the length of the text. PINs and passwords have no form, and are not found. Stateless.
 */
public final class PastedSecrets {
    /** Replaces a secret. It is shorter than any secret. */
    public static final String MASK = "(secret)";

    /** Begins the secret of an access key, which would otherwise look like a digest. */
    public static final String ACCESS_KEY_PREFIX = "cratonsk";

    private static final String OWN_MARKER = "raton";

    /** At least this many characters follow the marker of a secret. Fewer follow in {@code access-key:ID}. */
    private static final int MIN_CHARS_AFTER_MARKER = 22;

    /**
     * @param marker occurs in every match, in any case. It begins with no hexadecimal digit, so that the digests and
     *     times of an audit record are passed quickly
     * @param pattern its only group is the secret; a match without it is skipped
     */
    private record Form(String noun, String marker, Pattern pattern) {
        Form(String noun, String marker, String pattern) {
            this(noun, marker, Pattern.compile(pattern));
        }

        boolean isIn(String text) {
            return pattern.matcher(text).results().anyMatch(it -> it.start(1) >= 0);
        }

        String masked(String text) {
            return pattern.matcher(text).replaceAll(it -> Matcher.quoteReplacement(masked(text, it)));
        }

        private static String masked(String text, MatchResult match) {
            return match.start(1) < 0 ? match.group() : text.substring(match.start(), match.start(1)) + MASK;
        }
    }

    private static final List<Form> FORMS = List.of(
            new Form("an API token", OWN_MARKER, "(?i)craton_api_(?:[0-9a-f]{16}_)?+([0-9a-f]{8}\\w*+)"),
            new Form("a sign-in token", OWN_MARKER, "(?i)craton_signin_([\\w-]{40,}+)"),
            new Form("a join token", OWN_MARKER, "(?i)craton1-[0-9a-f]{8}-([0-9a-f]{8}[0-9a-f-]*+)"),
            new Form("a key share", OWN_MARKER, "(?i)craton-share1-([0-9a-f\\s-]{24,200}(?<=[0-9a-f])\\b)"),
            new Form("a secret access key", OWN_MARKER, "(?i)" + ACCESS_KEY_PREFIX + "([A-Z2-7]{16,}+)"),
            // Without its prefix, a secret is known only by what precedes it.
            new Form("a secret access key", "rat", "CRAT[A-Z2-7]{16}(?:[:/, ]|%3A)([0-9a-f]{16,}+)"),
            new Form("a secret access key", "t_access", "(?i)secret_access_key *+= *+([\\w/+=]{16,}+)"),
            new Form("a secret access key", "s-key", "access-key(?::|%3A)([0-9a-f]{32,}+)"),
            new Form("an API token", "token", "token(?::|%3A)(?:[0-9a-f]{16}_)?+([0-9a-f]{32,}+)"),
            new Form("a Vault token", "hv", "hv[sbr]\\.([\\w-]{60,}+|[A-Za-z0-9]{24}(?![\\w-]))"),
            // A header alone also matches, so that no text is searched twice.
            new Form("a JWT", "yj", "eyJ[\\w-]*+(\\.e[\\w-]{8}[\\w.-]*+)?"),
            // Its line breaks may be escaped. It takes nothing else from the JSON around it.
            new Form(
                    "a private key",
                    "private",
                    "-----BEGIN[A-Z0-9 +%]{1,24}PRIVATE(?:[ +]|%20)KEY-----"
                            + "(?=(?s:.{0,24}?)(?:[A-Za-z0-9+/%]{16}|Proc-Type))"
                            + "((?:[\\w+/=%:,]++|\\\\[nrtu]|\\s++(?=[\\w+/-])|-(?!----END))++)"));

    /** For each ASCII character, the indexes of the forms whose marker begins with it. */
    private static final int[][] FORMS_BY_LETTER = IntStream.range(0, 128)
            .mapToObj(letter -> IntStream.range(0, FORMS.size())
                    .filter(form -> FORMS.get(form).marker().charAt(0) == Character.toLowerCase(letter))
                    .toArray())
            .toArray(int[][]::new);

    private PastedSecrets() {}

    /** The text with {@link #MASK} for each secret. Public parts stay, such as the ID of an API token. Idempotent. */
    public static String masked(String text) {
        String masked = text;
        for (int left = candidates(text); left != 0; left &= left - 1) {
            masked = FORMS.get(Integer.numberOfTrailingZeros(left)).masked(masked);
        }
        return masked;
    }

    /** The kind of a secret in the text, such as {@code an API token}. */
    public static Optional<String> kindIn(String text) {
        for (int left = candidates(text); left != 0; left &= left - 1) {
            Form form = FORMS.get(Integer.numberOfTrailingZeros(left));
            if (form.isIn(text)) {
                return Optional.of(form.noun());
            }
        }
        return Optional.empty();
    }

    /** Whether the text has a secret that this product has issued. No ordinary name looks like one of those. */
    public static boolean hasOwn(String text) {
        return FORMS.stream().anyMatch(form -> form.marker().equals(OWN_MARKER) && form.isIn(text));
    }

    /**
     * One bit for each form whose marker the text has. One pass without allocation, because every text of every audit
     * record comes here.
     */
    private static int candidates(String text) {
        int found = 0;
        for (int at = 0; at < text.length() - MIN_CHARS_AFTER_MARKER; at++) {
            char letter = text.charAt(at);
            if (letter < FORMS_BY_LETTER.length) {
                for (int form : FORMS_BY_LETTER[letter]) {
                    String marker = FORMS.get(form).marker();
                    if (at + marker.length() + MIN_CHARS_AFTER_MARKER <= text.length()
                            && text.regionMatches(true, at, marker, 0, marker.length())) {
                        found |= 1 << form;
                    }
                }
            }
        }
        return found;
    }
}
