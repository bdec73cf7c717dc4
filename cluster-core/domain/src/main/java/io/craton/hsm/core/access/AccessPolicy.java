package io.craton.hsm.core.access;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The grants and rate limits of an application. Grants add up, and nothing else is permitted. A grant with {@link
 * Right#ON_APPROVAL} holds back the use and export of its keys, except by a grant for only some of them. Immutable.
 */
public final class AccessPolicy {
    public static final int MAX_GRANTS = 64;

    /** The policy of a new or revoked application. */
    public static final AccessPolicy NONE = new AccessPolicy(List.of(), Rates.UNLIMITED);

    /** Everything on shared objects. */
    public static final AccessPolicy UNRESTRICTED = unrestricted(SlotSet.ALL);

    /** An operator looks after the objects of owners, but never signs or encrypts with one. */
    public static final AccessPolicy OPERATOR = new AccessPolicy(
            List.of(
                    Grant.everything(SlotSet.ALL),
                    Grant.ofAllOwners(Right.EXPORT, Right.CREATE, Right.DESTROY, Right.LIFECYCLE)),
            Rates.UNLIMITED);

    private final List<Grant> grants;

    /** Those of the grants that have {@link Right#ON_APPROVAL}. */
    private final List<Grant> onApproval;

    private final Rates rates;
    private final SlotSet slots;

    /** The slots in which every shared object is granted, whatever the operation. */
    private final SlotSet openSlots;

    /** The slots in which the objects of every owner are granted, whatever the operation. */
    private final SlotSet slotsOfAllOwners;

    /** The slots in which every operation is granted on every shared object. */
    private final SlotSet unrestrictedSlots;

    /** @throws IllegalArgumentException if there are more than {@link #MAX_GRANTS} different grants */
    public AccessPolicy(List<Grant> grants, Rates rates) {
        this.grants = grants.stream().distinct().toList();
        if (this.grants.size() > MAX_GRANTS) {
            throw new IllegalArgumentException("an application can have at most " + MAX_GRANTS + " grants");
        }
        this.onApproval = this.grants.stream().filter(Grant::isOnApproval).toList();
        this.rates = rates;
        this.slots = grants.stream().map(Grant::slots).reduce(SlotSet.NONE, SlotSet::or);
        SlotSet any = SlotSet.NONE;
        SlotSet every = SlotSet.ALL;
        for (Right right : Right.values()) {
            SlotSet granted = grants.stream()
                    .filter(grant -> grant.keys().isEmpty() && grant.rights().contains(right))
                    .map(Grant::slots)
                    .reduce(SlotSet.NONE, SlotSet::or);
            any = any.or(granted);
            every = Right.DIRECT.contains(right) ? every.and(granted) : every;
        }
        this.openSlots = any;
        this.slotsOfAllOwners = grants.stream()
                .filter(AccessPolicy::isForAllOwners)
                .map(Grant::slots)
                .reduce(SlotSet.NONE, SlotSet::or);
        this.unrestrictedSlots = every;
    }

    private static boolean isForAllOwners(Grant grant) {
        return grant.keys().equals(List.of(KeyCondition.ANY_OWNER));
    }

    /** All operations on all shared objects of these slots, without a rate limit. */
    public static AccessPolicy unrestricted(SlotSet slots) {
        return slots.isEmpty() ? NONE : new AccessPolicy(List.of(Grant.everything(slots)), Rates.UNLIMITED);
    }

    /** This policy, restricted to shared objects. */
    public AccessPolicy withoutOwners() {
        return new AccessPolicy(grants.stream().filter(it -> !it.namesOwner()).toList(), rates);
    }

    public List<Grant> grants() {
        return grants;
    }

    public Rates rates() {
        return rates;
    }

    /** The slots that the application sees. */
    public SlotSet slots() {
        return slots;
    }

    public boolean sees(SlotId slot) {
        return slots.has(slot);
    }

    /** Whether no object of the slot is hidden. */
    public boolean seesAllObjects(SlotId slot) {
        return openSlots.has(slot) && slotsOfAllOwners.has(slot);
    }

    public boolean seesAllSharedObjects(SlotId slot) {
        return openSlots.has(slot);
    }

    /** False if the labels in the grants rule out every object whose label begins like this. */
    public boolean maySelectBelow(SlotId slot, Octets prefix) {
        KeyCondition below = new KeyCondition(AttributeType.LABEL, AttributeValue.of(prefix), true);
        return grants.stream()
                .anyMatch(grant -> grant.covers(slot)
                        && grant.keys().stream()
                                .allMatch(it ->
                                        it.type() != AttributeType.LABEL || it.implies(below) || below.implies(it)));
    }

    /** Whether a grant in the slot is for the objects of an owner. */
    public boolean namesOwner(SlotId slot) {
        return grants.stream().anyMatch(grant -> grant.covers(slot) && grant.namesOwner());
    }

    /** Whether this policy refuses no slot, no operation on a shared object, and no rate. */
    public boolean isUnrestricted() {
        return unrestrictedSlots.isAll() && rates.isUnlimited() && onApproval.isEmpty();
    }

    /** Whether a grant permits the operation on a token object. */
    public boolean permits(Right right, SlotId slot, Attributes object) {
        for (int i = 0; i < grants.size(); i++) {
            Grant grant = grants.get(i);
            if (grant.rights().contains(right)
                    && grant.selects(slot, object)
                    && (onApproval.isEmpty() || !isHeldBack(grant, right, slot, object))) {
                return true;
            }
        }
        return false;
    }

    /** Only private and secret keys are used on approval. An object of unknown class may be one. */
    private boolean isHeldBack(Grant grant, Right right, SlotId slot, Attributes object) {
        return right.yieldsToApproval()
                && object.objectClass().map(ObjectClass::holdsKeyMaterial).orElse(true)
                && onApproval.stream().anyMatch(it -> it.selects(slot, object) && !grant.isNarrowerThan(it));
    }

    /** Whether a grant on approval could hold the right back for some key of the slot. */
    private boolean mayHoldBack(Right right, SlotId slot) {
        return right.yieldsToApproval() && onApproval.stream().anyMatch(it -> it.covers(slot));
    }

    /** Whether a grant on approval keeps a right of this grant from applying to some of its keys. */
    public boolean holdsBack(Grant grant) {
        return !grant.isOnApproval()
                && grant.rights().stream().anyMatch(Right::yieldsToApproval)
                && onApproval.stream().anyMatch(it -> grant.mayOverlap(it) && !grant.isNarrowerThan(it));
    }

    /** Whether the application could use or export a key without approval after these rights were taken away. */
    public boolean isWidenedByRemoving(Grant removed) {
        return removed.isOnApproval()
                && grants.stream()
                        .filter(it -> it.mayOverlap(removed) && !it.isNarrowerThan(removed))
                        .anyMatch(it -> it.rights().stream()
                                .filter(Right::yieldsToApproval)
                                .anyMatch(right -> !it.hasSameKeys(removed)
                                        || !removed.rights().contains(right)));
    }

    /**
     * A new name with the capitals of a grant to create it, unless one has its spelling already. The grants of others do
     * not count, because a name would otherwise move into their reach.
     */
    public String spelling(SlotId slot, String name) {
        Octets given = Octets.wrap(name.getBytes(StandardCharsets.UTF_8));
        return grants.stream()
                .filter(grant -> grant.rights().contains(Right.CREATE) && grant.covers(slot))
                .flatMap(grant -> grant.keys().stream())
                .filter(it -> it.spelling(given).isPresent())
                .max(Comparator.comparing(
                                (KeyCondition it) -> it.spelling(given).equals(Optional.of(given)))
                        .thenComparingInt(it -> it.text().length()))
                .flatMap(it -> it.spelling(given))
                .map(it -> new String(it.toByteArray(), StandardCharsets.UTF_8))
                .orElse(name);
    }

    /** The owner that the first grant to create objects names, if one does. */
    public Optional<AttributeValue> ownerOfNewObjects(SlotId slot) {
        return grants.stream()
                .filter(grant -> grant.rights().contains(Right.CREATE) && grant.covers(slot))
                .flatMap(grant -> grant.keys().stream())
                .filter(condition -> condition.type() == AttributeType.VENDOR_OWNER && !condition.isPrefix())
                .map(KeyCondition::value)
                .findFirst();
    }

    /**
     * Whether a shared object of this application is planted on another one, whose grant selects it by a label or ID.
     * That name is this application's to give only if it may create all keys, or keys with that name.
     */
    public boolean plantsOn(Grant foreign, SlotId slot, Attributes object) {
        if (!Owner.isShared(object) || !foreign.selectsInAnyCase(slot, object)) {
            return false;
        }
        Set<AttributeType> names = foreign.names();
        return !names.isEmpty()
                && grants.stream()
                        .filter(own -> own.rights().contains(Right.CREATE) && own.selects(slot, object))
                        .noneMatch(own -> own.keys().isEmpty() || !Collections.disjoint(own.names(), names));
    }

    /** Whether a grant for creating objects accepts this label, whatever else it demands of them. */
    public boolean mayGiveLabel(SlotId slot, Octets label) {
        Attributes named = Attributes.builder().put(AttributeType.LABEL, label).build();
        return grants.stream()
                .filter(grant -> grant.covers(slot) && grant.rights().contains(Right.CREATE))
                .anyMatch(grant -> grant.keys().stream()
                        .allMatch(condition -> condition.type() != AttributeType.LABEL || condition.matches(named)));
    }

    /** Whether a grant permits at least one of the operations on a token object. */
    public boolean permitsOneOf(Set<Right> rights, SlotId slot, Attributes object) {
        return rights.stream().anyMatch(right -> permits(right, slot, object));
    }

    /** Whether the grants permit the operation on every object of the slot, whoever owns it. */
    public boolean permitsAll(Right right, SlotId slot) {
        return permitsAllShared(right, slot)
                && grants.stream()
                        .anyMatch(
                                grant -> isForAllOwners(grant) && grant.rights().contains(right) && grant.covers(slot));
    }

    public boolean permitsAllShared(Right right, SlotId slot) {
        return !mayHoldBack(right, slot)
                && grants.stream()
                        .anyMatch(grant ->
                                grant.keys().isEmpty() && grant.rights().contains(right) && grant.covers(slot));
    }

    /** Whether a grant permits the operation on any object of the slot. */
    public boolean permitsAny(Right right, SlotId slot) {
        for (int i = 0; i < grants.size(); i++) {
            Grant grant = grants.get(i);
            if (grant.rights().contains(right) && grant.covers(slot)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a change makes a token object meet a further condition of a grant that permits the operation. */
    public boolean bringsCloserTo(Right right, SlotId slot, Attributes before, Attributes after) {
        return grants.stream()
                .filter(grant -> grant.rights().contains(right) && grant.covers(slot))
                .flatMap(grant -> grant.keys().stream())
                .anyMatch(condition -> condition.matches(after) && !condition.matches(before));
    }

    /** Whether a grant applies to a token object, whatever its operations. */
    public boolean selects(SlotId slot, Attributes object) {
        for (int i = 0; i < grants.size(); i++) {
            if (grants.get(i).selects(slot, object)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other == this
                || (other instanceof AccessPolicy that && grants.equals(that.grants) && rates.equals(that.rates));
    }

    @Override
    public int hashCode() {
        return 31 * grants.hashCode() + rates.hashCode();
    }

    /** Omits the grants, because they contain labels. */
    @Override
    public String toString() {
        return "AccessPolicy[" + grants.size() + " grants, " + rates.describe() + "]";
    }
}
