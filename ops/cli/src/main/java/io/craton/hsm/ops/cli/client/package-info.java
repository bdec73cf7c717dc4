/** The client of the administration API. */
@NullMarked
package io.craton.hsm.ops.cli.client;

import org.jspecify.annotations.NullMarked;
