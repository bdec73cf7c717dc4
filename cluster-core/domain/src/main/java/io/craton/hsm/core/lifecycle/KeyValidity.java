package io.craton.hsm.core.lifecycle;

import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.core.separation.UseEffects;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Everything that the state of a key depends on, except the time.
 *
 * @param recorded active, suspended, deactivated, compromised or disabled
 * @param startMillis the start of the active period, since the epoch
 * @param endMillis the first millisecond after it
 */
public record KeyValidity(KeyState recorded, long startMillis, long endMillis, VersionConstraints constraints) {
    public static final KeyValidity UNRESTRICTED = new KeyValidity(KeyState.ACTIVE, Long.MIN_VALUE, Long.MAX_VALUE);

    public KeyValidity(KeyState recorded, long startMillis, long endMillis) {
        this(recorded, startMillis, endMillis, VersionConstraints.NONE);
    }

    /**
     * Attributes do not show the constraints; {@link #with} adds them.
     *
     * @param key with the {@linkplain KeyStates#overlay overlay} of its token, as in leases and lists
     */
    public static KeyValidity of(Attributes key) {
        return new KeyValidity(
                key.number(AttributeType.VENDOR_KEY_STATE)
                        .map(id -> KeyState.withId(id).orElseThrow())
                        .orElse(KeyState.ACTIVE),
                KeyDates.startMillis(key),
                Math.min(
                        KeyDates.endMillis(key),
                        key.number(AttributeType.VENDOR_DEACTIVATION_TIME).orElse(Long.MAX_VALUE)));
    }

    /** Writes the recorded state and the end into the attributes, where they are stricter than the present ones. */
    public Attributes addedTo(Attributes key) {
        if (with(VersionConstraints.NONE).equals(UNRESTRICTED)) {
            return key;
        }
        Attributes.Builder all = key.toBuilder()
                .put(AttributeType.VENDOR_KEY_STATE, and(of(key)).recorded.id());
        boolean endsEarlier =
                endMillis < key.number(AttributeType.VENDOR_DEACTIVATION_TIME).orElse(Long.MAX_VALUE);
        return (endsEarlier ? all.put(AttributeType.VENDOR_DEACTIVATION_TIME, endMillis) : all).build();
    }

    public KeyValidity withoutStart() {
        return new KeyValidity(recorded, Long.MIN_VALUE, endMillis, constraints);
    }

    public KeyValidity with(VersionConstraints changed) {
        return new KeyValidity(recorded, startMillis, endMillis, changed);
    }

    /** Whether the key has a hold. */
    public boolean isDisabled() {
        return recorded == KeyState.DISABLED;
    }

    /** Whether the key has no start date, and starts only when someone activates it. */
    public boolean awaitsActivation() {
        return startMillis == KeyDates.NEVER;
    }

    /** What applies to the signature of the key's own certificate or certificate request. */
    public KeyValidity forProofOfPossession() {
        return awaitsActivation() ? withoutStart() : this;
    }

    public boolean dependsOnTime() {
        return startMillis != Long.MIN_VALUE || endMillis != Long.MAX_VALUE || constraints.dependsOnTime();
    }

    /** The first of its dates after this time, or {@link Long#MAX_VALUE}. Until then, the state stays the same. */
    public long nextDateAfter(long millis) {
        return LongStream.of(
                        startMillis,
                        endMillis,
                        constraints.notBeforeMillis(),
                        constraints.expiresMillis(),
                        constraints.processStartMillis(),
                        constraints.deletionMillis())
                .filter(date -> date > millis)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** The restrictions of both. */
    public KeyValidity and(KeyValidity other) {
        return new KeyValidity(
                recorded.id() >= other.recorded.id() ? recorded : other.recorded,
                Math.max(startMillis, other.startMillis),
                Math.min(endMillis, other.endMillis),
                constraints.and(other.constraints));
    }

    public KeyState stateAt(long millis) {
        if (Stop.BELOW_MINIMUM_VERSION.appliesTo(this, millis) || Stop.SOFT_DELETED.appliesTo(this, millis)) {
            return KeyState.DISABLED;
        }
        KeyState state = unconstrainedStateAt(millis);
        if (state == KeyState.ACTIVE) {
            for (Stop stop : Stop.ALL) {
                if (stop.appliesTo(this, millis) && stop.refuses(Operation.SIGN)) {
                    return KeyState.RESTRICTED;
                }
            }
        }
        return state;
    }

    /** The state that the key has if its constraints are lifted. */
    public KeyState unconstrainedStateAt(long millis) {
        if (recorded == KeyState.COMPROMISED || recorded == KeyState.DEACTIVATED || isDisabled()) {
            return recorded;
        }
        if (millis >= endMillis) {
            return KeyState.DEACTIVATED;
        }
        return millis < startMillis ? KeyState.PRE_ACTIVE : recorded;
    }

    /** Every reason why the key refuses some operation at this time, apart from its list of permitted ones. */
    public List<Stop> stopsAt(long millis) {
        return Stop.ALL.stream().filter(it -> it.appliesTo(this, millis)).toList();
    }

    /**
     * Decides whether a key may be used. Returns the rule that forbids it, if any.
     *
     * @param operation as the list of permitted operations knows it
     * @param effects what else the use amounts to
     */
    public Optional<KeyRule> verdict(Attributes key, Operation operation, UseEffects effects, long millis) {
        for (Stop stop : Stop.ALL) {
            if (stop.appliesTo(this, millis) && (stop.refuses(operation) || stop.refuses(key, effects))) {
                return Optional.of(stop.rule());
            }
        }
        boolean isListed = !constraints.narrowsOperations()
                || (constraints.permits(operation)
                        && effects.needPermission(key).stream().allMatch(constraints::permits));
        return isListed ? Optional.empty() : Optional.of(KeyRule.OPERATION_NOT_PERMITTED);
    }

    /** The {@link #verdict} on an operation that is computed outside the token. */
    public Optional<KeyRule> checkOutsideUse(Operation operation, long millis) {
        return verdict(Attributes.NONE, operation, UseEffects.NONE, millis);
    }

    /** The rule that forbids a change or a copy, if any. A stopped key keeps only the uses that it had. */
    public Optional<KeyRule> checkChange(Attributes before, Attributes after, long millis) {
        if (millis >= endMillis && KeyDates.endMillis(after) > KeyDates.endMillis(before)) {
            return Optional.of(KeyRule.KEY_DATES_EXTENDED);
        }
        boolean isStopped = recorded != KeyState.ACTIVE || millis >= endMillis;
        return isStopped && LimitedOperation.anyGained(before, after)
                ? Optional.of(KeyRule.INACTIVE_KEY_GAINS_USE)
                : Optional.empty();
    }

    /** The rule that forbids a use that needs an active key, if any. */
    public Optional<KeyRule> checkActive(long millis) {
        return stopsAt(millis).stream()
                .filter(it -> it.refuses(Operation.SIGN))
                .map(Stop::rule)
                .findFirst();
    }

    /**
     * Whether the value may be read, if attributes and grants allow it. A client that applies a key itself needs the value
     * before the key's period and after it, and the dates of a secret are only information.
     */
    public boolean revealsValueAt(long millis) {
        return recorded != KeyState.SUSPENDED
                && !isDisabled()
                && !constraints.isDeletedAt(millis)
                && constraints.minimum() != VersionConstraints.Minimum.BELOW_DECRYPTION;
    }

    /** Whether {@link #revealsValueAt} is true at any time. */
    public boolean alwaysRevealsValue() {
        return revealsValueAt(VersionConstraints.NEVER - 1);
    }
}
