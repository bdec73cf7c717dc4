/** The files that the command line and the console assemble from responses of the API. */
@NullMarked
package io.craton.hsm.ops.api.download;

import org.jspecify.annotations.NullMarked;
