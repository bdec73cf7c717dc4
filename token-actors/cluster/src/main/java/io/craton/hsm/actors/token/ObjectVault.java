package io.craton.hsm.actors.token;

import io.craton.hsm.actors.seal.LoginKeys;
import io.craton.hsm.actors.seal.SealContext;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.AttributesCodec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.ObjectReader;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenKeys;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.token.Unattended;
import io.craton.hsm.crypto.custody.KeyMaterial;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.DataKey;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.crypto.seal.Sealer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Opens and seals one token's objects. Holds the token's data key, and the decrypted attributes of private objects,
 * only while an application is logged in or the token is unattended. Owned by the token actor; not thread-safe.
 */
final class ObjectVault implements AutoCloseable {
    private enum Part {
        ATTRIBUTES,
        MATERIAL
    }

    private final SlotId slot;
    private final Sealer transit;
    private final Sealer publicObjects;
    private final LoginKeys loginKeys;
    private final Map<ObjectHandle, Opened> opened = new HashMap<>();
    private final ObjectIndex index = new ObjectIndex();
    private final PublicKeyIndex publicKeys = new PublicKeyIndex();
    private final TermIndex terms = new TermIndex();
    private boolean publicIndexed;
    private boolean privateIndexed;
    private @Nullable DataKey dataKey;
    private @Nullable Octets openedFrom;

    private record Opened(StoredObject stored, Attributes attributes) {}

    ObjectVault(SlotId slot, ClusterKey clusterKey, LoginKeys loginKeys) {
        this.slot = slot;
        this.transit = clusterKey.sealer(Purpose.LEASE);
        this.publicObjects = clusterKey.sealer(Purpose.OBJECT);
        this.loginKeys = loginKeys;
    }

    /** Thread-safe. */
    LoginKeys loginKeys() {
        return loginKeys;
    }

    /** The token's data key, if it {@linkplain TokenState#hasDataKey has one}. */
    Optional<DataKey> dataKey(TokenState state) {
        follow(state);
        return Optional.ofNullable(dataKey);
    }

    /** Reseals a new object from its transit form for storage. */
    NewObject reseal(NewObject arrived, TokenState state) {
        if (arrived.isPrivate() && dataKey(state).isEmpty()) {
            return arrived;
        }
        Octets attributes = arrived.isPrivate()
                ? keeper(true)
                        .seal(
                                openTransit(arrived.attributes(), arrived.uid(), Part.ATTRIBUTES),
                                context(arrived.uid(), Part.ATTRIBUTES))
                : arrived.attributes();
        return new NewObject(
                arrived.uid(),
                arrived.isPrivate(),
                attributes,
                arrived.material()
                        .map(blob -> KeyMaterial.reseal(
                                        blob,
                                        transit,
                                        keeper(arrived.isPrivate()),
                                        context(arrived.uid(), Part.MATERIAL))
                                .orElseThrow(() ->
                                        new IllegalStateException("key material was not sealed by this cluster"))));
    }

    /** The object's attributes; empty for a private object without the data key. */
    Optional<Attributes> attributes(StoredObject object, TokenState state) {
        Optional<Attributes> read = peek(object, state);
        Opened known = opened.get(object.handle());
        if (read.isPresent() && (known == null || known.stored() != object)) {
            forget(object.handle());
            opened.put(object.handle(), new Opened(object, read.get()));
            index.add(object.handle(), read.get());
            publicKeys.add(object.handle(), read.get());
            terms.add(object.handle(), read.get());
        }
        return read;
    }

    /** Like {@link #attributes}, without adding to the index: the object may belong to a change that is not written. */
    Optional<Attributes> peek(StoredObject object, TokenState state) {
        follow(state);
        Opened known = opened.get(object.handle());
        if (known != null && known.stored() == object) {
            return Optional.of(known.attributes());
        }
        if (object.isPrivate() && dataKey == null) {
            return Optional.empty();
        }
        byte[] encoded = object.isPrivate()
                ? openKept(object.attributes(), object)
                : object.attributes().toByteArray();
        return Optional.of(AttributesCodec.decode(encoded));
    }

    private void forget(ObjectHandle handle) {
        Opened known = opened.remove(handle);
        if (known != null) {
            index.remove(handle, known.attributes());
            publicKeys.remove(handle, known.attributes());
            terms.remove(handle, known.attributes());
        }
    }

    /** The readable objects that can match {@code wanted}, or empty if no index applies. */
    Optional<NavigableSet<ObjectHandle>> candidates(Attributes wanted, TokenState state) {
        if (!ObjectIndex.helpsWith(wanted)) {
            return Optional.empty();
        }
        indexAll(state);
        return Optional.of(index.candidates(wanted));
    }

    /** Opens every object the first time in a term, and the first time after the token got its data key. */
    private void indexAll(TokenState state) {
        follow(state);
        if (!publicIndexed || dataKey != null && !privateIndexed) {
            state.objects().values().forEach(object -> attributes(object, state));
            publicIndexed = true;
            privateIndexed = dataKey != null;
        }
    }

    /** The keys of the token in this state. */
    TokenKeys keys(TokenState state) {
        return new TokenKeys(state, new Reader(state));
    }

    private final class Reader implements ObjectReader {
        private final TokenState state;

        Reader(TokenState state) {
            this.state = state;
        }

        @Override
        public Optional<Attributes> read(StoredObject object) {
            return peek(object, state);
        }

        @Override
        public Stream<ObjectHandle> candidates(AttributeType type, Octets value) {
            indexAll(state);
            return type == AttributeType.VENDOR_METADATA
                    ? terms.candidates(value)
                    : index.candidates(Attributes.builder().put(type, value).build()).stream();
        }

        @Override
        public Stream<ObjectHandle> candidates(ObjectClass objectClass, Octets publicKeyInfo) {
            indexAll(state);
            return publicKeys.candidates(objectClass, publicKeyInfo);
        }

        @Override
        public StoredObject withAttributes(StoredObject object, Attributes attributes) {
            return ObjectVault.this.withAttributes(object, attributes, state);
        }
    }

    /**
     * Updates the cache with the events that led to {@code state}. Call it before they are written, so that the next
     * decision of the same write finds them. The actor answers nothing until then, and stops if the write fails.
     */
    void happened(List<TokenEvent> events, TokenState state) {
        for (TokenEvent event : events) {
            switch (event) {
                case TokenEvent.ObjectsCreated it -> it.objects().forEach(object -> reopen(object.handle(), state));
                case TokenEvent.ObjectChanged it -> reopen(it.object().handle(), state);
                case TokenEvent.KeyEvent it -> {
                    it.written().forEach(object -> reopen(object.handle(), state));
                    it.destroyed().forEach(this::forget);
                }
                // Otherwise a search would find a stale entry, and change the index that it is reading.
                case TokenEvent.SealedAgain it -> it.objects().forEach(object -> reopen(object.handle(), state));
                case TokenEvent.ObjectDestroyed it -> forget(it.object());
                // The data key of a token that is attended again must not wait for the next read.
                case TokenEvent.UnattendedChanged _ -> follow(state);
                case TokenEvent.TokenInitialized _, TokenEvent.TokenBlanked _, TokenEvent.Restoring _ -> forgetAll();
                case TokenEvent.PinTryCounted _,
                        TokenEvent.PinTryFailed _,
                        TokenEvent.PinProved _,
                        TokenEvent.LoggedIn _,
                        TokenEvent.LoggedOut _,
                        TokenEvent.LoggedInForUse _,
                        TokenEvent.LoginSpent _,
                        TokenEvent.LockedOut _,
                        TokenEvent.PinSet _,
                        TokenEvent.PinUnlocked _,
                        TokenEvent.TokenConfigured _,
                        TokenEvent.SessionOpened _,
                        TokenEvent.SessionClosed _,
                        TokenEvent.AllSessionsClosed _,
                        TokenEvent.ApplicationAttached _,
                        TokenEvent.ApplicationDetached _,
                        TokenEvent.ApplicationEvicted _,
                        TokenEvent.SessionEvicted _,
                        TokenEvent.EncryptionsReserved _,
                        TokenEvent.UsesReported _ -> {
                    // No object changes. Access to private objects is checked when they are read.
                }
            }
        }
    }

    /** The next search opens every object again. */
    private void forgetAll() {
        List.copyOf(opened.keySet()).forEach(this::forget);
        publicIndexed = false;
        privateIndexed = false;
    }

    /** An object that cannot be opened now, or was destroyed in the same write, is only removed from the cache. */
    private void reopen(ObjectHandle handle, TokenState state) {
        forget(handle);
        var _ = state.object(handle).flatMap(object -> attributes(object, state));
    }

    /** The object's key material, sealed for transit to a lease holder. */
    Optional<SealedMaterial> materialForLease(StoredObject object, TokenState state) {
        follow(state);
        return object.material()
                .map(blob -> KeyMaterial.reseal(
                                blob, keeper(object.isPrivate()), transit, context(object.uid(), Part.MATERIAL))
                        .orElseThrow(() -> new IllegalStateException("a stored object fails authentication")));
    }

    /** The object with new attributes. Its privacy and key material do not change. */
    StoredObject withAttributes(StoredObject object, Attributes attributes, TokenState state) {
        follow(state);
        byte[] encoded = AttributesCodec.encode(attributes);
        Octets kept = object.isPrivate()
                ? keeper(true).seal(encoded, context(object.uid(), Part.ATTRIBUTES))
                : Octets.wrap(encoded);
        return new StoredObject(object.handle(), object.uid(), object.isPrivate(), kept, object.material());
    }

    /** Loads or drops the data key to match the state. Dropping it also drops the private attributes opened with it. */
    private void follow(TokenState state) {
        Optional<Octets> unattended = state.unattended().map(Unattended::dataKey);
        Octets wanted = unattended.or(state::loginKey).orElse(null);
        if (wanted == openedFrom) {
            return;
        }
        DataKey next = unattended
                .map(loginKeys::openUnattended)
                .or(() -> state.loginKey().map(loginKeys::open))
                .orElse(null);
        if (next != null && dataKey != null && next.isSameAs(dataKey)) {
            // The same key, resealed after a cluster key change or another login.
            next.close();
        } else {
            close();
            dataKey = next;
        }
        openedFrom = wanted;
    }

    private Sealer keeper(boolean isPrivate) {
        if (!isPrivate) {
            return publicObjects;
        }
        if (dataKey == null) {
            throw new IllegalStateException("no application is logged in");
        }
        return dataKey.sealer();
    }

    private byte[] openTransit(Octets blob, Octets uid, Part part) {
        return transit.open(blob, context(uid, part))
                .orElseThrow(() -> new IllegalStateException("attributes were not sealed by this cluster"));
    }

    private byte[] openKept(Octets blob, StoredObject object) {
        return keeper(true)
                .open(blob, context(object.uid(), Part.ATTRIBUTES))
                .orElseThrow(() -> new IllegalStateException("a stored object fails authentication"));
    }

    /** Binds a sealed part to its slot and object, so that parts cannot be swapped. */
    private byte[] context(Octets uid, Part part) {
        return SealContext.of(slot, uid, part == Part.MATERIAL);
    }

    @Override
    public void close() {
        opened.values().stream()
                .map(Opened::stored)
                .filter(StoredObject::isPrivate)
                .map(StoredObject::handle)
                .toList()
                .forEach(this::forget);
        privateIndexed = false;
        openedFrom = null;
        if (dataKey != null) {
            dataKey.close();
            dataKey = null;
        }
    }
}
