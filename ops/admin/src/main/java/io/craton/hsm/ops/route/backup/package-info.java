/** The routes for backups. */
@NullMarked
package io.craton.hsm.ops.route.backup;

import org.jspecify.annotations.NullMarked;
