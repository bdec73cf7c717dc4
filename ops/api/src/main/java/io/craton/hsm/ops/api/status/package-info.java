/** The status that a node reports on its local socket, and the client that reads it. */
@NullMarked
package io.craton.hsm.ops.api.status;

import org.jspecify.annotations.NullMarked;
