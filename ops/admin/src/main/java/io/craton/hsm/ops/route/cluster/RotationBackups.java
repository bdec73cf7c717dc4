package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.crypto.seal.KeyId;
import io.craton.hsm.ops.backup.BackupException;
import io.craton.hsm.ops.backup.BackupName;
import io.craton.hsm.ops.backup.Backups;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.backup.BackupResource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The backups that keep a cluster restorable when its old cluster keys are deleted. Thread-safe; methods block. */
record RotationBackups(NodeAccess node) {
    private static final Logger LOG = LoggerFactory.getLogger(RotationBackups.class);

    private Backups backups() {
        return node.local().backups().backups();
    }

    /** The cluster's record also covers the backups on other nodes, and those that were downloaded. */
    boolean needOldKey() {
        try {
            return node.local().alerts().latest().lastBackup().isPresent()
                    || backups().mayNeedFormerKey();
        } catch (BackupException e) {
            LOG.debug("assuming that backups need the old cluster key: {}", e.getMessage());
            return true;
        }
    }

    /** Stores and verifies a backup that needs none of these keys, or refuses. */
    BackupName beforeDeleting(List<KeyId> former) {
        try {
            return backups().makeWithout(former).name();
        } catch (BackupException e) {
            throw BackupResource.refused(new BackupException(
                    "the old key was not deleted, because there is no backup under the new key: " + e.getMessage(), e));
        }
    }

    /** The backup from before restores a cluster whose rotation is not finished, so the newest should be a later one. */
    Optional<BackupName> afterDeleting() {
        try {
            return Optional.of(backups().make(false).name());
        } catch (BackupException e) {
            LOG.warn("the newest backup is the one from before the old cluster key was deleted: {}", e.getMessage());
            return Optional.empty();
        }
    }
}
