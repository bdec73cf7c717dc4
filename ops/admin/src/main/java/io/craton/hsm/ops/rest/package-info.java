/** The table of all routes, and its OpenAPI document. */
@NullMarked
package io.craton.hsm.ops.rest;

import org.jspecify.annotations.NullMarked;
