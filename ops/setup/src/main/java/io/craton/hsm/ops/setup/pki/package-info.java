/** Certificate authorities in directories, and the certificates that they issue. */
@NullMarked
package io.craton.hsm.ops.setup.pki;

import org.jspecify.annotations.NullMarked;
