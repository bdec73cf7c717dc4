package io.craton.hsm.ops.conversion;

import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts a node's data directory of version 1.0.0, before Raft starts. The last step changes the format, atomically.
 * Until then, version 1.0.0 can use the directory, and the next start repeats all steps. So a step only adds files,
 * and replaces what an earlier attempt has left.
 *
 * <p>No step changes replicated data. The nodes' logs may end at different entries, and a node may be converted weeks
 * after the others. See docs/internals/conversion.md for where such a change goes.
 */
public final class Conversion {
    static final String OLD_VERSION = "1.0.0";

    /** The format of the data directories and backups of that version. */
    static final int OLD_FORMAT = 8;

    private static final Logger LOG = LoggerFactory.getLogger(Conversion.class);

    private Conversion() {}

    /** Whether a Raft directory has the data of version 1.0.0. Changes nothing. */
    public static boolean isDue(Path raftDirectory) throws IOException {
        return new DataDirectory(raftDirectory).hasFormat(OLD_FORMAT);
    }

    /**
     * Converts the directory, if that {@linkplain #isDue is due}. The caller holds its lock.
     *
     * @param key must be the key that the data was written with
     * @throws io.craton.hsm.raft.RaftStartException if the directory belongs to another node or cluster
     */
    public static void run(NodeConfiguration configuration, RaftSettings settings, ClusterKey key)
            throws IOException, ConversionException {
        if (!isDue(settings.dataDirectory())) {
            return;
        }
        DataDirectory raft = new DataDirectory(settings.dataDirectory().toAbsolutePath());
        raft.requireOwner(settings);
        // Unsealing may have taken hours since the first check.
        OldNodes.requireStopped(settings);
        LOG.info(
                "converting the data of version {} in {}",
                OLD_VERSION,
                configuration.node().dataDirectory());

        new SavedBackup(configuration, settings).save(key);
        // Steps that convert a file of this node go here.

        raft.writeIdentity(settings);
        LOG.info("converted the data of version {}", OLD_VERSION);
    }
}
