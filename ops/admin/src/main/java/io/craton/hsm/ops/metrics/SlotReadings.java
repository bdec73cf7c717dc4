package io.craton.hsm.ops.metrics;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.TokenSlots;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.ServingServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** A cache of the token descriptions that the leaders report. Entries expire after two seconds. Thread-safe. */
public final class SlotReadings {
    private static final long MAX_AGE_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long DEADLINE_NANOS = Duration.ofSeconds(1).toNanos();

    private record Reading(Optional<TokenDescription> token, long nanos) {}

    private final NodeAccess node;
    private final Map<SlotId, Reading> readings = new ConcurrentHashMap<>();

    /** The slots that have metrics. A slot is dropped when it turns out to be empty. */
    private final Set<SlotId> used = new ConcurrentSkipListSet<>();

    /** Guarded by this, like the next field. Empty unless the last list was complete. */
    private OptionalLong listedAtChange = OptionalLong.empty();

    private long listedNanos = System.nanoTime() - MAX_AGE_NANOS;

    public SlotReadings(NodeAccess node) {
        this.node = node;
    }

    /** The slots with tokens, in order. Asks the leaders only after a change, and then blocks for at most a second. */
    synchronized List<SlotId> slots() {
        OptionalLong change = OptionalLong.of(node.local().status().tokenChanges());
        if (!change.equals(listedAtChange) && System.nanoTime() - listedNanos >= MAX_AGE_NANOS) {
            node.ifServing(ServingServices::admin).ifPresent(admin -> {
                TokenSlots listed = admin.tokenSlots(System.nanoTime() + DEADLINE_NANOS);
                used.addAll(listed.all());
                used.retainAll(listed.all());
                listedAtChange = listed.isComplete() ? change : OptionalLong.empty();
                listedNanos = System.nanoTime();
                readings.values().removeIf(reading -> isEmpty(reading.token()));
            });
        }
        return List.copyOf(used);
    }

    private static boolean isEmpty(Optional<TokenDescription> token) {
        return token.filter(it -> !it.view().initialized()).isPresent();
    }

    /**
     * Empty if the token's leader is unreachable, or this node is starting or rejoining the cluster. Blocks for at most
     * one second.
     */
    public Optional<TokenDescription> token(SlotId slot) {
        Reading known = readings.get(slot);
        if (known != null && System.nanoTime() - known.nanos() < MAX_AGE_NANOS) {
            return known.token();
        }
        Optional<TokenDescription> token =
                node.ifServing(ServingServices::admin).flatMap(admin -> fetch(admin, slot));
        readings.put(slot, new Reading(token, System.nanoTime()));
        if (isEmpty(token)) {
            used.remove(slot);
        }
        return token;
    }

    private static Optional<TokenDescription> fetch(AdminService admin, SlotId slot) {
        return switch (admin.token(slot, System.nanoTime() + DEADLINE_NANOS)) {
            case Outcome.Done<TokenDescription>(TokenDescription found) -> Optional.of(found);
            case Outcome.Refused<TokenDescription> _ -> Optional.empty();
        };
    }

    /** All tokens, in order. Queries the leaders in parallel and blocks for about two seconds at most. */
    public Map<SlotId, Optional<TokenDescription>> all() {
        Map<SlotId, Optional<TokenDescription>> found = new TreeMap<>();
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Optional<TokenDescription>>> answers = new ArrayList<>();
            List<SlotId> slots = slots();
            slots.forEach(slot -> answers.add(executor.submit(() -> token(slot))));
            for (int i = 0; i < slots.size(); i++) {
                found.put(slots.get(i), answers.get(i).get());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while reading the tokens", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("failed to read a token", e);
        }
        return found;
    }
}
