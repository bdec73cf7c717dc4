/** The time of day that the nodes of a cluster agree on. */
@NullMarked
package io.craton.hsm.core.time;

import org.jspecify.annotations.NullMarked;
