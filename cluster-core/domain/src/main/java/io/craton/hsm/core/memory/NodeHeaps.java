package io.craton.hsm.core.memory;

import java.util.Collection;
import java.util.Optional;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The heap and the data disk that each node had when it last ran, by name. Immutable. */
public record NodeHeaps(PSortedMap<String, Size> bytes) {
    public static final NodeHeaps NONE = new NodeHeaps(TreePMap.empty());

    public record Size(long heapBytes, long diskBytes) {}

    /** The only event. */
    public record Changed(NodeHeaps next) {}

    /** These heaps with that of {@code node}, and without the nodes that are no longer members. */
    public NodeHeaps with(String node, Size size, Collection<String> members) {
        if (size.equals(bytes.get(node))) {
            return this;
        }
        return new NodeHeaps(bytes.minusAll(bytes.keySet().stream()
                        .filter(other -> !members.contains(other))
                        .toList())
                .plus(node, size));
    }

    /** Empty if no member has recorded its heap. */
    public Optional<Size> smallest(Collection<String> members) {
        return members.stream()
                .filter(bytes::containsKey)
                .map(bytes::get)
                .reduce((a, b) ->
                        new Size(Math.min(a.heapBytes(), b.heapBytes()), Math.min(a.diskBytes(), b.diskBytes())));
    }
}
