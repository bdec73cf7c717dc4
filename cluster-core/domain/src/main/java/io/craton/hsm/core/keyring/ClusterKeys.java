package io.craton.hsm.core.keyring;

import io.craton.hsm.core.Octets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * The cluster keys: the base key that every node has, and the keys added since, oldest first. The last added key may
 * still be being distributed; all earlier ones have been active.
 *
 * @param kept the id of the base key if a key replacement left it; empty while the base key is the founding key
 * @param activated how many of {@code added} are or were active: all, or all but the last
 */
public record ClusterKeys(Optional<Octets> kept, List<Added> added, int activated) {
    /** Maximum number of keys in a ring besides the base key. */
    public static final int MAX_ADDED = 3;

    public static final ClusterKeys FOUNDING = new ClusterKeys(Optional.empty(), List.of(), 0);

    /**
     * @param sealed the key, sealed under the previously active key
     * @param storedBy the nodes that have stored it on disk
     * @param usedBy the nodes that seal only under this key
     */
    public record Added(Octets id, Octets sealed, SortedSet<String> storedBy, SortedSet<String> usedBy) {
        public Added {
            storedBy = Collections.unmodifiableSortedSet(new TreeSet<>(storedBy));
            usedBy = Collections.unmodifiableSortedSet(new TreeSet<>(usedBy));
        }

        Added storedBy(String node) {
            return new Added(id, sealed, with(storedBy, node), usedBy);
        }

        Added usedBy(String node) {
            return new Added(id, sealed, storedBy, with(usedBy, node));
        }

        private static SortedSet<String> with(SortedSet<String> nodes, String node) {
            SortedSet<String> more = new TreeSet<>(nodes);
            more.add(node);
            return more;
        }
    }

    /** The result of a request to change the keys. */
    public sealed interface Decision {
        record Accepted(ClusterKeyEvent event) implements Decision {}

        /** There is nothing to change. */
        record Nothing() implements Decision {}

        record Refused(Refusal reason) implements Decision {}

        /** @param nodes the nodes that have not stored the key or do not use it yet; at least one */
        record Lacking(List<String> nodes) implements Decision {}

        /** @param where describes the data that is still sealed under a former key; at least one entry */
        record Remaining(List<String> where) implements Decision {}
    }

    public enum Refusal {
        /** A new key is being distributed. */
        CHANGE_UNDER_WAY,
        /** {@link #MAX_ADDED} keys were added. */
        RING_FULL,
        /** No key is being distributed. */
        NOTHING_BEGUN,
        /** The operator provides the keys, and has not provided a new one. */
        NO_NEW_KEY
    }

    public ClusterKeys {
        added = List.copyOf(added);
        if (added.size() > MAX_ADDED || activated < added.size() - 1 || activated > added.size() || activated < 0) {
            throw new IllegalArgumentException(activated + " active of " + added.size() + " added keys");
        }
    }

    /** The key that is being distributed to the nodes. */
    public Optional<Added> coming() {
        return activated < added.size() ? Optional.of(added.getLast()) : Optional.empty();
    }

    /** The key under which data is sealed. Empty while this is the base key. */
    public Optional<Added> active() {
        return activated == 0 ? Optional.empty() : Optional.of(added.get(activated - 1));
    }

    public Decision begin(Octets id, Octets sealed) {
        if (coming().isPresent()) {
            return new Decision.Refused(Refusal.CHANGE_UNDER_WAY);
        }
        if (kept.equals(Optional.of(id))
                || added.stream().anyMatch(key -> key.id().equals(id))) {
            return new Decision.Refused(Refusal.NO_NEW_KEY);
        }
        return added.size() == MAX_ADDED
                ? new Decision.Refused(Refusal.RING_FULL)
                : new Decision.Accepted(new ClusterKeyEvent.Begun(id, sealed));
    }

    public Decision stored(Octets id, String node) {
        return added.stream()
                        .anyMatch(key -> key.id().equals(id) && !key.storedBy().contains(node))
                ? new Decision.Accepted(new ClusterKeyEvent.Stored(id, node))
                : new Decision.Nothing();
    }

    /** @param members all nodes of the cluster; a node without the key could not read data sealed under it */
    public Decision activate(Collection<String> members) {
        Optional<Added> coming = coming();
        if (coming.isEmpty()) {
            return new Decision.Refused(Refusal.NOTHING_BEGUN);
        }
        return unless(
                lacking(members, coming.get().storedBy()),
                new ClusterKeyEvent.Activated(coming.get().id()));
    }

    public Decision used(Octets id, String node) {
        return active().filter(key -> key.id().equals(id) && !key.usedBy().contains(node))
                        .isPresent()
                ? new Decision.Accepted(new ClusterKeyEvent.Used(id, node))
                : new Decision.Nothing();
    }

    /**
     * Whether there is a former key that no node seals under any more, so that the data sealed under it can only
     * decrease.
     */
    public boolean isSuperseded(Collection<String> members) {
        return active().filter(key -> lacking(members, key.usedBy()).isEmpty()).isPresent();
    }

    /**
     * Decides whether all keys except the active one can be removed from the rings.
     *
     * @param members all nodes of the cluster
     * @param remaining describes the data that is or may still be sealed under a former key
     */
    public Decision finish(Collection<String> members, List<String> remaining) {
        if (coming().isPresent()) {
            return new Decision.Refused(Refusal.CHANGE_UNDER_WAY);
        }
        if (active().isEmpty()) {
            return new Decision.Nothing();
        }
        Decision decision = unless(
                lacking(members, active().get().usedBy()),
                new ClusterKeyEvent.Finished(active().get().id()));
        return decision instanceof Decision.Accepted && !remaining.isEmpty()
                ? new Decision.Remaining(List.copyOf(remaining))
                : decision;
    }

    private static List<String> lacking(Collection<String> members, SortedSet<String> nodes) {
        return members.stream()
                .filter(member -> !nodes.contains(member))
                .sorted()
                .toList();
    }

    private static Decision unless(List<String> lacking, ClusterKeyEvent event) {
        return lacking.isEmpty() ? new Decision.Accepted(event) : new Decision.Lacking(lacking);
    }

    /** The state after an event that was decided on this state. */
    public ClusterKeys after(ClusterKeyEvent event) {
        return switch (event) {
            case ClusterKeyEvent.Begun(Octets id, Octets sealed) -> {
                List<Added> more = new ArrayList<>(added);
                more.add(new Added(id, sealed, Collections.emptySortedSet(), Collections.emptySortedSet()));
                yield new ClusterKeys(kept, more, activated);
            }
            case ClusterKeyEvent.Stored(Octets id, String node) -> with(id, key -> key.storedBy(node));
            case ClusterKeyEvent.Activated _ -> new ClusterKeys(kept, added, added.size());
            case ClusterKeyEvent.Used(Octets id, String node) -> with(id, key -> key.usedBy(node));
            case ClusterKeyEvent.Finished(Octets id) -> new ClusterKeys(Optional.of(id), List.of(), 0);
        };
    }

    private ClusterKeys with(Octets id, UnaryOperator<Added> change) {
        return new ClusterKeys(
                kept,
                added.stream()
                        .map(key -> key.id().equals(id) ? change.apply(key) : key)
                        .toList(),
                activated);
    }
}
