package io.craton.hsm.actors.wire;

import io.craton.hsm.actors.message.ClusterMessage;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.JSerializer;
import org.jspecify.annotations.Nullable;

/**
 * The Pekko serializer for {@link ClusterMessage}, based on {@link MessageCodec}. Thread-safe; each thread has its own
 * Kryo.
 */
public final class KryoSerializer extends JSerializer {
    /** Must never change: it is sent in every envelope. */
    public static final int IDENTIFIER = 20_260_101;

    private final ThreadLocal<MessageCodec> codecs;

    /** Called by Pekko. */
    public KryoSerializer(ExtendedActorSystem system) {
        MessageRegistry registry =
                system.settings().setup().get(WireSetup.class).isPresent()
                        ? system.settings().setup().get(WireSetup.class).get().registry()
                        : MessageRegistry.standard();
        ActorReferences references = new ResolvedReferences(system);
        codecs = ThreadLocal.withInitial(() -> new MessageCodec(registry, references));
    }

    @Override
    public int identifier() {
        return IDENTIFIER;
    }

    @Override
    public boolean includeManifest() {
        return false;
    }

    @Override
    public byte[] toBinary(Object message) {
        if (message instanceof ClusterMessage clusterMessage) {
            return codecs.get().encode(clusterMessage);
        }
        throw new IllegalArgumentException(message.getClass().getName() + " is not a ClusterMessage");
    }

    @Override
    public Object fromBinaryJava(byte[] bytes, @Nullable Class<?> manifest) {
        try {
            return codecs.get().decode(bytes);
        } catch (MalformedMessageException e) {
            throw Sneaky.thrown(e);
        }
    }

    /** The base class's Java signature does not declare the exception that its contract requires. */
    private static final class Sneaky {
        private Sneaky() {}

        @SuppressWarnings("unchecked")
        static <E extends Throwable> RuntimeException thrown(Throwable problem) throws E {
            throw (E) problem;
        }
    }

    /** Looks up the resolver on use, because there is none while the system is starting. */
    private static final class ResolvedReferences implements ActorReferences {
        private final ActorSystem system;

        ResolvedReferences(ActorSystem system) {
            this.system = system;
        }

        @Override
        public String pathOf(ActorRef<?> reference) {
            return resolver().toSerializationFormat(reference);
        }

        @Override
        public ActorRef<?> at(String path) {
            return resolver().resolveActorRef(path);
        }

        private ActorRefResolver resolver() {
            return ActorRefResolver.get(Adapter.toTyped(system));
        }
    }
}
