package io.craton.hsm.core.codec;

import io.craton.hsm.core.codec.proto.CopyLinkProto;
import io.craton.hsm.core.codec.proto.DuplicatedProto;
import io.craton.hsm.core.codec.proto.TokenStateProto;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.DuplicatedKeys;
import io.craton.hsm.core.lifecycle.KeyStates;
import io.craton.hsm.core.token.TokenEvent;
import java.util.List;
import java.util.Optional;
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
        duplicates
                .originals()
                .forEach((copy, original) ->
                        proto.addCopyLinks(write(new TokenEvent.CopyLinked(copy, original, List.of()))));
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
        for (CopyLinkProto entry : proto.getCopyLinksList()) {
            TokenEvent.CopyLinked link = read(entry);
            Check.that(objects.contains(link.copy()), "a copy does not exist");
            all = all.linked(link.copy(), Optional.of(link.original()));
        }
        return all;
    }

    static CopyLinkProto write(TokenEvent.CopyLinked it) {
        return CopyLinkProto.newBuilder()
                .setCopy(it.copy().value())
                .setOriginal(it.original().value())
                .addAllInheritsFrom(DeletionRecords.write(it.inheritsFrom()))
                .build();
    }

    static TokenEvent.CopyLinked read(CopyLinkProto proto) {
        Check.known(proto);
        Check.that(proto.getCopy() != proto.getOriginal(), "a copy of itself");
        return new TokenEvent.CopyLinked(
                handle(proto.getCopy()),
                handle(proto.getOriginal()),
                proto.getInheritsFromList().stream()
                        .map(DuplicateRecords::handle)
                        .toList());
    }

    static ObjectHandle handle(long value) {
        return new ObjectHandle(Check.within(1, Long.MAX_VALUE, value, "object handle"));
    }
}
