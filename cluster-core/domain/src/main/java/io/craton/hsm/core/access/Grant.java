package io.craton.hsm.core.access;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * Permits operations on the token objects of some slots. Grants with the same meaning are equal.
 *
 * @param keys the conditions that an object must all meet; empty for all shared objects
 */
public record Grant(SlotSet slots, List<KeyCondition> keys, Set<Right> rights) {
    public static final int MAX_CONDITIONS = 8;

    private static final int MAX_NAMED_TOKENS = 8;

    public Grant {
        if (slots.isEmpty() || rights.isEmpty()) {
            throw new IllegalArgumentException("a grant needs a slot and an operation");
        }
        if (keys.size() > MAX_CONDITIONS
                || keys.stream().map(KeyCondition::type).distinct().count() < keys.size()) {
            throw new IllegalArgumentException(
                    "a grant can select keys by at most " + MAX_CONDITIONS + " attributes, each named once");
        }
        if (rights.contains(Right.SO) && !keys.isEmpty()) {
            throw new IllegalArgumentException("the operation so applies to the whole token, and needs keys=all");
        }
        keys = keys.stream().sorted(Comparator.comparing(KeyCondition::type)).toList();
        rights = Collections.unmodifiableSet(EnumSet.copyOf(rights));
    }

    /** The operations on the objects of every owner in all slots. */
    public static Grant ofAllOwners(Right... rights) {
        return new Grant(SlotSet.ALL, List.of(KeyCondition.ANY_OWNER), Set.of(rights));
    }

    /** All operations on all shared objects of these slots. */
    public static Grant everything(SlotSet slots) {
        return new Grant(slots, List.of(), Right.DIRECT);
    }

    /**
     * Reads a grant such as {@code slot=0,1 label="web *" allow=use,create} or {@code slot=all keys=all allow=use}.
     * Without {@code allow}, it permits {@code use}.
     *
     * @throws IllegalArgumentException with a message for the operator
     */
    public static Grant parse(String text) {
        return GrantText.parse(text);
    }

    /** The canonical text, which {@link #parse} reads. The format is persisted, and may only be extended. */
    public String text() {
        return GrantText.format(this);
    }

    /**
     * For example {@code Use keys with label "web" in token "payments"}.
     *
     * @param tokens names the token in a slot; it is asked only for the first few
     */
    public String describe(IntFunction<String> tokens) {
        return GrantText.describe(this, tokens);
    }

    /** The slots whose tokens the description names. Further slots are only listed, which bounds its length. */
    List<Integer> namedSlots() {
        return slots.isAll()
                ? List.of()
                : slots.numbers().stream().limit(MAX_NAMED_TOKENS).toList();
    }

    /** Whether both differ at most in their operations. An application has only one grant for the same keys. */
    public boolean hasSameKeys(Grant other) {
        return slots.equals(other.slots) && keys.equals(other.keys);
    }

    boolean isOnApproval() {
        return rights.contains(Right.ON_APPROVAL);
    }

    /** Whether its conditions show that it is for only some of the keys of another grant, whatever the slots. */
    boolean isNarrowerThan(Grant other) {
        return !keys.equals(other.keys)
                && other.keys.stream().allMatch(wider -> keys.stream().anyMatch(own -> own.implies(wider)));
    }

    /** False only if no object can be selected by both. */
    boolean mayOverlap(Grant other) {
        return !slots.and(other.slots).isEmpty()
                && keys.stream()
                        .allMatch(own -> other.keys.stream()
                                .allMatch(its -> own.type() != its.type() || own.implies(its) || its.implies(own)));
    }

    public boolean covers(SlotId slot) {
        return slots.has(slot);
    }

    /**
     * Whether this grant applies to a token object. It applies to an object with an {@link Owner} only if it names the
     * owner, so that no tenant can plant an object on others by choosing its name.
     */
    public boolean selects(SlotId slot, Attributes object) {
        if (!covers(slot) || !(Owner.isShared(object) || namesOwner())) {
            return false;
        }
        for (int i = 0; i < keys.size(); i++) {
            if (!keys.get(i).matches(object)) {
                return false;
            }
        }
        return true;
    }

    /** As {@link #selects}, whatever the case of the label, because some protocols ignore that. */
    public boolean selectsInAnyCase(SlotId slot, Attributes object) {
        Octets label = object.bytes(AttributeType.LABEL).orElse(Octets.EMPTY);
        return selects(slot, object)
                || keys.stream()
                        .flatMap(it -> it.spelling(label).stream())
                        .anyMatch(it -> selects(
                                slot,
                                object.toBuilder().put(AttributeType.LABEL, it).build()));
    }

    /** The names by which it selects: the label, the ID, both or neither. */
    Set<AttributeType> names() {
        return keys.stream()
                .filter(KeyCondition::isName)
                .map(KeyCondition::type)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether it is a mistake if no key matches: it selects some keys, and does not allow creating them. */
    public boolean expectsKey() {
        return !keys.isEmpty() && !rights.contains(Right.CREATE);
    }

    /** Whether it is for the objects of owners. Otherwise it is for shared objects. */
    public boolean namesOwner() {
        return keys.stream().anyMatch(it -> it.type() == AttributeType.VENDOR_OWNER);
    }
}
