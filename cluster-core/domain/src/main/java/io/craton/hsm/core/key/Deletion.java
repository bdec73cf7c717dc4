package io.craton.hsm.core.key;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.usage.UserAndTime;
import java.util.List;

/**
 * The objects that one change has deleted, and that an operator can bring back together.
 *
 * @param objects the first one names the deletion, and describes it
 * @param eraseMillis the cluster time from which the objects are gone for good
 * @param bytes their size
 * @param queue 0 for objects that are kept until then in any case; otherwise see {@link DeletedKeys#queueFor}
 */
public record Deletion(List<ObjectHandle> objects, UserAndTime by, long eraseMillis, long bytes, int queue) {
    /** All versions of a key with all their parts. */
    public static final int MAX_OBJECTS = VersionLedger.MAX_VERSIONS * Key.MAX_PARTS;

    public ObjectHandle id() {
        return objects.getFirst();
    }
}
