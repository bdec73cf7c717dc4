package io.craton.hsm.core.key;

import io.craton.hsm.core.id.ObjectHandle;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The key that a change is for. The token's leader finds it in the decision that makes the change. A name means a whole
 * key, so the label of a single version finds nothing.
 *
 * @param version the number of the version to select in the key that the selector finds
 * @param preconditions are checked in this order
 */
public record KeyTarget(KeySelector selector, Optional<Integer> version, List<Precondition> preconditions) {
    public KeyTarget(KeySelector selector, List<Precondition> preconditions) {
        this(selector, Optional.empty(), preconditions);
    }

    public static KeyTarget of(KeySelector selector, Precondition... preconditions) {
        return new KeyTarget(selector, List.of(preconditions));
    }

    /** The version that has this object as a part. */
    public static KeyTarget of(ObjectHandle part) {
        return of(new KeySelector.WithHandle(part));
    }

    /** The selected version of a key that the caller has read. */
    public static KeyTarget of(Key key) {
        return of(key.selected());
    }

    public KeyTarget provided(Precondition... more) {
        return new KeyTarget(
                selector,
                version,
                Stream.concat(preconditions.stream(), Stream.of(more)).toList());
    }

    /** A key without this version does not exist for the request. */
    public KeyTarget inVersion(int number) {
        return new KeyTarget(selector, Optional.of(number), preconditions);
    }

    /** Empty if only the leader can tell. */
    public Optional<ObjectHandle> handle() {
        return selector instanceof KeySelector.WithHandle(ObjectHandle part) && version.isEmpty()
                ? Optional.of(part)
                : Optional.empty();
    }
}
