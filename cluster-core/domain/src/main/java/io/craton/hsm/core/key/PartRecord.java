package io.craton.hsm.core.key;

import io.craton.hsm.core.id.ObjectHandle;

/**
 * Records that a public key or certificate belongs to a version of a key.
 *
 * @param main the private key of that version, or its public key if it has none
 */
public record PartRecord(ObjectHandle part, ObjectHandle main, boolean isCertificate) {}
