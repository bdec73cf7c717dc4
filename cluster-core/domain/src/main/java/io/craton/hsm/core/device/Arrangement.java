package io.craton.hsm.core.device;

import java.util.Locale;

/** How the nodes of a cluster reach a device. The names are stored. */
public enum Arrangement {
    /** Every node reaches the same device. */
    SHARED,
    /** Each node has its own device, and the devices share a wrapping key. */
    REPLICATED,
    /** One node has the device, and the others forward to it. */
    SINGLE;

    /** The name in configuration files and in the API. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
