package io.craton.hsm.core.hsm;

import io.craton.hsm.core.id.ObjectHandle;

/** A new secret key, and the ciphertext from which the holder of the private key can recover it. */
public record EncapsulatedKey(ObjectHandle key, byte[] ciphertext) {}
