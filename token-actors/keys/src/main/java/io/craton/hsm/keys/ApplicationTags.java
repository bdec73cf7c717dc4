package io.craton.hsm.keys;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.object.KeyTags;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@linkplain KeyTags tags} of a key or secret, for protocols that allow any text in them. Names that begin with
 * {@code kms:} are reserved for settings and notes. Characters that a tag cannot contain are percent-encoded. Thread-safe.
 */
public final class ApplicationTags {

    /** Followed by a name that needs encoding, with an underscore for each percent sign. */
    private static final String ENCODED = KeyTags.RESERVED + "tag:";

    private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:/-]*");
    private static final Pattern UNFIT_IN_NAME = Pattern.compile("[^A-Za-z0-9.:/-]");
    private static final Pattern UNFIT_IN_VALUE =
            Pattern.compile("[,\\p{Cc}\\p{Cf}]|%(?=[0-9A-F]{2})|\\A\\p{Z}|\\p{Z}\\z");
    private static final Pattern ESCAPES = Pattern.compile("(?:%[0-9A-F]{2})++");
    private static final HexFormat PERCENT = HexFormat.of().withPrefix("%").withUpperCase();

    private ApplicationTags() {}

    /** A new map without the reserved tags. */
    public static Map<String, String> of(Key.Version version) {
        Map<String, String> tags = new TreeMap<>();
        stored(version).forEach((name, value) -> {
            if (name.startsWith(ENCODED)) {
                tags.put(decoded(name.substring(ENCODED.length()).replace('_', '%')), decoded(value));
            } else if (!name.startsWith(KeyTags.RESERVED)) {
                tags.put(name, decoded(value));
            }
        });
        return tags;
    }

    /** The text in the tag {@code kms:NAME}, such as a description. */
    public static Optional<String> note(Key.Version version, String name) {
        return Optional.ofNullable(stored(version).get(KeyTags.RESERVED + name)).map(ApplicationTags::decoded);
    }

    /**
     * The text of the tags after a change. Other reserved tags stay as they are.
     *
     * @param tags replace all that {@link #of} shows
     * @param notes an empty text removes the note
     * @throws Refusal if a name is reserved, or the result exceeds a limit of {@link KeyTags}
     */
    public static String changed(String before, Map<String, String> tags, Map<String, String> notes) {
        Map<String, String> all = KeyTags.parse(before);
        all.keySet().removeIf(name -> name.startsWith(ENCODED) || !name.startsWith(KeyTags.RESERVED));
        tags.forEach((name, value) -> all.put(storedName(name), encoded(value, UNFIT_IN_VALUE)));
        notes.forEach((name, text) ->
                all.compute(KeyTags.RESERVED + name, (_, _) -> text.isEmpty() ? null : encoded(text, UNFIT_IN_VALUE)));
        return KeyTags.changed("", SecretSettings.text(all), "");
    }

    private static Map<String, String> stored(Key.Version version) {
        return KeyTags.parse(KeyTags.of(version.main().attributes()));
    }

    private static String storedName(String name) {
        if (name.isEmpty() || name.startsWith(KeyTags.RESERVED)) {
            throw Refusal.malformed("The name of a tag must not be empty, or begin with " + KeyTags.RESERVED);
        }
        return PLAIN_NAME.matcher(name).matches()
                ? name
                : ENCODED + encoded(name, UNFIT_IN_NAME).replace('%', '_');
    }

    private static String encoded(String text, Pattern unfit) {
        if (text.length() > KeyTags.MAX_VALUE_BYTES) {
            throw Refusal.malformed(
                    "A tag or description must not be longer than " + KeyTags.MAX_VALUE_BYTES + " bytes.");
        }
        return unfit.matcher(text).replaceAll(it -> PERCENT.formatHex(it.group().getBytes(StandardCharsets.UTF_8)));
    }

    private static String decoded(String text) {
        return ESCAPES.matcher(text)
                .replaceAll(it -> Matcher.quoteReplacement(URLDecoder.decode(it.group(), StandardCharsets.UTF_8)));
    }
}
