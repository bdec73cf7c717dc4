package io.craton.hsm.core.hsm;

import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.rules.TokenPolicy;
import java.util.Optional;

/**
 * The public information about a token.
 *
 * @param label as given at initialisation, at most 32 bytes of UTF-8; empty when not initialised
 * @param serial 16 hexadecimal digits, the same on every node
 * @param stamp the version stamp, see {@link HsmService#stamp}
 * @param device empty for a software token
 * @param isDeleted whether the slot is kept for a deleted token, so that it cannot be initialised
 */
public record TokenView(
        SlotId slot,
        boolean initialized,
        String label,
        String serial,
        boolean userPinInitialized,
        PinStanding userPin,
        PinStanding soPin,
        int sessions,
        int readWriteSessions,
        int maxSessions,
        int minPinBytes,
        int maxPinBytes,
        long stamp,
        Optional<DeviceBinding> device,
        TokenPolicy policy,
        boolean isDeleted) {
    /** A copy with another minimum PIN length, for a node that requires longer PINs. */
    public TokenView withMinPinBytes(int bytes) {
        return new TokenView(
                slot,
                initialized,
                label,
                serial,
                userPinInitialized,
                userPin,
                soPin,
                sessions,
                readWriteSessions,
                maxSessions,
                bytes,
                maxPinBytes,
                stamp,
                device,
                policy,
                isDeleted);
    }

    /** How close a PIN is to being locked: the CKF_*_PIN_COUNT_LOW, _FINAL_TRY and _LOCKED flags. */
    public enum PinStanding {
        CLEAR,
        COUNT_LOW,
        FINAL_TRY,
        LOCKED
    }
}
