package io.craton.hsm.kms.vault;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.fault.Refusal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The members of a request's body or query. As in Vault, numbers and booleans may be sent as text, and null counts as
 * absent. A value of another type throws a {@link Refusal}, which never quotes it. Not thread-safe.
 */
public final class Parameters {
    /** The length of a batch, or of a list of numbers. */
    public static final int MAX_ITEMS = 1_000;

    private static final int MAX_NAMED_IN_WARNING = 10;
    private static final int MAX_DURATION_CHARS = 32;
    private static final Pattern DURATION_PART = Pattern.compile("(\\d{1,10}(?:\\.\\d+)?)(ms|s|m|h|d|$)");

    private final ObjectNode members;
    private final Set<String> known = new HashSet<>();

    public Parameters(ObjectNode members) {
        this.members = members;
    }

    public Optional<JsonNode> json(String name) {
        known.add(name);
        return Optional.ofNullable(members.get(name)).filter(value -> !value.isNull());
    }

    /** Whether the member is present with the value null. */
    public boolean isNull(String name) {
        return members.path(name).isNull();
    }

    public Optional<String> text(String name) {
        return json(name).map(value -> {
            if (value.isContainerNode()) {
                throw wrong(name, "text");
            }
            return value.asText();
        });
    }

    public String requiredText(String name) {
        return text(name).orElseThrow(() -> missing(name));
    }

    public Optional<Boolean> flag(String name) {
        return json(name).map(value -> switch (value.isContainerNode() ? "?" : lowerCase(value)) {
            case "true", "t", "1" -> true;
            case "false", "f", "0", "" -> false;
            default -> throw wrong(name, "true or false");
        });
    }

    public boolean isSet(String name) {
        return flag(name).orElse(false);
    }

    public OptionalInt number(String name) {
        return json(name)
                .filter(value -> !"".equals(value.textValue()))
                .map(value -> OptionalInt.of(whole(name, value.asText())))
                .orElseGet(OptionalInt::empty);
    }

    public int number(String name, int fallback) {
        return number(name).orElse(fallback);
    }

    /** An array, one value, or values separated by commas. Empty if it is absent. */
    public List<String> texts(String name) {
        List<String> texts = json(name)
                .map(value -> value.isArray()
                        ? value.valueStream().map(JsonNode::asText).toList()
                        : Arrays.asList(requiredText(name).split(",", MAX_ITEMS + 1)))
                .orElse(List.of());
        requireFew(name, texts.size());
        return texts;
    }

    /** As {@link #texts}. */
    public List<Integer> numbers(String name) {
        return texts(name).stream().map(text -> whole(name, text.strip())).toList();
    }

    public Optional<byte[]> base64(String name) {
        try {
            // Go's decoder skips line breaks, so clients send the output of the base64 program as it is.
            return text(name)
                    .map(text ->
                            Base64.getDecoder().decode(text.replace("\n", "").replace("\r", "")));
        } catch (IllegalArgumentException _) {
            throw wrong(name, "Base64");
        }
    }

    public byte[] requiredBase64(String name) {
        return base64(name).orElseThrow(() -> missing(name));
    }

    /** Seconds, or Go's notation such as {@code 1h30m}, with {@code d} for days. Never negative. */
    public Optional<Duration> duration(String name) {
        return text(name).map(text -> {
            Matcher part = DURATION_PART.matcher(text);
            double millis = 0;
            for (int at = 0; at < text.length(); at = part.end()) {
                if (text.length() > MAX_DURATION_CHARS
                        || !part.region(at, text.length()).lookingAt()) {
                    throw wrong(name, "a duration such as 90s, 12h or 30d");
                }
                millis += Double.parseDouble(part.group(1)) * millisOf(part.group(2));
            }
            return Duration.ofMillis(Math.round(millis));
        });
    }

    private static long millisOf(String unit) {
        return switch (unit) {
            case "ms" -> 1;
            case "m" -> 60_000;
            case "h" -> 3_600_000;
            case "d" -> 86_400_000;
            default -> 1_000;
        };
    }

    public Optional<Parameters> object(String name) {
        return json(name).map(value -> nested(name, value, "an object"));
    }

    public Optional<List<Parameters>> objects(String name) {
        return json(name).map(value -> {
            if (!value.isArray()) {
                throw wrong(name, "a list of objects");
            }
            requireFew(name, value.size());
            return value.valueStream()
                    .map(item -> nested(name, item, "a list of objects"))
                    .toList();
        });
    }

    /**
     * Refuses an option unless it is absent, false, zero or empty.
     *
     * @param reason whole sentences, with the next step if there is one
     */
    public void refuse(String name, String reason) {
        if (isGiven(name)) {
            throw Refusal.malformed("The option \"" + Printable.shortened(name) + "\" is not supported. " + reason);
        }
    }

    /** {@linkplain #refuse Refuses} every member that no method was asked for so far. */
    public void refuseOthers(String reason) {
        members.fieldNames().forEachRemaining(name -> {
            if (!known.contains(name)) {
                refuse(name, reason);
            }
        });
    }

    /** False if it is absent, false, zero or empty. */
    public boolean isGiven(String name) {
        return json(name).filter(value -> !isOff(value)).isPresent();
    }

    private static boolean isOff(JsonNode value) {
        return value.isContainerNode()
                ? value.isEmpty()
                : List.of("", "false", "0", "0s").contains(lowerCase(value));
    }

    /** Accepts members that have no effect, without a warning. */
    public void ignore(String... names) {
        Collections.addAll(known, names);
    }

    /** The first members that no method was asked for. */
    List<String> unknown() {
        List<String> unknown = new ArrayList<>();
        members.fieldNames().forEachRemaining(name -> {
            if (!known.contains(name) && unknown.size() < MAX_NAMED_IN_WARNING) {
                unknown.add(Printable.shortened(name));
            }
        });
        return unknown;
    }

    private static String lowerCase(JsonNode value) {
        return value.asText().toLowerCase(Locale.ROOT);
    }

    private static Parameters nested(String name, JsonNode value, String expected) {
        if (value instanceof ObjectNode object) {
            return new Parameters(object);
        }
        throw wrong(name, expected);
    }

    private static int whole(String name, String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException _) {
            throw wrong(name, "a whole number");
        }
    }

    private static void requireFew(String name, int items) {
        if (items > MAX_ITEMS) {
            throw wrong(name, "a list of at most " + MAX_ITEMS + " items");
        }
    }

    private static Refusal missing(String name) {
        return Refusal.malformed("The parameter \"" + name + "\" is missing.");
    }

    private static Refusal wrong(String name, String expected) {
        return Refusal.malformed("The parameter \"" + name + "\" must be " + expected + ".");
    }
}
