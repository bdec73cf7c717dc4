package io.craton.hsm.actors.token;

import io.craton.hsm.actors.crypto.CryptoDispatcher;
import io.craton.hsm.actors.device.Devices;
import io.craton.hsm.actors.memory.NodeMemory;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.protocol.EdgeMessage;
import io.craton.hsm.actors.time.RunHistory;
import io.craton.hsm.core.feature.Feature;
import io.craton.hsm.core.key.rules.TokenConversion;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.seal.ClusterKey;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The dependencies shared by a node's token actors.
 *
 * @param nodes supplies the names of the current nodes
 * @param edges finds a node's edge actor by node name
 * @param pinIterations PBKDF2 iterations for newly set PINs
 * @param mayUse whether this node knows that the cluster has a feature's level. Ask it to decide, never to apply or
 *     read what is stored. The next leader may learn the level some seconds later.
 * @param isOperational see {@link io.craton.hsm.core.hsm.HsmService#isOperational}
 * @param erasesAtOnce whether nothing is kept for an undeletion, whatever the policy of a token says
 */
public record TokenEnvironment(
        Consensus consensus,
        CryptoModule crypto,
        ClusterKey clusterKey,
        CryptoDispatcher dispatcher,
        EndedSessions endedSessions,
        LoginSecretService loginSecrets,
        NodeMemory memory,
        TokenDirectory directory,
        Devices devices,
        Supplier<List<String>> nodes,
        Function<String, ActorRef<EdgeMessage>> edges,

        int pinIterations,
        int maxFailedLogins,
        ClusterTime time,
        RunHistory runs,
        Predicate<Feature> mayUse,
        BooleanSupplier isOperational,
        TokenConversion conversion,
        boolean erasesAtOnce) {}
