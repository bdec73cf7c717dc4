/** Transit, the secrets engine of Vault for cryptography with named keys. */
@NullMarked
package io.craton.hsm.kms.vault.transit;

import org.jspecify.annotations.NullMarked;
