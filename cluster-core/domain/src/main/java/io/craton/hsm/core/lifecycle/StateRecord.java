package io.craton.hsm.core.lifecycle;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a token has recorded about the state of one key.
 *
 * @param earlyStartMillis when an operator activated the key before its start date
 * @param scheduledEnd the earliest scheduled deactivation
 * @param holds in their natural order
 * @param timesDisabled by operators. An approval to enable the key is bound to it, so that it lifts no later hold.
 */
public record StateRecord(
        Optional<StateChange> last,
        Optional<Long> earlyStartMillis,
        Optional<StateChange> scheduledEnd,
        List<KeyHold> holds,
        long timesDisabled,
        Constraints constraints) {
    public static final StateRecord NONE =
            new StateRecord(Optional.empty(), Optional.empty(), Optional.empty(), List.of(), 0, Constraints.NONE);

    /** The state without regard to any date or hold. */
    public KeyState state() {
        return last.map(StateChange::to).orElse(KeyState.ACTIVE);
    }

    /** The restrictions that do not depend on the attributes of the key. */
    public KeyValidity validity() {
        return new KeyValidity(
                holds.isEmpty() ? state() : KeyState.DISABLED,
                Long.MIN_VALUE,
                scheduledEnd.map(StateChange::atMillis).orElse(Long.MAX_VALUE),
                constraints.ofVersion());
    }

    /**
     * Ignores a change that is not a transition, so nothing revives a deactivated or compromised key. An operator's
     * suspension replaces that of an application, which could otherwise end it.
     */
    public StateRecord after(StateChange change, StateChange.Effect effect) {
        boolean isTransition = state().mayBecome(change.to())
                || (state() == KeyState.SUSPENDED && change.isSuspensionByOperator() && !isSuspendedByOperator());
        return switch (effect) {
            case IMMEDIATE ->
                isTransition
                        ? new StateRecord(
                                Optional.of(change), earlyStartMillis, scheduledEnd, holds, timesDisabled, constraints)
                        : this;
            case EARLY_START ->
                isTransition || state() == KeyState.ACTIVE
                        ? new StateRecord(
                                Optional.of(change),
                                Optional.of(change.atMillis()),
                                scheduledEnd,
                                holds,
                                timesDisabled,
                                constraints)
                        : this;
            case CANCELLED_END ->
                scheduledEnd.equals(Optional.of(change))
                        ? new StateRecord(last, earlyStartMillis, Optional.empty(), holds, timesDisabled, constraints)
                        : this;
            case SCHEDULED_END ->
                change.atMillis() < validity().endMillis()
                        ? new StateRecord(
                                last, earlyStartMillis, Optional.of(change), holds, timesDisabled, constraints)
                        : this;
        };
    }

    StateRecord with(KeyHold hold, boolean isPlaced) {
        return new StateRecord(
                last,
                earlyStartMillis,
                scheduledEnd,
                Stream.of(KeyHold.values())
                        .filter(it -> it == hold ? isPlaced : holds.contains(it))
                        .toList(),
                timesDisabled + (hold == KeyHold.OPERATOR && isPlaced ? 1 : 0),
                constraints);
    }

    StateRecord withoutHolds() {
        return new StateRecord(last, earlyStartMillis, scheduledEnd, List.of(), timesDisabled, constraints);
    }

    StateRecord with(Constraints changed) {
        return new StateRecord(last, earlyStartMillis, scheduledEnd, holds, timesDisabled, changed);
    }

    public boolean isSuspendedByOperator() {
        return last.filter(StateChange::isSuspensionByOperator).isPresent();
    }
}
