package io.craton.hsm.actors.admin;

import java.time.Instant;
import java.util.Optional;

/** The result of asking a node for its status. */
public sealed interface NodeAnswer {
    String node();

    record Described(NodeDescription description, Instant heard) implements NodeAnswer {
        @Override
        public String node() {
            return description.node();
        }
    }

    /**
     * The node did not answer in time.
     *
     * @param lastHeard when it last answered this process
     */
    record Silent(String node, Optional<Instant> lastHeard) implements NodeAnswer {}
}
