/** Fault runs: nodes in separate network namespaces, seeded faults and a linearizability checker. */
@NullMarked
package io.craton.hsm.ops.chaos;

import org.jspecify.annotations.NullMarked;
