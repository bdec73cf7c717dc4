package io.craton.hsm.actors.edge.session;

import io.craton.hsm.actors.journal.TokenJournal;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.message.MinorityPolicy;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.table.StaleRecordsException;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.Purpose;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Token objects read from the local replica, for use while this node has no majority and the minority policy allows it.
 * They may be stale. Private objects, private keys and secret keys are filtered out on reading, so no later code can
 * use or show them. Thread-safe.
 */
public final class ReplicaObjects implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaObjects.class);

    private final Consensus consensus;
    private final MinorityPolicy policy;
    private final ClusterKey clusterKey;
    private final Map<SlotId, CompletableFuture<ReplicaToken>> tokens = new ConcurrentHashMap<>();

    private final Map<SlotId, CompletableFuture<Outcome<Optional<DeviceBinding>>>> devices = new ConcurrentHashMap<>();

    public ReplicaObjects(Consensus consensus, MinorityPolicy policy, ClusterKey clusterKey) {
        this.consensus = consensus;
        this.policy = policy;
        this.clusterKey = clusterKey;
    }

    boolean mayAnswer(SlotId slot) {
        return policy == MinorityPolicy.VERIFY_ONLY && isWithoutMajority(slot);
    }

    private boolean isWithoutMajority(SlotId slot) {
        return consensus.isWithoutMajority(consensus.groupOf(slot));
    }

    /**
     * Reads the token as it was on first use. Returns {@code NO_MAJORITY} if it may not be used or is not read in
     * time.
     */
    public <T> Outcome<T> read(Call call, SlotId slot, Function<ReplicaToken, Outcome<T>> reader) {
        try {
            return mayAnswer(slot)
                    ? readOnce(call, slot, tokens, () -> pin(slot)).flatMap(reader::apply)
                    : Outcome.refused(Fault.NO_MAJORITY);
        } catch (StaleRecordsException e) {
            return Outcome.refused(Fault.NO_MAJORITY); // the outage has just ended
        }
    }

    /**
     * The device of a token, under any policy, because it never changes. Returns {@code NO_MAJORITY} for an empty slot,
     * which may have a token by now.
     */
    public Outcome<Optional<DeviceBinding>> deviceOf(Call call, SlotId slot) {
        return readOnce(call, slot, devices, () -> readDevice(slot)).flatMap(it -> it);
    }

    private Outcome<Optional<DeviceBinding>> readDevice(SlotId slot) {
        return TokenJournal.read(
                consensus,
                clusterKey,
                slot,
                state -> state.identity().isPresent()
                        ? Outcome.done(state.device())
                        : Outcome.refused(Fault.NO_MAJORITY));
    }

    private static <T> Outcome<T> readOnce(
            Call call, SlotId slot, Map<SlotId, CompletableFuture<T>> cache, Supplier<T> read) {
        Executor ownThread = task -> Thread.ofPlatform()
                .daemon()
                .name("craton-replica-" + slot.value())
                .start(task);
        var reading = cache.computeIfAbsent(slot, _ -> CompletableFuture.supplyAsync(read, ownThread));
        try {
            return Outcome.done(TokenClient.await(reading, call.deadlineNanos()));
        } catch (TimeoutException e) {
            return Outcome.refused(Fault.NO_MAJORITY);
        } catch (ExecutionException e) {
            LOG.error("slot {} cannot be read from this node's replica", slot.value(), e.getCause());
            cache.remove(slot, reading);
            return Outcome.refused(Fault.NO_MAJORITY);
        }
    }

    private ReplicaToken pin(SlotId slot) {
        TokenJournal.Pinned pinned = TokenJournal.pin(consensus, clusterKey, slot);
        LOG.info("serving {} from this node's replica", pinned.state().name());
        return new ReplicaToken(pinned, clusterKey.sealer(Purpose.OBJECT));
    }

    /**
     * Drops the objects of an outage that has ended. Called every second. Detecting a lost majority takes longer than
     * that, so nothing is left when the next outage begins.
     */
    public void dropStale() {
        devices.keySet().removeIf(slot -> !isWithoutMajority(slot));
        tokens.keySet().stream().filter(slot -> !isWithoutMajority(slot)).forEach(this::drop);
    }

    private void drop(SlotId slot) {
        var reading = tokens.remove(slot);
        if (reading != null) {
            var _ = reading.thenAccept(ReplicaToken::close);
        }
    }

    @Override
    public void close() {
        tokens.keySet().forEach(this::drop);
    }
}
