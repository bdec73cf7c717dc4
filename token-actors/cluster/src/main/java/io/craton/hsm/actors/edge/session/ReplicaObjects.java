package io.craton.hsm.actors.edge.session;

import io.craton.hsm.actors.journal.TokenJournal;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.message.MinorityPolicy;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.core.codec.AttributesCodec;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.token.ObjectReader;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenKeys;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.crypto.seal.Sealer;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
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
    private final Sealer sealer;
    private final Map<SlotId, CompletableFuture<NavigableMap<ObjectHandle, EdgeObject>>> tokens =
            new ConcurrentHashMap<>();

    private final Map<SlotId, CompletableFuture<Outcome<Optional<DeviceBinding>>>> devices = new ConcurrentHashMap<>();

    /** @param sealer opens the key material of public objects */
    public ReplicaObjects(Consensus consensus, MinorityPolicy policy, Sealer sealer) {
        this.consensus = consensus;
        this.policy = policy;
        this.sealer = sealer;
    }

    boolean mayAnswer(SlotId slot) {
        return policy == MinorityPolicy.VERIFY_ONLY && isWithoutMajority(slot);
    }

    private boolean isWithoutMajority(SlotId slot) {
        return consensus.isWithoutMajority(consensus.groupOf(slot));
    }

    /**
     * The token's objects, read on first use. Returns {@code NO_MAJORITY} if they may not be used or are not read in
     * time.
     */
    public Outcome<NavigableMap<ObjectHandle, EdgeObject>> of(Call call, SlotId slot) {
        return mayAnswer(slot) ? readOnce(call, slot, tokens, () -> read(slot)) : Outcome.refused(Fault.NO_MAJORITY);
    }

    /**
     * The device of a token, under any policy, because it never changes. Returns {@code NO_MAJORITY} for an empty slot,
     * which may have a token by now.
     */
    public Outcome<Optional<DeviceBinding>> deviceOf(Call call, SlotId slot) {
        return readOnce(call, slot, devices, () -> readDevice(slot)).flatMap(it -> it);
    }

    private Outcome<Optional<DeviceBinding>> readDevice(SlotId slot) {
        TokenState state = TokenJournal.inReplica(consensus, slot);
        return state.identity().isPresent() ? Outcome.done(state.device()) : Outcome.refused(Fault.NO_MAJORITY);
    }

    private static <T> Outcome<T> readOnce(
            Call call, SlotId slot, Map<SlotId, CompletableFuture<T>> cache, Supplier<T> read) {
        var reading = cache.computeIfAbsent(
                slot,
                _ -> CompletableFuture.supplyAsync(
                        read,
                        task -> Thread.ofPlatform()
                                .daemon()
                                .name("craton-replica-" + slot.value())
                                .start(task)));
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

    private NavigableMap<ObjectHandle, EdgeObject> read(SlotId slot) {
        TokenState state = TokenJournal.inReplica(consensus, slot);
        NavigableMap<ObjectHandle, EdgeObject> shown = new TreeMap<>();
        for (StoredObject stored : state.objects().values()) {
            if (!stored.isPrivate() && state.identity().isPresent()) {
                EdgeObject object = new EdgeObject(
                        slot,
                        stored.uid(),
                        state.lifecycles()
                                .limits()
                                .shown(
                                        stored.handle(),
                                        state
                                                .lifecycles()
                                                .states()
                                                .overlayWithOriginals(
                                                        stored.handle(),
                                                        AttributesCodec.decode(stored.attributes()
                                                                .toByteArray()))
                                                .toBuilder()
                                                .remove(AttributeType.VENDOR_COPY_OF)
                                                .build()),
                        new TokenKeys(state, ObjectReader.NONE).holdersOf(stored.handle()),
                        stored.material(),
                        sealer);
                if (!object.needsMajority()) {
                    shown.put(stored.handle(), object);
                }
            }
        }
        LOG.info("serving {} from this node's replica: {} public objects", state.name(), shown.size());
        return Collections.unmodifiableNavigableMap(shown);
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
            var _ = reading.thenAccept(objects -> objects.values().forEach(EdgeObject::close));
        }
    }

    @Override
    public void close() {
        tokens.keySet().forEach(this::drop);
    }
}
