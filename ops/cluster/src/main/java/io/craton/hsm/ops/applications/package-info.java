/** Replicates the registry of applications and puts it into effect on this node. */
@NullMarked
package io.craton.hsm.ops.applications;

import org.jspecify.annotations.NullMarked;
