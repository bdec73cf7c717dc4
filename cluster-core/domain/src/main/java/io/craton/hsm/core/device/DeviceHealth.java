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
}
