package io.craton.hsm.core.device;

import java.util.Set;

/**
 * The health of a device when a node last checked it.
 *
 * @param isUp whether the node reaches the device, itself or through another node
 * @param lostKeys the {@linkplain DeviceEntry#label labels} of keys that no instance had at the last comparison
 */
public record DeviceHealth(boolean isUp, Set<String> lostKeys) {
    /** The most lost keys of one device that nodes tell each other. The list travels in every status of a node. */
    public static final int MAX_LOST_KEYS = 1_024;

    /** Whether the list is full, and ends before {@code label}. It has the lowest labels, if more keys are lost. */
    public boolean mayOmit(String label) {
        return lostKeys.size() >= MAX_LOST_KEYS && lostKeys.stream().allMatch(lost -> lost.compareTo(label) < 0);
    }
}
