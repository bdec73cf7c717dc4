/** The commands that the Helm chart needs: one creates its Secrets, the others run inside its pods. */
@NullMarked
package io.craton.hsm.ops.setup.kubernetes;

import org.jspecify.annotations.NullMarked;
