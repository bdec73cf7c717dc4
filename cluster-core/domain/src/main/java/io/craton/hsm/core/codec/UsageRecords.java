package io.craton.hsm.core.codec;

import io.craton.hsm.core.codec.proto.DayProto;
import io.craton.hsm.core.codec.proto.KeyStatisticsProto;
import io.craton.hsm.core.codec.proto.KeyUserProto;
import io.craton.hsm.core.codec.proto.ReportedUsesProto;
import io.craton.hsm.core.codec.proto.ReporterProto;
import io.craton.hsm.core.codec.proto.TokenStateProto;
import io.craton.hsm.core.codec.proto.UseCountProto;
import io.craton.hsm.core.codec.proto.UserAndTimeProto;
import io.craton.hsm.core.codec.proto.UserStatisticsProto;
import io.craton.hsm.core.codec.proto.UsesReportedProto;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.usage.DailyCounts;
import io.craton.hsm.core.usage.KeyTotals;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.RecentKeyUse;
import io.craton.hsm.core.usage.UsageLedger;
import io.craton.hsm.core.usage.UsageLimits;
import io.craton.hsm.core.usage.UsageReport;
import io.craton.hsm.core.usage.UseTally;
import io.craton.hsm.core.usage.UserAndTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** Encodes and decodes the key statistics within the events and snapshots of a token. */
final class UsageRecords {
    /** A node's name, a slash and a random number. */
    private static final int MAX_REPORTER_BYTES = RecordLimits.MAX_NODE_BYTES + 64;

    private static final long MAX_DAY = TimeUnit.MILLISECONDS.toDays(UsageLimits.MAX_MILLIS);

    private UsageRecords() {}

    static UsesReportedProto write(UsageReport report) {
        UsesReportedProto.Builder proto =
                UsesReportedProto.newBuilder().setReporter(report.reporter()).setSequence(report.sequence());
        report.entries()
                .forEach(entry -> proto.addEntries(ReportedUsesProto.newBuilder()
                        .setKey(entry.key().value())
                        .setCount(write(entry.count()))
                        .setNeedsActiveKey(entry.needsActiveKey())));
        return proto.build();
    }

    static TokenEvent read(UsesReportedProto proto) {
        Check.known(proto);
        Check.within(1, UsageLimits.MAX_REPORT_ENTRIES, proto.getEntriesCount(), "entries of a report");
        return new TokenEvent.UsesReported(new UsageReport(
                reporter(proto.getReporter()),
                SharedRecords.sequence(proto.getSequence()),
                proto.getEntriesList().stream().map(UsageRecords::read).toList()));
    }

    private static UsageReport.Entry read(ReportedUsesProto proto) {
        Check.known(proto);
        return new UsageReport.Entry(
                new ObjectHandle(proto.getKey()), read(proto.getCount()), proto.getNeedsActiveKey());
    }

    static TokenEvent readFetched(long object) {
        return new TokenEvent.ObjectFetched(new ObjectHandle(Check.within(1, Long.MAX_VALUE, object, "object handle")));
    }

    static void write(UsageLedger ledger, TokenStateProto.Builder proto) {
        ledger.totals()
                .forEach((key, totals) -> proto.addKeyStatistics(write(totals).toBuilder()
                        .mergeFrom(write(ledger.of(key).history()))
                        .setKey(key.value())));
        ledger.users()
                .forEach((user, days) -> proto.addUserStatistics(
                        UserStatisticsProto.newBuilder().setUser(write(user)).addAllDays(write(days))));
        ledger.reporters()
                .forEach((reporter, latest) -> proto.addReporters(ReporterProto.newBuilder()
                        .setReporter(reporter)
                        .setSequence(latest.sequence())
                        .setAtMillis(latest.atMillis())));
    }

    static KeyStatisticsProto write(KeyTotals totals) {
        KeyStatisticsProto.Builder proto = KeyStatisticsProto.newBuilder();
        totals.created().ifPresent(created -> proto.setCreated(write(created)));
        totals.used().ifPresent(used -> proto.setUsed(write(used)));
        return proto.setIsFetched(totals.isFetched()).build();
    }

    static KeyStatisticsProto write(RecentKeyUse history) {
        KeyStatisticsProto.Builder proto = KeyStatisticsProto.newBuilder();
        history.users().forEach(user -> proto.addUsers(write(user)));
        return proto.addAllDays(write(history.days())).build();
    }

    static KeyTotals totals(KeyStatisticsProto proto) {
        Check.known(proto);
        return new KeyTotals(
                proto.hasCreated() ? Optional.of(read(proto.getCreated())) : Optional.empty(),
                proto.hasUsed() ? Optional.of(read(proto.getUsed())) : Optional.empty(),
                proto.getIsFetched());
    }

    static RecentKeyUse history(KeyStatisticsProto proto) {
        Check.known(proto);
        atMost(UsageLimits.MAX_USERS_OF_KEY, proto.getUsersCount(), "users of a key");
        return new RecentKeyUse(
                days(proto.getDaysList()),
                proto.getUsersList().stream().map(UsageRecords::read).toList());
    }

    static UsageLedger read(TokenStateProto state, Set<ObjectHandle> objects) {
        UsageLedger ledger =
                UsageLedger.withoutKeys(users(state.getUserStatisticsList()), reporters(state.getReportersList()));
        @Nullable ObjectHandle key = null;
        for (KeyStatisticsProto proto : state.getKeyStatisticsList()) {
            key = Check.after(key, new ObjectHandle(proto.getKey()), Comparator.naturalOrder(), "key statistics");
            Check.that(objects.contains(key), "statistics without an object");
            ledger = ledger.withTotals(Map.of(key, totals(proto)))
                    .withHistory(key, proto.getDaysCount() > 0 ? Optional.of(history(proto)) : Optional.empty());
        }
        atMost(UsageLimits.MAX_HISTORIES, ledger.histories().size(), "key histories");
        return ledger;
    }

    private static PSortedMap<KeyUser, DailyCounts> users(List<UserStatisticsProto> protos) {
        atMost(UsageLimits.MAX_USERS, protos.size(), "users");
        PSortedMap<KeyUser, DailyCounts> users = TreePMap.empty();
        @Nullable KeyUser user = null;
        for (UserStatisticsProto proto : protos) {
            Check.known(proto);
            user = Check.after(user, read(proto.getUser()), Comparator.naturalOrder(), "users");
            users = users.plus(user, days(proto.getDaysList()));
        }
        return users;
    }

    private static PSortedMap<String, UsageLedger.LatestReport> reporters(List<ReporterProto> protos) {
        atMost(UsageLimits.MAX_REPORTERS, protos.size(), "reporters");
        PSortedMap<String, UsageLedger.LatestReport> reporters = TreePMap.empty();
        @Nullable String reporter = null;
        for (ReporterProto proto : protos) {
            Check.known(proto);
            reporter = Check.after(reporter, reporter(proto.getReporter()), Comparator.naturalOrder(), "reporters");
            reporters = reporters.plus(
                    reporter,
                    new UsageLedger.LatestReport(
                            SharedRecords.sequence(proto.getSequence()), millis(proto.getAtMillis())));
        }
        return reporters;
    }

    private static List<DayProto> write(DailyCounts counts) {
        return counts.days().stream()
                .map(day -> DayProto.newBuilder()
                        .setDay(day.number())
                        .setUses(day.uses())
                        .build())
                .toList();
    }

    private static DailyCounts days(List<DayProto> protos) {
        atMost(UsageLimits.MAX_DAYS, protos.size(), "days");
        List<DailyCounts.Day> days = new ArrayList<>();
        @Nullable Integer day = null;
        for (DayProto proto : protos) {
            Check.known(proto);
            day = Check.after(day, day(proto.getDay()), Comparator.naturalOrder(), "days");
            days.add(new DailyCounts.Day(day, uses(proto.getUses())));
        }
        return new DailyCounts(days);
    }

    private static UseCountProto write(UseTally count) {
        return UseCountProto.newBuilder()
                .setUses(count.uses())
                .setLast(write(count.last()))
                .build();
    }

    private static UseTally read(UseCountProto proto) {
        Check.known(proto);
        return new UseTally(uses(proto.getUses()), read(proto.getLast()));
    }

    static UserAndTimeProto write(UserAndTime it) {
        return UserAndTimeProto.newBuilder()
                .setUser(write(it.user()))
                .setAtMillis(it.atMillis())
                .build();
    }

    static UserAndTime read(UserAndTimeProto proto) {
        Check.known(proto);
        return new UserAndTime(read(proto.getUser()), millis(proto.getAtMillis()));
    }

    static KeyUserProto write(KeyUser user) {
        return KeyUserProto.newBuilder()
                .setName(user.name())
                .setIsOperator(user.isOperator())
                .build();
    }

    static KeyUser read(KeyUserProto proto) {
        Check.known(proto);
        KeyUser user = new KeyUser(proto.getName(), proto.getIsOperator());
        Check.that(
                user.name().equals(proto.getName()),
                "name of a user",
                "length",
                proto.getName().length());
        return user;
    }

    private static String reporter(String found) {
        return Check.text(found, 1, MAX_REPORTER_BYTES, "reporter");
    }

    private static long uses(long found) {
        return Check.within(1, Long.MAX_VALUE, found, "uses");
    }

    private static long millis(long found) {
        return Check.within(0, UsageLimits.MAX_MILLIS, found, "time");
    }

    private static int day(int found) {
        return (int) Check.within(0, MAX_DAY, found, "day");
    }

    private static void atMost(int limit, int count, String what) {
        Check.that(count <= limit, what, "count", count);
    }
}
