/** What all command-line programs share: exit codes and the version. */
@NullMarked
package io.craton.hsm.ops.program;

import org.jspecify.annotations.NullMarked;
