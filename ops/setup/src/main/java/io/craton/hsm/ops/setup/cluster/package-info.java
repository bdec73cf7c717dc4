/** The files of a cluster: where they are, what they contain, and how they change. */
@NullMarked
package io.craton.hsm.ops.setup.cluster;

import org.jspecify.annotations.NullMarked;
