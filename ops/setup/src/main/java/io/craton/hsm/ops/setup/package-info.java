/** The setup program, which creates the keys, certificates and configuration of a cluster. */
@NullMarked
package io.craton.hsm.ops.setup;

import org.jspecify.annotations.NullMarked;
