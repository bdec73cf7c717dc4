package io.craton.hsm.core.keyring;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.shares.ShareSet;

/**
 * A key pair whose private key is encrypted under a secret that people hold. Nodes encrypt their key files to the
 * public key, so they never store the secret. Nothing in it is secret.
 */
public sealed interface KeyLock {
    Octets publicKey();

    Octets encryptedPrivateKey();

    /** @param iterations of PBKDF2 */
    record Passphrase(Octets publicKey, Octets encryptedPrivateKey, Octets salt, int iterations) implements KeyLock {}

    record Shares(Octets publicKey, Octets encryptedPrivateKey, ShareSet set) implements KeyLock {}

    default ProtectionMethod method() {
        return switch (this) {
            case Passphrase _ -> ProtectionMethod.PASSPHRASE;
            case Shares _ -> ProtectionMethod.SHARES;
        };
    }
}
