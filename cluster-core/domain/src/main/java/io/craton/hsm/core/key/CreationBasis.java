package io.craton.hsm.core.key;

import io.craton.hsm.core.object.Placeholder;
import java.util.stream.Stream;

/** An existing key from which the token's leader completes a new object, in the decision that stores it. */
public record CreationBasis(Relation relation, KeyTarget key) {
    /** What the new object is to that key. */
    public enum Relation {
        /** Its {@link Placeholder#ALIAS}. */
        ALIAS,
        /** Its value: the new key takes the identity and the texts of a {@link Placeholder#IMPORT}, which is destroyed. */
        IMPORT,
        /** The reverse: the new placeholder takes them from the key, which is destroyed. */
        WITHDRAWAL
    }

    /** The changes that it may make to the existing key. */
    public Stream<KeyChange> changes() {
        return relation == Relation.ALIAS ? Stream.empty() : Stream.of(new KeyChange.Destroy(true));
    }
}
