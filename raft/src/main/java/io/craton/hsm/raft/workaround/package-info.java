/**
 * Workarounds for defects and missing APIs of Ratis. Only this package reaches private members of Ratis. Each workaround
 * has a bug report in {@code docs/internals/ratis-workarounds.md}, and is deleted when a release of Ratis has the fix.
 */
@NullMarked
package io.craton.hsm.raft.workaround;

import org.jspecify.annotations.NullMarked;
