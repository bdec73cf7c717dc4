package io.craton.hsm.actors.journal;

import io.craton.hsm.actors.journal.RecentChanges.ChangeId;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.SessionEventCodec;
import io.craton.hsm.core.codec.SessionStateCodec;
import io.craton.hsm.core.codec.TokenEventCodec;
import io.craton.hsm.core.session.SessionEvent;
import io.craton.hsm.core.session.SessionState;
import io.craton.hsm.core.token.TokenEvent;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/**
 * Serializes events and snapshots: encodes them and seals them under the cluster key, bound to their manifest. Errors
 * name only the manifest. The snapshots of tokens are sealed by {@link SealedRecords}.
 */
public final class SealedEventSerializer extends SerializerWithStringManifest {
    /** Must never change: it is stored in every persisted record. */
    private static final int IDENTIFIER = 7301;

    /** The serializer's name in the configuration. */
    static final String NAME = "craton-event";

    private static final List<PersistedType<?>> STANDARD = List.of(
            new PersistedType<>("token.event", TokenEvent.class, TokenEventCodec::encode, TokenEventCodec::decode),
            new PersistedType<>(
                    "session.event", SessionEvent.class, SessionEventCodec::encode, SessionEventCodec::decode),
            new PersistedType<>(
                    "session.state", SessionState.class, SessionStateCodec::encode, SessionStateCodec::decode),
            new PersistedType<>(
                    "agreed.change", ChangeId.class, ChangeId::encode, it -> ChangeId.decode(ByteBuffer.wrap(it))));

    private final Optional<SealingSetup> setup;
    private final List<PersistedType<?>> types;

    /** Called by Pekko, for every actor system; one without a {@link SealingSetup} can persist nothing. */
    public SealedEventSerializer(ExtendedActorSystem system) {
        this.setup = system.settings().setup().get(SealingSetup.class);
        PersistedType<?> agreed = new PersistedType<>(
                "agreed.snapshot",
                AgreedSnapshot.class,
                it -> ((AgreedSnapshot<?>) it).encode(typeOf(it.state())),
                it -> AgreedSnapshot.decode(it, this::typeNamed));
        this.types = Stream.of(
                        STANDARD,
                        List.<PersistedType<?>>of(agreed),
                        setup.map(SealingSetup::more).orElse(List.of()))
                .flatMap(List::stream)
                .toList();
    }

    private SealingSetup setup() {
        return setup.orElseThrow(
                () -> new IllegalStateException("the actor system was started without a SealingSetup"));
    }

    @Override
    public int identifier() {
        return IDENTIFIER;
    }

    @Override
    public String manifest(Object value) {
        return typeOf(value).manifest();
    }

    /**
     * Refuses the snapshot of a session that needs resealing; its actor continues without one. If no node has a copy of
     * a session, only its older records show that it still needs a former key, and a snapshot would replace them. The
     * check is here because Pekko's retention cannot skip a snapshot.
     */
    @Override
    public byte[] toBinary(Object value) {
        PersistedType<?> type = typeOf(value);
        byte[] sealed = seal(type.encodeAny(value), type.manifest());
        // Checked after sealing, because another key can become active at any time.
        if (value instanceof SessionState session && setup().needsResealing(session)) {
            throw new IllegalStateException("a " + type.manifest() + " is not saved until it is resealed");
        }
        return sealed;
    }

    private byte[] seal(byte[] encoded, String context) {
        try {
            return setup().sealer().seal(encoded, context(context)).toByteArray();
        } finally {
            Arrays.fill(encoded, (byte) 0);
        }
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) {
        return typeNamed(manifest).decode().apply(open(bytes, manifest));
    }

    private PersistedType<?> typeNamed(String manifest) {
        return types.stream()
                .filter(known -> known.manifest().equals(manifest))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no codec for a persisted " + manifest));
    }

    private byte[] open(byte[] sealed, String context) {
        return setup().sealer()
                .open(Octets.wrap(sealed), context(context))
                .orElseThrow(() -> new IllegalStateException("a persisted " + context
                        + " cannot be decrypted: wrong cluster key, or the data was modified"));
    }

    private PersistedType<?> typeOf(Object value) {
        return types.stream()
                .filter(known -> known.type().isInstance(value))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException(value.getClass().getName() + " is not a persisted type"));
    }

    private static byte[] context(String manifest) {
        return manifest.getBytes(StandardCharsets.UTF_8);
    }
}
