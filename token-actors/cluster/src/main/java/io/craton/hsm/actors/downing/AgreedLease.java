package io.craton.hsm.actors.downing;

import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedState.Change;
import io.craton.hsm.core.Background;
import io.craton.hsm.core.time.TimeOfDay;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.coordination.lease.LeaseSettings;
import org.apache.pekko.coordination.lease.javadsl.Lease;

/**
 * A Pekko lease stored in the meta group, so that only a node that can commit there can acquire it. It lasts for {@code
 * heartbeat-timeout} by the nodes' wall clocks, and acquiring it again extends it. Thread-safe.
 */
public final class AgreedLease extends Lease {
    private final LeaseSettings settings;
    private final CompletableFuture<AgreedState<DowningLeases, DowningLease>> holds;
    private final Duration timeout;
    private final Duration lasts;
    private final Clock clock = TimeOfDay.CLOCK;
    private volatile long heldUntilNanos = System.nanoTime();

    /** Called by Pekko, which finds the class in the configuration. */
    public AgreedLease(LeaseSettings settings, ExtendedActorSystem system) {
        this.settings = settings;
        this.holds = system.settings()
                .setup()
                .get(LeaseSetup.class)
                .orElseThrow(() -> new IllegalStateException("the actor system was started without a LeaseSetup"))
                .holds();
        this.timeout = settings.timeoutSettings().getOperationTimeout();
        this.lasts = settings.timeoutSettings().getHeartbeatTimeout();
    }

    @Override
    public LeaseSettings getSettings() {
        return settings;
    }

    /** Fails if no majority answers in time. */
    @Override
    public CompletionStage<Boolean> acquire() {
        return inBackground(() -> {
            long asked = System.nanoTime();
            long now = clock.millis();
            DowningLease mine = new DowningLease(settings.leaseName(), settings.ownerName(), now + lasts.toMillis());
            boolean isMine = change(state -> state.isFreeFor(mine.owner(), mine.lease(), now)
                    ? new Change<>(List.of(mine), true)
                    : new Change<>(List.of(), false));
            heldUntilNanos = isMine ? asked + lasts.toNanos() : asked;
            return isMine;
        });
    }

    /** @param whenLost called when the lease expires, unless it was extended or released */
    @Override
    public CompletionStage<Boolean> acquire(Consumer<Optional<Throwable>> whenLost) {
        return acquire().thenApply(isMine -> {
            long until = heldUntilNanos;
            if (isMine) {
                Background.after(Duration.ofNanos(until - System.nanoTime())).execute(() -> {
                    if (heldUntilNanos == until) {
                        whenLost.accept(Optional.empty());
                    }
                });
            }
            return isMine;
        });
    }

    @Override
    public CompletionStage<Boolean> release() {
        heldUntilNanos = System.nanoTime();
        DowningLease over = new DowningLease(settings.leaseName(), settings.ownerName(), 0);
        return inBackground(() -> change(state -> {
            DowningLease latest = state.latest().get(over.lease());
            boolean isMine = latest != null && latest.owner().equals(over.owner()) && !latest.equals(over);
            return new Change<>(isMine ? List.of(over) : List.of(), true);
        }));
    }

    @Override
    public boolean checkLease() {
        return System.nanoTime() - heldUntilNanos < 0;
    }

    private boolean change(Function<DowningLeases, Change<DowningLease, Boolean>> decide) throws Exception {
        return holds.get(timeout.toMillis(), TimeUnit.MILLISECONDS).change(timeout, decide);
    }

    /** Calls on an agreed state block, so they run on their own thread. */
    private static CompletionStage<Boolean> inBackground(Callable<Boolean> work) {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        Thread.ofVirtual().name("craton-actor-lease").start(() -> {
            try {
                answer.complete(work.call());
            } catch (Exception e) {
                answer.completeExceptionally(e);
            }
        });
        return answer;
    }
}
