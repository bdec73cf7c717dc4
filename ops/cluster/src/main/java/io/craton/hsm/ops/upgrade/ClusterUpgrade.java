package io.craton.hsm.ops.upgrade;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedState.Change;
import io.craton.hsm.actors.journal.PersistedType;
import io.craton.hsm.core.feature.BuildLevel;
import io.craton.hsm.core.feature.ClusterLevel;
import io.craton.hsm.core.feature.ClusterLevel.Decision;
import io.craton.hsm.core.feature.ClusterLevel.Member;
import io.craton.hsm.ops.members.MetaMembers;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and raises the cluster level. In a new cluster, the first node that hears from all others sets the initial
 * level. Thread-safe.
 */
public final class ClusterUpgrade implements AutoCloseable {
    public static final AgreedKind<ClusterLevel, ClusterLevel.Raised> KIND = new AgreedKind<>(
            1,
            "level",
            ClusterLevel.NONE,
            ClusterLevel::after,
            new PersistedType<>("level.state", ClusterLevel.class, ClusterLevel::encode, ClusterLevel::decode),
            new PersistedType<>(
                    "level.event", ClusterLevel.Raised.class, ClusterLevel::encodeEvent, ClusterLevel::decodeEvent));

    /** Longer than a failover takes. */
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    /** The polling interval while the cluster has no level. */
    private static final Duration INITIAL_POLL_INTERVAL = Duration.ofSeconds(1);

    /** The normal polling interval, which bounds how long a node can be unaware of a raised level. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    /** Longer than {@link #POLL_INTERVAL} and shorter than the request timeout. */
    private static final Duration PROPAGATION_TIMEOUT = Duration.ofSeconds(7);

    private static final Duration RETRY_DELAY = Duration.ofMillis(200);

    private static final Logger LOG = LoggerFactory.getLogger(ClusterUpgrade.class);

    private final AgreedState<ClusterLevel, ClusterLevel.Raised> state;
    private final AdminService admin;
    private final KnownLevel known;
    private final Consumer<String> onUnsupportedLevel;
    private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-level").factory());

    /**
     * @param admin reports the status of the other nodes
     * @param onUnsupportedLevel called if the cluster level is too high for this build; the node must then stop
     */
    public ClusterUpgrade(
            AgreedState<ClusterLevel, ClusterLevel.Raised> state,
            AdminService admin,
            KnownLevel known,
            Consumer<String> onUnsupportedLevel) {
        this.state = state;
        this.admin = admin;
        this.known = known;
        this.onUnsupportedLevel = onUnsupportedLevel;
        schedulePoll();
    }

    private void schedulePoll() {
        Duration pause = known.get().equals(ClusterLevel.NONE) ? INITIAL_POLL_INTERVAL : POLL_INTERVAL;
        try {
            var _ = poller.schedule(this::poll, pause.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("stopped polling the cluster level: the node is shutting down");
        }
    }

    private void poll() {
        try {
            ClusterLevel agreed = state.follow(TIMEOUT);
            List<Member> members = members(admin.lastKnown()).orElse(List.of());
            OptionalInt founding = agreed.founding(members);
            if (founding.isPresent()) {
                agreed = raise(founding.getAsInt(), members).now();
                LOG.info("initialized the cluster at level {}", agreed.level());
            }
            learn(agreed);
        } catch (AgreedState.UnavailableException e) {
            LOG.debug("cannot read the cluster level: {}", e.getMessage());
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot store the cluster level: {}", e.toString());
        }
        schedulePoll();
    }

    private void learn(ClusterLevel agreed) throws IOException {
        known.learn(agreed);
        if (known.isUnsupported()) {
            onUnsupportedLevel.accept(known.refusal());
        }
    }

    private record Raising(ClusterLevel now, Decision decision) {}

    private Raising raise(int wanted, List<Member> members) throws AgreedState.UnavailableException {
        return state.change(TIMEOUT, before -> {
            Decision decision = before.raiseTo(wanted, members);
            return decision instanceof Decision.Raise(ClusterLevel.Raised event)
                    ? new Change<>(List.of(event), new Raising(before.after(event), decision))
                    : new Change<>(List.of(), new Raising(before, decision));
        });
    }

    /** The result of {@link #raise}. */
    public sealed interface Outcome {
        /** The cluster is now at this level, or already was. */
        record Raised(int level) implements Outcome {}

        /** @param reason names the nodes that do not support the level */
        record Refused(String reason) implements Outcome {}

        /** The level could not be read or changed. It may have been raised nevertheless. */
        record Unavailable(String cause) implements Outcome {}
    }

    /** Raises the cluster to this build's level if every node responds and supports it. Blocks for several seconds. */
    public Outcome raise() {
        int wanted = BuildLevel.get();
        Optional<List<Member>> members = members(admin.nodes());
        if (members.isEmpty()) {
            return new Outcome.Unavailable("a majority of nodes is not reachable");
        }
        try {
            Raising raising = raise(wanted, members.get());
            learn(raising.now());
            return switch (raising.decision()) {
                case Decision.Raise _ -> {
                    LOG.info("raised the cluster level to {}", wanted);
                    awaitEveryNode(wanted);
                    yield new Outcome.Raised(raising.now().level());
                }
                case Decision.Nothing _ -> new Outcome.Raised(raising.now().level());
                case Decision.Refused(List<Member> lacking) ->
                    new Outcome.Refused("Not every node supports level " + wanted + ": "
                            + String.join(
                                    ", ",
                                    lacking.stream()
                                            .map(ClusterUpgrade::described)
                                            .toList())
                            + ".");
            };
        } catch (AgreedState.UnavailableException e) {
            return new Outcome.Unavailable(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new IllegalStateException("the cluster level was raised, but this node cannot store it", e);
        }
    }

    /** Waits until every node knows the level. Only then does a node refuse at once to restart with an older build. */
    private void awaitEveryNode(int level) {
        long begun = System.nanoTime();
        while (!admin.nodes().stream().allMatch(node -> knows(node, level))) {
            if (System.nanoTime() - begun > PROPAGATION_TIMEOUT.toNanos()) {
                LOG.warn("not every node has confirmed level {} yet", level);
                return;
            }
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
            if (Thread.currentThread().isInterrupted()) {
                return;
            }
        }
    }

    private static boolean knows(NodeAnswer answer, int level) {
        return answer instanceof NodeAnswer.Described(NodeDescription node, Instant _)
                && node.levels().cluster() >= level;
    }

    private static String described(Member member) {
        return member.level().isPresent()
                ? member.name() + " has level " + member.level().getAsInt()
                : member.name() + " does not answer";
    }

    /** Every member of the meta group; empty if no leader has reported them. */
    static Optional<List<Member>> members(List<NodeAnswer> answers) {
        Map<String, OptionalInt> levels = new HashMap<>();
        for (NodeAnswer answer : answers) {
            if (answer instanceof NodeAnswer.Described(NodeDescription node, Instant _)) {
                levels.put(node.node(), OptionalInt.of(node.levels().build()));
            }
        }
        return MetaMembers.reported(answers)
                .map(names -> names.stream()
                        .map(name -> new Member(name, levels.getOrDefault(name, OptionalInt.empty())))
                        .toList());
    }

    @Override
    public void close() {
        poller.shutdownNow();
    }
}
