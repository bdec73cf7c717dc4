/** Finds in audit logs what a restore undoes, and repeats the revocations among it. */
@NullMarked
package io.craton.hsm.ops.node.restore;

import org.jspecify.annotations.NullMarked;
