package io.craton.hsm.core.lifecycle;

import io.craton.hsm.core.object.Attributes;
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
 * @param authors who has set the restrictions that are in force, as far as that is known
 */
public record StateRecord(
        Optional<StateChange> last,
        Optional<Long> earlyStartMillis,
        Optional<StateChange> scheduledEnd,
        List<KeyHold> holds,
        long timesDisabled,
        Constraints constraints,
        List<Restriction.Author> authors) {
    public static final StateRecord NONE = new StateRecord(
            Optional.empty(), Optional.empty(), Optional.empty(), List.of(), 0, Constraints.NONE, List.of());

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
                                Optional.of(change),
                                earlyStartMillis,
                                scheduledEnd,
                                holds,
                                timesDisabled,
                                constraints,
                                authors)
                        : this;
            case EARLY_START ->
                isTransition || state() == KeyState.ACTIVE
                        ? new StateRecord(
                                Optional.of(change),
                                Optional.of(change.atMillis()),
                                scheduledEnd,
                                holds,
                                timesDisabled,
                                constraints,
                                authors)
                        : this;
            case CANCELLED_END ->
                scheduledEnd.equals(Optional.of(change))
                        ? new StateRecord(
                                last, earlyStartMillis, Optional.empty(), holds, timesDisabled, constraints, authors)
                        : this;
            case SCHEDULED_END ->
                change.atMillis() < validity().endMillis()
                        ? new StateRecord(
                                last, earlyStartMillis, Optional.of(change), holds, timesDisabled, constraints, authors)
                        : this;
        };
    }

    public StateRecord with(KeyHold hold, boolean isPlaced) {
        return new StateRecord(
                last,
                earlyStartMillis,
                scheduledEnd,
                Stream.of(KeyHold.values())
                        .filter(it -> it == hold ? isPlaced : holds.contains(it))
                        .toList(),
                timesDisabled + (hold == KeyHold.OPERATOR && isPlaced ? 1 : 0),
                constraints,
                authors);
    }

    public StateRecord withoutHolds() {
        return new StateRecord(last, earlyStartMillis, scheduledEnd, List.of(), timesDisabled, constraints, authors);
    }

    public StateRecord with(Constraints changed) {
        return new StateRecord(last, earlyStartMillis, scheduledEnd, holds, timesDisabled, changed, authors);
    }

    public boolean isSuspendedByOperator() {
        return last.filter(StateChange::isSuspensionByOperator).isPresent();
    }

    public StateRecord with(List<Restriction.Author> changed) {
        return new StateRecord(last, earlyStartMillis, scheduledEnd, holds, timesDisabled, constraints, changed);
    }

    /** Writes this record into the stored attributes of its key. */
    public Attributes addedTo(Attributes stored) {
        return validity()
                .addedTo(earlyStartMillis
                        .filter(millis -> millis < KeyDates.startMillis(stored))
                        .map(millis -> KeyDates.startedAt(stored, millis))
                        .orElse(stored));
    }

    /** The record of a copy that takes over the restrictions of another object. The stricter one of each applies. */
    public StateRecord inheriting(StateRecord other) {
        Constraints both = new Constraints(
                constraints.ofKey().tightenedBy(other.constraints.ofKey()),
                constraints.ofVersion().and(other.constraints.ofVersion()),
                constraints.editedMillis());
        return new StateRecord(
                other.state().id() > state().id() ? other.last : last,
                earlyStartMillis,
                other.validity().endMillis() < validity().endMillis() ? other.scheduledEnd : scheduledEnd,
                Stream.concat(holds.stream(), other.holds.stream())
                        .distinct()
                        .sorted()
                        .toList(),
                Math.max(timesDisabled, other.timesDisabled),
                both,
                Restriction.bounded(
                        Stream.concat(authors.stream(), other.authors.stream()).toList()));
    }
}
