package io.craton.hsm.core.repeat;

import io.craton.hsm.core.id.ObjectHandle;
import java.util.List;
import java.util.Optional;

/**
 * The first change of a client's request, and its result.
 *
 * @param atMillis the cluster time of the change
 * @param objects the first of those that its result has listed
 * @param key empty if the change has left no key
 */
public record RememberedRequest(
        ClientChange.Signature signature, long atMillis, List<ObjectHandle> objects, Optional<KeyLeft> key) {
    /**
     * The versions of a key right after the change.
     *
     * @param selected the part that the answer was about
     * @param current the main part of the current version
     * @param newest the highest handle of any version; later versions have higher ones
     */
    public record KeyLeft(ObjectHandle selected, ObjectHandle current, ObjectHandle newest) {}
}
