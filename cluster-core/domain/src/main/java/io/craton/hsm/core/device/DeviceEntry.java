package io.craton.hsm.core.device;

import io.craton.hsm.core.Octets;

/**
 * The record of a key in a device, which the cluster can read without a PIN.
 *
 * @param label chosen by the cluster, and never used for another key
 * @param description what the custodian needs to find the key, and to put it on a replaced device
 */
public record DeviceEntry(String label, Octets description) {
    public static final int MAX_LABEL_BYTES = 32;
    public static final int MAX_DESCRIPTION_BYTES = 8 * 1024;
}
