/** Keeps the attestation key in the replicated state of the cluster. */
@NullMarked
package io.craton.hsm.ops.attest;

import org.jspecify.annotations.NullMarked;
