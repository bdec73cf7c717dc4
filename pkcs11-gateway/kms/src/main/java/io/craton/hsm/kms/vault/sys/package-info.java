/** The paths {@code sys/} and {@code auth/} of the Vault API: health, mounts and sign-in. */
@NullMarked
package io.craton.hsm.kms.vault.sys;

import org.jspecify.annotations.NullMarked;
