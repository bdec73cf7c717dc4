package io.craton.hsm.kmip.ttlv;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds tags and the values of {@code enumerations.txt} by number and by name. Thread-safe. */
public final class TagRegistry {
    /** A value of an enumeration or a bit of a mask, with the first and the last version that know it. */
    public record Value(Tag tag, String name, int code, ProtocolVersion first, ProtocolVersion last) {
        public boolean isKnownTo(ProtocolVersion version) {
            return version.isAtLeast(first) && last.isAtLeast(version);
        }
    }

    private static final Pattern PUNCTUATION = Pattern.compile("[^A-Z0-9]");
    private static final Map<Integer, Tag> BY_CODE = new HashMap<>();
    private static final Map<String, Tag> BY_NAME = new HashMap<>();
    private static final Map<Tag, String> WORDS = new EnumMap<>(Tag.class);
    private static final Map<Tag, List<Value>> VALUES = new EnumMap<>(Tag.class);
    private static final Map<Enumerated, Value> CONSTANTS = new ConcurrentHashMap<>();

    static {
        for (Tag tag : Tag.values()) {
            BY_CODE.put(tag.code, tag);
            BY_NAME.put(folded(tag.name()), tag);
            WORDS.put(tag, inWords(tag.name()).replace("X 509", "X.509").replace("Pkcs", "PKCS#"));
        }
        try (InputStream table = Objects.requireNonNull(TagRegistry.class.getResourceAsStream("enumerations.txt"))) {
            read(new String(table.readAllBytes(), StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private TagRegistry() {}

    private static void read(String table) {
        Tag tag = Tag.EXTENSION;
        List<Value> values = new ArrayList<>();
        for (String line :
                table.lines().filter(it -> !it.isEmpty() && !it.startsWith("#")).toList()) {
            List<String> words = List.of(line.strip().split(" ", -1));
            if (line.startsWith(" ")) {
                String[] versions = (words.getFirst() + "-" + ProtocolVersion.V2_1)
                        .replace('.', '_')
                        .split("-", -1);
                int code = Integer.parseInt(words.get(1), 16);
                for (String name : words.subList(2, words.size())) {
                    values.add(new Value(
                            tag,
                            name,
                            code,
                            ProtocolVersion.valueOf("V" + versions[0]),
                            ProtocolVersion.valueOf("V" + versions[1])));
                    code = isMask(tag) ? code << 1 : code + 1;
                }
            } else {
                tag = Tag.valueOf(words.getFirst());
                values = new ArrayList<>();
                for (String name : words) {
                    VALUES.put(Tag.valueOf(name), Collections.unmodifiableList(values));
                }
            }
        }
    }

    /** {@link Tag#EXTENSION} if the standard has no such tag. */
    public static Tag tag(int code) {
        return BY_CODE.getOrDefault(code, Tag.EXTENSION);
    }

    /** Ignores case, spaces and punctuation. */
    public static Optional<Tag> tag(String name) {
        return Optional.ofNullable(BY_NAME.get(folded(name)));
    }

    /** A name without case, spaces and punctuation. */
    public static String folded(String name) {
        return PUNCTUATION.matcher(name.toUpperCase(Locale.ROOT)).replaceAll("");
    }

    /** The name for messages, and that of an attribute in 1.x: {@code Unique Identifier}. */
    public static String words(Tag tag) {
        return Objects.requireNonNull(WORDS.get(tag));
    }

    private static String inWords(String constant) {
        return Stream.of(constant.split("_", -1))
                .map(it -> it.charAt(0) + it.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(" "));
    }

    /** Empty unless the tag is that of an attribute. */
    public static Optional<ItemType> attributeType(Tag tag) {
        return Optional.ofNullable(tag.attributeType);
    }

    public static boolean isMask(Tag tag) {
        return tag.name().endsWith("_MASK");
    }

    /** Empty if the standard lists no values for the tag. */
    public static List<Value> values(Tag tag) {
        return VALUES.getOrDefault(tag, List.of());
    }

    public static Optional<Value> value(Tag tag, int code) {
        return values(tag).stream().filter(it -> it.code == code).findFirst();
    }

    static Value of(Enumerated constant) {
        return CONSTANTS.computeIfAbsent(
                constant,
                _ -> values(tag(constant.getClass().getSimpleName()).orElseThrow()).stream()
                        .filter(it -> it.name.equals(constant.name()))
                        .findFirst()
                        .orElseThrow());
    }
}
