/** An HTTPS server with bounded connections and requests. */
@NullMarked
package io.craton.hsm.ops.listener;

import org.jspecify.annotations.NullMarked;
