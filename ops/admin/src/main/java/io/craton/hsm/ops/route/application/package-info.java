/** The routes for applications and their sessions. */
@NullMarked
package io.craton.hsm.ops.route.application;

import org.jspecify.annotations.NullMarked;
