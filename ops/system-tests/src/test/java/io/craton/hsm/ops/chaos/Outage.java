package io.craton.hsm.ops.chaos;

import java.time.Duration;
import java.util.List;

/**
 * A time in which some nodes were sick. A fault with several kills or cuts has an outage for each.
 *
 * @param end when all nodes served again, or the next outage began
 * @param healthy the nodes of the healthy, connected majority; empty if there was none
 * @param limit how soon after the start these nodes must serve again
 * @param roundTrip between sites; zero if there is only one
 */
record Outage(long start, long end, List<Integer> healthy, Duration limit, Duration roundTrip) {}
