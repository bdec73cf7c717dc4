package io.craton.hsm.core.codec;

import io.craton.hsm.core.codec.proto.DuplicatedProto;
import io.craton.hsm.core.codec.proto.TokenStateProto;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.Duplicates;
import io.craton.hsm.core.token.TokenEvent;
import java.util.Set;

/** The persisted form of {@link Duplicates}. */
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

    static void write(Duplicates duplicates, TokenStateProto.Builder proto) {
        duplicates.copied().keySet().forEach(key -> proto.addCopiedKeys(key.value()));
        duplicates.backedUpTo().ifPresent(newest -> proto.setBackedUpTo(newest.value()));
    }

    static Duplicates read(TokenStateProto proto, Set<ObjectHandle> objects) {
        Duplicates all =
                proto.hasBackedUpTo() ? Duplicates.NONE.with(handle(proto.getBackedUpTo()), true) : Duplicates.NONE;
        for (long key : proto.getCopiedKeysList()) {
            Check.that(objects.contains(handle(key)), "a copied key does not exist");
            all = all.with(handle(key), false);
        }
        return all;
    }

    private static ObjectHandle handle(long value) {
        return new ObjectHandle(Check.within(1, Long.MAX_VALUE, value, "object handle"));
    }
}
