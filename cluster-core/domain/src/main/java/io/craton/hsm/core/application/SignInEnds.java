package io.craton.hsm.core.application;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The sign-in tokens that do not end when they say, because they were renewed or revoked ({@code docs/adr/0043}). An entry
 * is needed only until its token would have ended anyway. The IDs of tokens increase with their time of issue. Immutable.
 *
 * @param byApplication by the {@linkplain RegisteredApplication#generation generation} of the application
 */
public record SignInEnds(Map<Long, List<Entry>> byApplication) {
    public static final SignInEnds NONE = new SignInEnds(Map.of());

    /** No token is issued or renewed for longer. It is Vault's default. */
    public static final Duration MAX_LIFETIME = Duration.ofDays(32);

    /** Renewals of one application, and its revocations. */
    public static final int MAX_OF_APPLICATION = 256;

    /** The same for the cluster. Both kinds together take at most 41 KiB, beside the bytes of the applications. */
    public static final int MAX_OF_CLUSTER = 768;

    /** An entry stays this much longer, for nodes whose clocks are behind. */
    private static final long MARGIN_MILLIS = Duration.ofMinutes(1).toMillis();

    public enum Kind {
        RENEWED,
        REVOKED,
        /** Also revokes all older tokens of the application. */
        REVOKED_WITH_OLDER
    }

    /** @param untilMillis the new end of a renewed token; the former end of revoked ones */
    public record Entry(long token, Kind kind, long untilMillis) {
        private boolean isRevocation() {
            return kind != Kind.RENEWED;
        }

        private boolean covers(long other) {
            return kind == Kind.REVOKED_WITH_OLDER ? other <= token : other == token;
        }
    }

    /** @param isFull whether the cluster or an application has reached its limit of renewals or of revocations */
    public record Usage(int renewed, int revoked, boolean isFull) {}

    public SignInEnds {
        Map<Long, List<Entry>> copy = new TreeMap<>(byApplication);
        copy.replaceAll((_, entries) -> List.copyOf(entries));
        copy.values().removeIf(List::isEmpty);
        byApplication = Collections.unmodifiableMap(copy);
    }

    /** When a token ends that says {@code expiresMillis}; 0 if it was revoked. At most one entry covers a token. */
    public long endMillis(long application, long token, long expiresMillis) {
        for (Entry entry : of(application)) {
            if (entry.covers(token)) {
                return entry.isRevocation() ? 0 : entry.untilMillis();
            }
        }
        return expiresMillis;
    }

    public Usage usageAt(long nowMillis) {
        SignInEnds ends = at(nowMillis);
        return new Usage(ends.count(false), ends.count(true), ends.isFull(false) || ends.isFull(true));
    }

    private boolean isFull(boolean revoked) {
        return count(revoked) >= MAX_OF_CLUSTER
                || byApplication.keySet().stream()
                        .anyMatch(it -> tokens(it, revoked).size() >= MAX_OF_APPLICATION);
    }

    /** Without the entries that are no longer needed. */
    SignInEnds at(long nowMillis) {
        Map<Long, List<Entry>> kept = new TreeMap<>(byApplication);
        kept.replaceAll((_, entries) -> entries.stream()
                .filter(it -> it.untilMillis() + MARGIN_MILLIS > nowMillis)
                .toList());
        return new SignInEnds(kept);
    }

    SignInEnds with(long application, List<Entry> entries) {
        Map<Long, List<Entry>> next = new TreeMap<>(byApplication);
        next.put(application, entries);
        return new SignInEnds(next);
    }

    /** Empty if there is no room. The token then ends as before. */
    Optional<SignInEnds> renewing(long application, long token, long untilMillis) {
        return Optional.of(adding(application, new Entry(token, Kind.RENEWED, untilMillis)))
                .filter(it -> it.fits(application, false));
    }

    /**
     * If there is no room, the application with the most revocations loses all tokens up to the older half of these. Empty
     * only if that makes no room either, because no application has two.
     */
    Optional<SignInEnds> revoking(long application, long token, long endMillis, long nowMillis) {
        SignInEnds next = adding(application, new Entry(token, Kind.REVOKED, endMillis));
        if (next.fits(application, true)) {
            return Optional.of(next);
        }
        long largest = Collections.max(
                next.byApplication.keySet(),
                Comparator.comparing(it -> next.tokens(it, true).size()));
        List<Long> revoked = next.tokens(largest, true);
        Entry merged = new Entry(
                revoked.get(revoked.size() / 2), Kind.REVOKED_WITH_OLDER, nowMillis + MAX_LIFETIME.toMillis());
        return Optional.of(next.adding(largest, merged)).filter(it -> it.fits(application, true));
    }

    List<Entry> of(long application) {
        return byApplication.getOrDefault(application, List.of());
    }

    private SignInEnds adding(long application, Entry entry) {
        List<Entry> entries = new ArrayList<>(of(application));
        entries.removeIf(it -> entry.covers(it.token()));
        entries.add(entry);
        return with(application, entries);
    }

    private boolean fits(long application, boolean revoked) {
        return count(revoked) <= MAX_OF_CLUSTER && tokens(application, revoked).size() <= MAX_OF_APPLICATION;
    }

    private int count(boolean revoked) {
        return byApplication.keySet().stream()
                .mapToInt(it -> tokens(it, revoked).size())
                .sum();
    }

    /** The oldest first. */
    private List<Long> tokens(long application, boolean revoked) {
        return of(application).stream()
                .filter(it -> it.isRevocation() == revoked)
                .map(Entry::token)
                .sorted()
                .toList();
    }
}
