/** The upgrade from the real release 1.0.0, seen only through the interfaces that users have. */
@NullMarked
package io.craton.hsm.ops.cluster.upgrade;

import org.jspecify.annotations.NullMarked;
