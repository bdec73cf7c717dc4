/** Alerts, metrics, logs and the audit log. */
@NullMarked
package io.craton.hsm.ops.cluster.monitoring;

import org.jspecify.annotations.NullMarked;
