/** Real PKCS#11 programs and the guides for them. */
@NullMarked
package io.craton.hsm.ops.cluster.pkcs11;

import org.jspecify.annotations.NullMarked;
