/** The approval requests, and their completion by the requester. */
@NullMarked
package io.craton.hsm.ops.console.approval;

import org.jspecify.annotations.NullMarked;
