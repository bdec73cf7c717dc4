package io.craton.hsm.core.key;

import io.craton.hsm.core.id.ObjectHandle;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Which public keys and certificates belong to which keys. An object without a record is the main part of its own
 * version. Immutable.
 *
 * @param records by part
 * @param byMain derived from the records
 */
public record PartLedger(PSortedMap<ObjectHandle, PartRecord> records, HandleIndex byMain) {
    public static final PartLedger EMPTY = new PartLedger(TreePMap.empty(), HandleIndex.EMPTY);

    public Optional<PartRecord> of(ObjectHandle part) {
        return Optional.ofNullable(records.get(part));
    }

    /** The other parts of a version: the public keys first, and each kind oldest first. */
    public List<PartRecord> companionsOf(ObjectHandle main) {
        return byMain.members(main).stream()
                .flatMap(part -> of(part).stream())
                .sorted(Comparator.comparing(PartRecord::isCertificate))
                .toList();
    }

    public PartLedger with(Collection<PartRecord> changed) {
        PartLedger next = this;
        for (PartRecord record : changed) {
            next = next.detached(record.part());
            next = new PartLedger(
                    next.records.plus(record.part(), record), next.byMain.plus(record.main(), record.part()));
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
        return of(part).map(it -> new PartLedger(records.minus(part), byMain.minus(it.main(), part)))
                .orElse(this);
    }
}
