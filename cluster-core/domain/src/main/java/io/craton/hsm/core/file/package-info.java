/** Atomic replacement of files. It is in this module because the others that write files share no other. */
@NullMarked
package io.craton.hsm.core.file;

import org.jspecify.annotations.NullMarked;
