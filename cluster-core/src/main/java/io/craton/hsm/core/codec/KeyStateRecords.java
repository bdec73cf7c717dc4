package io.craton.hsm.core.codec;

import io.craton.hsm.core.codec.proto.TokenStateProto;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.KeyStates;
import java.util.Set;

/** The persisted form of {@link KeyStates}. */
final class KeyStateRecords {
    private KeyStateRecords() {}

    /** Writes nothing if there is nothing to keep, so that older nodes can read the snapshot. */
    static void write(KeyStates value, TokenStateProto.Builder proto) {}

    /** @param objects the objects of the token */
    static KeyStates read(TokenStateProto proto, Set<ObjectHandle> objects) {
        return KeyStates.EMPTY;
    }
}
