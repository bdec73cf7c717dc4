package io.craton.hsm.actors.edge;

import io.craton.hsm.actors.Consensus;

/** The edge actor's dependencies. */
record EdgeWiring(Consensus consensus, SessionRegistry registry, LeaseKeeper leases, UsageBudget limits) {}
