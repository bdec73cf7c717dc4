package io.craton.hsm.crypto;

import io.craton.hsm.core.secret.Secret;

/** A shared secret, which the caller must close, and the ciphertext from which the private key recovers it. */
public record Encapsulation(Secret secret, byte[] ciphertext) {}
