package io.craton.hsm.ops.console;

import java.util.Map;
import java.util.Set;

/** The {@code craton-admin} command that corresponds to each page. */
final class CommandLines {
    static final String HELP = "craton-admin --help";
    static final String STATUS = "craton-admin status";
    static final String ALERTS = "craton-admin alerts";
    static final String CLUSTER = "craton-admin cluster status";
    static final String KEY_PROTECTION = "craton-admin cluster key protection";
    static final String CERTIFICATES = "craton-admin cluster certificates";
    static final String TOKENS = "craton-admin token list";
    static final String MECHANISMS = "craton-admin mechanism list";
    static final String SELF_TESTS = "craton-admin fips status";
    static final String OPERATORS = "craton-admin operator list";
    static final String AUDIT = "craton-admin audit status";
    static final String APPROVALS = "craton-admin approval list";

    private static final Set<String> NUMBERS = Set.of("slot", "handle", "object");

    private CommandLines() {}

    /** A {@code key} command for a token. */
    static String keys(String command, String slot) {
        return "craton-admin key " + command + " --slot " + number(slot);
    }

    static String key(String command, String slot, String handle) {
        return keys(command, slot) + " --handle " + number(handle);
    }

    static String sessions(String slot) {
        return "craton-admin session list --slot " + number(slot);
    }

    /** A command with options, in the order of the map. */
    static String of(String command, Map<String, String> options) {
        StringBuilder line = new StringBuilder("craton-admin ").append(command);
        options.forEach((name, value) -> line.append(" --")
                .append(name)
                .append(' ')
                .append(NUMBERS.contains(name) ? number(value) : quoted(value)));
        return line.toString();
    }

    /** Quotes any text as one argument for a POSIX shell. Control characters are dropped. */
    static String quoted(String text) {
        return text.matches("[A-Za-z0-9_][A-Za-z0-9_.:/@=-]*")
                ? text
                : "'" + text.replaceAll("\\p{Cntrl}", "").replace("'", "'\\''") + "'";
    }

    /** Operators copy these commands into a shell, so only numbers are taken from the URL. */
    private static String number(String text) {
        return text.matches("\\d{1,20}") ? text : "0";
    }
}
