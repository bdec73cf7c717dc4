package io.craton.hsm.core.secret;

import io.craton.hsm.core.Octets;

/**
 * A token's data key wrapped under a PIN.
 *
 * @param salt the salt for the key derivation
 * @param iterations the number of PBKDF2-HMAC-SHA256 iterations
 * @param blob the data key, sealed under the derived key
 */
public record WrappedSecret(Octets salt, int iterations, Octets blob) {}
