/** Detects the conditions that raise alerts. */
@NullMarked
package io.craton.hsm.ops.monitor;

import org.jspecify.annotations.NullMarked;
