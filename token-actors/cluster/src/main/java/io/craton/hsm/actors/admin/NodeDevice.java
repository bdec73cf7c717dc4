package io.craton.hsm.actors.admin;

import io.craton.hsm.core.device.DeviceBinding;
import java.util.List;
import java.util.Optional;

/**
 * A node's report on a device in its own configuration. Other nodes learn from it how to use the device.
 *
 * @param detail its model and serial number while it is up, and otherwise the reason
 * @param survey present on the one node that compares the device with the tokens
 */
public record NodeDevice(Definition definition, boolean isUp, String detail, Optional<Survey> survey) {

    /** @param reservedLabels keys that the node needs for itself, which no token may adopt */
    public record Definition(
            DeviceBinding binding,
            Optional<String> wrappingKey,
            List<String> reservedLabels,
            int sessions,
            long timeoutMillis) {}

    /**
     * Numbers of keys.
     *
     * @param missing those of tokens that the device lacks, and that could not be refilled
     * @param unknown those with the cluster's label prefix that belong to no token
     * @param undestroyed those whose destruction the device has not confirmed yet
     * @param examples some of the missing and unknown keys, by their labels in the device
     * @param lost see {@link DeviceHealth#lostKeys}
     */
    public record Survey(
            int keys, int missing, int unknown, int undestroyed, List<String> examples, List<String> lost) {}

    public DeviceBinding binding() {
        return definition.binding();
    }
}
