/** The routes for attestation and the transfer of keys between clusters. */
@NullMarked
package io.craton.hsm.ops.route.transfer;

import org.jspecify.annotations.NullMarked;
