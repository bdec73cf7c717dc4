package io.craton.hsm.actors.crypto;

import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SlotId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Schedules work on PINs: a limited number of tasks per node, and never two on the same PIN. Owners of applications are
 * served round-robin, and so are each owner's PINs, so a busy owner delays the others by at most one task. Thread-safe.
 */
public final class PinScheduler {
    /** Maximum waiting requests per owner: more than one application's connections to several nodes. */
    static final int MAX_WAITING = 1_024;

    /** A PIN of the token in a slot. */
    public record Pin(SlotId slot, Role role) {}

    /** A request to work on a PIN. */
    public final class Ticket {
        private final Pin pin;
        private final OwnerId owner;
        private final CompletableFuture<Ticket> begun = new CompletableFuture<>();
        private boolean over;

        private Ticket(OwnerId owner, Pin pin) {
            this.owner = owner;
            this.pin = pin;
        }

        /** Completes when the turn begins. Never completes if the ticket is ended first. */
        public CompletionStage<Ticket> begun() {
            return begun.minimalCompletionStage();
        }

        /** Ends or cancels the turn. Every ticket must be ended. Idempotent. */
        public void end() {
            PinScheduler.this.end(this);
        }
    }

    private final Map<OwnerId, Map<Pin, Deque<Ticket>>> waiting = new LinkedHashMap<>();
    private final Set<Ticket> working = new HashSet<>();
    private final int maxRunning;

    /** @param maxRunning the maximum number of concurrent turns */
    PinScheduler(int maxRunning) {
        this.maxRunning = maxRunning;
    }

    /** Requests a turn. Empty if the owner has too many requests waiting. */
    public Optional<Ticket> request(OwnerId owner, Pin pin) {
        Ticket turn = new Ticket(owner, pin);
        synchronized (this) {
            if (waiting(owner) == MAX_WAITING) {
                return Optional.empty();
            }
            waiting.computeIfAbsent(owner, _ -> new LinkedHashMap<>())
                    .computeIfAbsent(pin, _ -> new ArrayDeque<>())
                    .add(turn);
        }
        beginNext();
        return Optional.of(turn);
    }

    private void end(Ticket turn) {
        synchronized (this) {
            if (turn.over) {
                return;
            }
            turn.over = true;
            if (working.remove(turn)) {
                toTheEnd(turn);
            } else {
                remove(turn);
            }
        }
        beginNext();
    }

    /** After a turn, moves its owner behind those that arrived in the meantime. */
    private void toTheEnd(Ticket turn) {
        Map<Pin, Deque<Ticket>> pins = waiting.remove(turn.owner);
        if (pins != null) {
            waiting.put(turn.owner, pins);
            Deque<Ticket> turns = pins.remove(turn.pin);
            if (turns != null) {
                pins.put(turn.pin, turns);
            }
        }
    }

    private void remove(Ticket turn) {
        waiting.computeIfPresent(turn.owner, (_, pins) -> {
            pins.computeIfPresent(turn.pin, (_, turns) -> {
                turns.remove(turn);
                return turns.isEmpty() ? null : turns;
            });
            return pins.isEmpty() ? null : pins;
        });
    }

    private void beginNext() {
        for (Optional<Ticket> next = next(); next.isPresent(); next = next()) {
            next.get().begun.complete(next.get());
        }
    }

    /**
     * Picks the first owner with a PIN that is not in use. Both move to the back of their queues, so that others go
     * next.
     */
    private synchronized Optional<Ticket> next() {
        if (working.size() >= maxRunning) {
            return Optional.empty();
        }
        for (Iterator<Map.Entry<OwnerId, Map<Pin, Deque<Ticket>>>> owners =
                        waiting.entrySet().iterator();
                owners.hasNext(); ) {
            Map.Entry<OwnerId, Map<Pin, Deque<Ticket>>> owner = owners.next();
            Optional<Ticket> turn = nextOf(owner.getValue());
            if (turn.isPresent()) {
                owners.remove();
                if (!owner.getValue().isEmpty()) {
                    waiting.put(owner.getKey(), owner.getValue());
                }
                working.add(turn.get());
                return turn;
            }
        }
        return Optional.empty();
    }

    private Optional<Ticket> nextOf(Map<Pin, Deque<Ticket>> pins) {
        Optional<Pin> free = pins.keySet().stream()
                .filter(pin -> working.stream().noneMatch(turn -> turn.pin.equals(pin)))
                .findFirst();
        return free.map(pin -> {
            Deque<Ticket> turns = Objects.requireNonNull(pins.remove(pin));
            Ticket first = turns.remove();
            if (!turns.isEmpty()) {
                pins.put(pin, turns);
            }
            return first;
        });
    }

    private int waiting(OwnerId owner) {
        return waiting.getOrDefault(owner, Map.of()).values().stream()
                .mapToInt(Deque::size)
                .sum();
    }

    synchronized int waiting() {
        return waiting.keySet().stream().mapToInt(this::waiting).sum();
    }
}
