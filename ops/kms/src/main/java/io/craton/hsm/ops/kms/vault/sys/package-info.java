/** The paths of the Vault API under {@code sys/} and {@code auth/}. */
@NullMarked
package io.craton.hsm.ops.kms.vault.sys;

import org.jspecify.annotations.NullMarked;
