package io.craton.hsm.ops.api;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Route.Nothing;
import io.craton.hsm.ops.backup.BackupException;
import io.craton.hsm.ops.backup.Backups;
import java.util.List;

/** Creates backups on this node. */
final class BackupResource {
    /**
     * @param node the node that created the backup
     * @param file the path on that node; only the node's user can read it
     * @param created ISO 8601
     */
    record Backup(String node, String file, long bytes, String created, List<Group> groups) {}

    /** @param index the index of the last log entry in the backup */
    record Group(String name, long term, long index) {}

    private final NodeAccess access;

    BackupResource(NodeAccess access) {
        this.access = access;
    }

    List<Route<?, ?>> routes() {
        return List.of(new Route<>(AdminOperation.BACKUP_CREATE, Nothing.class, Backup.class, _ -> create(), 201)
                .describedAs(_ -> "Write a backup of all tokens to a file on node "
                        + ChangeSummary.quote(access.self().node())));
    }

    private RouteResult<Backup> create() {
        try {
            Backups.Backup created = access.makeBackup();
            return RouteResult.of(new Backup(
                    access.self().node(),
                    created.file().toString(),
                    created.bytes(),
                    created.created().toString(),
                    created.groups().stream()
                            .map(it -> new Group(it.group().toString(), it.term(), it.index()))
                            .toList()));
        } catch (BackupException e) {
            return RouteResult.refused(ProblemKind.UNAVAILABLE, String.valueOf(e.getMessage()));
        }
    }
}
