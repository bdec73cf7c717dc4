package io.craton.hsm.core.mechanism;

import java.util.Set;

/**
 * A mechanism with the operations and key sizes that a node allows.
 *
 * @param operations at least one
 * @param keySizes in the unit of the mechanism
 */
public record ServedMechanism(Mechanism mechanism, Set<Operation> operations, KeySizes keySizes) {
    public ServedMechanism {
        operations = Set.copyOf(operations);
    }
}
