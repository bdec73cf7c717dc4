package io.craton.hsm.actors.journal;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import io.craton.hsm.actors.seal.Resealer;
import io.craton.hsm.core.session.SessionState;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.crypto.seal.Sealer;
import java.util.List;
import org.apache.pekko.actor.setup.Setup;

/**
 * Gives an actor system the key that seals its persisted data, and the types that it persists besides tokens and sessions.
 */
public final class SealingSetup extends Setup {
    private final ClusterKey clusterKey;
    private final Sealer sealer;
    private final List<PersistedType<?>> more;

    public SealingSetup(ClusterKey clusterKey, PersistedType<?>... more) {
        this.clusterKey = clusterKey;
        this.sealer = clusterKey.sealer(Purpose.JOURNAL);
        this.more = List.of(more);
    }

    /** The configuration that binds the types to {@link SealedEventSerializer}. */
    public Config bindings() {
        Config bindings = ConfigFactory.empty();
        for (PersistedType<?> type : more) {
            String path = ConfigUtil.joinPath(
                    "pekko", "actor", "serialization-bindings", type.type().getName());
            bindings = bindings.withValue(path, ConfigValueFactory.fromAnyRef(SealedEventSerializer.NAME));
        }
        return bindings;
    }

    List<PersistedType<?>> more() {
        return more;
    }

    Sealer sealer() {
        return sealer;
    }

    /** Whether the cluster key is being replaced, and the session has something that is not under the active key. */
    boolean needsResealing(SessionState session) {
        return clusterKey.ids().size() > 1 && new Resealer(clusterKey).count(session) > 0;
    }
}
