package io.craton.hsm.core.codec;

import io.craton.hsm.core.codec.proto.TokenStateProto;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.limit.LimitLedger;
import java.util.Set;

/** The persisted form of {@link LimitLedger}. */
final class LimitRecords {
    private LimitRecords() {}

    /** Writes nothing if there is nothing to keep, so that older nodes can read the snapshot. */
    static void write(LimitLedger value, TokenStateProto.Builder proto) {}

    /** @param objects the objects of the token */
    static LimitLedger read(TokenStateProto proto, Set<ObjectHandle> objects) {
        return LimitLedger.EMPTY;
    }
}
