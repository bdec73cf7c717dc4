package io.craton.hsm.ops.console.key;

import io.craton.hsm.core.PercentEncoding;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.key.Availability;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.Obstacle;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.ops.api.key.AvailabilityView;
import io.craton.hsm.ops.api.key.CertificateEntry;
import io.craton.hsm.ops.api.key.KeyDetails;
import io.craton.hsm.ops.api.key.KeyEntry;
import io.craton.hsm.ops.api.key.KeyLimitView;
import io.craton.hsm.ops.api.key.ObjectView;
import io.craton.hsm.ops.console.page.Chart;
import io.craton.hsm.ops.console.page.Format;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats keys for the templates. */
public final class KeyFormat {
    private static final int MAX_TYPED_CHARS = 40;
    private static final int EXPIRY_NOTICE_DAYS = 30;

    private static final Map<String, String> USAGES = Map.of(
            "sign", "sign",
            "verify", "verify signatures",
            "encrypt", "encrypt",
            "decrypt", "decrypt",
            "wrap", "wrap keys",
            "unwrap", "unwrap keys",
            "derive", "derive keys",
            "encapsulate", "encapsulate keys",
            "decapsulate", "decapsulate keys");

    private KeyFormat() {}

    public static String label(KeyEntry key) {
        return key.label().isEmpty()
                ? "Unnamed " + Format.words(key.kind()) + " (handle " + key.key() + ")"
                : Printable.of(Printable.shortened(key.label()));
    }

    /** Whether a label survives a URL unchanged. U+FFFD replaces bytes that are not UTF-8. */
    static boolean isAddress(String label) {
        return label.length() <= Printable.MAX_CHARS && label.matches("[^\\p{C}\\x{FFFD}]+");
    }

    /** The last segment of the URL of a key. */
    public static String address(KeyEntry key, boolean isUnique) {
        return isUnique && isAddress(key.label()) ? address(KeySelector.name(key.label())) : key.key();
    }

    static String address(KeySelector key) {
        return segment(key.text()).replace("%3A", ":");
    }

    /** For example "Key pair with 2 certificates". */
    public static String kind(KeyEntry key) {
        int certificates = key.kind().equals("certificate") ? 0 : key.certificates();
        return (key.kind().equals("data") ? "Secret" : Wording.capitalized(Format.words(key.kind())))
                + (certificates == 0 ? "" : " with " + Wording.count(certificates, "certificate"));
    }

    /** For example "Sign and verify signatures". */
    public static String usages(KeyEntry key) {
        List<String> words = key.usages().stream()
                .map(usage -> USAGES.getOrDefault(usage, usage))
                .toList();
        return Wording.capitalized(
                words.size() < 2
                        ? String.join("", words)
                        : String.join(", ", words.subList(0, words.size() - 1)) + " and " + words.getLast());
    }

    /** A level or a reason, for example "Decrypt-only" or "Lost in device". */
    public static String state(String word) {
        return Wording.capitalized(
                word.equals("pre-active") || word.equals("decrypt-only") ? word : Format.words(word));
    }

    public static String tone(AvailabilityView key) {
        if (key.partlyStopped()) {
            return "warn";
        }
        if (key.matches(Availability.Level.DISABLED.word()) || key.has(Obstacle.COMPROMISED)) {
            return "bad";
        }
        return key.unrestricted() ? "good" : key.reasons().isEmpty() ? "" : "warn";
    }

    /** For example "Expired, suspended". */
    public static String reasons(AvailabilityView key) {
        return Wording.capitalized(Stream.concat(
                        key.reasons().stream().map(it -> state(it).toLowerCase(Locale.ROOT)),
                        key.stillWorking().stream())
                .collect(Collectors.joining(", ")));
    }

    /** For example "sign: 3 of 10 in total". */
    public static String limits(KeyLimitView view) {
        return Stream.concat(
                        view.limits().stream()
                                .map(it -> it.operation() + ": " + Format.count(it.used()) + " of "
                                        + Format.count(it.max())
                                        + (it.period().equals(KeyLimitView.DAILY) ? " today" : " in total")),
                        Stream.ofNullable(view.oneTimeKeys())
                                .map(it -> "one-time keys: " + count(it.used()) + " of " + count(it.max())))
                .collect(Collectors.joining("; "));
    }

    public static String count(String number) {
        return Format.count(Long.parseLong(number));
    }

    /** For example "Private key, public key, certificate". */
    public static String parts(KeyDetails details) {
        return Wording.capitalized(
                details.objects().stream().map(KeyFormat::part).collect(Collectors.joining(", ")));
    }

    public static String part(ObjectView object) {
        return Format.words(Objects.requireNonNullElse(object.objectClass(), "object"));
    }

    /** Whether an operator can give a version of the key this state. */
    public static boolean mayBecome(KeyDetails details, KeyState next) {
        return details.stateRecord() != null
                && !List.of("data", "alias", "pending-import")
                        .contains(details.key().kind())
                && details.key().state() != null
                && details.versionStates().stream().anyMatch(it -> it.mayBecome(next));
    }

    public static String validity(KeyEntry key) {
        String from = key.validFrom() == null ? "" : "from " + key.validFrom() + " ";
        String until = key.validUntil() == null ? "" : "until " + key.validUntil();
        return from.isEmpty() && until.isEmpty()
                ? "No dates set"
                : Wording.capitalized((from + until).strip()) + " (UTC)";
    }

    /** A warning if the key has no certificate that lasts; otherwise empty. */
    public static String expiry(KeyEntry key) {
        if (key.certifiedUntil() == null) {
            return "";
        }
        long days = ChronoUnit.DAYS.between(TimeOfDay.CLOCK.today(), LocalDate.parse(key.certifiedUntil()));
        if (days <= 0) {
            return days < 0 ? "Certificate expired" : "Certificate expires today";
        }
        return days > EXPIRY_NOTICE_DAYS ? "" : "Certificate expires in " + Wording.count(days, "day");
    }

    public static boolean hasExpired(CertificateEntry certificate) {
        return certificate.notAfter().isBefore(TimeOfDay.CLOCK.instant());
    }

    /** The handles of the objects besides the main one, separated by commas. */
    public static String otherObjects(KeyDetails details) {
        return details.objects().stream().skip(1).map(ObjectView::object).collect(Collectors.joining(","));
    }

    /** The text that confirms a destruction: the label, if it is easy to type. */
    public static String confirmation(KeyEntry key) {
        String label = key.label();
        return label.length() <= MAX_TYPED_CHARS && label.matches("[!-~]+( [!-~]+)*") ? label : "destroy";
    }

    /** Starts at noon in UTC, so that the days keep their dates in the operator's time zone. */
    public static Chart chart(List<KeyDetails.UsesOfDay> days) {
        Instant start =
                LocalDate.parse(days.getFirst().date()).atTime(LocalTime.NOON).toInstant(ZoneOffset.UTC);
        return Chart.counts(
                "Uses per day (UTC)",
                start,
                Duration.ofDays(1),
                days.stream().map(KeyDetails.UsesOfDay::uses).toList());
    }

    public static List<ObjectView.Attribute> attributes(ObjectView object) {
        return Objects.requireNonNullElse(object.attributes(), List.of());
    }

    /** The API returns the label attribute in hexadecimal, so the object's text label is shown instead. */
    public static String value(ObjectView object, ObjectView.Attribute attribute) {
        return attribute.type().equals("label") ? Objects.requireNonNullElse(object.label(), "") : attribute.value();
    }

    /** The attributes of an object that have this value. */
    public static String flags(ObjectView object, String value) {
        return attributes(object).stream()
                .filter(attribute -> attribute.value().equals(value))
                .map(attribute -> Format.words(attribute.type()))
                .collect(Collectors.joining(", "));
    }

    /** Encodes a name as one segment of a path. */
    public static String segment(String name) {
        return PercentEncoding.encode(name);
    }
}
