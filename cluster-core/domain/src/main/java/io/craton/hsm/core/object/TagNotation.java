package io.craton.hsm.core.object;

import io.craton.hsm.core.Printable;
import io.craton.hsm.core.fault.Refusal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * How people write tags on the command line and in the console: {@code env=prod,team=payments}. Spaces around names and
 * values are ignored. A backslash takes the next character as it is, and a backslash with {@code u} and four hexadecimal
 * digits stands for one character. Thread-safe.
 */
public final class TagNotation {
    /** For the person who fills in a form. */
    public static final String HINT = "NAME=VALUE, separated by commas. No secrets.";

    /** Leaves room for the longest tags, with every character escaped. */
    private static final int MAX_CHARS = 6 * KeyTags.MAX_BYTES;

    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|(.))", Pattern.DOTALL);
    private static final Pattern SPECIAL_IN_NAME = Pattern.compile("[\\\\,=]|\\A | \\z");
    private static final Pattern SPECIAL_IN_VALUE = Pattern.compile("[\\\\,]|\\A | \\z");

    private TagNotation() {}

    /** The text that {@link #parse} reads, sorted by name and without invisible characters. */
    public static String text(Map<String, String> tags) {
        return new TreeMap<>(tags)
                .entrySet().stream()
                        .map(tag -> escaped(tag.getKey(), SPECIAL_IN_NAME) + "="
                                + escaped(tag.getValue(), SPECIAL_IN_VALUE))
                        .collect(Collectors.joining(","));
    }

    /** The text that {@link #names} reads. */
    public static String text(Collection<String> names) {
        return names.stream().map(name -> escaped(name, SPECIAL_IN_NAME)).collect(Collectors.joining(","));
    }

    private static String escaped(String text, Pattern special) {
        return Printable.of(special.matcher(text).replaceAll("\\\\$0"));
    }

    /** @throws Refusal if the text is malformed, or no key can have these tags */
    public static SortedMap<String, String> parse(String text) {
        SortedMap<String, String> tags = new TreeMap<>();
        for (String entry : entries(text)) {
            int equals = indexOf('=', entry, 0);
            if (equals == entry.length()) {
                throw Refusal.malformed("Write tags as NAME=VALUE, separated by commas. " + quoted(entry)
                        + " does not have this form.");
            }
            String name = plain(entry.substring(0, equals));
            if (tags.put(name, plain(entry.substring(equals + 1))) != null) {
                throw Refusal.malformed("The tag " + quoted(name) + " is given twice.");
            }
        }
        KeyTags.check(tags);
        return tags;
    }

    /**
     * Reads names that are separated by commas.
     *
     * @throws Refusal if one is empty or has a value
     */
    public static List<String> names(String text) {
        return entries(text).stream().map(TagNotation::name).toList();
    }

    private static String name(String entry) {
        if (entry.isBlank() || indexOf('=', entry, 0) < entry.length()) {
            throw Refusal.malformed(quoted(entry) + " is not the name of a tag.");
        }
        return plain(entry);
    }

    /**
     * Whether the tags meet all conditions of a filter.
     *
     * @param filter {@code NAME=VALUE}, or {@code NAME} for any value; several are separated by commas
     * @throws Refusal if the filter is malformed, whatever the tags
     */
    public static boolean matches(Map<String, String> tags, String filter) {
        boolean meetsAll = true;
        for (String condition : entries(filter)) {
            meetsAll &= indexOf('=', condition, 0) < condition.length()
                    ? tags.entrySet().containsAll(parse(condition).entrySet())
                    : tags.containsKey(name(condition));
        }
        return meetsAll;
    }

    private static List<String> entries(String text) {
        if (text.length() > MAX_CHARS) {
            throw Refusal.malformed(KeyTags.LIMITS);
        }
        List<String> entries = new ArrayList<>();
        for (int start = 0;
                !text.isEmpty() && start <= text.length();
                start += entries.getLast().length() + 1) {
            entries.add(text.substring(start, indexOf(',', text, start)));
        }
        return entries;
    }

    /** The position of the first such character that is not escaped, or else the length of the text. */
    private static int indexOf(char wanted, String text, int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) != wanted) {
            at += text.charAt(at) == '\\' ? 2 : 1;
        }
        return Math.min(at, text.length());
    }

    /** Without escapes, and without the spaces around it that are not escaped. */
    private static String plain(String field) {
        int start = 0;
        while (field.startsWith(" ", start)) {
            start++;
        }
        int end = start;
        for (int at = start; at < field.length(); ) {
            char first = field.charAt(at);
            at = Math.min(field.length(), at + (first == '\\' ? 2 : 1));
            end = first == ' ' ? end : at;
        }
        return ESCAPE.matcher(field.substring(start, end))
                .replaceAll(it -> Matcher.quoteReplacement(
                        it.group(1) == null ? it.group(2) : Character.toString(HexFormat.fromHexDigits(it.group(1)))));
    }

    private static String quoted(String text) {
        return '"' + Printable.of(Printable.shortened(text)) + '"';
    }
}
