package io.craton.hsm.core.access;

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

/**
 * Permits operations on the token objects of some slots. Grants with the same meaning are equal.
 *
 * @param keys the conditions that an object must all meet; empty for all objects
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

    /** All operations on all objects of these slots. */
    public static Grant everything(SlotSet slots) {
        return new Grant(slots, List.of(), EnumSet.allOf(Right.class));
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
     * For example {@code Use keys with label "web" in token "payments" (slot 0)}.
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

    public boolean covers(SlotId slot) {
        return slots.has(slot);
    }

    /**
     * Whether this grant applies to a token object. An owner chooses its names freely, and could plant keys under the prefix
     * of another application. A prefix therefore selects an object with an owner only if the grant names an owner too.
     */
    public boolean selects(SlotId slot, Attributes object) {
        if (!covers(slot)) {
            return false;
        }
        for (int i = 0; i < keys.size(); i++) {
            if (!keys.get(i).matches(object) || (keys.get(i).isPrefix() && hasUnnamedOwner(object))) {
                return false;
            }
        }
        return true;
    }

    private boolean hasUnnamedOwner(Attributes object) {
        return object.has(AttributeType.VENDOR_OWNER)
                && keys.stream().noneMatch(it -> it.type() == AttributeType.VENDOR_OWNER);
    }
}
