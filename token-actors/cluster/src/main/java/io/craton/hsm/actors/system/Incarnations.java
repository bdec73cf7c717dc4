package io.craton.hsm.actors.system;

import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The UIDs that each node's actor system has used, one per start. Thread-safe. */
final class Incarnations {
    /** The limit is per node, so that no node can evict another node's entries. The oldest is dropped first. */
    static final int MAX_OF_NODE = 1_024;

    private final Map<String, Set<Long>> known = new HashMap<>();

    /** The node that has claimed this UID, if any. */
    synchronized Optional<String> nodeOf(long number) {
        return known.entrySet().stream()
                .filter(node -> node.getValue().contains(number))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    synchronized void add(String node, long number) {
        Set<Long> own = known.computeIfAbsent(node, _ -> new LinkedHashSet<>());
        own.add(number);
        if (own.size() > MAX_OF_NODE) {
            Iterator<Long> oldest = own.iterator();
            oldest.next();
            oldest.remove();
        }
    }
}
