package io.craton.hsm.core.key;

import io.craton.hsm.core.catalog.HandleIndex;
import io.craton.hsm.core.catalog.TokenTable;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.table.Table;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Which public keys and certificates belong to which keys. An object without a record is the main part of its own
 * version. Immutable.
 *
 * @param records by part
 * @param byMain derived from the records
 */
public record PartLedger(Table<ObjectHandle, PartRecord> records, HandleIndex byMain) {
    public static final PartLedger EMPTY =
            new PartLedger(TokenTable.PARTS.byHandle(), TokenTable.PARTS_BY_MAIN.index());

    public Optional<PartRecord> of(ObjectHandle part) {
        return Optional.ofNullable(records.get(part));
    }

    /** The other parts of a version: the public keys first, and each kind oldest first. */
    public List<PartRecord> companionsOf(ObjectHandle main) {
        return byMain.members(main.value())
                .flatMap(part -> of(part).stream())
                .sorted(Comparator.comparing(PartRecord::isCertificate))
                .toList();
    }

    public PartLedger with(Collection<PartRecord> changed) {
        PartLedger next = this;
        for (PartRecord record : changed) {
            next = next.detached(record.part());
            next = new PartLedger(
                    next.records.plusNew(record.part(), record),
                    next.byMain.plus(record.main().value(), record.part()));
        }
        return next;
    }

    /** What remains after the object was destroyed. A public key takes the place of a main part. */
    public PartLedger without(ObjectHandle object) {
        List<PartRecord> companions = companionsOf(object);
        PartLedger rest = detached(object);
        for (PartRecord companion : companions) {
            rest = rest.detached(companion.part());
        }
        if (companions.isEmpty() || companions.getFirst().isCertificate()) {
            return rest;
        }
        ObjectHandle heir = companions.getFirst().part();
        return rest.with(companions.stream()
                .skip(1)
                .map(it -> new PartRecord(it.part(), heir, it.isCertificate()))
                .toList());
    }

    private PartLedger detached(ObjectHandle part) {
        return of(part).map(it -> new PartLedger(
                        records.minus(part), byMain.minus(it.main().value(), part)))
                .orElse(this);
    }
}
