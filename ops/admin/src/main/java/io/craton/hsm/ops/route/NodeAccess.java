package io.craton.hsm.ops.route;

import io.craton.hsm.ops.keyring.KeyProtectionService;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** How routes, metrics, alerts and the console reach the services of their node. Thread-safe. */
public interface NodeAccess {
    LocalServices local();

    /** One of the {@link ServingServices}; empty while the node starts or rejoins the cluster. */
    <T> Optional<T> ifServing(Function<ServingServices, T> service);

    /** @throws Refusal while the node starts or rejoins the cluster */
    default ServingServices serving() {
        return ifServing(Function.identity()).orElseThrow(Refusals::starting);
    }

    /** The members that are known to be sealed. Does not block. */
    default Set<String> sealedNodes() {
        return ifServing(ServingServices::keyProtection)
                .map(KeyProtectionService::sealedNodes)
                .orElse(Set.of());
    }

    /** Refuses the request while the node is starting or joining the cluster. */
    default void requireServing() {
        serving();
    }
}
