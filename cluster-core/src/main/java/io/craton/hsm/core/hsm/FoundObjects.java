package io.craton.hsm.core.hsm;

import io.craton.hsm.core.id.ObjectHandle;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A page of search results.
 *
 * @param handles sorted by {@link #ORDER}, except that the staged and previous versions of keys follow the other
 *     token objects. A page that is not the last ends with its greatest handle, after which the next one begins.
 * @param isLast whether this is the last page
 */
public record FoundObjects(List<ObjectHandle> handles, boolean isLast) {
    /** Token objects first, then session objects, each ascending: the same on every node. */
    public static final Comparator<ObjectHandle> ORDER =
            Comparator.comparing(ObjectHandle::isSessionObject).thenComparing(Comparator.naturalOrder());

    /** Comes before every object. */
    public static final ObjectHandle START = new ObjectHandle(0);

    /** The lowest {@code limit} of some token objects, in their given order. If there are that many, the greatest is last. */
    public static List<ObjectHandle> page(List<ObjectHandle> handles, int limit) {
        if (handles.size() < limit) {
            return handles;
        }
        ObjectHandle last =
                handles.stream().sorted().skip(limit - 1L).findFirst().orElseThrow();
        return Stream.concat(handles.stream().filter(handle -> handle.compareTo(last) < 0), Stream.of(last))
                .toList();
    }
}
