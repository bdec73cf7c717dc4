package io.craton.hsm.core;

/**
 * How messages, alerts, approvals and logs name tokens and keys. A slot or handle stands alone only if no name is known.
 * Names are escaped, because others have chosen them.
 */
public final class Wording {
    /** Stands for the label of a private object while it is sealed. */
    public static final String SEALED_NAME = "(log in to see its name)";

    private static final String CERTIFICATE_PROVIDER = "certificate:";

    private Wording() {}

    /** For example {@code token "payments"}, or {@code the token in slot 1} if the label is empty. */
    public static String token(String label, int slot) {
        return label.isBlank() ? "the token in slot " + slot : "token " + quote(label.strip());
    }

    /** For approvals and evidence, which must tell two tokens with one label apart: {@code token "payments" (slot 1)}. */
    public static String tokenAndSlot(String label, int slot) {
        return token(label, slot) + (label.isBlank() ? "" : " (slot " + slot + ")");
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

    /** An operator's ID for people: {@code maria} with a certificate, else {@code maria (ldap)}. Other names stay. */
    public static String operator(String id) {
        return Printable.of(
                id.startsWith(CERTIFICATE_PROVIDER)
                        ? id.substring(CERTIFICATE_PROVIDER.length())
                        : id.replaceFirst("^([a-z][a-z0-9-]*):(.+)$", "$2 ($1)"));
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
}
