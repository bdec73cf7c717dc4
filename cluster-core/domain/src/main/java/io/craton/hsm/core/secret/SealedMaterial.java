package io.craton.hsm.core.secret;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.device.DeviceEntry;
import java.util.Optional;

/**
 * The material of a private or secret key as it is stored and sent: encrypted, and bound to its object. Only the key's
 * custodian knows what the plaintext means.
 *
 * @param blob for the codec and the crypto module only, which {@code ArchitectureTest} enforces
 * @param entry present if the key is in a device, and the blob only authenticates this entry
 */
public record SealedMaterial(Octets blob, Optional<DeviceEntry> entry) {
    /** The material of a software key. */
    public SealedMaterial(Octets blob) {
        this(blob, Optional.empty());
    }

    /** The stored size in bytes. */
    public int length() {
        return blob.length()
                + entry.map(it -> it.label().length() + it.description().length())
                        .orElse(0);
    }
}
