package io.craton.hsm.core.hsm;

import io.craton.hsm.core.id.ObjectHandle;
import java.util.Comparator;
import java.util.List;

/**
 * A page of search results. A search returns the token objects, then the staged and previous versions of keys, and then
 * the session objects. Each result has a <em>position</em> in this order, which is its handle, with a mark for those
 * versions. A position needs no state, so any node can continue a search. A version that changes its stage between two
 * pages can be missed or returned twice.
 *
 * @param isLast whether this is the last page
 * @param reached the position of the last result, after which the next page begins
 */
public record FoundObjects(List<ObjectHandle> handles, boolean isLast, ObjectHandle reached) {
    /** The order of positions, which is the same on every node. */
    public static final Comparator<ObjectHandle> ORDER =
            Comparator.comparing(ObjectHandle::isSessionObject).thenComparing(Comparator.naturalOrder());

    /** Comes before every object. */
    public static final ObjectHandle START = new ObjectHandle(0);

    /** No object counter of a token reaches this bit. */
    private static final long OTHER_VERSION = 1L << 62;

    /** @param positions sorted by {@link #ORDER} */
    public static FoundObjects at(List<ObjectHandle> positions, boolean isLast) {
        return new FoundObjects(
                positions.stream().map(FoundObjects::handleAt).toList(),
                isLast,
                positions.isEmpty() ? START : positions.getLast());
    }

    /** The position of a token object that belongs to a staged or previous version. */
    public static ObjectHandle ofOtherVersion(ObjectHandle object) {
        return new ObjectHandle(object.value() | OTHER_VERSION);
    }

    public static boolean isOfOtherVersion(ObjectHandle position) {
        return !handleAt(position).equals(position);
    }

    /** The object at a position. */
    public static ObjectHandle handleAt(ObjectHandle position) {
        return position.isSessionObject() ? position : new ObjectHandle(position.value() & ~OTHER_VERSION);
    }

    /** The first {@code limit} positions. */
    public static List<ObjectHandle> page(List<ObjectHandle> positions, int limit) {
        return positions.size() <= limit ? positions : List.copyOf(positions.subList(0, limit));
    }
}
