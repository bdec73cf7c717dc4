package io.craton.hsm.crypto.key;

import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.secret.Secret;

/**
 * A generated key pair. The caller must close the material.
 *
 * @param publicFacts RSA: MODULUS, MODULUS_BITS, PUBLIC_EXPONENT; EC: EC_PARAMS, EC_POINT; byte-string keys: EC_POINT
 *     or VALUE; all: PUBLIC_KEY_INFO
 * @param privateMaterial PKCS#8 in our canonical form, or the secret seeds of a stateful key
 */
public record GeneratedKeyPair(Attributes publicFacts, Secret privateMaterial) {}
