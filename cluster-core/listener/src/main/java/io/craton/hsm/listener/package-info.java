/** An HTTPS server with bounded connections and requests. */
@NullMarked
package io.craton.hsm.listener;

import org.jspecify.annotations.NullMarked;
