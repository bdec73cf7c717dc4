package io.craton.hsm.keys;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.KeyTags;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.core.usage.UserAndTime;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One version of a key or secret, for protocols that describe and restrict each version by itself. Immutable.
 *
 * @param version with all public attributes of its main part, and without the value of a secret
 */
public record VersionDetails(Key.Version version) {
    /** The note that stands in for the ID that a data object lacks. */
    static final String ID_NOTE = "id";

    private static final int FINGERPRINT_BYTES = 12;

    /**
     * When and how a version may be used. Unlike the dates and usages of the token, the terms are exact to the second,
     * and can be widened again. They are tags, which the key service enforces and PKCS#11 does not.
     *
     * @param notBefore seconds since the epoch
     * @param expires seconds since the epoch
     * @param forbidden later versions inherit this
     * @param lifetimeDays after which later versions expire; 0 for never
     */
    public record Terms(@Nullable Long notBefore, @Nullable Long expires, Set<Operation> forbidden, int lifetimeDays) {
        public static final Terms NONE = new Terms(null, null, Set.of(), 0);

        /** The operations that terms can forbid. */
        public static final List<Operation> OPERATIONS = List.of(
                Operation.SIGN,
                Operation.VERIFY,
                Operation.ENCRYPT,
                Operation.DECRYPT,
                Operation.WRAP,
                Operation.UNWRAP);

        /** The end of the year 9999. */
        private static final long MAX_SECONDS = 253_402_300_799L;

        private static final String NOTE = "terms";
        private static final String TAG = KeyTags.RESERVED + NOTE;

        /** A rotation copies the tag, so it begins with the number of the last version to which the dates apply. */
        private static final Pattern TEXT =
                Pattern.compile("(\\d{1,9})/(\\d{1,12})?/(\\d{1,12})?/([A-Z ]*)/(\\d{1,5})");

        /** A malformed tag forbids everything. */
        private static Terms of(Key.Version version) {
            String tags = KeyTags.of(version.main().attributes());
            String text = tags.contains(TAG) ? KeyTags.parse(tags).get(TAG) : null;
            if (text == null) {
                return NONE;
            }
            Matcher fields = TEXT.matcher(text);
            if (!fields.matches()) {
                return new Terms(null, 0L, Set.copyOf(OPERATIONS), 0);
            }
            List<String> names = List.of(fields.group(4).split(" ", -1));
            Set<Operation> forbidden =
                    OPERATIONS.stream().filter(it -> names.contains(it.name())).collect(Collectors.toSet());
            int days = Integer.parseInt(fields.group(5));
            if (!version.main().isKey() || version.number() <= Integer.parseInt(fields.group(1))) {
                return new Terms(number(fields.group(2)), number(fields.group(3)), forbidden, days);
            }
            long end = new VersionDetails(version).createdSeconds() + TimeUnit.DAYS.toSeconds(days);
            return new Terms(null, days == 0 ? null : end, forbidden, days);
        }

        private static @Nullable Long number(@Nullable String digits) {
            return digits == null ? null : Long.valueOf(digits);
        }

        /**
         * Null keeps a date as it is.
         *
         * @throws Refusal if the period is not valid
         */
        public Terms withPeriod(@Nullable Long start, @Nullable Long end) {
            Terms next =
                    new Terms(start == null ? notBefore : start, end == null ? expires : end, forbidden, lifetimeDays);
            long first = Objects.requireNonNullElse(next.notBefore, 0L);
            long last = Objects.requireNonNullElse(next.expires, MAX_SECONDS);
            if (first < 0 || last < first || last > MAX_SECONDS) {
                throw Refusal.malformed(
                        "A version must not expire before it starts, and both times must be in the years 1970 to 9999.");
            }
            return next;
        }

        public Terms withForbidden(Set<Operation> operations) {
            return new Terms(notBefore, expires, Set.copyOf(operations), lifetimeDays);
        }

        public Terms withLifetime(int days) {
            return new Terms(notBefore, expires, forbidden, days);
        }

        /** For {@link ApplicationTags#changed}, in a new map. Secrets inherit no notes, so their number does not matter. */
        public Map<String, String> notes(int version) {
            String names = forbidden.stream().map(Operation::name).sorted().collect(Collectors.joining(" "));
            String text = Stream.of(version, notBefore, expires, names, lifetimeDays)
                    .map(it -> Objects.toString(it, ""))
                    .collect(Collectors.joining("/"));
            return new HashMap<>(Map.of(NOTE, equals(NONE) ? "" : text));
        }

        boolean coversNow(ClusterTime time) {
            return (notBefore == null || time.instant().getEpochSecond() >= notBefore)
                    && (expires == null || time.instant().getEpochSecond() < expires);
        }
    }

    /** A key has only the short attributes of the versions that are not current, so this reads those from the node's cache. */
    public static VersionDetails of(KeyService keys, Key.Version version) {
        if (version.stage() == Key.Stage.CURRENT) {
            return new VersionDetails(version);
        }
        List<Key.Part> parts = new ArrayList<>(version.parts());
        Attributes all = keys.object(version.handle()).attributes();
        parts.set(
                0,
                version.main()
                        .with(
                                all.has(AttributeType.VALUE)
                                        ? all.toBuilder()
                                                .remove(AttributeType.VALUE)
                                                .build()
                                        : all));
        return new VersionDetails(version.with(parts));
    }

    public Attributes attributes() {
        return version.main().attributes();
    }

    public Terms terms() {
        return Terms.of(version);
    }

    public long createdSeconds() {
        return TimeUnit.MILLISECONDS.toSeconds(
                version.totals().created().map(UserAndTime::atMillis).orElse(version.sinceMillis()));
    }

    /**
     * Twelve bytes that tell this version from one with the same name and number that existed earlier. The handle is the
     * last resort, because it changes when a token backup is restored.
     */
    public Octets fingerprint() {
        Key.Part main = version.main();
        Octets publicKey = main.bytes(AttributeType.PUBLIC_KEY_INFO);
        Octets checkValue = main.bytes(AttributeType.CHECK_VALUE);
        MessageDigest digest = Sha256.newDigest();
        if (!publicKey.isEmpty()) {
            digest.update(publicKey.toByteArray());
        } else if (!version.id().isEmpty() || !checkValue.isEmpty()) {
            digest.update(version.id().toByteArray());
            digest.update(checkValue.toByteArray());
        } else {
            String id = ApplicationTags.note(version, ID_NOTE)
                    .orElseGet(() -> version.handle().value() + "/" + createdSeconds());
            digest.update(id.getBytes(StandardCharsets.UTF_8));
        }
        return Octets.copyOf(digest.digest(), 0, FINGERPRINT_BYTES);
    }

    /** What its usage attributes permit, where wrapping stands for {@link KeyEstablishment#wrapData}. A new set. */
    public Set<Operation> usages() {
        return Terms.OPERATIONS.stream()
                .filter(this::hasUsage)
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(Operation.class)));
    }

    private boolean hasUsage(Operation operation) {
        return switch (operation) {
            case WRAP -> !wrapsKeys() && hasUsage(Operation.ENCRYPT);
            case UNWRAP -> !wrapsKeys() && hasUsage(Operation.DECRYPT);
            default ->
                version.parts().stream()
                        .anyMatch(part -> part.attributes().flag(AttributeType.valueOf(operation.name())));
        };
    }

    /** Whether it is a secret key that may protect keys of the token. */
    public boolean wrapsKeys() {
        return version.main().is(ObjectClass.SECRET_KEY)
                && (attributes().flag(AttributeType.WRAP) || attributes().flag(AttributeType.UNWRAP));
    }

    /** Why an operation is forbidden, as the end of a sentence. Outside its period, a key still reads what it protected. */
    Optional<String> obstacle(Operation ofToken, Scheme.Purpose purpose, ClusterTime time) {
        boolean wrapsData = purpose == Scheme.Purpose.DATA_WRAPPING;
        if (wrapsData && wrapsKeys()) {
            return Optional.of(
                    " can wrap keys of the token, so it does not wrap or unwrap data. Use a key whose only usage is encrypt.");
        }
        Operation operation = !wrapsData ? ofToken : ofToken == Operation.ENCRYPT ? Operation.WRAP : Operation.UNWRAP;
        Terms terms = terms();
        if (terms.forbidden().contains(operation)) {
            return Optional.of(
                    " may not " + KeyWords.word(operation) + ": its permitted operations (key_ops) exclude that.");
        }
        return KeyState.DEACTIVATED.permits(operation) || terms.coversNow(time)
                ? Optional.empty()
                : Optional.of(" has expired or is not valid yet, so it cannot " + KeyWords.word(operation) + ".");
    }
}
