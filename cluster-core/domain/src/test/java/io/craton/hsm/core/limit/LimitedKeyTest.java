package io.craton.hsm.core.limit;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LimitedKeyTest {
    private static final ObjectHandle KEY = ObjectHandle.ofToken(1);
    private static final LimitedOperation SIGN = LimitedOperation.SIGN;
    private static final Optional<Long> SAME = Optional.empty();
    private static final int DAY = 20_000;

    private static LimitedKey key(String limits) {
        return LimitedKey.UNLIMITED.with(KeyLimits.parse(limits).orElseThrow());
    }

    private static BlockRequest request(String holder, long sequence, long used) {
        return new BlockRequest(KEY, SIGN, holder, sequence, used, Long.MAX_VALUE);
    }

    private static LimitedKey done(Outcome<LimitedKey> outcome) {
        return ((Outcome.Done<LimitedKey>) outcome).value();
    }

    @Test
    void allocatesNothingThatANodeHolds() {
        LimitedKey held = key("sign=32").after(request("n1/a", 1, 0), DAY);

        assertThat(held.afterAllocation(SIGN, 31, DAY)).isEqualTo(Outcome.refused(Fault.KEY_EXHAUSTED));
        assertThat(held.afterAllocation(SIGN, -1, DAY)).isEqualTo(Outcome.refused(Fault.ARGUMENTS_BAD));
        assertThat(done(held.afterAllocation(SIGN, 30, DAY)).left(SIGN, DAY)).isZero();
        assertThat(held.restored().afterAllocation(SIGN, 1, DAY)).isEqualTo(Outcome.refused(Fault.KEY_EXHAUSTED));
    }

    @ParameterizedTest
    @CsvSource({"1000000,1024", "1600,100", "32,2", "31,1", "1,1", "0,0"})
    void blocksShrinkToOneNearTheLimit(long limit, long size) {
        assertThat(key("sign=" + limit)
                        .after(request("n1/a", 1, 0), DAY)
                        .status(DAY)
                        .count(SIGN)
                        .reserved())
                .isEqualTo(size);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sign",
                "sign=",
                "sign=1,",
                "sign=1,sign=2",
                "sign=1/week",
                "digest=1",
                " sign=1",
                "sign=1000000000000001",
                "sign=9999999999999999999",
                "one-time-keys=0",
                "one-time-keys=1/day"
            })
    void refusesMalformedLimits(String text) {
        assertThat(KeyLimits.parse(text)).isEmpty();
    }

    @Test
    void aCountStopsAtTheHighestLimitSoThatItCanBeStored() {
        LimitChange highest =
                new LimitChange.SetLimits(SIGN, SAME, SAME, Optional.of(Limit.MAX), Optional.of(Limit.MAX));
        LimitedKey key = done(key("sign=100").after(request("n1/a", 1, 0), DAY).after(highest, DAY));

        LimitStatus.Count count = key.restored().status(DAY).count(SIGN);

        assertThat(count.total()).isEqualTo(Limit.MAX);
        assertThat(count.today()).isEqualTo(Limit.MAX);
    }

    @Test
    void anEarlierDayDoesNotResetTheDailyCount() {
        LimitedKey key = key("sign=1/day").after(request("n1/a", 1, 0), DAY).after(request("n1/a", 2, 1), DAY);

        assertThat(key.after(request("n1/a", 3, 0), DAY - 1).left(SIGN, DAY - 1))
                .isZero();
        assertThat(key.left(SIGN, DAY + 1)).isOne();
    }

    @Test
    void anOperatorCanCorrectADayFarInTheFuture() {
        LimitedKey key =
                key("sign=1/day").after(request("n1/a", 1, 0), DAY + 365).after(request("n1/a", 2, 1), DAY + 365);
        assertThat(key.left(SIGN, DAY + 1)).isZero();

        key = done(key.after(new LimitChange.SetLimits(SIGN, SAME, SAME, SAME, Optional.of(1L)), DAY));

        assertThat(key.left(SIGN, DAY)).isZero();
        assertThat(key.left(SIGN, DAY + 1)).isOne();
    }

    @Test
    void countsTheOldestBlockInFullWhenThereAreTooManyHolders() {
        LimitedKey key = key("sign=1000000");
        for (int node = 0; node < LimitCounter.MAX_HOLDERS; node++) {
            key = key.after(request("n" + node + "/a", 1, 0), DAY);
        }
        assertThat(key.counter(SIGN).total()).isZero();

        key = key.after(request("other/a", 1, 0), DAY);

        assertThat(key.counter(SIGN).blocks()).hasSize(LimitCounter.MAX_HOLDERS);
        assertThat(key.counter(SIGN).total()).isEqualTo(LimitCounter.MAX_BLOCK);
    }

    @Test
    void aRestoredKeyCountsItsOpenBlocksAndNeedsEveryCount() {
        LimitedKey key =
                key("sign=1600,sign=320/day").after(request("n1/a", 1, 0), DAY).restored();

        assertThat(key.left(SIGN, DAY + 1)).isZero();
        assertThat(key.after(new LimitChange.SetLimits(SIGN, SAME, SAME, Optional.of(20L), SAME), DAY)
                        .isDone())
                .isFalse();
        assertThat(key.after(new LimitChange.SetLimits(SIGN, SAME, SAME, Optional.of(19L), Optional.of(20L)), DAY)
                        .isDone())
                .isFalse();
        assertThat(done(key.after(new LimitChange.SetLimits(SIGN, SAME, SAME, Optional.of(20L), Optional.of(20L)), DAY))
                        .left(SIGN, DAY))
                .isEqualTo(300);
    }

    @Test
    void handsOutEachIndexOnceAndNoneAfterARestoreWhateverOperatorsDo() {
        LimitedKey second = done(key("one-time-keys=2").afterIndex());
        assertThat(second.nextIndex()).isOne();
        assertThat(done(second.afterIndex()).afterIndex()).isEqualTo(Outcome.refused(Fault.KEY_EXHAUSTED));

        LimitedKey changed = done(second.restored()
                .after(new LimitChange.SetLimits(SIGN, Optional.of(9L), SAME, Optional.of(1L), SAME), DAY));
        changed = done(changed.after(new LimitChange.RemoveLimits(SIGN, true, true), DAY));

        assertThat(changed.afterIndex()).isEqualTo(Outcome.refused(Fault.KEY_EXHAUSTED));
        assertThat(changed.limits().text()).isEqualTo("one-time-keys=2");
    }

    @Test
    void warnsAboutBlockedKeysAndAtNinetyPercent() {
        LimitedKey at89 = done(
                key("sign=100,wrap=0").after(new LimitChange.SetLimits(SIGN, SAME, SAME, Optional.of(89L), SAME), DAY));
        LimitedKey at90 = done(at89.after(new LimitChange.SetLimits(SIGN, SAME, SAME, Optional.of(90L), SAME), DAY));

        KeyName name = new KeyName(KEY, "web", true);
        assertThat(LimitWarnings.of(LimitLedger.EMPTY.with(KEY, at89), _ -> name))
                .isEqualTo(LimitWarnings.NONE);
        assertThat(LimitWarnings.of(LimitLedger.EMPTY.with(KEY, at90).inEpoch(1), _ -> name))
                .isEqualTo(new LimitWarnings(List.of(name), List.of(name)));
    }
}
