package io.craton.hsm.auth.application;

import io.craton.hsm.core.application.ResourceLimits;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.memory.MemoryBudget;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The quotas of the connected applications. Thread-safe. */
public final class Quotas {
    private static final class Usage {
        final Quota quota;
        int connections;

        Usage(Quota quota) {
            this.quota = quota;
        }
    }

    private final ApplicationLimits limits;
    private final MemoryBudget requests;
    private final Map<Peer, Usage> present = new HashMap<>();

    public Quotas(ApplicationLimits limits, MemoryBudget requests) {
        this.requests = requests;
        this.limits = limits;
    }

    /**
     * Counts a new connection of {@code peer} and returns its quota, or empty if it has reached its connection limit.
     */
    public synchronized Optional<Quota> connect(Peer peer, ResourceLimits own) {
        Peer owner = owner(peer);
        Usage usage = present.computeIfAbsent(owner, _ -> new Usage(new Quota(owner, limits, requests)));
        usage.quota.limitTo(own);
        if (usage.connections >= usage.quota.maxConnections()) {
            return Optional.empty();
        }
        usage.connections++;
        return Optional.of(usage.quota);
    }

    public synchronized void disconnect(Quota quota) {
        Usage usage = Objects.requireNonNull(present.get(quota.owner()));
        if (--usage.connections == 0) {
            present.remove(quota.owner());
        }
    }

    /** The key shared by all connections of an application, regardless of their address. */
    private static Peer owner(Peer peer) {
        return switch (peer) {
            case Peer.Operator operator -> operator;
            case Peer.Named(String name, String _, long generation) -> new Peer.Named(name, "", generation);
        };
    }
}
