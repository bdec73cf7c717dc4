/** Keeps the cluster time on this node. */
@NullMarked
package io.craton.hsm.actors.time;

import org.jspecify.annotations.NullMarked;
