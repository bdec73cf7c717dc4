package io.craton.hsm.crypto.custody;

import java.util.List;
import java.util.Optional;

/**
 * What one node knows about a device. The counts start with the node.
 *
 * @param failures requests that no instance could serve
 * @param refills keys that an instance was given because it lacked them
 * @param wrongKeys how often an instance had another key than the one that a reference names
 */
public record DeviceStatus(
        List<Instance> instances, long requests, long failures, long retries, long refills, long wrongKeys) {

    /**
     * The device as it is reached through one node.
     *
     * @param node empty for this node
     * @param problem why it is down, or why it gets no new keys although it is up
     * @param description empty until it has answered
     */
    public record Instance(String node, boolean isUp, Optional<String> problem, String description) {}

    public Optional<Instance> own() {
        return instances.stream().filter(it -> it.node.isEmpty()).findFirst();
    }
}
