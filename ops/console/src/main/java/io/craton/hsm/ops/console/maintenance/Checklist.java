package io.craton.hsm.ops.console.maintenance;

import io.craton.hsm.ops.api.backup.BackupApi;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi;
import java.util.stream.Stream;

/** The steps that prepare a new cluster for production, and which of them are done. */
public record Checklist(ClusterKeyApi.Protection protection, BackupApi.BackupList backups, boolean hasSecondApprover) {
    public static final int STEPS = 3;

    public boolean isKeyPlain() {
        return protection.method().equals("file");
    }

    public boolean isKeyProtected() {
        return !isKeyPlain() && protection.nodes().stream().noneMatch(ClusterKeyApi.NodeProtection::plainCopy);
    }

    public boolean hasSchedule() {
        return backups.schedule().intervalSeconds() > 0;
    }

    public boolean hasBackupProblem() {
        return backups.schedule().problem() != null;
    }

    /** The files may be on another node, so the latest attempt counts too. */
    public boolean hasBackups() {
        return hasSchedule() && !hasBackupProblem() && (backups.schedule().completed() != null || backups.total() > 0);
    }

    public long done() {
        return Stream.of(isKeyProtected(), hasBackups(), hasSecondApprover)
                .filter(it -> it)
                .count();
    }
}
