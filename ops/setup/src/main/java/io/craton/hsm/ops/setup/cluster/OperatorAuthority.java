package io.craton.hsm.ops.setup.cluster;

import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.pki.Authority;
import io.craton.hsm.ops.setup.pki.Purpose;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** Replaces the CA of the operators. Running nodes reload the changed files. */
public record OperatorAuthority(Cluster cluster) {
    /** Creates the CA that is going to replace the present one, unless it exists. */
    public X509Certificate add() {
        X509Certificate added = cluster.authority(Purpose.OPERATORS).addSuccessor();
        cluster.distribute();
        return added;
    }

    /** Removes the old CA. Unless it is {@code forced}, every holder must have a certificate from the new one. */
    public X509Certificate drop(boolean forced) {
        Authority authority = cluster.authority(Purpose.OPERATORS);
        authority.requireKey();
        Optional<X509Certificate> next = authority.successor();
        if (next.isPresent()) {
            List<String> left = authority.holdersLeftBehind();
            if (!left.isEmpty() && !forced) {
                throw new SetupException("the new CA has issued no certificate to " + String.join(", ", left)
                        + "; issue or revoke theirs, or lock them out with --force");
            }
            authority.revokePredecessors();
            authority.dropPredecessor();
        }
        // Also without a successor, because an earlier call may have been interrupted here.
        cluster.renewList(Purpose.OPERATORS);
        return next.orElseThrow(() -> new SetupException("nothing to drop: run 'ca add' first, with the same option"));
    }
}
