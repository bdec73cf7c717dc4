/** The requests and responses of the administration API. Server, console and command line share them. */
@NullMarked
package io.craton.hsm.ops.api;

import org.jspecify.annotations.NullMarked;
