/** Writes and forwards the audit log of this node. */
@NullMarked
package io.craton.hsm.ops.audit;

import org.jspecify.annotations.NullMarked;
