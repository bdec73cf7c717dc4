package io.craton.hsm.actors.device;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.device.DeviceLedger;
import io.craton.hsm.core.device.LedgerCommand;
import io.craton.hsm.core.device.PendingKey;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.core.token.TokenState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cleans up the device of one slot: ends the intents to create a key that have expired, and destroys the keys that have
 * a tombstone. It works on a thread of its own, which exists once the slot has had a pending key. A committed tombstone
 * is final, so the reconciler of a deposed leader does no harm. Only the token actor calls its methods, which never
 * block.
 */
public final class DeviceReconciler implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DeviceReconciler.class);

    /** The time between two rounds while nothing is committed, and between two retries. */
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** The least time between two rounds, each of which may read all pending keys. */
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final Devices devices;
    private final ClusterTime time;
    private final ActorRef<TokenMessage> token;
    private final ActorRef<TokenReply> nobody;

    /** The keys that a device has not destroyed, in the order of their next attempts. Only the worker uses it. */
    private final SequencedSet<PendingKey> failed = new LinkedHashSet<>();

    private long nextRetryNanos = System.nanoTime();
    private @Nullable Thread worker;

    /** Null when the actor has stopped. */
    private volatile @Nullable TokenState latest;

    public DeviceReconciler(
            Devices devices, ClusterTime time, ActorRef<TokenMessage> token, ActorRef<TokenReply> nobody) {
        this.devices = devices;
        this.time = time;
        this.token = token;
        this.nobody = nobody;
    }

    public void committed(TokenState state) {
        TokenState before = latest;
        latest = state;
        if (worker == null && !pending(state).isEmpty()) {
            worker = Thread.ofVirtual().name("craton-device-reconciler").start(this::run);
        } else if (before != null && pending(before) != pending(state)) {
            LockSupport.unpark(worker);
        }
    }

    private static Map<String, PendingKey> pending(TokenState state) {
        return state.lifecycles().devices().pending();
    }

    private void run() {
        try {
            while (latest instanceof TokenState state) {
                boolean hasMore = round(state);
                Thread.sleep(PAUSE);
                TokenState now = latest;
                if (!hasMore && now != null && pending(now) == pending(state)) {
                    LockSupport.parkNanos(INTERVAL.toNanos());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Every key gets one attempt at once, because it reaches the instances that are up. Retries end at the first failure. */
    private boolean round(TokenState state) {
        failed.removeIf(key -> !key.equals(pending(state).get(key.label())));
        long now = time.isAgreed() ? time.millis() : 0;
        List<PendingKey> due = pending(state).values().stream()
                .filter(key ->
                        key.session().map(it -> state.ownerOf(it).isEmpty()).orElse(key.dueMillis() <= now))
                .filter(key -> !failed.contains(key))
                .limit(DeviceLedger.MAX_BATCH)
                .toList();
        List<PendingKey> done = new ArrayList<>();
        due.forEach(key -> attempt(key, done));
        while (!failed.isEmpty() && done.size() < DeviceLedger.MAX_BATCH && System.nanoTime() - nextRetryNanos >= 0) {
            attempt(failed.removeFirst(), done);
        }
        if (!done.isEmpty()) {
            token.tell(new TokenMessage.ChangeLedger(new LedgerCommand.Advance(List.copyOf(done)), nobody));
        }
        // A commit starts the next round too.
        return done.isEmpty() && !due.isEmpty();
    }

    private void attempt(PendingKey key, List<PendingKey> done) {
        if (key.stage() == PendingKey.Stage.INTENDED || destroy(key)) {
            done.add(key);
        } else {
            failed.add(key);
            nextRetryNanos = System.nanoTime() + INTERVAL.toNanos();
        }
    }

    private boolean destroy(PendingKey key) {
        try {
            return latest != null
                    && devices.of(key.device())
                            .map(it -> it.destroy(key.label()))
                            .orElse(false);
        } catch (RuntimeException e) {
            LOG.warn("cannot destroy a key in device {}: {}", key.device().name(), e.toString());
            return false;
        }
    }

    @Override
    public void close() {
        latest = null;
        LockSupport.unpark(worker);
    }
}
