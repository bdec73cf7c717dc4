/** The life of keys: states, rotation, limits, transfer and devices. */
@NullMarked
package io.craton.hsm.ops.cluster.key;

import org.jspecify.annotations.NullMarked;
