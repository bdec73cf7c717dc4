package io.craton.hsm.actors.seal;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.session.ReceiptState;
import io.craton.hsm.core.session.SessionState;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.token.UnattendedState;
import io.craton.hsm.crypto.custody.KeyMaterial;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.crypto.seal.Sealer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the data in a token or session that former cluster keys have sealed, and reseals it under the active key. Data
 * under a token's data key is not affected. Thread-safe.
 */
public final class Resealer {
    /**
     * Maximum size of one event, which must fit in one message to the leader. A single object always fits, because it
     * arrived in an event.
     */
    private static final int MAX_BYTES = 128 * 1024;

    private final Sealer objects;
    private final Sealer loginKeys;

    public Resealer(ClusterKey key) {
        this.objects = key.sealer(Purpose.OBJECT);
        this.loginKeys = key.sealer(Purpose.LOGIN);
    }

    /** The number of data keys under a former key. */
    public long countDataKeys(TokenState state) {
        return state.loginKey().filter(loginKeys::isFormer).stream().count()
                + formerUnattendedKey(state).stream().count();
    }

    private Optional<Octets> formerUnattendedKey(TokenState state) {
        return state.occupant()
                .flatMap(TokenState.Identity::unattended)
                .map(UnattendedState::dataKey)
                .filter(loginKeys::isFormer);
    }

    /** The number of objects and receipt keys under a former key. */
    public long count(SessionState state) {
        return count(state.objects().values())
                + state.receipts().map(ReceiptState::key).filter(objects::isFormer).stream()
                        .count();
    }

    private long count(Collection<StoredObject> objects) {
        return objects.stream().filter(this::isFormer).count();
    }

    /**
     * One step of resealing a token.
     *
     * @param reached the last object that it looked at; empty if there was none
     * @param unopened the objects that stay under a former key, because they cannot be opened
     */
    public record Step(TokenEvent.Resealed event, Optional<ObjectHandle> reached, int unopened) {}

    /** Reseals the data keys and some of the objects after a handle. */
    public Step next(TokenState state, ObjectHandle after) {
        Optional<Octets> loginKey = state.loginKey()
                .filter(loginKeys::isFormer)
                .flatMap(blob -> loginKeys.reseal(blob, SealContext.ofLoginKey(state.slot())));
        Optional<Octets> unattendedKey = formerUnattendedKey(state)
                .flatMap(blob -> loginKeys.reseal(blob, SealContext.ofUnattendedKey(state.slot())));
        List<StoredObject> former = new ArrayList<>();
        Optional<ObjectHandle> reached = Optional.empty();
        long bytes = 0;
        Iterator<StoredObject> rest =
                state.stored().after(after).map(Map.Entry::getValue).iterator();
        while (bytes < MAX_BYTES && former.size() < TokenLimits.MAX_OBJECTS_AT_ONCE && rest.hasNext()) {
            StoredObject object = rest.next();
            reached = Optional.of(object.handle());
            bytes += object.bytes();
            if (isFormer(object)) {
                former.add(object);
            }
        }
        List<StoredObject> sealed =
                former.stream().flatMap(it -> again(state.slot(), it).stream()).toList();
        return new Step(
                new TokenEvent.Resealed(sealed, loginKey, unattendedKey), reached, former.size() - sealed.size());
    }

    /** Reseals the next batch of objects. Empty if none needs it. Skips an object that cannot be opened. */
    public List<StoredObject> some(SlotId slot, Collection<StoredObject> all) {
        List<StoredObject> sealed = new ArrayList<>();
        int bytes = 0;
        for (StoredObject object : all) {
            if (isFormer(object)) {
                bytes += object.attributes().length()
                        + object.material().map(SealedMaterial::length).orElse(0);
                if (!sealed.isEmpty() && bytes > MAX_BYTES || sealed.size() == TokenLimits.MAX_OBJECTS_AT_ONCE) {
                    break;
                }
                again(slot, object).ifPresent(sealed::add);
            }
        }
        return List.copyOf(sealed);
    }

    private Optional<StoredObject> again(SlotId slot, StoredObject object) {
        Optional<Octets> attributes = object.isPrivate()
                ? objects.reseal(object.attributes(), SealContext.of(slot, object.uid(), false))
                : Optional.of(object.attributes());
        Optional<SealedMaterial> material = object.material()
                .flatMap(blob -> KeyMaterial.reseal(blob, objects, objects, SealContext.of(slot, object.uid(), true)));
        return attributes
                .filter(_ -> material.isPresent() == object.material().isPresent())
                .map(it -> new StoredObject(
                        object.handle(), object.uid(), object.isPrivate(), it, material, object.terms()));
    }

    public boolean isFormer(StoredObject object) {
        return object.isPrivate() && objects.isFormer(object.attributes())
                || object.material()
                        .filter(blob -> KeyMaterial.needsResealing(blob, objects))
                        .isPresent();
    }
}
