/** Who may connect and what they may do: applications, operators, teams and approvals. */
@NullMarked
package io.craton.hsm.ops.cluster.access;

import org.jspecify.annotations.NullMarked;
