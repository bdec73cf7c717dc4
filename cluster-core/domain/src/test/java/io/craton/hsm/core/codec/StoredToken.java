package io.craton.hsm.core.codec;

import io.craton.hsm.core.catalog.TokenTable;
import io.craton.hsm.core.codec.proto.TokenHeadProto;
import io.craton.hsm.core.table.MemoryRecords;
import io.craton.hsm.core.table.RecordChanges;
import io.craton.hsm.core.token.TokenState;

/** The snapshots of one token, with their records on the heap. */
public final class StoredToken {
    private MemoryRecords records = MemoryRecords.EMPTY;

    /** What a new leader reads from the first snapshot of this state. */
    public static TokenState recovered(TokenState state) {
        return new StoredToken().restarted(state);
    }

    /** The state with which the actor continues after a snapshot. */
    public TokenState saved(TokenState state) {
        records = records.with(RecordChanges.of(TokenRecords.tables(state)));
        return TokenRecords.rebased(state, records);
    }

    public TokenState restarted(TokenState state) {
        byte[] head = TokenRecords.head(saved(state));
        return TokenRecords.read(head, records);
    }

    /** The state with a head that counts this many objects, which would take too long to create. */
    public TokenState claiming(TokenState state, int objects) {
        TokenHeadProto head =
                Check.parse(TokenHeadProto.parser(), TokenRecords.head(saved(state)), Integer.MAX_VALUE, "head");
        return TokenRecords.read(
                head.toBuilder()
                        .setSizes(TokenTable.OBJECTS.ordinal(), objects)
                        .build()
                        .toByteArray(),
                records);
    }

    public MemoryRecords records() {
        return records;
    }
}
