package io.craton.hsm.ops.console.page;

import io.craton.hsm.core.Wording;
import io.craton.hsm.ops.api.token.SlotView;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The {@code craton-admin} command that corresponds to each page. */
public final class CommandLines {
    static final String HELP = "craton-admin --help";
    public static final String STATUS = "craton-admin status";
    public static final String ALERTS = "craton-admin alerts";
    public static final String CLUSTER = "craton-admin cluster status";
    public static final String KEY_PROTECTION = "craton-admin cluster key protection";
    public static final String CERTIFICATES = "craton-admin cluster certificates";
    public static final String TOKENS = "craton-admin token list";
    public static final String MECHANISMS = "craton-admin mechanism list";
    public static final String SELF_TESTS = "craton-admin fips status";
    public static final String OPERATORS = "craton-admin operator list";
    public static final String AUDIT = "craton-admin audit status";
    public static final String APPROVALS = "craton-admin approval list";

    private static final Set<String> NUMBERS = Set.of("slot", "handle", "object");
    private static final Set<String> FLAGS = Set.of("changes");

    private CommandLines() {}

    /** A {@code key} command for a token. */
    public static String keys(String command, String slot) {
        return "craton-admin key " + command + " --slot " + number(slot);
    }

    /** The option that selects a token: by its label, unless that cannot be an argument. Starts with a space. */
    public static String token(String label, String slot) {
        return isArgument(label) ? " --token " + quoted(label) : " --slot " + number(slot);
    }

    /** The same, with the label from a list of slots. */
    public static String token(List<SlotView> slots, String slot) {
        return token(
                slots.stream()
                        .filter(it -> Integer.toString(it.slot()).equals(slot))
                        .map(SlotView::label)
                        .findFirst()
                        .orElse(""),
                slot);
    }

    /** The argument that selects a key: its name, unless that is empty or cannot be an argument. Starts with a space. */
    public static String key(String name, String handle) {
        return isArgument(name) ? " " + quoted(name) : " --handle " + number(handle);
    }

    /** The command line reads a leading minus as an option, and a leading at sign as a file. */
    private static boolean isArgument(String name) {
        return name.matches("[^-@\\p{C}]\\P{C}*");
    }

    /** A command with options, in the order of the map. */
    public static String of(String command, Map<String, String> options) {
        StringBuilder line = new StringBuilder("craton-admin ").append(command);
        options.forEach((name, value) -> {
            if (!FLAGS.contains(name)) {
                line.append(" --")
                        .append(name.equals("object") ? "handle" : name)
                        .append(' ')
                        .append(NUMBERS.contains(name) ? number(value) : quoted(value));
            } else if (Boolean.parseBoolean(value)) {
                line.append(" --").append(name);
            }
        });
        return line.toString();
    }

    /** Quotes any text as one argument for a POSIX shell. Control characters are dropped. */
    public static String quoted(String text) {
        return Wording.shellWord(text);
    }

    /** Operators copy these commands into a shell, so only numbers are taken from the URL. */
    private static String number(String text) {
        return text.matches("\\d{1,20}") ? text : "0";
    }
}
