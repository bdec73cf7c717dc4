package io.craton.hsm.core.limit;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The usage limits of one key. Their text, such as {@code sign=1000,sign=50/day}, is the value of
 * CKA_VENDOR_USAGE_LIMITS and their persisted form. Immutable.
 *
 * @param limits at most one for each operation and period
 * @param oneTimeKeys the number of signatures that a stateful key can make, which never changes; 0 for other keys
 */
public record KeyLimits(List<Limit> limits, long oneTimeKeys) {
    public static final KeyLimits NONE = new KeyLimits(List.of(), 0);

    static final String ONE_TIME_KEYS = "one-time-keys";

    /** Longer than the text of all possible limits together. */
    private static final int MAX_TEXT = 1024;

    private static final Pattern ENTRY = Pattern.compile("([a-z-]+)=([0-9]{1,19})(/day)?");

    public KeyLimits {
        limits = limits.stream().sorted(Limit.ORDER).toList();
        for (int i = 1; i < limits.size(); i++) {
            if (limits.get(i).countsLike(limits.get(i - 1))) {
                throw new IllegalArgumentException("two limits for the same operation and period");
            }
        }
        if (oneTimeKeys < 0) {
            throw new IllegalArgumentException("a negative number of one-time keys");
        }
    }

    /** Whether the attributes are those of a key with limits. It must not be copied inside the token. */
    public static boolean areOn(Attributes key) {
        return key.bytes(AttributeType.VENDOR_USAGE_LIMITS)
                .filter(text -> !text.isEmpty())
                .isPresent();
    }

    /**
     * Whether limits keep the value of the key in the token. Those on a {@linkplain LimitedOperation#isGroup group} do
     * not, because they also serve callers that fetch the key and take their uses in advance.
     */
    public static boolean confine(Attributes key) {
        KeyLimits all = of(key);
        return all.oneTimeKeys > 0
                || all.limits.stream().anyMatch(it -> !it.operation().isGroup());
    }

    /** The limits in attributes that the object rules have accepted. */
    public static KeyLimits of(Attributes key) {
        return key.bytes(AttributeType.VENDOR_USAGE_LIMITS)
                .map(text -> parse(text).orElseThrow())
                .orElse(NONE);
    }

    /** The attributes of a new stateful key that can make {@code count} signatures. */
    public static Attributes withOneTimeKeys(Attributes key, long count) {
        return new KeyLimits(of(key).limits, count).applyTo(key);
    }

    /** Empty if the text is malformed. */
    public static Optional<KeyLimits> parse(Octets text) {
        return text.length() > MAX_TEXT
                ? Optional.empty()
                : parse(new String(text.toByteArray(), StandardCharsets.US_ASCII));
    }

    /** Empty if the text is malformed. */
    public static Optional<KeyLimits> parse(String text) {
        if (text.isEmpty()) {
            return Optional.of(NONE);
        }
        List<Limit> limits = new ArrayList<>();
        long oneTimeKeys = 0;
        try {
            for (String part : text.split(",", -1)) {
                Matcher entry = ENTRY.matcher(part);
                if (!entry.matches()) {
                    return Optional.empty();
                }
                long number = Long.parseLong(entry.group(2));
                boolean isDaily = entry.group(3) != null;
                Optional<LimitedOperation> operation = LimitedOperation.labelled(entry.group(1));
                if (operation.isPresent()) {
                    limits.add(new Limit(operation.get(), isDaily, number));
                } else if (entry.group(1).equals(ONE_TIME_KEYS) && !isDaily && oneTimeKeys == 0 && number > 0) {
                    oneTimeKeys = number;
                } else {
                    return Optional.empty();
                }
            }
            return Optional.of(new KeyLimits(limits, oneTimeKeys));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    public String text() {
        return Stream.concat(
                        limits.stream().map(limit -> limit.text(limit.max())),
                        oneTimeKeys == 0 ? Stream.empty() : Stream.of(ONE_TIME_KEYS + "=" + oneTimeKeys))
                .collect(Collectors.joining(","));
    }

    /** The attributes with these limits instead of their own. */
    public Attributes applyTo(Attributes key) {
        if (!isEmpty()) {
            Octets text = Octets.wrap(text().getBytes(StandardCharsets.US_ASCII));
            return key.toBuilder().put(AttributeType.VENDOR_USAGE_LIMITS, text).build();
        }
        return key.has(AttributeType.VENDOR_USAGE_LIMITS)
                ? key.toBuilder().remove(AttributeType.VENDOR_USAGE_LIMITS).build()
                : key;
    }

    public boolean isEmpty() {
        return limits.isEmpty() && oneTimeKeys == 0;
    }

    public KeyLimits withoutOneTimeKeys() {
        return new KeyLimits(limits, 0);
    }

    /** The limits of one operation: none, one, or a total and a daily one. */
    public List<Limit> on(LimitedOperation operation) {
        return limits.stream().filter(limit -> limit.operation() == operation).toList();
    }

    public boolean restrict(LimitedOperation operation) {
        for (Limit limit : limits) {
            if (limit.operation() == operation) {
                return true;
            }
        }
        return false;
    }

    /** Whether some limit counts the operations of this type. */
    public boolean count(LimitedOperation type) {
        return limits.stream().anyMatch(it -> it.operation().counts(type));
    }

    /** Whether these limits allow nothing that {@code earlier} forbids. */
    public boolean tighten(KeyLimits earlier) {
        return oneTimeKeys == earlier.oneTimeKeys
                && earlier.limits.stream()
                        .allMatch(old -> limits.stream().anyMatch(it -> it.countsLike(old) && it.max() <= old.max()));
    }

    /** Adds a limit, or replaces the one for the same operation and period. */
    public KeyLimits with(Limit limit) {
        return new KeyLimits(
                Stream.concat(limits.stream().filter(it -> !it.countsLike(limit)), Stream.of(limit))
                        .toList(),
                oneTimeKeys);
    }

    /** The stricter of each limit, and the one-time keys that either has. */
    public KeyLimits and(KeyLimits other) {
        KeyLimits both = new KeyLimits(limits, Math.max(oneTimeKeys, other.oneTimeKeys));
        for (Limit limit : other.limits) {
            both = limits.stream().anyMatch(it -> it.countsLike(limit) && it.max() <= limit.max())
                    ? both
                    : both.with(limit);
        }
        return both;
    }

    public KeyLimits without(Predicate<Limit> removed) {
        return new KeyLimits(limits.stream().filter(removed.negate()).toList(), oneTimeKeys);
    }
}
