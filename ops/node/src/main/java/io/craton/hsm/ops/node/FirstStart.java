package io.craton.hsm.ops.node;

import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.ops.admin.NodeCertificates;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.conversion.Conversion;
import io.craton.hsm.ops.conversion.ConversionException;
import io.craton.hsm.ops.conversion.OldNodes;
import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.storage.BootstrapMarker;
import java.io.IOException;
import java.nio.file.Path;

/** What a node does when this version starts on its data directory for the first time. Later starts skip it. */
final class FirstStart {
    private FirstStart() {}

    /** Call before unsealing, which writes to the audit log. */
    static void requireNoOldNodes(NodeConfiguration configuration) throws IOException, NodeStartException {
        Path raft = DisasterRecovery.raftDirectory(configuration);
        boolean isNewMember = configuration.cluster().nodes().size() > 1 && BootstrapMarker.hasNoData(raft);
        if (!isNewMember && !Conversion.isDue(raft)) {
            return;
        }
        NodeFoundation.prepare(configuration);
        try {
            OldNodes.requireStopped(NodeFoundation.settings(
                    configuration, NodeCertificates.open(configuration).node()));
        } catch (ConversionException e) {
            throw failure(e);
        }
    }

    /** Call when the key has been checked, and before any component opens its files. */
    static void convert(NodeConfiguration configuration, RaftSettings settings, ClusterKey key)
            throws IOException, NodeStartException {
        try {
            Conversion.run(configuration, settings, key);
        } catch (ConversionException e) {
            throw failure(e);
        }
    }

    private static NodeStartException failure(ConversionException cause) {
        String line = String.valueOf(cause.getMessage());
        return cause.isTemporary() ? NodeStartException.temporary(line) : new NodeStartException(line, cause);
    }
}
