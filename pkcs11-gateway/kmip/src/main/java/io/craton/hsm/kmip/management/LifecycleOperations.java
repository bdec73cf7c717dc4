package io.craton.hsm.kmip.management;

import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.keys.managed.ManagedObjects;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.object.KmipObject;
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

/** The operations on the state and the permitted use of an object. */
public final class LifecycleOperations {
    private LifecycleOperations() {}

    public static List<Ttlv> activate(KmipCall call, Ttlv payload) {
        KmipObject object = KmipObject.of(call, payload);
        if (object.state() != State.ACTIVE || !call.application().profile().has(ClientProfile.Quirk.OMITS_ACTIVATE)) {
            object.requireState("be activated", State.PRE_ACTIVE);
            new ManagedObjects(call.keys()).setState(object.stored(), KeyState.ACTIVE, "KMIP Activate");
        }
        return List.of(object.identifier());
    }

    public static List<Ttlv> revoke(KmipCall call, Ttlv payload) {
        KmipObject object = KmipObject.of(call, payload);
        Ttlv reason = payload.get(Tag.REVOCATION_REASON);
        Ttlv code = reason.get(Tag.REVOCATION_REASON_CODE);
        String words = "KMIP Revoke: " + code.valueName();
        ManagedObjects objects = new ManagedObjects(call.keys());
        if (code.is(RevocationReasonCode.KEY_COMPROMISE) || code.is(RevocationReasonCode.CA_COMPROMISE)) {
            Instant since = payload.find(Tag.COMPROMISE_OCCURRENCE_DATE)
                    .or(() -> object.attribute(Tag.INITIAL_DATE))
                    .orElseThrow()
                    .time();
            objects.setState(object.stored(), KeyState.COMPROMISED, words);
            object.annotate(List.of(reason, Tag.COMPROMISE_OCCURRENCE_DATE.of(since)));
        } else if (object.state() == State.PRE_ACTIVE) {
            // SP 800-57 has no such transition, but the period of a key can end before it starts.
            object.update((_, next) -> List.of(
                            reason, Tag.DEACTIVATION_DATE.of(call.keys().time().instant()))
                    .forEach(next::put));
        } else {
            object.requireState("be deactivated", State.ACTIVE, State.DEACTIVATED);
            objects.setState(object.stored(), KeyState.DEACTIVATED, words);
            object.annotate(List.of(reason));
        }
        return List.of(object.identifier());
    }

    public static List<Ttlv> destroy(KmipCall call, Ttlv payload, RecentObjectCache recent) {
        KmipObject object = KmipObject.of(call, payload);
        // Opaque objects and templates have no state in the standard.
        if (object.type() != ObjectType.OPAQUE_DATA
                && object.type() != ObjectType.TEMPLATE
                && !call.application().profile().has(ClientProfile.Quirk.OMITS_REVOKE)) {
            object.requireState(
                    "be destroyed. Revoke it first", State.PRE_ACTIVE, State.DEACTIVATED, State.COMPROMISED);
        }
        List<Ttlv> attributes = object.attributes();
        // The other half keeps its links, although the token forgets the relation.
        object.stored()
                .otherHalf()
                .flatMap(it -> KmipObject.lookUp(call, it))
                .ifPresent(half -> half.annotate(half.attributes(Tag.LINK)));
        new ManagedObjects(call.keys()).destroy(object.stored());
        recent.addDestroyed(call, object, attributes);
        return List.of(object.identifier());
    }

    public static List<Ttlv> archive(KmipCall call, Ttlv payload) {
        KmipObject object = KmipObject.of(call, payload);
        new ManagedObjects(call.keys()).setArchived(object.stored(), true);
        object.annotate(List.of(Tag.ARCHIVE_DATE.of(call.keys().time().instant())));
        return List.of(object.identifier());
    }

    public static List<Ttlv> recover(KmipCall call, Ttlv payload) {
        KmipObject object = KmipObject.of(call, payload);
        new ManagedObjects(call.keys()).setArchived(object.stored(), false);
        return List.of(object.identifier());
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
