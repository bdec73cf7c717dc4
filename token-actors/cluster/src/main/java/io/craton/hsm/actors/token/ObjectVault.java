package io.craton.hsm.actors.token;

import io.craton.hsm.actors.seal.LoginKeys;
import io.craton.hsm.actors.seal.SealContext;
import io.craton.hsm.actors.seal.StoredAttributes;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.AttributesCodec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.rules.KeyDecision;
import io.craton.hsm.core.key.rules.KeyMachine;
import io.craton.hsm.core.key.rules.NameCache;
import io.craton.hsm.core.key.rules.ObjectReader;
import io.craton.hsm.core.key.rules.TokenKeys;
import io.craton.hsm.core.lease.Revocation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.SearchDigests;
import io.craton.hsm.core.repeat.ClientChange;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.KeyCommand;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.token.UnattendedState;
import io.craton.hsm.crypto.custody.KeyMaterial;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.DataKey;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.crypto.seal.Sealer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Opens and seals one token's objects. Holds the token's data key, and the decrypted attributes of private objects,
 * only while an application is logged in or the token is unattended. Owned by the token actor; not thread-safe.
 */
final class ObjectVault implements AutoCloseable {
    /** One request reads the same few objects many times. Larger objects are not kept. */
    private static final int MAX_OPENED = 64;

    private static final int MAX_OPENED_BYTES = 4 * 1024;

    private enum Part {
        ATTRIBUTES,
        MATERIAL
    }

    private final SlotId slot;
    private final Sealer transit;
    private final Sealer publicObjects;
    private final LoginKeys loginKeys;
    private final LinkedHashMap<Octets, Opened> opened = new LinkedHashMap<>();
    private final NameCache names = new NameCache();
    private @Nullable DataKey dataKey;
    private @Nullable Octets openedFrom;

    private record Opened(Octets stored, Attributes attributes) {}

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

    /** Decides a command, with its new objects sealed for storage. */
    Decision<TokenEvent> decide(TokenState state, TokenCommand command) {
        TokenCommand sealed = command instanceof TokenCommand.CreateObjects it
                ? it.resealed(object -> reseal(object, state))
                : command;
        return KeyMachine.decide(state, sealed, keys(state).reader());
    }

    /** The same for a change of a key. */
    KeyDecision decide(TokenState state, KeyCommand command, Optional<ClientChange> client, KeyClock clock) {
        TokenCommand.ChangeKey sealed =
                new TokenCommand.ChangeKey(command.resealed(object -> reseal(object, state)), client, clock);
        return KeyMachine.decideKey(state, sealed, keys(state).reader());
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
        follow(state);
        if (object.isPrivate() && dataKey == null) {
            return Optional.empty();
        }
        Opened known = opened.get(object.uid());
        if (known != null && known.stored().equals(object.attributes())) {
            return Optional.of(known.attributes());
        }
        Attributes read = AttributesCodec.decode(
                object.isPrivate()
                        ? openKept(object.attributes(), object)
                        : object.attributes().toByteArray());
        if (object.attributes().length() <= MAX_OPENED_BYTES) {
            opened.putLast(object.uid(), new Opened(object.attributes(), read));
        }
        if (opened.size() > MAX_OPENED) {
            opened.pollFirstEntry();
        }
        return Optional.of(read);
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
            return attributes(object, state);
        }

        @Override
        public Stream<ObjectHandle> candidates(List<Long> terms, ObjectHandle after) {
            boolean hasPublicObjects = state.objects().size() > state.counts().privateObjects();
            return state.catalog().having(hasPublicObjects ? storedForms(terms) : blinded(terms), after);
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // Comparing two states would read them.
        public ObjectReader in(TokenState other) {
            return other == state ? this : new Reader(other);
        }

        @Override
        public List<Long> storedForms(List<Long> terms) {
            return Stream.concat(terms.stream(), blinded(terms).stream()).toList();
        }

        @Override
        public Optional<NameCache> names() {
            return dataKey(state).flatMap(_ -> names.at(state.stamp()));
        }

        private List<Long> blinded(List<Long> terms) {
            return dataKey(state)
                    .map(key -> terms.stream().map(key::blind).toList())
                    .orElse(List.of());
        }

        @Override
        public Optional<Octets> fingerprint(StoredObject object) {
            return read(object).flatMap(it -> fingerprintOf(object, it));
        }

        @Override
        public StoredObject indexed(StoredObject object) {
            return read(object).map(it -> completed(object, it)).orElse(object);
        }

        @Override
        public StoredObject withAttributes(StoredObject object, Attributes attributes) {
            return ObjectVault.this.withAttributes(object, attributes, state);
        }
    }

    /** Adds the search terms and the outline. The object must be readable. */
    private StoredObject completed(StoredObject object, Attributes attributes) {
        return object.withTerms(SearchDigests.of(
                        attributes,
                        fingerprintOf(object, attributes),
                        object.isPrivate() ? Objects.requireNonNull(dataKey)::blind : LongUnaryOperator.identity()))
                .withOutline(attributes, it -> kept(object, it));
    }

    private Optional<Octets> fingerprintOf(StoredObject object, Attributes attributes) {
        return object.material()
                .filter(_ -> attributes.objectClass().equals(Optional.of(ObjectClass.SECRET_KEY)))
                .flatMap(it -> KeyMaterial.unseal(it, keeper(object.isPrivate()), context(object.uid(), Part.MATERIAL)))
                .flatMap(material -> {
                    try (material) {
                        return material.fingerprint();
                    }
                });
    }

    private Octets kept(StoredObject object, Attributes attributes) {
        return StoredAttributes.of(slot, object, attributes, keeper(object.isPrivate()));
    }

    void revoked(Revocation taken) {
        names.follow(taken.fromStamp(), taken.toStamp(), taken.marks());
    }

    /** Call after each write, so that a data key which is no longer needed does not stay until the next read. */
    void committed(TokenState state) {
        if (!state.hasDataKey()) {
            follow(state);
        }
    }

    /** The object's key material, sealed for transit to a lease holder. */
    Optional<SealedMaterial> materialForLease(StoredObject object, TokenState state) {
        follow(state);
        return object.material()
                .map(blob -> KeyMaterial.reseal(
                                blob, keeper(object.isPrivate()), transit, context(object.uid(), Part.MATERIAL))
                        .orElseThrow(() -> new IllegalStateException("a stored object fails authentication")));
    }

    /** The object with new attributes. Its privacy and key material do not change, nor a value that its outline lacks. */
    StoredObject withAttributes(StoredObject object, Attributes attributes, TokenState state) {
        follow(state);
        if (object.omittedBytes() > 0) {
            throw new IllegalArgumentException("an outline cannot be changed");
        }
        Attributes whole = object.outline().isEmpty() || attributes.has(AttributeType.VALUE)
                ? attributes
                : attributes.toBuilder()
                        .put(
                                AttributeType.VALUE,
                                attributes(object, state)
                                        .flatMap(it -> it.bytes(AttributeType.VALUE))
                                        .orElseThrow())
                        .build();
        return completed(
                new StoredObject(
                        object.handle(), object.uid(), object.isPrivate(), kept(object, whole), object.material()),
                whole);
    }

    /** Loads or drops the data key to match the state. Dropping it also drops the private attributes opened with it. */
    private void follow(TokenState state) {
        Optional<Octets> unattended = state.unattended().map(UnattendedState::dataKey);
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
        opened.clear();
        names.clear();
        openedFrom = null;
        if (dataKey != null) {
            dataKey.close();
            dataKey = null;
        }
    }
}
