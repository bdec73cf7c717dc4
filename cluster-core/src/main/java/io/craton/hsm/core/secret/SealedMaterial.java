package io.craton.hsm.core.secret;

import io.craton.hsm.core.Octets;

/**
 * The material of a private or secret key as it is stored and sent: encrypted, and bound to its object. Only the key's
 * custodian knows what the plaintext means.
 *
 * @param blob for the codec and the crypto module only, which {@code ArchitectureTest} enforces
 */
public record SealedMaterial(Octets blob) {
    /** The stored size in bytes. */
    public int length() {
        return blob.length();
    }
}
