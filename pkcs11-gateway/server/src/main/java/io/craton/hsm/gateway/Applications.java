package io.craton.hsm.gateway;

import io.craton.hsm.auth.application.ClientIdentity;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.id.ApplicationId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Tracks the applications connected to this node. An application without a connection is kept for a grace period, so
 * that a process that reconnects keeps its sessions. The period is longer if the process may still be running: a proxy
 * or firewall may have closed its connection, or it may be moving to a node that does not answer yet. Thread-safe.
 */
final class Applications {
    /** The grace period for a process that may still be running, counted from its last connection. */
    static final Duration LONG_GRACE = Duration.ofMinutes(15);

    /**
     * Maximum number of processes per owner in the long grace period. Beyond it, those disconnected longest are
     * dropped.
     */
    static final int MAX_AWAITED = 1_000;

    private static final class Presence {
        final Peer owner;

        /** Of the latest connection. It differs from the owner if the process has given up root. */
        Holder holder;

        int connections;

        /** Changes when the application connects after a time without any connection. */
        long number;

        /** When the last connection closed. Valid only while there is no connection. */
        long disconnectedAt;

        /** Whether the process may still be running. */
        BooleanSupplier mayRun = () -> false;

        /** The application sent a goodbye, so its end has already been reported. */
        boolean saidGoodbye;

        Presence(Holder holder) {
            this.owner = holder.owner();
            this.holder = holder;
        }
    }

    private final long graceNanos;
    private final Map<ApplicationId, Presence> present = new HashMap<>();

    /** Starts at random, so that the numbers differ from those before a restart. They are not secret. */
    private long presences = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE / 2);

    Applications(Duration grace) {
        this.graceNanos = grace.toNanos();
    }

    /**
     * @param owner the peer that the process belongs to
     * @param mayRun whether the process may still be running; false only if it is known to have ended
     * @return the number of the application's presence, which is never 0. As long as it stays the same, this node has
     *     kept the application's sessions, so the client need not present its receipts again
     */
    synchronized long connected(
            ApplicationId application, Peer owner, ClientIdentity identity, BooleanSupplier mayRun) {
        Holder holder = new Holder(identity, owner);
        Presence presence = present.computeIfAbsent(application, id -> new Presence(holder));
        if (presence.connections++ == 0) {
            presence.number = ++presences;
        }
        presence.holder = holder;
        presence.mayRun = mayRun;
        return presence.number;
    }

    /** Marks the application as ended, even if it still has connections. */
    synchronized void saidGoodbye(ApplicationId application) {
        Presence presence = present.get(application);
        if (presence != null) {
            presence.saidGoodbye = true;
            if (presence.connections == 0) {
                present.remove(application);
            }
        }
    }

    /** The proof and the owner of some processes. */
    record Holder(ClientIdentity identity, Peer owner) {}

    /** All processes, also those without a connection. */
    synchronized Map<Holder, List<ApplicationId>> byHolder() {
        return present.entrySet().stream()
                .collect(Collectors.groupingBy(
                        entry -> entry.getValue().holder, Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
    }

    /** Returns whether this was the last connection of an application that has said goodbye. */
    synchronized boolean disconnected(ApplicationId application, long nowNanos) {
        Presence presence = present.get(application);
        if (presence == null || --presence.connections > 0) {
            return false;
        }
        if (presence.saidGoodbye) {
            present.remove(application);
            return true;
        }
        presence.disconnectedAt = nowNanos;
        return false;
    }

    synchronized boolean anyDisconnected() {
        return present.values().stream().anyMatch(presence -> presence.connections == 0);
    }

    /** Removes and returns the applications whose grace period has expired. */
    synchronized List<ApplicationId> takeGone(long nowNanos) {
        List<ApplicationId> gone = new ArrayList<>();
        Map<Peer, List<ApplicationId>> awaited = new HashMap<>();
        present.forEach((application, presence) -> {
            long disconnectedNanos = nowNanos - presence.disconnectedAt;
            if (presence.connections > 0 || disconnectedNanos < graceNanos) {
                return;
            }
            if (disconnectedNanos < LONG_GRACE.toNanos() && presence.mayRun.getAsBoolean()) {
                awaited.computeIfAbsent(presence.owner, owner -> new ArrayList<>())
                        .add(application);
            } else {
                gone.add(application);
            }
        });
        awaited.values().forEach(ofOwner -> gone.addAll(tooMany(ofOwner, nowNanos)));
        gone.forEach(present::remove);
        return gone;
    }

    private List<ApplicationId> tooMany(List<ApplicationId> awaited, long nowNanos) {
        if (awaited.size() <= MAX_AWAITED) {
            return List.of();
        }
        return awaited.stream()
                .sorted(Comparator.comparingLong(
                        application -> Objects.requireNonNull(present.get(application)).disconnectedAt - nowNanos))
                .limit(awaited.size() - MAX_AWAITED)
                .toList();
    }

    synchronized Set<ApplicationId> of(Peer owner) {
        return present.entrySet().stream()
                .filter(entry -> entry.getValue().owner.equals(owner))
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    synchronized int count() {
        return present.size();
    }
}
