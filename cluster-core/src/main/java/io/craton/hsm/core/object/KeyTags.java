package io.craton.hsm.core.object;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.fault.Refusal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The syntax and the limits of a key's tags. Their text, such as {@code env=prod,team=payments}, is the value of
 * CKA_VENDOR_TAGS in UTF-8. Spaces around names and values are ignored, and case matters. Thread-safe.
 */
public final class KeyTags {
    public static final int MAX_TAGS = 32;
    public static final int MAX_NAME_BYTES = 64;
    public static final int MAX_VALUE_BYTES = 256;

    /** Of the whole text. A list of keys carries it, and leaves out attributes that are longer than 4 KiB. */
    public static final int MAX_BYTES = 2_048;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:/-]{0," + (MAX_NAME_BYTES - 1) + "}");

    /** Begins the names of the tags in which key management protocols keep their settings. */
    public static final String RESERVED = "kms:";

    private static final int MAX_SETTINGS = 12;
    private static final int MAX_SETTING_BYTES = 40;

    private KeyTags() {}

    /** The short reserved tags. A key has them for every version, because they can mark one as deleted. */
    public static String settings(String text) {
        return Stream.of(text.split(",", -1))
                .map(String::strip)
                .filter(tag -> tag.startsWith(RESERVED) && bytes(tag) <= MAX_SETTING_BYTES)
                .limit(MAX_SETTINGS)
                .collect(Collectors.joining(","));
    }

    /** The text of an object's tags; empty if it has none. */
    public static String of(Attributes object) {
        return object.bytes(AttributeType.VENDOR_TAGS)
                .map(text -> new String(text.toByteArray(), StandardCharsets.UTF_8))
                .orElse("");
    }

    /**
     * The text after a change, sorted by name. Removing a tag that is not there changes nothing.
     *
     * @param set tags to add or overwrite
     * @param remove names, separated by commas
     * @throws Refusal if a text is malformed, or the result exceeds a limit
     */
    public static String changed(String before, String set, String remove) {
        Map<String, String> tags = parse(before);
        Map<String, String> added = parse(set);
        for (String name : entries(remove)) {
            if (added.containsKey(name(name))) {
                throw Refusal.malformed("The tag " + name + " cannot be both set and removed.");
            }
            tags.remove(name);
        }
        tags.putAll(added);
        String text = tags.entrySet().stream()
                .map(tag -> tag.getKey() + "=" + tag.getValue())
                .collect(Collectors.joining(","));
        checkLimits(text);
        return text;
    }

    /**
     * Whether the tags meet all conditions of a filter.
     *
     * @param filter {@code NAME=VALUE}, or {@code NAME} for any value; several are separated by commas
     * @throws Refusal if the filter is malformed
     */
    public static boolean matches(String text, String filter) {
        Map<String, String> tags = parse(text);
        boolean meetsAll = true;
        for (String condition : entries(filter)) {
            meetsAll &= condition.contains("=")
                    ? tags.entrySet().contains(tag(condition))
                    : tags.containsKey(name(condition));
        }
        return meetsAll;
    }

    /** Whether the token accepts this value of the attribute. */
    public static boolean isValid(Octets value) {
        if (value.length() > MAX_BYTES) {
            return false;
        }
        try {
            var _ = parse(new String(value.toByteArray(), StandardCharsets.UTF_8));
            return true;
        } catch (Refusal e) {
            return false;
        }
    }

    /**
     * The values by name.
     *
     * @throws Refusal if the text is malformed
     */
    public static Map<String, String> parse(String text) {
        Map<String, String> tags = new TreeMap<>();
        for (String entry : entries(text)) {
            Map.Entry<String, String> tag = tag(entry);
            if (tags.put(tag.getKey(), tag.getValue()) != null) {
                throw Refusal.malformed("The tag " + tag.getKey() + " is given twice.");
            }
        }
        return tags;
    }

    private static List<String> entries(String text) {
        checkLimits(text);
        return text.isEmpty()
                ? List.of()
                : Stream.of(text.split(",", -1)).map(String::strip).toList();
    }

    private static void checkLimits(String text) {
        if (bytes(text) > MAX_BYTES) {
            throw Refusal.malformed("The tags of a key may have at most " + MAX_BYTES + " bytes together.");
        }
        if (text.chars().filter(it -> it == ',').count() >= MAX_TAGS) {
            throw Refusal.malformed("A key may have at most " + MAX_TAGS + " tags.");
        }
        // Decoding turns bytes that are not UTF-8 into U+FFFD.
        if (text.contains("\uFFFD")
                || !StandardCharsets.UTF_8.newEncoder().canEncode(text)
                || text.chars().anyMatch(it -> Printable.isHidden((char) it))) {
            throw Refusal.malformed("Tags must be UTF-8 without control characters or invisible characters.");
        }
    }

    private static Map.Entry<String, String> tag(String entry) {
        int equals = entry.indexOf('=');
        if (equals < 0) {
            throw Refusal.malformed(
                    "Write tags as NAME=VALUE, separated by commas. " + quoted(entry) + " does not have this form.");
        }
        String name = name(entry.substring(0, equals).strip());
        String value = entry.substring(equals + 1).strip();
        if (bytes(value) > MAX_VALUE_BYTES) {
            throw Refusal.malformed("The value of the tag " + name + " is longer than " + MAX_VALUE_BYTES + " bytes.");
        }
        return Map.entry(name, value);
    }

    private static String name(String name) {
        if (!NAME.matcher(name).matches()) {
            throw Refusal.malformed(quoted(name) + " is not the name of a tag. A name has 1 to " + MAX_NAME_BYTES
                    + " characters: an ASCII letter or digit, then also . _ : / or -.");
        }
        return name;
    }

    private static String quoted(String text) {
        return '"' + Printable.shortened(text) + '"';
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
