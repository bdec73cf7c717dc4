package io.craton.hsm.actors.edge;

import io.craton.hsm.actors.edge.operation.UsageBudget;
import io.craton.hsm.actors.edge.session.SessionRegistry;
import io.craton.hsm.actors.message.Consensus;

/** The edge actor's dependencies. */
record EdgeWiring(Consensus consensus, SessionRegistry registry, LeaseKeeper leases, UsageBudget limits) {}
