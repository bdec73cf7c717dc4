/** What a route of the administration API is, and what all routes share. */
@NullMarked
package io.craton.hsm.ops.route;

import org.jspecify.annotations.NullMarked;
