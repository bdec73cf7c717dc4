package io.craton.hsm.actors.time;

import io.craton.hsm.actors.message.Asks;
import io.craton.hsm.actors.message.ClusterMessage;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.system.NodeSystem;
import io.craton.hsm.core.time.ClockVote;
import io.craton.hsm.core.time.ClusterTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link ClusterTime}: asks the voters for their clocks, lets {@link ClockVote} decide, and carries the result
 * on the monotonic clock. With a single voter, it is this node's clock.
 * Thread-safe.
 */
public final class ClusterClock implements ClusterTime, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterClock.class);
    private static final String ACTOR_NAME = "clock";
    private static final int META = 0;
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Duration INTERVAL_UNTIL_AGREED = Duration.ofMillis(200);

    /** Also bounds the error of a reading, which is half of its round trip. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(1);

    /** Needs {@code KEY_STATES}. */
    public record Ask(ActorRef<Reading> replyTo) implements ClusterMessage {}

    /**
     * @param clockMillis the node's own clock
     * @param clusterMillis the cluster time that it carries
     */
    public record Reading(long clockMillis, Optional<Long> clusterMillis) implements ClusterMessage {}

    private enum Source {
        UNDECIDED,
        OWN_CLOCK,
        VOTE
    }

    /** @param offsetMillis the cluster time minus the monotonic clock, if the source is a vote */
    private record Setting(Source source, long offsetMillis) {}

    private final NodeSystem system;
    private final Consensus consensus;
    private final InstantSource own;
    private final Map<Address, ActorRef<Ask>> others = new ConcurrentHashMap<>();
    private volatile Setting setting = new Setting(Source.UNDECIDED, 0);
    private volatile boolean isClosed;

    private ClusterClock(NodeSystem system, Consensus consensus, InstantSource own) {
        this.system = system;
        this.consensus = consensus;
        this.own = own;
    }

    /** @param own this node's clock */
    public static ClusterClock start(NodeSystem system, Consensus consensus, InstantSource own) {
        ClusterClock clock = new ClusterClock(system, consensus, own);
        var _ = system.spawn(ACTOR_NAME, Behaviors.receiveMessage((Ask ask) -> {
            ask.replyTo().tell(clock.reading());
            return Behaviors.same();
        }));
        clock.repeat();
        return clock;
    }

    @Override
    public long millis() {
        Setting now = setting;
        return now.source() == Source.VOTE ? monotonicMillis() + now.offsetMillis() : own.millis();
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    @Override
    public boolean isAgreed() {
        return setting.source() != Source.UNDECIDED;
    }

    private Reading reading() {
        return new Reading(own.millis(), setting.source() == Source.VOTE ? Optional.of(millis()) : Optional.empty());
    }

    private static long monotonicMillis() {
        return Math.floorDiv(System.nanoTime(), 1_000_000);
    }

    private void repeat() {
        if (isClosed || system.isEnding()) {
            return;
        }
        var _ = CompletableFuture.completedFuture(this)
                .thenCompose(ClusterClock::compare)
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        LOG.warn("cannot compare the clocks of the nodes: {}", failure.toString());
                    }
                    Duration delay = setting.source() == Source.UNDECIDED ? INTERVAL_UNTIL_AGREED : INTERVAL;
                    var _ = system.system()
                            .scheduler()
                            .scheduleOnce(delay, this::repeat, system.system().executionContext());
                });
    }

    /** Compares the clocks once, without waiting for the next interval. */
    public CompletableFuture<Void> compare() {
        List<String> voters = system.settings().names().stream()
                .filter(node -> consensus.isVoter(META, node))
                .toList();
        if (voters.equals(List.of(consensus.self()))) {
            setting = new Setting(Source.OWN_CLOCK, 0);
            return CompletableFuture.completedFuture(null);
        }
        List<CompletableFuture<Optional<Reading>>> answers =
                voters.stream().map(this::offsetsOf).toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> decide(answers.stream()
                        .flatMap(answer -> answer.join().stream())
                        .toList()));
    }

    /** @param offsets readings minus this node's monotonic clock, which makes them comparable */
    private synchronized void decide(List<Reading> offsets) {
        OptionalLong carried = setting.source() == Source.VOTE
                ? OptionalLong.of(setting.offsetMillis())
                : offsets.stream()
                        .flatMap(it -> it.clusterMillis().stream())
                        .mapToLong(Long::longValue)
                        .findFirst();
        ClockVote.decide(offsets.stream().map(Reading::clockMillis).toList(), carried)
                .ifPresent(offset -> setting = new Setting(Source.VOTE, offset));
    }

    /** Empty if the node does not answer in time. */
    private CompletableFuture<Optional<Reading>> offsetsOf(String node) {
        long asked = monotonicMillis();
        CompletionStage<Reading> answer = node.equals(consensus.self())
                ? CompletableFuture.completedFuture(reading())
                : Asks.ask(actor(node), Ask::new, ANSWER_TIMEOUT, system.system());
        return answer.toCompletableFuture().handle((reading, failure) -> {
            long roundTrip = monotonicMillis() - asked;
            // After a pause of this process, an answer can arrive late without a timeout.
            if (failure != null || roundTrip > ANSWER_TIMEOUT.toMillis()) {
                return Optional.empty();
            }
            long at = asked + roundTrip / 2;
            return Optional.of(new Reading(
                    reading.clockMillis() - at, reading.clusterMillis().map(time -> time - at)));
        });
    }

    private ActorRef<Ask> actor(String node) {
        return system.settings()
                .addressOf(node)
                .map(address -> others.computeIfAbsent(
                        address,
                        _ -> ActorRefResolver.get(system.system()).resolveActorRef(address + "/user/" + ACTOR_NAME)))
                .orElseGet(() -> system.system().deadLetters());
    }

    /** Stops asking. The actor ends with the system. */
    @Override
    public void close() {
        isClosed = true;
    }
}
