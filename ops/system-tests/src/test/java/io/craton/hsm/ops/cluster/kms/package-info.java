/** Real clients of the Vault, AWS, Azure, KMIP and native APIs. */
@NullMarked
package io.craton.hsm.ops.cluster.kms;

import org.jspecify.annotations.NullMarked;
