package io.craton.hsm.core.key;

import io.craton.hsm.core.device.DeviceBinding;
import java.util.Optional;

/**
 * The facts that decide whether a version can be used, besides its own attributes, state and limits.
 *
 * @param device present if its value is in a device
 * @param signsStatefully whether its token lets stateful keys sign
 * @param hasUsedUpIvs whether it has made all the encryptions with random IVs that one value may make
 */
public record KeyDependencies(Optional<InDevice> device, boolean signsStatefully, boolean hasUsedUpIvs) {
    /** @param label see {@link DeviceEntry#label} */
    public record InDevice(DeviceBinding binding, String label) {}
}
