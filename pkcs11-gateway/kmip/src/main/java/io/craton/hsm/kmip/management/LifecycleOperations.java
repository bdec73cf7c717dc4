package io.craton.hsm.kmip.management;

import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.keys.managed.ManagedObject;
import io.craton.hsm.keys.managed.ManagedObjects;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.object.KmipObject;
import io.craton.hsm.kmip.object.ObjectUpdate;
import io.craton.hsm.kmip.object.UsageLimit;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.RevocationReasonCode;
import io.craton.hsm.kmip.ttlv.value.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;

/** The operations on the state and the permitted use of an object. */
public final class LifecycleOperations {
    private LifecycleOperations() {}

    public static List<Ttlv> activate(KmipCall call, Ttlv payload) {
        return update(call, payload, (object, update) -> {
            if (object.state() != State.ACTIVE
                    || !call.application().profile().has(ClientProfile.Quirk.OMITS_ACTIVATE)) {
                object.requireState("be activated", State.PRE_ACTIVE);
                update.setState(KeyState.ACTIVE, "KMIP Activate");
            }
        });
    }

    public static List<Ttlv> revoke(KmipCall call, Ttlv payload) {
        return update(call, payload, (object, update) -> {
            Ttlv reason = payload.get(Tag.REVOCATION_REASON);
            Ttlv code = reason.get(Tag.REVOCATION_REASON_CODE);
            String words = "KMIP Revoke: " + code.valueName();
            if (code.is(RevocationReasonCode.KEY_COMPROMISE) || code.is(RevocationReasonCode.CA_COMPROMISE)) {
                Instant since = payload.find(Tag.COMPROMISE_OCCURRENCE_DATE)
                        .or(() -> object.attribute(Tag.INITIAL_DATE))
                        .orElseThrow()
                        .time();
                update.setState(KeyState.COMPROMISED, words);
                update.note(object, List.of(reason, Tag.COMPROMISE_OCCURRENCE_DATE.of(since)));
            } else if (object.state() == State.PRE_ACTIVE) {
                // SP 800-57 has no such transition, but the period of a key can end before it starts.
                Ttlv end = Tag.DEACTIVATION_DATE.of(call.keys().time().instant());
                update.attributes(next -> List.of(reason, end).forEach(next::put));
            } else {
                object.requireState("be deactivated", State.ACTIVE, State.DEACTIVATED);
                update.setState(KeyState.DEACTIVATED, words);
                update.note(object, List.of(reason));
            }
        });
    }

    public static List<Ttlv> destroy(KmipCall call, Ttlv payload, RecentObjectCache recent) {
        return update(call, payload, (object, update) -> {
            // Opaque objects and templates have no state in the standard.
            if (object.type() != ObjectType.OPAQUE_DATA
                    && object.type() != ObjectType.TEMPLATE
                    && !call.application().profile().has(ClientProfile.Quirk.OMITS_REVOKE)) {
                object.requireState(
                        "be destroyed. Revoke it first", State.PRE_ACTIVE, State.DEACTIVATED, State.COMPROMISED);
            }
            boolean isCached = object.stored().source() == ManagedObject.Source.CACHE;
            List<Ttlv> attributes = (isCached ? object.withExactFresh() : object).attributes();
            // The other half keeps its links, although the token forgets the relation.
            object.stored()
                    .otherHalf()
                    .flatMap(it -> KmipObject.lookUp(call, it))
                    .ifPresent(half -> update.note(half, half.attributes(Tag.LINK)));
            update.destroy(() -> recent.addDestroyed(call, object, attributes));
        });
    }

    public static List<Ttlv> archive(KmipCall call, Ttlv payload) {
        return update(call, payload, (object, update) -> {
            update.setArchived(true);
            update.note(object, List.of(Tag.ARCHIVE_DATE.of(call.keys().time().instant())));
        });
    }

    public static List<Ttlv> recover(KmipCall call, Ttlv payload) {
        return update(call, payload, (_, update) -> update.setArchived(false));
    }

    private static List<Ttlv> update(KmipCall call, Ttlv payload, BiConsumer<KmipObject, ObjectUpdate> plan) {
        return List.of(ObjectUpdate.make(call, payload, plan).before().identifier());
    }

    public static List<Ttlv> check(KmipCall call, Ttlv payload) {
        KmipObject object = KmipObject.of(call, payload);
        object.requireOnline();
        ManagedObjects.requireAvailable(object.stored());
        payload.find(Tag.CRYPTOGRAPHIC_USAGE_MASK).ifPresent(it -> object.checkUsages(it.integer()));
        payload.find(Tag.USAGE_LIMITS_COUNT)
                .flatMap(wanted -> object.usageLimit().filter(it -> it.left() < wanted.longInteger()))
                .ifPresent(it -> {
                    throw ResultReason.USAGE_LIMIT_EXCEEDED.because(
                            "The Usage Limits of the object have " + it.left() + " units left.");
                });
        Duration lease = object.attribute(Tag.LEASE_TIME).orElseThrow().interval();
        if (payload.find(Tag.LEASE_TIME)
                .filter(it -> it.interval().compareTo(lease) > 0)
                .isPresent()) {
            throw ResultReason.PERMISSION_DENIED.because("A lease lasts at most " + lease.toSeconds() + " seconds.");
        }
        return List.of(object.identifier());
    }

    public static List<Ttlv> obtainLease(KmipCall call, Ttlv payload) {
        KmipObject object = KmipObject.of(call, payload);
        object.requireOnline();
        ManagedObjects.requireAvailable(object.stored());
        object.requireState("be leased", State.PRE_ACTIVE, State.ACTIVE, State.DEACTIVATED);
        return List.of(
                object.identifier(),
                object.attribute(Tag.LEASE_TIME).orElseThrow(),
                object.attribute(Tag.LAST_CHANGE_DATE).orElseThrow());
    }

    public static List<Ttlv> getUsageAllocation(KmipCall call, Ttlv payload) {
        KmipObject object = KmipObject.online(call, payload);
        UsageLimit shown = object.usageLimit()
                .orElseThrow(() -> ResultReason.ATTRIBUTE_NOT_FOUND.because("The object has no Usage Limits."));
        call.keys()
                .limits()
                .allocate(
                        object.stored().object(),
                        shown.limit().operation(),
                        payload.get(Tag.USAGE_LIMITS_COUNT).longInteger());
        return List.of(object.identifier());
    }
}
