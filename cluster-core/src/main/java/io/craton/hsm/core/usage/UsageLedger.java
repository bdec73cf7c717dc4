package io.craton.hsm.core.usage;

import io.craton.hsm.core.id.ObjectHandle;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The statistics of one token's keys. Immutable. {@link UsageLimits} bounds every part but the totals, which have at
 * most one entry for each object.
 *
 * @param histories only of keys that also have totals
 * @param users the uses of all keys, including session keys and destroyed keys
 * @param reporters the latest report of each run of a node, so that none is counted twice
 * @param sweptDay the day on which old histories were last looked for
 */
public record UsageLedger(
        PSortedMap<ObjectHandle, KeyTotals> totals,
        PSortedMap<ObjectHandle, KeyHistory> histories,
        PSortedMap<KeyUser, DailyCounts> users,
        PSortedMap<String, LatestReport> reporters,
        int sweptDay) {
    public static final UsageLedger EMPTY =
            new UsageLedger(TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), 0);

    public record LatestReport(long sequence, long atMillis) {}

    public KeyStatistics of(ObjectHandle key) {
        return new KeyStatistics(
                key, totals.getOrDefault(key, KeyTotals.NONE), histories.getOrDefault(key, KeyHistory.NONE));
    }

    /** Whether the report has been counted already. */
    public boolean has(UsageReport report) {
        LatestReport latest = reporters.get(report.reporter());
        return latest != null && latest.sequence() >= report.sequence();
    }

    public UsageLedger withCreated(List<ObjectHandle> objects, UserAndTime by) {
        KeyTotals created = new KeyTotals(Optional.of(by), Optional.empty());
        PSortedMap<ObjectHandle, KeyTotals> next = totals;
        for (ObjectHandle object : objects) {
            next = next.plus(object, created);
        }
        return new UsageLedger(next, histories, users, reporters, sweptDay);
    }

    public UsageLedger without(ObjectHandle object) {
        return new UsageLedger(totals.minus(object), histories.minus(object), users, reporters, sweptDay);
    }

    /** @param exists whether the token has this object; a key may be destroyed before its last uses are reported */
    public UsageLedger with(UsageReport report, Predicate<ObjectHandle> exists) {
        PSortedMap<String, LatestReport> next = withRoom(
                        reporters, report.reporter(), UsageLimits.MAX_REPORTERS, LatestReport::atMillis)
                .plus(report.reporter(), new LatestReport(report.sequence(), report.latestMillis()));
        UsageLedger ledger = new UsageLedger(totals, histories, users, next, sweptDay);
        for (UsageReport.Entry entry : report.entries()) {
            ledger = ledger.withUser(entry.count());
            if (exists.test(entry.key())) {
                ledger = ledger.swept(entry.count().last().day()).withKey(entry.key(), entry.count());
            }
        }
        return ledger;
    }

    private UsageLedger withUser(UseCount count) {
        KeyUser user = count.last().user();
        DailyCounts days = users.getOrDefault(user, DailyCounts.NONE).plus(count);
        return new UsageLedger(
                totals,
                histories,
                withRoom(users, user, UsageLimits.MAX_USERS, DailyCounts::lastDay)
                        .plus(user, days),
                reporters,
                sweptDay);
    }

    private UsageLedger withKey(ObjectHandle key, UseCount count) {
        KeyStatistics known = of(key);
        boolean hasRoom = histories.size() < UsageLimits.MAX_HISTORIES || histories.containsKey(key);
        return new UsageLedger(
                totals.plus(key, known.totals().plus(count)),
                hasRoom ? histories.plus(key, known.history().plus(count)) : histories,
                users,
                reporters,
                sweptDay);
    }

    /** At the limit, drops the histories of keys that are no longer in use. Visits them at most once a day. */
    private UsageLedger swept(int today) {
        if (histories.size() < UsageLimits.MAX_HISTORIES || today == sweptDay || today == sweptDay - 1) {
            return this;
        }
        List<ObjectHandle> unused = histories.entrySet().stream()
                .filter(entry -> entry.getValue().days().lastDay() <= today - UsageLimits.MAX_DAYS)
                .map(Map.Entry::getKey)
                .toList();
        return new UsageLedger(totals, histories.minusAll(unused), users, reporters, today);
    }

    /** Removes the oldest entry if {@code key} would otherwise exceed the limit. */
    private static <K, V> PSortedMap<K, V> withRoom(PSortedMap<K, V> map, K key, int limit, ToLongFunction<V> time) {
        if (map.size() < limit || map.containsKey(key)) {
            return map;
        }
        return map.minus(Collections.min(map.entrySet(), Map.Entry.comparingByValue(Comparator.comparingLong(time)))
                .getKey());
    }
}
