package io.craton.hsm.ops.console.key;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.ops.console.page.Chart;
import io.craton.hsm.ops.console.page.Format;
import io.craton.hsm.ops.route.ChangeSummary;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Puts the API's facts about keys into words for the templates. */
public final class KeyFormat {
    private static final int MAX_TYPED_CHARS = 40;

    private static final Map<String, String> USAGES = Map.of(
            "sign",
            "sign",
            "verify",
            "verify signatures",
            "encrypt",
            "encrypt",
            "decrypt",
            "decrypt",
            "wrap",
            "wrap keys",
            "unwrap",
            "unwrap keys",
            "derive",
            "derive keys",
            "encapsulate",
            "encapsulate keys",
            "decapsulate",
            "decapsulate keys");

    private KeyFormat() {}

    public static String label(JsonNode key) {
        String label = key.path("label").asText();
        return label.isEmpty() ? "Object " + key.path("key").asText() : Printable.of(Printable.shortened(label));
    }

    /** For example "Key pair with 2 certificates". */
    public static String kind(JsonNode key) {
        String kind = key.path("kind").asText();
        int certificates =
                kind.equals("certificate") ? 0 : key.path("certificates").asInt();
        return capitalised(Format.words(kind))
                + (certificates == 0 ? "" : " with " + ChangeSummary.count(certificates, "certificate"));
    }

    /** For example "Sign and verify signatures". */
    public static String usages(JsonNode key) {
        List<String> words = texts(key.path("usages"), "").stream()
                .map(usage -> USAGES.getOrDefault(usage, usage))
                .toList();
        return capitalised(
                words.size() < 2
                        ? String.join("", words)
                        : String.join(", ", words.subList(0, words.size() - 1)) + " and " + words.getLast());
    }

    public static boolean maySign(JsonNode details) {
        JsonNode main = details.path("objects").path(0);
        return main.path("objectClass").asText().equals("private-key")
                && texts(main.path("uses"), "").contains("sign");
    }

    public static String state(JsonNode key) {
        String state = shownState(key);
        return state.equals("pre-active") ? "Pre-active" : capitalised(Format.words(state));
    }

    /** An active key shows another reason why it cannot be used, if there is one. */
    private static String shownState(JsonNode key) {
        String state = key.path("state").asText();
        return state.equals("active") ? key.path("unusable").asText(state) : state;
    }

    public static String tone(JsonNode key) {
        return switch (shownState(key)) {
            case "active", "" -> "good";
            case "compromised", "not-approved" -> "bad";
            default -> "warn";
        };
    }

    /** What a state means for applications; empty if it needs no explanation. */
    public static String consequence(JsonNode key) {
        return switch (shownState(key)) {
            case "pre-active" -> "It cannot be used before its start date.";
            case "suspended" -> "It can only verify, decrypt and unwrap until it is activated.";
            case "deactivated", "compromised" -> "It can only verify, decrypt and unwrap.";
            case "no-usage" -> "All its usages are switched off.";
            case "not-approved" -> "Created outside approved mode, so this node refuses to use it.";
            default -> "";
        };
    }

    /** Whether an operator can give the key this state. */
    public static boolean mayBecome(JsonNode details, KeyState next) {
        String state = details.at("/key/state").asText();
        return details.has("stateRecord")
                && Stream.of(KeyState.values()).anyMatch(from -> from.word().equals(state) && from.mayBecome(next));
    }

    public static String validity(JsonNode key) {
        String from = key.has("validFrom") ? "from " + key.path("validFrom").asText() + " " : "";
        String until = key.has("validUntil") ? "until " + key.path("validUntil").asText() : "";
        return from.isEmpty() && until.isEmpty() ? "No dates set" : capitalised((from + until).strip()) + " (UTC)";
    }

    public static String sentences(JsonNode sentences) {
        return String.join(" ", texts(sentences, ""));
    }

    public static boolean hasExpired(JsonNode certificate) {
        return Instant.parse(certificate.path("notAfter").asText()).isBefore(Instant.now());
    }

    /** The handles of the objects besides the main one, separated by commas. */
    public static String otherObjects(JsonNode details) {
        return texts(details.path("objects"), "/object").stream().skip(1).collect(Collectors.joining(","));
    }

    /** The text that confirms a destruction: the label, if it is easy to type. */
    public static String confirmation(JsonNode key) {
        String label = key.path("label").asText();
        return label.length() <= MAX_TYPED_CHARS && label.matches("[!-~]+( [!-~]+)*") ? label : "destroy";
    }

    /** Starts at noon in UTC, so that the days keep their dates in the operator's time zone. */
    public static Chart chart(JsonNode days) {
        Instant start = LocalDate.parse(days.path(0).path("date").asText())
                .atTime(LocalTime.NOON)
                .toInstant(ZoneOffset.UTC);
        return Chart.counts(
                "Uses per day (UTC)",
                start,
                Duration.ofDays(1),
                texts(days, "/uses").stream().map(Long::valueOf).toList());
    }

    /** The attributes of an object that have this value. */
    public static String flags(JsonNode object, String value) {
        return StreamSupport.stream(object.path("attributes").spliterator(), false)
                .filter(attribute -> attribute.path("value").asText().equals(value))
                .map(attribute -> Format.words(attribute.path("type").asText()))
                .collect(Collectors.joining(", "));
    }

    /** Encodes a name as one segment of a path. */
    public static String segment(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static List<String> texts(JsonNode values, String pointer) {
        return StreamSupport.stream(values.spliterator(), false)
                .map(value -> value.at(pointer).asText())
                .toList();
    }

    private static String capitalised(String text) {
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
