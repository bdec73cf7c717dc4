/**
 * Raft consensus and the replicated journal. This package contains the identifiers, settings, status records,
 * exceptions and access to Ratis that the sub-packages share.
 */
@NullMarked
package io.craton.hsm.raft;

import org.jspecify.annotations.NullMarked;
