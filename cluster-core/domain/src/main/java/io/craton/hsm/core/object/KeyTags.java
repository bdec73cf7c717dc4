package io.craton.hsm.core.object;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Refusal;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The tags of a key or secret: names and values of free text that mean nothing to the token. CKA_VENDOR_TAGS holds them in
 * UTF-8, each name and each value followed by a zero byte. Thread-safe.
 */
public final class KeyTags {
    /** Vault's limit, which is the highest among the protocols. */
    public static final int MAX_TAGS = 64;

    /** Of the attribute, which a list of keys carries. It holds the 50 longest tags of AWS, if they are in ASCII. */
    public static final int MAX_BYTES = 20 * 1_024;

    /** The limits, for a caller that has exceeded one. */
    public static final String LIMITS =
            "A key or secret can have " + MAX_TAGS + " tags with " + MAX_BYTES + " bytes together.";

    private static final String END = "\0";

    private KeyTags() {}

    /** A new map, which is empty if the object has no tags. */
    public static SortedMap<String, String> of(Attributes object) {
        return decoded(object.bytes(AttributeType.VENDOR_TAGS).orElse(Octets.EMPTY));
    }

    static SortedMap<String, String> decoded(Octets value) {
        String[] fields = new String(value.toByteArray(), StandardCharsets.UTF_8).split(END, -1);
        SortedMap<String, String> tags = new TreeMap<>();
        for (int name = 0; name + 2 < fields.length; name += 2) {
            tags.put(fields[name], fields[name + 1]);
        }
        return tags;
    }

    /** The value of the attribute, sorted by name. */
    public static Octets encoded(Map<String, String> tags) {
        StringBuilder all = new StringBuilder();
        new TreeMap<>(tags)
                .forEach((name, value) ->
                        all.append(name).append(END).append(value).append(END));
        return Octets.wrap(all.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Whether the token accepts this value of the attribute. The tags can be in any order. */
    public static boolean isValid(Octets value) {
        if (value.length() > MAX_BYTES || !isUtf8(value)) {
            return false;
        }
        Map<String, String> tags = decoded(value);
        return fit(tags) && !tags.containsKey("") && encoded(tags).length() == value.length();
    }

    private static boolean isUtf8(Octets value) {
        return Octets.wrap(new String(value.toByteArray(), StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8))
                .equals(value);
    }

    /** Whether one object can have all these tags. */
    public static boolean fit(Map<String, String> tags) {
        return tags.size() <= MAX_TAGS && encoded(tags).length() <= MAX_BYTES;
    }

    /** @throws Refusal unless one object can have all these tags */
    public static void check(Map<String, String> tags) {
        if (!fit(tags)) {
            throw Refusal.malformed(LIMITS);
        }
        if (tags.containsKey("") || !decoded(encoded(tags)).equals(tags)) {
            throw Refusal.malformed("A tag needs a name, and must be Unicode text without the character U+0000.");
        }
    }
}
