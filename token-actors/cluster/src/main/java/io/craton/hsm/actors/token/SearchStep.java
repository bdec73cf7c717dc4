package io.craton.hsm.actors.token;

import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.rules.TokenKeys;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.token.StoredObject;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiPredicate;

/** As much of a search as the token actor does at once, which takes a few milliseconds. */
final class SearchStep {
    static final int MAX_OBJECTS = 256;
    private static final int MAX_BYTES = 1 << 20;

    private SearchStep() {}

    /**
     * Reads objects in the order of their handles. After the position of a staged or previous version it finds only
     * such versions, and after any other position all matches with a higher handle.
     */
    static TokenReply.Matches take(
            TokenKeys keys,
            Attributes wanted,
            ObjectHandle after,
            int limit,
            BiPredicate<StoredObject, Attributes> isShown) {
        boolean onlyOthers = FoundObjects.isOfOtherVersion(after);
        ObjectHandle reached = FoundObjects.handleAt(after);
        Iterator<ObjectHandle> rest =
                keys.candidates(wanted, reached, onlyOthers).iterator();
        List<ObjectHandle> found = new ArrayList<>();
        int missing = limit;
        long bytes = 0;
        for (int read = 0; missing > 0 && rest.hasNext(); read++) {
            if (read == MAX_OBJECTS || bytes >= MAX_BYTES) {
                return new TokenReply.FoundSoFar(List.copyOf(found), reached);
            }
            reached = rest.next();
            boolean isOther = keys.isOfOtherVersion(reached);
            if (onlyOthers && !isOther) {
                continue;
            }
            StoredObject object = keys.state().object(reached).orElseThrow();
            bytes += object.bytes();
            if (matches(keys, object, wanted, isShown)) {
                found.add(isOther ? FoundObjects.ofOtherVersion(reached) : reached);
                missing -= isOther == onlyOthers ? 1 : 0;
            }
        }
        return new TokenReply.Found(found.stream().sorted().limit(limit).toList());
    }

    private static boolean matches(
            TokenKeys keys, StoredObject object, Attributes wanted, BiPredicate<StoredObject, Attributes> isShown) {
        // The grants are checked only for a match, which is faster, unless the time would then confirm a guessed value.
        boolean isByValue = wanted.has(AttributeType.VALUE);
        return keys.reader()
                .read(object)
                .filter(it -> !isByValue || isShown.test(object, it))
                .filter(it -> keys.matches(object.handle(), it, wanted))
                .filter(it -> isByValue || isShown.test(object, it))
                .isPresent();
    }
}
