/** The format of the node's log, and its copy in memory for support bundles. */
@NullMarked
package io.craton.hsm.ops.node.logging;

import org.jspecify.annotations.NullMarked;
