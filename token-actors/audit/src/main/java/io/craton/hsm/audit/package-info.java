/** Writes and forwards the audit log of this node. */
@NullMarked
package io.craton.hsm.audit;

import org.jspecify.annotations.NullMarked;
