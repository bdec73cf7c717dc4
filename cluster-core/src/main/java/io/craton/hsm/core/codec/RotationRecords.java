package io.craton.hsm.core.codec;

import io.craton.hsm.core.codec.proto.TokenStateProto;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.rotation.RotationLedger;
import java.util.Set;

/** The persisted form of {@link RotationLedger}. */
final class RotationRecords {
    private RotationRecords() {}

    /** Writes nothing if there is nothing to keep, so that older nodes can read the snapshot. */
    static void write(RotationLedger value, TokenStateProto.Builder proto) {}

    /** @param objects the objects of the token */
    static RotationLedger read(TokenStateProto proto, Set<ObjectHandle> objects) {
        return RotationLedger.EMPTY;
    }
}
