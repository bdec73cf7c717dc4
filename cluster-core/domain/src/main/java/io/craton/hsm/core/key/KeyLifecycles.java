package io.craton.hsm.core.key;

import io.craton.hsm.core.device.DeviceLedger;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.Constraints;
import io.craton.hsm.core.lifecycle.DuplicatedKeys;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyStates;
import io.craton.hsm.core.lifecycle.StateRecord;
import io.craton.hsm.core.limit.LimitLedger;
import io.craton.hsm.core.repeat.RequestLedger;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The states, versions, limits and other records that a token has about its keys besides their attributes. It is not
 * sealed under the data key, so the leader can read and change it without a PIN. Immutable.
 */
public record KeyLifecycles(
        PartLedger parts,
        VersionLedger versions,
        KeyStates states,
        LimitLedger limits,
        DuplicatedKeys duplicates,
        DeviceLedger devices,
        RequestLedger requests) {
    public static final KeyLifecycles EMPTY = new KeyLifecycles(
            PartLedger.EMPTY,
            VersionLedger.EMPTY,
            KeyStates.EMPTY,
            LimitLedger.EMPTY,
            DuplicatedKeys.NONE,
            DeviceLedger.EMPTY,
            RequestLedger.EMPTY);

    public KeyLifecycles with(PartLedger changed) {
        return new KeyLifecycles(changed, versions, states, limits, duplicates, devices, requests);
    }

    public KeyLifecycles with(VersionLedger changed) {
        return new KeyLifecycles(parts, changed, states, limits, duplicates, devices, requests);
    }

    public KeyLifecycles with(KeyStates changed) {
        return new KeyLifecycles(parts, versions, changed, limits, duplicates, devices, requests);
    }

    public KeyLifecycles with(LimitLedger changed) {
        return new KeyLifecycles(parts, versions, states, changed, duplicates, devices, requests);
    }

    public KeyLifecycles with(DuplicatedKeys changed) {
        return new KeyLifecycles(parts, versions, states, limits, changed, devices, requests);
    }

    public KeyLifecycles with(DeviceLedger changed) {
        return new KeyLifecycles(parts, versions, states, limits, duplicates, changed, requests);
    }

    public KeyLifecycles with(RequestLedger changed) {
        return new KeyLifecycles(parts, versions, states, limits, duplicates, devices, changed);
    }

    /** What remains after the object was destroyed. */
    public KeyLifecycles without(ObjectHandle object) {
        KeyLifecycles rest = new KeyLifecycles(
                        parts.without(object),
                        versions.without(object),
                        statesWithout(object),
                        limits.without(object),
                        duplicates,
                        devices,
                        requests)
                .reindexed(withCompanions(object));
        return duplicates.copied().containsKey(object) ? rest.withDestroyedOriginal(object) : rest;
    }

    /**
     * Only copies follow the constraints of a destroyed key, so those of others need not displace older records. The copies
     * of a key with limits cannot be used, and destroying the key must not change that.
     */
    private KeyStates statesWithout(ObjectHandle object) {
        if (!duplicates.copied().containsKey(object)) {
            return states.records().containsKey(object)
                    ? states.with(object, Constraints.NONE).without(object)
                    : states;
        }
        return limits.key(object).limits().isEmpty() ? states : states.with(List.of(object), KeyHold.OPERATOR, true);
    }

    /** A destroyed key counts as copied for as long as it has a record, which its copies follow. */
    public KeyLifecycles withDestroyedOriginal(ObjectHandle key) {
        return with(states.records().containsKey(key) ? duplicates.with(key, false) : duplicates.without(key));
    }

    public KeyLifecycles withParts(Collection<PartRecord> changed) {
        return with(parts.with(changed)).reindexed(changed.stream().map(PartRecord::part));
    }

    public KeyLifecycles withVersions(Collection<VersionRecord> changed) {
        return with(versions.with(changed)).reindexed(changed.stream().flatMap(it -> withCompanions(it.key())));
    }

    private Stream<ObjectHandle> withCompanions(ObjectHandle main) {
        return Stream.concat(Stream.of(main), parts.byMain().members(main.value()));
    }

    /** Updates {@link VersionLedger#others} for these objects. */
    private KeyLifecycles reindexed(Stream<ObjectHandle> objects) {
        VersionLedger next = versions;
        for (ObjectHandle object : objects.toList()) {
            next = next.withPart(object, mainOf(object));
        }
        return with(next);
    }

    private ObjectHandle mainOf(ObjectHandle object) {
        return parts.of(object).map(PartRecord::main).orElse(object);
    }

    /** What remains after the token was initialised again or blanked. */
    public KeyLifecycles afterInitialization() {
        return EMPTY.with(states.afterInitialization())
                .with(limits.afterInitialization())
                .with(devices.withoutReferences());
    }

    /** Why applications may not change or destroy the object, if so. That would let another key take its name. */
    public Optional<KeyRefusal> stopByOperator(ObjectHandle object) {
        StateRecord record = states.of(mainOf(object));
        if (record.holds().contains(KeyHold.OPERATOR)) {
            return Optional.of(KeyRefusal.DISABLED_BY_OPERATOR);
        }
        return record.isSuspendedByOperator() ? Optional.of(KeyRefusal.SUSPENDED_BY_OPERATOR) : Optional.empty();
    }

    /** Why the object must not be destroyed, whatever the grants. The certificates of a protected key can be replaced. */
    public Optional<KeyRefusal> protection(ObjectHandle object, boolean isFromOperator) {
        return stopByOperator(object)
                .filter(_ -> !isFromOperator)
                .or(() -> Optional.of(KeyRefusal.DELETION_PROTECTED)
                        .filter(_ -> states.of(object).constraints().protectFromDeletion()));
    }
}
