/** The cluster's attestation key, and the statements that it signs. */
@NullMarked
package io.craton.hsm.ops.attest;

import org.jspecify.annotations.NullMarked;
