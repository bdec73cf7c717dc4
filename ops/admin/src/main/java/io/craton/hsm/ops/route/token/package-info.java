/** The routes for tokens. */
@NullMarked
package io.craton.hsm.ops.route.token;

import org.jspecify.annotations.NullMarked;
