/** Unsealing of nodes whose cluster key file is protected. */
@NullMarked
package io.craton.hsm.ops.keyring.unseal;

import org.jspecify.annotations.NullMarked;
