package io.craton.hsm.actors.token;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.rules.OverlapDecisions;
import io.craton.hsm.core.key.rules.TokenKeys;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UsageReport;
import io.craton.hsm.core.usage.UserAndTime;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * The recent uses of previous versions whose overlap ends soon, for an alert. Only the leader's memory has them, so
 * after an election they return with the next report. Not thread-safe.
 */
final class RecentLateUses {
    private static final int MAX_KEPT = 64;
    private static final int MAX_LISTED = 5;
    private static final long RECENT_MILLIS = Duration.ofHours(1).toMillis();

    /** The versions that the Vault and AWS APIs replace stay active for years. */
    private static final long SOON_MILLIS = Duration.ofDays(30).toMillis();

    private record Subject(ObjectHandle version, KeyUser user) {}

    private final SequencedMap<Subject, UserAndTime> recent = new LinkedHashMap<>();

    void add(TokenKeys keys, UsageReport report) {
        new OverlapDecisions(keys)
                .lateUses(report)
                .filter(it -> it.end().atMillis() - it.last().atMillis() < SOON_MILLIS)
                .forEach(
                        it -> recent.putLast(new Subject(it.version(), it.last().user()), it.last()));
        while (recent.size() > MAX_KEPT) {
            recent.pollFirstEntry();
        }
    }

    /** Those that end first. A version that was destroyed or is current again drops out. */
    List<OverlapDecisions.LateUse> at(TokenKeys keys, long nowMillis) {
        recent.values().removeIf(it -> nowMillis - it.atMillis() > RECENT_MILLIS);
        return recent.entrySet().stream()
                .filter(it -> keys.state().objects().containsKey(it.getKey().version()))
                .flatMap(it -> new OverlapDecisions(keys).lateUse(it.getKey().version(), it.getValue()).stream())
                .sorted(Comparator.comparingLong(it -> it.end().atMillis()))
                .limit(MAX_LISTED)
                .toList();
    }
}
