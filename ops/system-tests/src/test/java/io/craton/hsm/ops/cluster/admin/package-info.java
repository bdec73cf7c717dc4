/** The administration API, the command line and JMX. */
@NullMarked
package io.craton.hsm.ops.cluster.admin;

import org.jspecify.annotations.NullMarked;
