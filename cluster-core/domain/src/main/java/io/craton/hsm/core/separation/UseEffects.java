package io.craton.hsm.core.separation;

import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * One row of the {@link UseTable}: the operations, besides its own, whose work a use of a key can do. The methods
 * allocate nothing if there are none. Immutable.
 */
public final class UseEffects {
    /** A use that does nothing but its own operation. */
    public static final UseEffects NONE = new UseEffects(List.of());

    /**
     * @param imitated the effect exists for keys that have the operation with one of these; empty for all keys
     * @param isPartial whether only the right is needed
     */
    private record Effect(Operation operation, Set<Algorithm> imitated, boolean isPartial) {}

    private final List<Effect> effects;

    private UseEffects(List<Effect> effects) {
        this.effects = List.copyOf(effects);
    }

    /** Adds operations that the use does with every key. */
    UseEffects always(Operation... operations) {
        return with(Set.of(), false, operations);
    }

    /** Adds operations that the use does if the key has them with one of the algorithms. */
    UseEffects imitates(Set<Algorithm> algorithms, Operation... operations) {
        return with(algorithms, false, operations);
    }

    /**
     * Adds operations of which the use does only a part: it forges a value, or confirms a guess. They need the right,
     * but limits and states do not stop the use, because no other use could replace it for existing data.
     */
    UseEffects partly(Operation... operations) {
        return with(Set.of(), true, operations);
    }

    /** Like {@link #partly}, if the key has the operations with one of the algorithms. */
    UseEffects partlyImitates(Set<Algorithm> algorithms, Operation... operations) {
        return with(algorithms, true, operations);
    }

    private UseEffects with(Set<Algorithm> algorithms, boolean isPartial, Operation... operations) {
        List<Effect> all = new ArrayList<>(effects);
        for (Operation operation : operations) {
            all.add(new Effect(operation, algorithms, isPartial));
        }
        return new UseEffects(all);
    }

    /** The same effects without the use's own operation. */
    UseEffects besides(Operation own) {
        return new UseEffects(effects.stream().filter(it -> it.operation != own).toList());
    }

    /** The further operations for which the caller needs the right. */
    public Set<Operation> needRights(Attributes key) {
        return select(key, true);
    }

    /** The further operations that the state and constraints of the key must permit, and whose limits count the use. */
    public Set<Operation> needPermission(Attributes key) {
        return select(key, false);
    }

    /** Whether the use does all the work of this operation with every key. */
    public boolean alwaysInclude(Operation operation) {
        for (int i = 0; i < effects.size(); i++) {
            Effect effect = effects.get(i);
            if (effect.operation == operation && effect.imitated.isEmpty() && !effect.isPartial) {
                return true;
            }
        }
        return false;
    }

    private Set<Operation> select(Attributes key, boolean withPartial) {
        Set<Operation> found = Set.of();
        for (int i = 0; i < effects.size(); i++) {
            Effect effect = effects.get(i);
            if ((withPartial || !effect.isPartial) && applies(effect, key)) {
                found = found.isEmpty() ? EnumSet.noneOf(Operation.class) : found;
                found.add(effect.operation);
            }
        }
        return found;
    }

    private static boolean applies(Effect effect, Attributes key) {
        return effect.imitated.isEmpty() || (hasPurposeOf(key, effect.operation) && allowsOneOf(key, effect));
    }

    /** Either direction is enough: a key that only verifies accepts the MACs that a caller has forged. */
    private static boolean hasPurposeOf(Attributes key, Operation operation) {
        return switch (operation) {
            case ENCRYPT, DECRYPT -> key.flag(AttributeType.ENCRYPT) || key.flag(AttributeType.DECRYPT);
            case SIGN, SIGN_RECOVER, VERIFY, VERIFY_RECOVER ->
                key.flag(AttributeType.SIGN) || key.flag(AttributeType.SIGN_RECOVER) || key.flag(AttributeType.VERIFY);
            case WRAP, UNWRAP -> key.flag(AttributeType.WRAP) || key.flag(AttributeType.UNWRAP);
            case ENCAPSULATE, DECAPSULATE -> key.flag(AttributeType.DECAPSULATE);
            case DERIVE -> key.flag(AttributeType.DERIVE);
            case DIGEST, GENERATE, GENERATE_KEY_PAIR -> false;
        };
    }

    private static boolean allowsOneOf(Attributes key, Effect effect) {
        List<Mechanism> allowed = key.mechanisms(AttributeType.ALLOWED_MECHANISMS);
        for (Mechanism mechanism : allowed) {
            if (effect.imitated.contains(mechanism.algorithm()) && mechanism.does(effect.operation)) {
                return true;
            }
        }
        return allowed.isEmpty();
    }
}
