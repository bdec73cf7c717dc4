package io.craton.hsm.core.limit;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The limits and counters of one key. A counter outlives its limit, so that removing and setting a limit does not reset
 * it. Immutable.
 *
 * @param nextIndex the first one-time key of a stateful key that was never handed out
 * @param isIndexLost whether later one-time keys may have been used too, because the token was restored; permanent
 * @param isSetByOperator whether an operator has set one of the limits
 */
public record LimitedKey(
        KeyLimits limits,
        PSortedMap<LimitedOperation, LimitCounter> counters,
        long nextIndex,
        boolean isIndexLost,
        boolean isSetByOperator) {
    public static final LimitedKey UNLIMITED = new LimitedKey(KeyLimits.NONE, TreePMap.empty(), 0, false, false);

    /** One-time keys do not count as a limit. */
    public boolean isLimited() {
        return !limits.limits().isEmpty();
    }

    /** Whether the limits cover all versions. Only the Usage Limits that a KMIP client sets begin again with each, as KMIP defines. */
    public boolean coverKey() {
        return limits.limits().stream()
                .anyMatch(it -> isSetByOperator || !it.operation().isGroup());
    }

    /** The limits and the counts of another object, with the one-time keys of this one. */
    public LimitedKey countedAs(LimitedKey holder) {
        return new LimitedKey(
                new KeyLimits(holder.limits.limits(), limits.oneTimeKeys()),
                holder.counters,
                nextIndex,
                isIndexLost,
                holder.isSetByOperator);
    }

    /** The key after its open blocks were counted in full, because nodes can no longer return them. */
    public LimitedKey withBlocksUsedUp() {
        LimitedKey counted = this;
        for (Map.Entry<LimitedOperation, LimitCounter> it : counters.entrySet()) {
            counted = counted.with(it.getKey(), it.getValue().withBlocksUsedUp());
        }
        return counted;
    }

    public LimitCounter counter(LimitedOperation operation) {
        return counters.getOrDefault(operation, LimitCounter.ZERO);
    }

    /** The uses of one type that are neither counted nor reserved. */
    public long left(LimitedOperation operation, int day) {
        return counter(operation).on(day).left(limits.on(operation));
    }

    /** The blocks that nodes have not given up yet. */
    public List<UseBlock> openBlocks(LimitedOperation operation) {
        return counter(operation).blocks().stream()
                .filter(block -> block.size() > 0)
                .toList();
    }

    public LimitedKey with(KeyLimits changed) {
        return new LimitedKey(changed, counters, nextIndex, isIndexLost, isSetByOperator);
    }

    private LimitedKey with(LimitedOperation operation, LimitCounter counter) {
        return new LimitedKey(limits, counters.plus(operation, counter), nextIndex, isIndexLost, isSetByOperator);
    }

    /** The key after a node's request. Equal to this key if nothing needs to be written. */
    public LimitedKey after(BlockRequest request, int day) {
        LimitCounter before = counter(request.operation()).on(day);
        LimitCounter after = before.after(request, limits.on(request.operation()));
        return after.equals(before) ? this : with(request.operation(), after);
    }

    /** Counts uses that a caller makes outside the token. Refused: KEY_EXHAUSTED if fewer are left. */
    public Outcome<LimitedKey> afterAllocation(LimitedOperation operation, long units, int day) {
        if (units < 0 || !limits.restrict(operation)) {
            return Outcome.refused(Fault.ARGUMENTS_BAD);
        }
        return units > left(operation, day)
                ? Outcome.refused(Fault.KEY_EXHAUSTED)
                : Outcome.done(with(operation, counter(operation).on(day).plus(units)));
    }

    /** Hands out the index {@link #nextIndex}. Refused: KEY_EXHAUSTED. */
    public Outcome<LimitedKey> afterIndex() {
        return isIndexLost || nextIndex >= limits.oneTimeKeys()
                ? Outcome.refused(Fault.KEY_EXHAUSTED)
                : Outcome.done(new LimitedKey(limits, counters, nextIndex + 1, false, isSetByOperator));
    }

    /** Refused: ARGUMENTS_BAD if {@link LimitChange#problem} finds one. */
    public Outcome<LimitedKey> after(LimitChange change, int day) {
        if (change.problem(status(day)).isPresent()) {
            return Outcome.refused(Fault.ARGUMENTS_BAD);
        }
        LimitedKey changed = new LimitedKey(
                change.applyTo(limits),
                counters,
                nextIndex,
                isIndexLost,
                isSetByOperator || change instanceof LimitChange.SetLimits);
        LimitCounter counter = counter(change.operation()).on(day);
        return Outcome.done(
                switch (change) {
                    case LimitChange.SetLimits it -> {
                        long today = it.usedToday().orElse(counter.today());
                        long total = it.used().orElse(counter.total());
                        // After all clocks were far ahead, the daily count would not begin again until that date.
                        boolean isDayWrong = it.usedToday().isPresent() && counter.day() > day + 1;
                        yield changed.with(
                                it.operation(),
                                new LimitCounter(
                                        total, isDayWrong ? day : counter.day(), today, false, counter.blocks()));
                    }
                    case LimitChange.RemoveLimits it ->
                        changed.limits.restrict(it.operation()) || !counter.isBlocked()
                                ? changed
                                : changed.with(it.operation(), counter.blocked(false));
                });
    }

    /**
     * The key as it may be used after its state was copied from the past, by a restore or a recovery. Uses since then
     * are unknown, so every limited operation is blocked.
     */
    public LimitedKey restored() {
        LimitedKey restored = new LimitedKey(limits, counters, nextIndex, limits.oneTimeKeys() > 0, isSetByOperator);
        for (LimitedOperation operation : LimitedOperation.values()) {
            if (limits.restrict(operation) || counters.containsKey(operation)) {
                restored = restored.with(
                        operation, counter(operation).withBlocksUsedUp().blocked(limits.restrict(operation)));
            }
        }
        return restored;
    }

    public LimitStatus status(int day) {
        List<LimitStatus.Count> counts = new ArrayList<>();
        for (LimitedOperation operation : LimitedOperation.values()) {
            if (limits.restrict(operation) || counters.containsKey(operation)) {
                LimitCounter counter = counter(operation).on(day);
                counts.add(new LimitStatus.Count(
                        operation,
                        counter.total(),
                        counter.today(),
                        counter.reserved(false),
                        counter.reserved(true),
                        counter.isBlocked()));
            }
        }
        return new LimitStatus(limits, counts, day, nextIndex, isIndexLost);
    }
}
