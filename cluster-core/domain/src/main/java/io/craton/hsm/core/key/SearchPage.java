package io.craton.hsm.core.key;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.KeyStatus;
import io.craton.hsm.core.object.Attributes;
import java.util.List;

/**
 * Some results of a search for single objects, oldest first. It can be empty without being the last.
 *
 * @param reached where the next page begins
 */
public record SearchPage(List<Hit> hits, ObjectHandle reached, boolean isLast) implements TokenPage {
    /**
     * @param key with the object selected; of the other versions, it has only the adjacent ones and the current one
     * @param attributes all public ones except CKA_VALUE
     * @param status of the object itself, which need not be the main part
     * @param createdMillis 0 if the token does not know
     * @param isFetched see {@link KeyChange.MarkFetched}, which does not end the validity of a cached result
     */
    public record Hit(Key key, Attributes attributes, KeyStatus status, long createdMillis, boolean isFetched) {}
}
