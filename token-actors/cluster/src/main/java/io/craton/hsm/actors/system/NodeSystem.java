package io.craton.hsm.actors.system;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.craton.hsm.actors.journal.SealingSetup;
import io.craton.hsm.core.Background;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.InvalidActorNameException;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.io.Tcp;
import org.apache.pekko.remote.artery.tcp.SSLEngineProviderSetup;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's actor system. It listens on the actor port with mutual TLS and joins the cluster in the background. It is
 * usable as soon as {@link #start} returns, and messages reach any running node, whether or not it has joined.
 * Thread-safe.
 */
public final class NodeSystem implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeSystem.class);

    /** Each phase of a graceful stop has its own timeout. This limits their total. */
    private static final Duration STOP_DEADLINE = Duration.ofSeconds(10);

    /**
     * Connections are cut after this time. The system waits for them, and one with an unanswered handshake never
     * closes.
     */
    private static final Duration CONNECTIONS_END = Duration.ofSeconds(1);

    /** Until a failed node counts as unreachable, some of the gossip about joining nodes is sent to it. */
    private static final long MAX_HEARTBEAT_SECONDS = 10;

    /** The missed heartbeats after which a node counts as unreachable. With fewer, Pekko warns of each heartbeat. */
    private static final int MISSED_HEARTBEATS = 3;

    private final NodeSystemSettings settings;
    private final ActorSystem system;
    private final CompletionStage<Void> ended;
    private final CoordinatedShutdown shutdown;

    private NodeSystem(NodeSystemSettings settings, ActorSystem system) {
        this.settings = settings;
        this.system = system;
        this.ended = system.getWhenTerminated().thenApplyAsync(_ -> null, Background.NOW);
        this.shutdown = CoordinatedShutdown.get(system);
    }

    /**
     * Starts the system.
     *
     * @param more the setups that plug-ins need from this node, including a {@link
     *     io.craton.hsm.actors.downing.LeaseSetup}; their settings come from their {@code reference.conf}
     * @throws NodeSystemException if the system cannot start, for example because the port is in use
     */
    public static NodeSystem start(NodeSystemSettings settings, Setup... more) {
        requireFreePort(settings.listener());
        List<Setup> setups = new ArrayList<>(List.of(more));
        setups.add(BootstrapSetup.create(bindings(more).withFallback(configuration(settings)))
                .withClassloader(NodeSystem.class.getClassLoader()));
        setups.add(SSLEngineProviderSetup.create(system -> new NodeTlsEngines(settings.tls(), settings.roster())));
        ActorSystem system = create(settings, ActorSystemSetup.create(setups.toArray(Setup[]::new)));
        CoordinatedShutdown.get(system)
                .addTask(
                        CoordinatedShutdown.PhaseActorSystemTerminate(),
                        "cut-connections",
                        () -> cutConnectionsSoon(system));
        QuarantineWatch.begin(system, QuarantineWatch.PATIENCE);
        ClusterJoin.begin(system, settings);
        return new NodeSystem(settings, system);
    }

    private static Config bindings(Setup... setups) {
        Config bindings = ConfigFactory.empty();
        for (Setup setup : setups) {
            if (setup instanceof SealingSetup sealing) {
                bindings = sealing.bindings().withFallback(bindings);
            }
        }
        return bindings;
    }

    private static ActorSystem create(NodeSystemSettings settings, ActorSystemSetup setup) {
        try {
            return ActorSystem.create(settings.clusterName(), setup);
        } catch (RuntimeException e) {
            NodeAddress self = settings.selfAddress();
            throw new NodeSystemException(
                    "the actor system of node \"" + self.name() + "\" at " + self.host() + ":" + self.actorPort()
                            + " failed to start: " + oneLine(e),
                    e);
        }
    }

    private static CompletionStage<Done> cutConnectionsSoon(ActorSystem system) {
        Background.after(CONNECTIONS_END)
                .execute(() -> Adapter.toTyped(Tcp.get(system).getManager()).tell(PoisonPill.getInstance()));
        return CompletableFuture.completedFuture(Done.done());
    }

    /** Pekko reports a port in use with several errors. This check reports it first, in one line. */
    private static void requireFreePort(NodeAddress self) {
        InetSocketAddress address = new InetSocketAddress(self.host(), self.actorPort());
        if (address.isUnresolved()) {
            throw new NodeSystemException(
                    "host \"" + self.host() + "\" of node \"" + self.name() + "\" cannot be resolved",
                    new UnknownHostException(self.host()));
        }
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(address);
        } catch (IOException e) {
            throw new NodeSystemException(
                    "actor port " + self.host() + ":" + self.actorPort() + " cannot be used: " + e.getMessage(), e);
        }
    }

    private static Config configuration(NodeSystemSettings settings) {
        NodeAddress self = settings.selfAddress();
        ClassLoader loader = NodeSystem.class.getClassLoader();
        Duration heartbeat = heartbeatInterval(settings);
        return ConfigFactory.parseMap(Map.of(
                        "pekko.remote.artery.canonical.hostname", self.host(),
                        "pekko.remote.artery.canonical.port", self.actorPort(),
                        "pekko.remote.artery.bind.hostname", settings.listener().host(),
                        "pekko.cluster.split-brain-resolver.stable-after", settings.lostAfter(),
                        "pekko.cluster.failure-detector.heartbeat-interval", heartbeat,
                        "pekko.cluster.failure-detector.acceptable-heartbeat-pause",
                                heartbeat.multipliedBy(MISSED_HEARTBEATS)))
                .withFallback(ConfigFactory.parseResources(NodeSystem.class, "node.conf"))
                .withFallback(ConfigFactory.defaultReference(loader))
                .resolve();
    }

    /** These heartbeats serve only downing, so they can be rare if that takes long. Raft has its own. */
    private static Duration heartbeatInterval(NodeSystemSettings settings) {
        return Duration.ofSeconds(Math.clamp(settings.lostAfter().toSeconds() / 10, 1, MAX_HEARTBEAT_SECONDS));
    }

    public NodeSystemSettings settings() {
        return settings;
    }

    public org.apache.pekko.actor.typed.ActorSystem<Void> system() {
        return Adapter.toTyped(system);
    }

    /**
     * Starts an actor at {@code /user/name}, which other nodes can address by that path.
     *
     * @throws IllegalArgumentException if the name is taken
     */
    public <T> ActorRef<T> spawn(String name, Behavior<T> behavior) {
        try {
            return Adapter.spawn(system, behavior, name, WatchedMailbox.PROPS);
        } catch (InvalidActorNameException e) {
            throw new IllegalArgumentException("invalid or duplicate actor name: " + name, e);
        }
    }

    /** Finds the actor with this name on a node. Messages to a node that is not a member go to dead letters. */
    public <T> Function<String, ActorRef<T>> actorsNamed(String name) {
        Map<Address, ActorRef<T>> known = new ConcurrentHashMap<>();
        ActorRefResolver resolver = ActorRefResolver.get(system());
        return node -> settings()
                .addressOf(node)
                .map(address ->
                        known.computeIfAbsent(address, _ -> resolver.<T>resolveActorRef(address + "/user/" + name)))
                .orElseGet(() -> system().deadLetters());
    }

    /**
     * Completes when the system has terminated, after {@link #close} or after removal from the cluster, which requires
     * a restart.
     */
    public CompletionStage<Void> ended() {
        return ended;
    }

    /** Whether the system has begun to terminate, so that new requests may never be answered. Never blocks. */
    public boolean isEnding() {
        return shutdown.getShutdownReason().isPresent();
    }

    /**
     * Stops within ten seconds. Idempotent. It does not leave the actor cluster first, because the members would take
     * seconds to agree on that. They treat the node as crashed, and replace it when it joins again.
     */
    @Override
    public void close() {
        try {
            shutdown.run(
                            CoordinatedShutdown.actorSystemTerminateReason(),
                            Optional.of(CoordinatedShutdown.PhaseBeforeActorSystemTerminate()))
                    .thenCompose(_ -> ended)
                    .toCompletableFuture()
                    .get(STOP_DEADLINE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            abandon();
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("the actor system did not stop gracefully: {}", oneLine(e));
            abandon();
        }
    }

    /** Terminates without notifying the other nodes, as far as a running process can. */
    void abandon() {
        system.terminate();
    }

    private static String oneLine(Throwable problem) {
        Throwable root = problem;
        while (root.getCause() != null && root.getCause() != root) {
            root = root.getCause();
        }
        String message = root.getMessage();
        return message == null
                ? root.getClass().getSimpleName()
                : message.lines().findFirst().orElse("");
    }
}
