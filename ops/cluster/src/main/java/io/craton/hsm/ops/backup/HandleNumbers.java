package io.craton.hsm.ops.backup;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.token.TokenPart;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Numbers the handles of a backup without gaps, which keeps the counter of a slot from doubling with each restore. It
 * needs eight bytes for each handle.
 */
final class HandleNumbers {
    private final long[] sorted;
    private final int count;

    HandleNumbers(Stream<TokenPart> parts) {
        sorted = parts.flatMap(part -> part.handles().distinct())
                .mapToLong(ObjectHandle::value)
                .toArray();
        Arrays.sort(sorted);
        int distinct = 0;
        for (long handle : sorted) {
            if (distinct == 0 || sorted[distinct - 1] != handle) {
                sorted[distinct++] = handle;
            }
        }
        count = distinct;
    }

    int count() {
        return count;
    }

    /** Empty if the handle has no number. */
    Optional<ObjectHandle> of(ObjectHandle handle) {
        int index = Arrays.binarySearch(sorted, 0, count, handle.value());
        return index < 0 ? Optional.empty() : Optional.of(ObjectHandle.ofToken(index + 1L));
    }
}
