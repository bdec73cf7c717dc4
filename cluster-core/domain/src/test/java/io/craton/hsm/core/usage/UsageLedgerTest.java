package io.craton.hsm.core.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.id.ObjectHandle;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class UsageLedgerTest {
    private static final long DAY = TimeUnit.DAYS.toMillis(1);
    private static final ObjectHandle KEY = ObjectHandle.ofToken(1);

    private UsageLedger ledger = UsageLedger.EMPTY;
    private long sequence;

    @Test
    void addsUpUsesByDayAndUserWhateverTheirOrder() {
        use(KEY, "web", 5, 3 * DAY);
        use(KEY, "batch", 2, DAY);
        use(KEY, "web", 1, DAY + 1);

        assertThat(ledger.of(KEY).totals().used()).contains(count("web", 8, 3 * DAY));
        assertThat(ledger.of(KEY).history().days().days())
                .containsExactly(new DailyCounts.Day(1, 3), new DailyCounts.Day(3, 5));
        assertThat(ledger.of(KEY).history().users()).containsExactly(count("web", 6, 3 * DAY), count("batch", 2, DAY));
    }

    @Test
    void keepsOnlyTheLatestDaysAndUsersButTheWholeTotal() {
        for (int day = 0; day <= UsageLimits.MAX_DAYS; day++) {
            use(KEY, "user" + day, 1, day * DAY);
        }

        assertThat(ledger.of(KEY).history().days().days())
                .hasSize(UsageLimits.MAX_DAYS)
                .startsWith(new DailyCounts.Day(1, 1));
        assertThat(ledger.of(KEY).history().users())
                .hasSize(UsageLimits.MAX_USERS_OF_KEY)
                .startsWith(count("user30", 1, 30 * DAY));
        assertThat(ledger.of(KEY).totals().used().orElseThrow().uses()).isEqualTo(UsageLimits.MAX_DAYS + 1);
    }

    @Test
    void keepsOnlyTotalsBeyondTheLimitOfHistoriesUntilOldOnesExpire() {
        for (int key = 1; key <= UsageLimits.MAX_HISTORIES + 1; key++) {
            use(ObjectHandle.ofToken(key), "web", 1, 10 * DAY);
        }
        ObjectHandle late = ObjectHandle.ofToken(UsageLimits.MAX_HISTORIES + 1);
        assertThat(ledger.histories()).hasSize(UsageLimits.MAX_HISTORIES).doesNotContainKey(late);
        assertThat(ledger.of(late).totals().used()).isPresent();

        use(KEY, "web", 1, 20 * DAY);
        use(late, "web", 1, 40 * DAY);

        assertThat(ledger.histories().keySet())
                .hasSize(UsageLimits.MAX_HISTORIES)
                .contains(KEY, late);
    }

    @Test
    void replacesTheUserAndTheReporterThatWereInactiveLongest() {
        for (int i = 0; i <= UsageLimits.MAX_USERS; i++) {
            ledger = ledger.with(
                    new UsageReport("run" + i, 1, List.of(new UsageReport.Entry(KEY, count("user" + i, 1, i * DAY)))),
                    _ -> true);
        }

        assertThat(ledger.users()).hasSize(UsageLimits.MAX_USERS).doesNotContainKey(new KeyUser("user0", false));
        assertThat(ledger.reporters()).hasSize(UsageLimits.MAX_REPORTERS).containsKey("run" + UsageLimits.MAX_USERS);
    }

    @Test
    void recognisesRepeatedAndLateReportsOfTheSameRunOnly() {
        List<UsageReport.Entry> entries = List.of(new UsageReport.Entry(KEY, count("web", 1, 0)));
        ledger = ledger.with(new UsageReport("n1/a", 2, entries), _ -> true);

        assertThat(ledger.has(new UsageReport("n1/a", 1, entries))).isTrue();
        assertThat(ledger.has(new UsageReport("n1/a", 2, entries))).isTrue();
        assertThat(ledger.has(new UsageReport("n1/a", 3, entries))).isFalse();
        assertThat(ledger.has(new UsageReport("n1/b", 1, entries))).isFalse();
    }

    @Test
    void countsTheUsesOfADestroyedKeyOnlyForTheUser() {
        use(KEY, "web", 1, 0);
        ledger = ledger.without(KEY)
                .with(new UsageReport("n2/a", 1, List.of(new UsageReport.Entry(KEY, count("web", 2, 0)))), _ -> false);

        assertThat(ledger.totals()).isEmpty();
        assertThat(ledger.histories()).isEmpty();
        assertThat(ledger.users().values()).singleElement().returns(3L, days -> days.between(0, 0));
    }

    @Test
    void neitherOverflowsNorKeepsUnboundedNames() {
        use(KEY, "x".repeat(UsageLimits.MAX_NAME_CHARACTERS + 1), Long.MAX_VALUE, 0);
        use(KEY, "x".repeat(UsageLimits.MAX_NAME_CHARACTERS), 1, 0);

        assertThat(ledger.of(KEY).history().users()).singleElement().returns(Long.MAX_VALUE, UseTally::uses);
    }

    private void use(ObjectHandle key, String user, long uses, long atMillis) {
        sequence++;
        ledger = ledger.with(
                new UsageReport("n1/a", sequence, List.of(new UsageReport.Entry(key, count(user, uses, atMillis)))),
                _ -> true);
    }

    private static UseTally count(String user, long uses, long atMillis) {
        return new UseTally(uses, new UserAndTime(new KeyUser(user, false), atMillis));
    }
}
