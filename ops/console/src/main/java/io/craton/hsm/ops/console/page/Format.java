package io.craton.hsm.ops.console.page;

import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.ops.api.ApiEnum;
import io.craton.hsm.ops.api.application.ApplicationEntry.Validity;
import io.craton.hsm.ops.api.audit.AuditApi.VerificationState;
import io.craton.hsm.ops.api.cluster.AlertView.Severity;
import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.api.operator.ApprovalEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats values for the templates. */
public final class Format {
    private static final Map<ApiEnum, String> TONES = Map.ofEntries(
            Map.entry(Severity.CRITICAL, "bad"),
            Map.entry(Severity.WARNING, "warn"),
            Map.entry(Validity.VALID, "good"),
            Map.entry(Validity.EXPIRING, "warn"),
            Map.entry(Validity.EXPIRED, "bad"),
            Map.entry(VerificationState.PASSED, "good"),
            Map.entry(VerificationState.FAILED, "bad"),
            Map.entry(VerificationState.INCOMPLETE, "warn"),
            Map.entry(VerificationState.UNKNOWN, "warn"),
            Map.entry(ApprovalEntry.State.EXECUTED, "good"),
            Map.entry(ApprovalEntry.State.USED, "good"),
            Map.entry(ApprovalEntry.State.STARTED, "warn"));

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

    /** The time since or until an instant. */
    public static String ago(Instant instant) {
        long seconds = Duration.between(instant, TimeOfDay.CLOCK.instant()).toSeconds();
        if (seconds < -2) {
            return "in " + duration(-seconds);
        }
        return seconds <= 2 ? "just now" : duration(seconds) + " ago";
    }

    /** The tree size, which is the second line of a checkpoint note. */
    public static String checkpointSize(String note) {
        return count(note.lines().skip(1).findFirst().map(Long::parseLong).orElse(0L));
    }

    /** The days until an instant. */
    public static String until(Instant instant) {
        Duration left = Duration.between(TimeOfDay.CLOCK.instant(), instant);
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

    public static String capitalized(String words) {
        return Wording.capitalized(words);
    }

    public static String joined(List<String> texts) {
        return String.join(", ", texts);
    }

    /** The text of a value, or {@code fallback} if it is absent. */
    public static String or(@Nullable Object value, String fallback) {
        return Objects.toString(value, fallback);
    }

    /** The options of {@code ui/select.jte} for values that are their own texts. */
    public static List<String> options(Stream<String> values) {
        return values.flatMap(value -> Stream.of(value, value)).toList();
    }

    /** The name of an application or operator that has used a key. */
    public static String user(String kind, String name) {
        return kind.equals("operator") ? operator(name) : Printable.of(name);
    }

    /** The tone of the badge for a state of the API; empty if it is neutral. */
    public static String tone(ApiEnum state) {
        return TONES.getOrDefault(state, "");
    }

    /** The members of a Raft group other than its leader, with anything unusual about them. */
    public static String followers(ClusterView.Group group) {
        String text = group.members().stream()
                .filter(member -> member.role() != ClusterView.MemberRole.LEADER)
                .map(Format::follower)
                .collect(Collectors.joining(", "));
        return text.isEmpty() ? "–" : text;
    }

    private static String follower(ClusterView.Member member) {
        long lag = member.lagEntries();
        return member.name()
                + (member.voter() ? "" : " (joining)")
                + (member.leaves() ? " (leaving)" : "")
                + (lag > 0 ? " (" + count(lag) + " behind)" : "");
    }

    /** Truncates a long identifier; the prefix is enough to tell two apart. */
    public static String shortened(String identifier) {
        return identifier.length() <= 12 ? identifier : identifier.substring(0, 12) + "…";
    }

    /** The results of one backend's self-tests; empty if there is no such backend. */
    public static List<ClusterApi.KnownAnswer> testsOf(List<ClusterApi.BackendTests> backends, String backend) {
        return backends.stream()
                .filter(it -> it.name().equals(backend))
                .flatMap(it -> it.tests().stream())
                .toList();
    }
}
