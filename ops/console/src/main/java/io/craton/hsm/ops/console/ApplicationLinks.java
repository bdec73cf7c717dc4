package io.craton.hsm.ops.console;

import io.craton.hsm.ops.console.page.CommandLines;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The URL, commands and texts of an application. An imported name may contain any character. */
public final class ApplicationLinks {
    private ApplicationLinks() {}

    public static String page(String name) {
        return "/applications/"
                + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** The words of a credential, to stand alone. */
    public static String capitalised(String words) {
        return Character.toUpperCase(words.charAt(0)) + words.substring(1);
    }

    public static String command(String verb, String name) {
        return "craton-admin application " + verb + " " + CommandLines.quoted(name);
    }

    public static String command(String verb, String name, String option, String value) {
        return command(verb, name) + " " + option + " " + CommandLines.quoted(value);
    }

    /**
     * The tokens that a grant names; empty if it covers all slots.
     *
     * @param tokens alternates slot numbers and their texts
     */
    public static String tokensOf(String grant, List<String> tokens) {
        List<String> slots =
                List.of(grant.replaceFirst("(?s)^slot=(\\S*).*", "$1").split(",", -1));
        return IntStream.range(0, tokens.size() / 2)
                .filter(i -> slots.contains(tokens.get(2 * i)))
                .mapToObj(i -> tokens.get(2 * i + 1))
                .collect(Collectors.joining(", "));
    }
}
