package io.craton.hsm.core;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;

/**
 * A queue in which the sources of the elements take turns. Adding an element that is already waiting does not add it
 * twice. Not thread-safe.
 */
public final class RoundRobinQueue<E> {
    /** By source, in the order of their next turns. No set in it is empty. */
    private final SequencedMap<Object, SequencedSet<E>> waiting = new LinkedHashMap<>();

    public void add(Object source, E element) {
        of(source).add(element);
    }

    /** Puts an element before the others of its source. */
    public void addFirst(Object source, E element) {
        of(source).addFirst(element);
    }

    private SequencedSet<E> of(Object source) {
        return waiting.computeIfAbsent(source, _ -> new LinkedHashSet<>());
    }

    public void remove(Object source, E element) {
        waiting.computeIfPresent(
                source, (_, elements) -> elements.remove(element) && elements.isEmpty() ? null : elements);
    }

    /** Removes the first element of the source whose turn it is. The queue must not be empty. */
    public E next() {
        Map.Entry<Object, SequencedSet<E>> turn = waiting.pollFirstEntry();
        E element = turn.getValue().removeFirst();
        if (!turn.getValue().isEmpty()) {
            waiting.putLast(turn.getKey(), turn.getValue());
        }
        return element;
    }

    /** Takes time in proportion to the number of sources. */
    public int size() {
        return waiting.values().stream().mapToInt(SequencedSet::size).sum();
    }

    public boolean isEmpty() {
        return waiting.isEmpty();
    }
}
