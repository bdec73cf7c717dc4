package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.MaskBit;

/** The bits of KMIP's mask {@code ProtectionStorageMask} that this server uses. */
public enum ProtectionStorageMask implements MaskBit {
    SOFTWARE,
    HARDWARE;

    /** A device counts as hardware. */
    public static ProtectionStorageMask of(boolean isInDevice) {
        return isInDevice ? HARDWARE : SOFTWARE;
    }
}
