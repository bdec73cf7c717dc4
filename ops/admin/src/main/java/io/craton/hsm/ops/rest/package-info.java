/** The table of all routes. */
@NullMarked
package io.craton.hsm.ops.rest;

import org.jspecify.annotations.NullMarked;
