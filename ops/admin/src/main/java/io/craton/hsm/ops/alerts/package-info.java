/** The list of alerts, and the replicated state in which nodes share them. */
@NullMarked
package io.craton.hsm.ops.alerts;

import org.jspecify.annotations.NullMarked;
