/** Moves the leadership of groups to their preferred nodes, and away from nodes that cannot serve. */
@NullMarked
package io.craton.hsm.ops.node.leader;

import org.jspecify.annotations.NullMarked;
