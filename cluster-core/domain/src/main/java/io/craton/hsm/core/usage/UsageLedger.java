package io.craton.hsm.core.usage;

import io.craton.hsm.core.catalog.HandleIndex;
import io.craton.hsm.core.catalog.TokenTable;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.table.Table;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The statistics of one token's keys. Immutable. {@link UsageLimits} bounds every part but the totals, which have at
 * most one entry for each object.
 *
 * @param histories only of keys that also have totals
 * @param byLastDay the keys with a history, by the day of their last use
 * @param users the uses of all keys, including session keys and destroyed keys
 * @param reporters the latest report of each run of a node, so that none is counted twice
 */
public record UsageLedger(
        Table<ObjectHandle, KeyTotals> totals,
        Table<ObjectHandle, RecentKeyUse> histories,
        HandleIndex byLastDay,
        PSortedMap<KeyUser, DailyCounts> users,
        PSortedMap<String, LatestReport> reporters) {
    public static final UsageLedger EMPTY = withoutKeys(TreePMap.empty(), TreePMap.empty());

    public record LatestReport(long sequence, long atMillis) {}

    public static UsageLedger withoutKeys(
            PSortedMap<KeyUser, DailyCounts> users, PSortedMap<String, LatestReport> reporters) {
        return new UsageLedger(
                TokenTable.TOTALS.byHandle(),
                TokenTable.HISTORIES.byHandle(),
                TokenTable.HISTORIES_BY_DAY.index(),
                users,
                reporters);
    }

    public KeyStatistics of(ObjectHandle key) {
        return new KeyStatistics(key, totalsOf(key), histories.find(key).orElse(RecentKeyUse.NONE));
    }

    public KeyTotals totalsOf(ObjectHandle key) {
        return totals.find(key).orElse(KeyTotals.NONE);
    }

    public Optional<KeyUser> creatorOf(ObjectHandle object) {
        return totals.find(object).flatMap(KeyTotals::created).map(UserAndTime::user);
    }

    public boolean isFetched(ObjectHandle object) {
        return totals.find(object).filter(KeyTotals::isFetched).isPresent();
    }

    /** @param object must exist */
    public UsageLedger withFetched(ObjectHandle object) {
        return with(
                totals.plus(object, totals.find(object).orElse(KeyTotals.NONE).fetched()));
    }

    public UsageLedger withTotals(Map<ObjectHandle, KeyTotals> more) {
        return with(totals.plusAll(more));
    }

    private UsageLedger with(Table<ObjectHandle, KeyTotals> changed) {
        return new UsageLedger(changed, histories, byLastDay, users, reporters);
    }

    /** @param history empty to drop it */
    public UsageLedger withHistory(ObjectHandle key, Optional<RecentKeyUse> history) {
        Function<RecentKeyUse, Long> lastDay = it -> (long) it.days().lastDay();
        return new UsageLedger(
                totals,
                history.map(it -> histories.plus(key, it)).orElseGet(() -> histories.minus(key)),
                byLastDay.moved(key, histories.find(key).map(lastDay), history.map(lastDay)),
                users,
                reporters);
    }

    /** Whether the report has been counted already. */
    public boolean has(UsageReport report) {
        LatestReport latest = reporters.get(report.reporter());
        return latest != null && latest.sequence() >= report.sequence();
    }

    /** @param objects must have no statistics yet */
    public UsageLedger withCreated(List<ObjectHandle> objects, UserAndTime by) {
        KeyTotals created = new KeyTotals(Optional.of(by), Optional.empty());
        Table<ObjectHandle, KeyTotals> next = totals;
        for (ObjectHandle object : objects) {
            next = next.plusNew(object, created);
        }
        return with(next);
    }

    public UsageLedger without(ObjectHandle object) {
        return with(totals.minus(object)).withHistory(object, Optional.empty());
    }

    /** @param exists whether the token has this object; a key may be destroyed before its last uses are reported */
    public UsageLedger with(UsageReport report, Predicate<ObjectHandle> exists) {
        PSortedMap<String, LatestReport> next = withRoom(
                        reporters, report.reporter(), UsageLimits.MAX_REPORTERS, LatestReport::atMillis)
                .plus(report.reporter(), new LatestReport(report.sequence(), report.latestMillis()));
        UsageLedger ledger = new UsageLedger(totals, histories, byLastDay, users, next);
        for (UsageReport.Entry entry : report.entries()) {
            ledger = ledger.withUser(entry.count());
            if (exists.test(entry.key())) {
                ledger = ledger.withKey(entry.key(), entry.count());
            }
        }
        return ledger;
    }

    private UsageLedger withUser(UseTally count) {
        KeyUser user = count.last().user();
        DailyCounts days = users.getOrDefault(user, DailyCounts.NONE).plus(count);
        return new UsageLedger(
                totals,
                histories,
                byLastDay,
                withRoom(users, user, UsageLimits.MAX_USERS, DailyCounts::lastDay)
                        .plus(user, days),
                reporters);
    }

    private UsageLedger withKey(ObjectHandle key, UseTally count) {
        KeyStatistics known = of(key);
        UsageLedger counted = with(totals.plus(key, known.totals().plus(count)));
        boolean hasRoom = histories.size() < UsageLimits.MAX_HISTORIES || histories.containsKey(key);
        return (hasRoom
                        ? Optional.of(counted)
                        : counted.withoutUnused(count.last().day()))
                .map(it -> it.withHistory(key, Optional.of(known.history().plus(count))))
                .orElse(counted);
    }

    /** Drops the history of one key that is no longer in use. Empty if there is none. */
    private Optional<UsageLedger> withoutUnused(int today) {
        return byLastDay
                .after(HandleIndex.Entry.START)
                .findFirst()
                .filter(oldest -> oldest.group() <= today - UsageLimits.MAX_DAYS)
                .map(oldest -> withHistory(oldest.member(), Optional.empty()));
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
