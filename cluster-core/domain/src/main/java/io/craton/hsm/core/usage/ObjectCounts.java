package io.craton.hsm.core.usage;

import java.util.Optional;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Running totals of the objects of a token, so that nothing has to read them all. Immutable.
 *
 * @param keys the objects with key material
 * @param bytes of the attributes and key material of all objects
 * @param byCreator without the objects whose creator is unknown
 */
public record ObjectCounts(int privateObjects, int keys, long bytes, PSortedMap<KeyUser, Share> byCreator) {
    public static final ObjectCounts NONE = new ObjectCounts(0, 0, 0, TreePMap.empty());

    public record Share(int objects, long bytes) {}

    /** @param sign 1 to add an object, and -1 to remove it */
    public ObjectCounts plus(int sign, boolean isPrivate, boolean isKey, long size, Optional<KeyUser> creator) {
        return new ObjectCounts(
                privateObjects + (isPrivate ? sign : 0),
                keys + (isKey ? sign : 0),
                bytes + sign * size,
                creator.map(it -> shares(it, sign, size)).orElse(byCreator));
    }

    private PSortedMap<KeyUser, Share> shares(KeyUser creator, int sign, long size) {
        Share before = byCreator.getOrDefault(creator, new Share(0, 0));
        Share after = new Share(before.objects() + sign, before.bytes() + sign * size);
        return after.objects() == 0 ? byCreator.minus(creator) : byCreator.plus(creator, after);
    }
}
