package io.craton.hsm.core;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How messages, alerts, approvals and logs name tokens and keys. A slot or handle stands alone only if no name is known.
 * Names are escaped, because others have chosen them.
 */
public final class Wording {
    /** Stands for the label of a private object while it is sealed. */
    public static final String SEALED_NAME = "(log in to see its name)";

    private static final Pattern OPERATOR_ID = Pattern.compile("([a-z][a-z0-9-]*):(.+)", Pattern.DOTALL);

    /** Lists what is allowed, because many characters look like a parenthesis or a comma. */
    private static final Pattern PLAIN_NAME = Pattern.compile("[\\p{IsLatin}\\w.@-]++(?: [\\p{IsLatin}\\w.@-]++)*+");

    private Wording() {}

    /** For example {@code token "payments"}, or {@code the token in slot 1} if the label is empty. */
    public static String token(String label, int slot) {
        return label.isBlank() ? "the token in slot " + slot : "token " + quote(label.strip());
    }

    /**
     * What follows a noun such as "the key": {@code "web"}, else {@code with ID 0a1b}, else {@code with handle 54}.
     *
     * @param id hexadecimal; empty if there is none
     * @param isSealed whether the label and ID cannot be read
     */
    public static String key(String label, String id, String handle, boolean isSealed) {
        if (!label.isEmpty()) {
            return quote(Printable.shortened(label));
        }
        return id.isEmpty()
                ? "with handle " + handle + " " + (isSealed ? SEALED_NAME : "(no name)")
                : "with ID " + Printable.shortened(id);
    }

    /**
     * An operator's ID for people: {@code maria} with a certificate, else {@code maria (ldap)}. A name that could pass
     * for another operator's is quoted: {@code "maria (ldap)" (certificate)}. Text that is no ID stays.
     */
    public static String operator(String id) {
        Matcher parts = OPERATOR_ID.matcher(id);
        if (!parts.matches()) {
            return Printable.of(id);
        }
        String provider = parts.group(1);
        String name = parts.group(2);
        boolean isPlain = PLAIN_NAME.matcher(name).matches();
        return isPlain && provider.equals("certificate")
                ? name
                : (isPlain ? name : quote(name)) + " (" + provider + ")";
    }

    /** Encloses a name in quotation marks, so that it cannot be mistaken for a part of the sentence. */
    public static String quote(String name) {
        return '"' + Printable.of(name.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
    }

    /** For example "1 key" or "41 keys". */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** One word for a POSIX shell. Control characters are dropped. */
    public static String shellWord(String text) {
        return text.matches("[A-Za-z0-9_][A-Za-z0-9_.:/@=-]*")
                ? text
                : "'" + text.replaceAll("\\p{Cntrl}", "").replace("'", "'\\''") + "'";
    }

    /** The text with a capital first letter. */
    public static String capitalized(String text) {
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
