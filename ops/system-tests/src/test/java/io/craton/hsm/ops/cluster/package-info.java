/** End-to-end tests of clusters of real processes. */
@NullMarked
package io.craton.hsm.ops.cluster;

import org.jspecify.annotations.NullMarked;
