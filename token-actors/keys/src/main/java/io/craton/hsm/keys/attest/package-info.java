/** The cluster's attestation key, and the statements that it signs. */
@NullMarked
package io.craton.hsm.keys.attest;

import org.jspecify.annotations.NullMarked;
