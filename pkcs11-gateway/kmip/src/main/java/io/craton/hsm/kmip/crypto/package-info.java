/** The cryptographic operations of KMIP, and its key derivation and wrapping. */
@NullMarked
package io.craton.hsm.kmip.crypto;

import org.jspecify.annotations.NullMarked;
