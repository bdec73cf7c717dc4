package io.craton.hsm.ops.jmx;

import io.craton.hsm.actors.TokenView.PinStanding;
import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.TokenDescription;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.ops.api.NodeAccess;
import io.craton.hsm.ops.metrics.Readings;
import io.craton.hsm.ops.metrics.Snapshot;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the last known state of the cluster every second and the tokens every five seconds. Updates the MBeans and sends
 * notifications.
 */
final class AlertPoller implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AlertPoller.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final int POLLS_PER_TOKEN_POLL = 5;

    /** Unless the nodes have reported again or a token has changed, only one of this many polls does the work. */
    private static final int POLLS_PER_IDLE_UPDATE = 10;

    private record Inputs(Optional<List<NodeAnswer>> nodes, Set<String> locked) {}

    private final Readings readings;
    private final BeanSet beans;
    private final ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-jmx-watch").factory());

    /** This field and the following ones are used only by the worker. */
    private @Nullable AlertState before;

    private Set<String> locked = Set.of();

    /** The value of {@link NodeAccess#tokenChanges} at the last poll of the tokens. */
    private long changes = -1;

    /** Whether all tokens have responded since the last change. */
    private boolean isSettled;

    private int polls;
    private @Nullable Inputs updatedFrom;
    private int updatedAtPoll;

    AlertPoller(Readings readings, BeanSet beans) {
        this.readings = readings;
        this.beans = beans;
        long every = POLL_INTERVAL.toMillis();
        var _ = worker.scheduleWithFixedDelay(this::poll, every, every, TimeUnit.MILLISECONDS);
    }

    private void poll() {
        try {
            if (polls++ % POLLS_PER_TOKEN_POLL == 0) {
                pollTokens();
            }
            Inputs inputs = new Inputs(readings.node().admin().map(AdminService::lastKnown), locked);
            if (!inputs.equals(updatedFrom) || polls - updatedAtPoll >= POLLS_PER_IDLE_UPDATE) {
                update();
                updatedFrom = inputs;
                updatedAtPoll = polls;
            }
        } catch (RuntimeException e) {
            // Expected while the node stops or rejoins. An uncaught exception would end the schedule.
            LOG.debug("cannot read the cluster state: {}", e.toString());
        }
    }

    private void update() {
        Snapshot snapshot = readings.snapshot();
        snapshot.cluster().ifPresent(cluster -> {
            beans.update(snapshot);
            sendAlerts(
                    AlertState.of(cluster, locked, snapshot.time()),
                    snapshot.time().toEpochMilli());
        });
    }

    private void sendAlerts(AlertState observed, long nowMillis) {
        AlertState previous = before;
        AlertState current = previous == null ? observed : observed.after(previous);
        if (previous != null) {
            current.since(previous).forEach(alert -> beans.cluster().send(alert, nowMillis));
        }
        before = current;
    }

    /**
     * Queries the token leaders only after a change, because each query costs a log entry. Queries them twice, because
     * the first results can come from the cache and predate the change.
     */
    private void pollTokens() {
        long now = readings.node().tokenChanges();
        boolean hasChanged = now != changes;
        changes = now;
        if (hasChanged || !isSettled) {
            Map<SlotId, Optional<TokenDescription>> tokens = readings.slots().all();
            locked = lockedSlots(tokens);
            isSettled = !hasChanged && tokens.values().stream().allMatch(Optional::isPresent);
        }
    }

    /** A slot whose leader is unreachable keeps its previous state. */
    private Set<String> lockedSlots(Map<SlotId, Optional<TokenDescription>> tokens) {
        Set<String> found = new HashSet<>();
        tokens.forEach((slot, token) -> {
            String name = String.valueOf(slot.value());
            boolean isLocked =
                    token.map(it -> it.view().userPin() == PinStanding.LOCKED).orElseGet(() -> locked.contains(name));
            if (isLocked) {
                found.add(name);
            }
        });
        return found;
    }

    @Override
    public void close() {
        worker.shutdownNow();
    }
}
