package io.craton.hsm.core.lifecycle;

import io.craton.hsm.core.catalog.HandleIndex;
import io.craton.hsm.core.catalog.TokenTable;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.table.Table;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where else the values of a token's keys are: in copies, in derived keys and in backups. Immutable.
 *
 * @param originals the original of each copy. An original is never a copy itself.
 * @param byOriginal derived from that
 * @param copied the keys that were ever copied, also into a session, or made part of a derived key
 * @param backedUpTo the newest object of any token backup; handles only increase
 */
public record DuplicatedKeys(
        Table<ObjectHandle, ObjectHandle> originals,
        HandleIndex byOriginal,
        Table<ObjectHandle, Boolean> copied,
        Optional<ObjectHandle> backedUpTo) {
    public static final DuplicatedKeys NONE = new DuplicatedKeys(
            TokenTable.ORIGINALS.byHandle(), TokenTable.COPIES.index(), TokenTable.COPIED.byHandle(), Optional.empty());

    /** The copies of one key in its token. Every change of the key concerns them all. */
    public static final int MAX_COPIES = 128;

    /** Empty unless the object is a copy. */
    public Optional<ObjectHandle> originalOf(ObjectHandle object) {
        return originals.find(object);
    }

    /** The oldest first. */
    public Stream<ObjectHandle> copiesOf(ObjectHandle original) {
        return byOriginal.members(original.value());
    }

    /** @param original empty if the object is no longer a copy */
    public DuplicatedKeys linked(ObjectHandle copy, Optional<ObjectHandle> original) {
        return new DuplicatedKeys(
                original.map(it -> originals.plus(copy, it)).orElseGet(() -> originals.minus(copy)),
                byOriginal.moved(copy, originalOf(copy).map(ObjectHandle::value), original.map(ObjectHandle::value)),
                copied,
                backedUpTo);
    }

    /** @param links the original of each copy */
    public DuplicatedKeys linked(Map<ObjectHandle, ObjectHandle> links) {
        DuplicatedKeys all = this;
        for (Map.Entry<ObjectHandle, ObjectHandle> link : links.entrySet()) {
            all = all.linked(link.getKey(), Optional.of(link.getValue()));
        }
        return all;
    }

    /** @param isBackup true for a token backup of this object and all older ones, false for a copy of this key */
    public DuplicatedKeys with(ObjectHandle object, boolean isBackup) {
        if (!isBackup) {
            return new DuplicatedKeys(originals, byOriginal, copied.plus(object, true), backedUpTo);
        }
        return isInBackup(object, backedUpTo)
                ? this
                : new DuplicatedKeys(originals, byOriginal, copied, Optional.of(object));
    }

    public DuplicatedKeys withCopied(Collection<ObjectHandle> keys) {
        DuplicatedKeys all = this;
        for (ObjectHandle key : keys) {
            all = all.with(key, false);
        }
        return all;
    }

    public static boolean isInBackup(ObjectHandle object, Optional<ObjectHandle> backedUpTo) {
        return backedUpTo.filter(newest -> newest.compareTo(object) >= 0).isPresent();
    }

    public DuplicatedKeys without(ObjectHandle object) {
        return new DuplicatedKeys(originals, byOriginal, copied.minus(object), backedUpTo)
                .linked(object, Optional.empty());
    }
}
