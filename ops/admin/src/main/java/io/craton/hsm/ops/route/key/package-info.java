/** The routes for keys. */
@NullMarked
package io.craton.hsm.ops.route.key;

import org.jspecify.annotations.NullMarked;
