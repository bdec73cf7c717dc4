package io.craton.hsm.core;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Prepares the arguments that a program did not expect for an error message. One of them may be a secret. */
public final class UnknownArguments {
    private static final Pattern OPTION = Pattern.compile("--[a-z-]+(?==|$)|-[A-Za-z]");
    private static final String HIDDEN = "...";

    private UnknownArguments() {}

    /**
     * Keeps the names of options, and hides all values.
     *
     * @param expectsCommand whether the first argument is in the place of a command, and is kept
     */
    public static List<String> masked(List<String> arguments, boolean expectsCommand) {
        String[] masked = arguments.stream().map(UnknownArguments::masked).toArray(String[]::new);
        if (expectsCommand && masked.length > 0 && !arguments.getFirst().startsWith("-")) {
            masked[0] = PastedSecrets.masked(arguments.getFirst());
        }
        return List.of(masked);
    }

    private static String masked(String argument) {
        Matcher option = OPTION.matcher(argument);
        if (!option.lookingAt()) {
            return HIDDEN;
        }
        return option.end() == argument.length() ? argument : option.group() + "=" + HIDDEN;
    }
}
