/** Crash-safe file operations. */
@NullMarked
package io.craton.hsm.formats.file;

import org.jspecify.annotations.NullMarked;
