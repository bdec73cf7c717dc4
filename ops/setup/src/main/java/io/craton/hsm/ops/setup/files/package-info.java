/** Writes files so that a crash leaves either the old or the new content. */
@NullMarked
package io.craton.hsm.ops.setup.files;

import org.jspecify.annotations.NullMarked;
