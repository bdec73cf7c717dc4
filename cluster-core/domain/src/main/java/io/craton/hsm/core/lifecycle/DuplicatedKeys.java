package io.craton.hsm.core.lifecycle;

import io.craton.hsm.core.catalog.TokenTable;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.table.Table;
import java.util.Collection;
import java.util.Optional;

/**
 * The token keys whose value was copied into another object or a backup, so that their own attributes and counters no
 * longer describe every use of it. Nothing takes this back. Immutable.
 *
 * @param copied the keys that were copied, or made part of a derived key. A destroyed one stays while it has a
 *     {@link StateRecord}, because dropping that would revive its copies.
 * @param backedUpTo the newest object of any token backup; handles only increase
 */
public record DuplicatedKeys(Table<ObjectHandle, Boolean> copied, Optional<ObjectHandle> backedUpTo) {
    public static final DuplicatedKeys NONE = new DuplicatedKeys(TokenTable.COPIED.byHandle(), Optional.empty());

    /** Both keys of a million pairs. A token that has reached this copies no further keys. */
    public static final int MAX_COPIED = 2_000_000;

    /** @param isBackup true for a token backup of this object and all older ones, false for a copy of this key */
    public DuplicatedKeys with(ObjectHandle object, boolean isBackup) {
        if (!isBackup) {
            return new DuplicatedKeys(copied.plus(object, true), backedUpTo);
        }
        return isInBackup(object, backedUpTo) ? this : new DuplicatedKeys(copied, Optional.of(object));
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
        return new DuplicatedKeys(copied.minus(object), backedUpTo);
    }
}
