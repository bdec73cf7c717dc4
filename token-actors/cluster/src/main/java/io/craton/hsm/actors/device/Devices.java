package io.craton.hsm.actors.device;

import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.crypto.custody.DeviceCustodian;
import java.util.Optional;
import java.util.Set;

/** The devices that a node can use, itself or through other nodes. Thread-safe. No method blocks. */
public interface Devices {
    Devices NONE = _ -> Optional.empty();

    /** Always the same custodian for a device. Empty if the device is unknown, or has another arrangement. */
    Optional<DeviceCustodian> of(DeviceBinding device);

    /** How many quick calls of this node may use the device at once. Slow calls have permits of their own. */
    default int permits(DeviceBinding device) {
        return 8;
    }

    /** See {@link DeviceHealth#lostKeys}. */
    default Set<String> lostKeys(DeviceBinding device) {
        return Set.of();
    }
}
