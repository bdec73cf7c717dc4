/** What the engines of the Vault API share: routes, parameters, replies, errors and mounts. */
@NullMarked
package io.craton.hsm.kms.vault;

import org.jspecify.annotations.NullMarked;
