package io.craton.hsm.ops.setup.kubernetes;

import io.craton.hsm.ops.setup.pki.Purpose;
import java.util.List;
import java.util.Optional;

/** What the chart generates, unless its values name a Secret of the user for it. */
enum Generated {
    KEY,
    NODES,
    OPERATORS;

    /** The entries of the cluster's Secret that the node of {@code pod} needs. */
    List<String> entriesFor(String pod) {
        return switch (this) {
            case KEY -> List.of(ClusterSecrets.CLUSTER_KEY);
            case NODES -> List.of("ca.pem", "ca.crl", pod + ".pem", pod + ".key");
            case OPERATORS -> List.of("operators.pem", "operators.crl");
        };
    }

    Optional<Purpose> authority() {
        return switch (this) {
            case KEY -> Optional.empty();
            case NODES -> Optional.of(Purpose.NODES);
            case OPERATORS -> Optional.of(Purpose.OPERATORS);
        };
    }
}
