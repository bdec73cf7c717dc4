package io.craton.hsm.ops.monitor;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.TokenSlots;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.token.KeyCaller;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.ServingServices;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a check that reads the keys of every token, in the background and only after a change. Thread-safe. */
final class TokenScan {
    private static final Logger LOG = LoggerFactory.getLogger(TokenScan.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    /** The pause in multiples of the time spent reading, so large tokens are read less often. */
    private static final int PAUSE_FACTOR = 100;

    private record NodeCaller(KeyScope scope) implements KeyCaller {
        @Override
        public <T> T call(Function<Call, T> request) {
            return request.apply(Call.withoutSession(Principal.NODE, System.nanoTime() + TIMEOUT.toNanos()));
        }
    }

    private final NodeAccess node;
    private final Function<KeyService, Optional<Finding>> check;
    private final Duration minPause;
    private final Executor executor;
    private final LongSupplier clock;
    private final AtomicBoolean isRunning = new AtomicBoolean();

    /** A token that does not answer keeps its entry. */
    private final Map<SlotId, Finding> findings = new ConcurrentSkipListMap<>();

    private volatile long nextNanos;

    /** The inputs that the last complete round began with. */
    private volatile Optional<Record> seen = Optional.empty();

    TokenScan(
            NodeAccess node,
            Function<KeyService, Optional<Finding>> check,
            Duration minPause,
            Executor executor,
            LongSupplier clock,
            long nanos) {
        this.node = node;
        this.check = check;
        this.minPause = minPause;
        this.executor = executor;
        this.clock = clock;
        this.nextNanos = nanos;
    }

    List<Finding> findings() {
        return List.copyOf(findings.values());
    }

    /** @param inputs everything that the findings depend on; they are not read again while it stays equal */
    void poll(Record inputs, long nanos) {
        HsmService hsm = node.ifServing(ServingServices::hsm).orElse(null);
        AdminService admin = node.ifServing(ServingServices::admin).orElse(null);
        if (hsm == null || admin == null || nanos - nextNanos < 0) {
            return;
        }
        Optional<Record> now = Optional.of(inputs);
        if (!now.equals(seen) && isRunning.compareAndSet(false, true)) {
            nextNanos = nanos + minPause.toNanos();
            executor.execute(() -> {
                try {
                    seen = round(hsm, admin, nanos) ? now : Optional.empty();
                } catch (RuntimeException e) {
                    LOG.warn("cannot check the keys of the tokens", e);
                } finally {
                    isRunning.set(false);
                }
            });
        }
    }

    /** Returns whether every token answered. */
    private boolean round(HsmService hsm, AdminService admin, long nanos) {
        TokenSlots slots = admin.tokenSlots(System.nanoTime() + TIMEOUT.toNanos());
        findings.keySet().retainAll(slots.all());
        boolean isComplete = slots.isComplete();
        long spentNanos = 0;
        for (SlotId slot : slots.found()) {
            long from = clock.getAsLong();
            try {
                check.apply(new KeyService(hsm, admin.time(), new NodeCaller(KeyScope.of(slot))))
                        .ifPresentOrElse(it -> findings.put(slot, it), () -> findings.remove(slot));
                spentNanos += clock.getAsLong() - from;
            } catch (Refusal e) {
                LOG.debug("cannot read the keys in slot {}: {}", slot.value(), e.getMessage());
                // A large token can fail on its last page. Only the final wait for an answer was no work.
                spentNanos += Math.max(0, clock.getAsLong() - from - TIMEOUT.toNanos());
                isComplete = false;
            }
        }
        nextNanos = nanos + Math.max(minPause.toNanos(), PAUSE_FACTOR * spentNanos);
        return isComplete;
    }

    /** The subject of an alert about a token. */
    static String subject(KeyService keys) {
        return keys.tokenLabel().isBlank()
                ? "slot " + keys.slot().value()
                : keys.tokenLabel().strip();
    }
}
