package io.craton.hsm.ops.console.page;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.time.TimeOfDay;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** Formats values for the templates. */
public final class Format {
    private Format() {}

    public static String micros(double micros) {
        if (micros <= 0) {
            return "–";
        }
        return micros < 1_000
                ? round(micros) + " µs"
                : micros < 1_000_000 ? round(micros / 1_000) + " ms" : round(micros / 1_000_000) + " s";
    }

    public static String rate(double perSecond) {
        return perSecond == 0 ? "0" : perSecond < 0.1 ? "< 0.1" : round(perSecond);
    }

    private static String round(double value) {
        return value < 10 ? String.format(Locale.ROOT, "%.1f", value) : count(Math.round(value));
    }

    /** Uses a thin space as the thousands separator. */
    public static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number).replace(',', '\u2009');
    }

    public static String duration(long seconds) {
        if (seconds < 60) {
            return seconds + " s";
        }
        if (seconds < 3_600) {
            return seconds / 60 + " min";
        }
        return seconds < 2 * 86_400
                ? seconds / 3_600 + " h " + seconds % 3_600 / 60 + " min"
                : seconds / 86_400 + " days";
    }

    /** The time since or until an ISO 8601 instant. */
    public static String ago(String instant) {
        long seconds = Duration.between(Instant.parse(instant), TimeOfDay.CLOCK.instant())
                .toSeconds();
        if (seconds < -2) {
            return "in " + duration(-seconds);
        }
        return seconds <= 2 ? "just now" : duration(seconds) + " ago";
    }

    /** Formats an ISO 8601 instant as date, hours and minutes. */
    public static String time(String instant) {
        return instant.replace("T", " ").replaceAll("(:\\d\\d)(:\\d\\d)?(\\.\\d+)?Z$", "$1 UTC");
    }

    /** Formats an ISO 8601 instant to the second, without the zone. */
    public static String exactTime(String instant) {
        return instant.replace("T", " ").replaceAll("(\\.\\d+)?Z$", "");
    }

    /** The tree size, which is the second line of a checkpoint note. */
    public static String checkpointSize(String note) {
        return count(note.lines().skip(1).findFirst().map(Long::parseLong).orElse(0L));
    }

    /** The days until an ISO 8601 instant. */
    public static String until(String instant) {
        Duration left = Duration.between(TimeOfDay.CLOCK.instant(), Instant.parse(instant));
        return left.isNegative() ? "expired" : left.toDays() + " days";
    }

    /** See {@link Wording#operator}. */
    public static String operator(String id) {
        return Wording.operator(id);
    }

    /** Turns a phrase of the API into a sentence. */
    public static String sentence(String words) {
        return words.isEmpty() ? "" : Wording.capitalized(words) + ".";
    }

    /** Turns {@code security-officer} into {@code security officer}. */
    public static String words(String label) {
        return label.replace('-', ' ');
    }

    public static String joined(Iterable<JsonNode> texts) {
        return StreamSupport.stream(texts.spliterator(), false)
                .map(JsonNode::asText)
                .collect(Collectors.joining(", "));
    }

    /** The members of a Raft group other than its leader, with anything unusual about them. */
    public static String followers(JsonNode group) {
        String text = group.path("members")
                .valueStream()
                .filter(member -> !member.path("role").asText().equals("leader"))
                .map(Format::follower)
                .collect(Collectors.joining(", "));
        return text.isEmpty() ? "–" : text;
    }

    private static String follower(JsonNode member) {
        long lag = member.path("lagEntries").asLong();
        return member.path("name").asText()
                + (member.path("role").asText().equals("learner") ? " (joining)" : "")
                + (member.path("leaves").asBoolean() ? " (leaving)" : "")
                + (lag > 0 ? " (" + count(lag) + " behind)" : "");
    }

    /** Truncates a long identifier; the prefix is enough to tell two apart. */
    public static String shortened(String identifier) {
        return identifier.length() <= 12 ? identifier : identifier.substring(0, 12) + "…";
    }

    /** The list entry with this name, or a missing node. */
    public static JsonNode named(JsonNode list, String name) {
        return entry(list, "name", name);
    }

    private static JsonNode entry(JsonNode list, String field, String value) {
        for (JsonNode entry : list) {
            if (entry.path(field).asText().equals(value)) {
                return entry;
            }
        }
        return MissingNode.getInstance();
    }
}
