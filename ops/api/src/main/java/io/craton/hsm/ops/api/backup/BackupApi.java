package io.craton.hsm.ops.api.backup;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.HasMessage;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations on the cluster's backups and their schedule. */
public final class BackupApi {
    public static final Endpoint<Empty, BackupList> LIST =
            new Endpoint<>(AdminOperation.BACKUP_LIST, Empty.class, BackupList.class);
    public static final Endpoint<BackupRequest, Backup> CREATE =
            new Endpoint<>(AdminOperation.BACKUP_CREATE, BackupRequest.class, Backup.class);
    public static final Endpoint<FilePart.From, FilePart> DOWNLOAD =
            new Endpoint<>(AdminOperation.BACKUP_DOWNLOAD, FilePart.From.class, FilePart.class);
    public static final Endpoint<Empty, Verified> VERIFY =
            new Endpoint<>(AdminOperation.BACKUP_VERIFY, Empty.class, Verified.class);
    public static final Endpoint<ExpireRequest, Expired> EXPIRE =
            new Endpoint<>(AdminOperation.BACKUP_EXPIRE, ExpireRequest.class, Expired.class);
    public static final Endpoint<ScheduleRequest, Schedule> SET_SCHEDULE =
            new Endpoint<>(AdminOperation.BACKUP_SCHEDULE_SET, ScheduleRequest.class, Schedule.class);

    /**
     * @param missingKeys the IDs of the cluster keys that a restore needs, and that this node does not have; absent if
     *     the node has not read this from the backup
     */
    public record StoredBackup(
            String name,
            Instant created,
            long bytes,
            @Nullable List<String> missingKeys) {}

    /**
     * @param intervalSeconds 0 if no backups are scheduled
     * @param next the start of the next period; absent until the cluster is upgraded
     * @param completed when the latest scheduled attempt stored its backup, on any node; absent unless it has
     * @param problem why the latest scheduled attempt failed
     */
    public record Schedule(
            int intervalSeconds,
            int offsetSeconds,
            int keepCount,
            int keepDays,
            @Nullable Instant next,
            @Nullable Instant completed,
            @Nullable String problem,
            String words)
            implements HasMessage {}

    /**
     * Whatever is absent stays as it is.
     *
     * @param intervalSeconds 0 to make no scheduled backups
     * @param offsetSeconds shifts the periods from multiples of the interval, in UTC
     * @param keepCount the newest intact backups that never expire
     * @param keepDays the age below which backups never expire; if both are 0, none expires
     */
    public record ScheduleRequest(
            @Nullable Integer intervalSeconds,
            @Nullable Integer offsetSeconds,
            @Nullable Integer keepCount,
            @Nullable Integer keepDays)
            implements AuditedRequest {}

    /**
     * @param backups the newest of {@code total} backups, the newest first
     * @param progress a line for each backup that this node is creating or verifying
     */
    public record BackupList(
            String node,
            String destination,
            Schedule schedule,
            int total,
            List<StoredBackup> backups,
            List<String> progress) {}

    /** @param local keep the backup on this node, whatever the configured destination */
    public record BackupRequest(@Nullable Boolean local) implements AuditedRequest {}

    /**
     * @param node the node that created the backup
     * @param file the path on that node, or the address in a bucket
     */
    public record Backup(
            String name, String node, String file, long bytes, Instant created, List<GroupPosition> groups) {}

    /** @param index the index of the last log entry in the backup */
    public record GroupPosition(String name, long term, long index) {}

    /** @param node the node that created the backup */
    public record Verified(
            String name, String node, String version, Instant created, List<GroupPosition> groups, String words)
            implements HasMessage {}

    /** Without {@code keepCount} and {@code keepDays}, those of the schedule apply. */
    public record ExpireRequest(
            @Nullable Integer keepCount,
            @Nullable Integer keepDays,
            @Nullable Boolean dryRun) implements AuditedRequest {}

    /** @param expired the newest of {@code count} expired backups */
    public record Expired(boolean dryRun, int count, int kept, List<StoredBackup> expired, String words)
            implements HasMessage {}

    private BackupApi() {}
}
