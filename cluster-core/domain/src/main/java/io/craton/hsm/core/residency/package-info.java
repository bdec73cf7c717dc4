/**
 * Applications that move between nodes: a node's state for a connected application ({@link
 * io.craton.hsm.core.residency.Residency}), and its state machine ({@link
 * io.craton.hsm.core.residency.ResidencyMachine}). Uses no I/O, threads or clocks.
 */
@NullMarked
package io.craton.hsm.core.residency;

import org.jspecify.annotations.NullMarked;
