package io.craton.hsm.core.memory;

import java.util.Collection;
import java.util.OptionalLong;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The heap that each node had when it last ran, in bytes by name. Immutable. */
public record NodeHeaps(PSortedMap<String, Long> bytes) {
    public static final NodeHeaps NONE = new NodeHeaps(TreePMap.empty());

    /** The only event. */
    public record Changed(NodeHeaps next) {}

    /** These heaps with that of {@code node}, and without the nodes that are no longer members. */
    public NodeHeaps with(String node, long heapBytes, Collection<String> members) {
        if (Long.valueOf(heapBytes).equals(bytes.get(node))) {
            return this;
        }
        return new NodeHeaps(bytes.minusAll(bytes.keySet().stream()
                        .filter(other -> !members.contains(other))
                        .toList())
                .plus(node, heapBytes));
    }

    /** Empty if no member has recorded its heap. */
    public OptionalLong smallest(Collection<String> members) {
        return members.stream().filter(bytes::containsKey).mapToLong(bytes::get).min();
    }
}
