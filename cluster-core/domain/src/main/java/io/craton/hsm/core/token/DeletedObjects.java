package io.craton.hsm.core.token;

import io.craton.hsm.core.device.DeviceLedger;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.DeletedKeys;
import io.craton.hsm.core.key.DeletedObject;
import io.craton.hsm.core.key.Deletion;
import io.craton.hsm.core.key.KeyLifecycles;
import io.craton.hsm.core.lifecycle.DuplicatedKeys;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.limit.LimitedKey;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Applies the events that delete objects, bring them back and erase them. */
final class DeletedObjects {
    private DeletedObjects() {}

    static TokenState deleted(TokenState state, Deletion deletion) {
        KeyLifecycles before = state.lifecycles();
        Map<ObjectHandle, DeletedObject> records = new TreeMap<>();
        TokenState rest = state;
        for (ObjectHandle object : deletion.objects()) {
            records.put(
                    object,
                    new DeletedObject(
                            deletion.id(),
                            before.parts()
                                    .of(object)
                                    .map(List::of)
                                    .orElseGet(() -> before.parts().companionsOf(object)),
                            before.versions().of(object),
                            before.states().of(object),
                            before.limits().keys().find(object).map(LimitedKey::withBlocksUsedUp),
                            before.limits().epoch(),
                            state.usage().of(object).totals(),
                            before.duplicates().originalOf(object),
                            before.duplicates().copied().containsKey(object)));
            rest = rest.withUnlisted(object).withLifecycles(rest.lifecycles().without(object));
        }
        return rest.withLifecycles(rest.lifecycles()
                .with(before.deleted().with(deletion, records, state.catalog().salt())));
    }

    /** A scheduled deletion does not come back, because it would take the key away again. */
    static TokenState undeleted(TokenState state, TokenEvent.ObjectsUndeleted event) {
        DeletedKeys deleted = state.lifecycles().deleted();
        Map<ObjectHandle, DeletedObject> records = new TreeMap<>();
        TokenState next = state;
        for (ObjectHandle object : event.objects()) {
            deleted.objects().find(object).ifPresent(it -> records.put(object, it));
            next = withoutDeletionOf(next, object);
        }
        for (Map.Entry<ObjectHandle, DeletedObject> it : records.entrySet()) {
            next = next.withUsage(next.usage()
                            .withTotals(Map.of(it.getKey(), it.getValue().totals())))
                    .withListed(it.getKey())
                    .withLifecycles(revived(next.lifecycles(), it.getKey(), it.getValue(), event.epoch()));
        }
        return next;
    }

    private static TokenState withoutDeletionOf(TokenState state, ObjectHandle object) {
        DeletedKeys deleted = state.lifecycles().deleted();
        return deleted.deletionOf(object)
                .map(it -> state.withLifecycles(state.lifecycles()
                        .with(deleted.without(it, state.catalog().salt()))))
                .orElse(state);
    }

    private static KeyLifecycles revived(KeyLifecycles keys, ObjectHandle object, DeletedObject record, long epoch) {
        DuplicatedKeys duplicates = keys.duplicates()
                .linked(
                        object,
                        record.original()
                                .map(it -> keys.duplicates().originalOf(it).orElse(it)));
        return keys.withVersions(record.version().stream().toList())
                .with(keys.states().revived(object, record.state().with(KeyHold.DELETION, false)))
                .with(record.limits()
                        .map(it -> keys.limits().with(object, record.limitsEpoch() == epoch ? it : it.restored()))
                        .orElse(keys.limits()))
                .with(record.wasCopied() ? duplicates.with(object, false) : duplicates);
    }

    static TokenState erased(TokenState state, List<ObjectHandle> deletions) {
        TokenState rest = state;
        for (ObjectHandle id : deletions) {
            for (ObjectHandle object : rest.lifecycles()
                    .deleted()
                    .deletionOf(id)
                    .map(Deletion::objects)
                    .orElse(List.of())) {
                DeviceLedger devices = rest.lifecycles().devices();
                devices = rest.storedOutline(object)
                        .flatMap(StoredObject::deviceEntry)
                        .map(devices::withoutReference)
                        .orElse(devices);
                rest = rest.withErased(object).withLifecycles(rest.lifecycles().with(devices));
            }
            rest = withoutDeletionOf(rest, id);
        }
        return rest;
    }
}
