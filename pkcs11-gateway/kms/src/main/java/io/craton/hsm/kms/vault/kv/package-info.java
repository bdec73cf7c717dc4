/** Version 2 of Vault's key/value engine. */
@NullMarked
package io.craton.hsm.kms.vault.kv;

import org.jspecify.annotations.NullMarked;
