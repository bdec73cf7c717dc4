package io.craton.hsm.actors.admin;

import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.secret.Secret;
import java.util.Optional;

/**
 * A token that an operator creates. Closing it wipes the PINs.
 *
 * @param replaces the serial number of the token to destroy; empty if the slot must be empty
 * @param minPinBytes the token's minimum length of new PINs, including these two; 0 if it has none of its own
 */
public record NewToken(
        String replaces,
        String label,
        int minPinBytes,
        Secret soPin,
        Secret userPin,
        boolean isUnattended,
        Optional<DeviceBinding> device)
        implements AutoCloseable {
    /** An attended software token. */
    public NewToken(String replaces, String label, int minPinBytes, Secret soPin, Secret userPin) {
        this(replaces, label, minPinBytes, soPin, userPin, false, Optional.empty());
    }

    @Override
    public void close() {
        soPin.close();
        userPin.close();
    }
}
