package io.craton.hsm.ops.api.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.Nothing;
import io.craton.hsm.ops.api.OnRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The list of the cluster's backups, and their schedule. Times are in ISO 8601. */
public final class BackupApi {
    public static final Endpoint<Nothing, BackupList> LIST =
            new Endpoint<>(AdminOperation.BACKUP_LIST, Nothing.class, BackupList.class);
    public static final Endpoint<ScheduleRequest, Schedule> SET_SCHEDULE =
            new Endpoint<>(AdminOperation.BACKUP_SCHEDULE_SET, ScheduleRequest.class, Schedule.class);

    public record StoredBackup(String name, String created, long bytes) {}

    /**
     * @param intervalSeconds 0 if no backups are scheduled
     * @param next the start of the next period; absent until the cluster is upgraded
     * @param completed when the latest scheduled attempt stored its backup, on any node; absent unless it has
     * @param problem why the latest scheduled attempt failed
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Schedule(
            int intervalSeconds,
            int offsetSeconds,
            int keepCount,
            int keepDays,
            @Nullable String next,
            @Nullable String completed,
            @Nullable String problem,
            String words) {}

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
            implements OnRecord {}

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

    private BackupApi() {}
}
