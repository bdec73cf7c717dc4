/** Reads the objects of another token, for {@code craton-admin key import --from}. */
@NullMarked
package io.craton.hsm.ops.cli.migration;

import org.jspecify.annotations.NullMarked;
