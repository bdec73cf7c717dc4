package io.craton.hsm.core.codec;

import io.craton.hsm.core.codec.proto.DuplicatedProto;
import io.craton.hsm.core.codec.proto.TokenStateProto;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.DuplicatedKeys;
import io.craton.hsm.core.lifecycle.KeyStates;
import io.craton.hsm.core.token.TokenEvent;
import java.util.Set;

/** The persisted form of {@link DuplicatedKeys}. */
final class DuplicateRecords {
    private DuplicateRecords() {}

    static DuplicatedProto write(TokenEvent.Duplicated event) {
        return DuplicatedProto.newBuilder()
                .setObject(event.object().value())
                .setIsBackup(event.isBackup())
                .build();
    }

    static TokenEvent read(DuplicatedProto proto) {
        Check.known(proto);
        return new TokenEvent.Duplicated(handle(proto.getObject()), proto.getIsBackup());
    }

    static void write(DuplicatedKeys duplicates, TokenStateProto.Builder proto) {
        duplicates.copied().keySet().forEach(key -> proto.addCopiedKeys(key.value()));
        duplicates.backedUpTo().ifPresent(newest -> proto.setBackedUpTo(newest.value()));
    }

    static DuplicatedKeys read(TokenStateProto proto, Set<ObjectHandle> objects, KeyStates states) {
        DuplicatedKeys all = proto.hasBackedUpTo()
                ? DuplicatedKeys.NONE.with(handle(proto.getBackedUpTo()), true)
                : DuplicatedKeys.NONE;
        for (long key : proto.getCopiedKeysList()) {
            Check.that(
                    objects.contains(handle(key)) || states.records().containsKey(handle(key)),
                    "a copied key does not exist");
            all = all.with(handle(key), false);
        }
        return all;
    }

    private static ObjectHandle handle(long value) {
        return new ObjectHandle(Check.within(1, Long.MAX_VALUE, value, "object handle"));
    }
}
