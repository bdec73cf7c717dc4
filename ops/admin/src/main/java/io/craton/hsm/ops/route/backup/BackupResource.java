package io.craton.hsm.ops.route.backup;

import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.crypto.seal.KeyId;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.backup.BackupApi;
import io.craton.hsm.ops.api.backup.BackupApi.Backup;
import io.craton.hsm.ops.api.backup.BackupApi.BackupList;
import io.craton.hsm.ops.api.backup.BackupApi.BackupRequest;
import io.craton.hsm.ops.api.backup.BackupApi.ExpireRequest;
import io.craton.hsm.ops.api.backup.BackupApi.Expired;
import io.craton.hsm.ops.api.backup.BackupApi.GroupPosition;
import io.craton.hsm.ops.api.backup.BackupApi.Schedule;
import io.craton.hsm.ops.api.backup.BackupApi.ScheduleRequest;
import io.craton.hsm.ops.api.backup.BackupApi.StoredBackup;
import io.craton.hsm.ops.api.backup.BackupApi.Verified;
import io.craton.hsm.ops.api.backup.FilePart;
import io.craton.hsm.ops.backup.BackupException;
import io.craton.hsm.ops.backup.BackupName;
import io.craton.hsm.ops.backup.BackupSchedule;
import io.craton.hsm.ops.backup.BackupScheduler;
import io.craton.hsm.ops.backup.BackupStore;
import io.craton.hsm.ops.backup.Backups;
import io.craton.hsm.ops.backup.Manifest;
import io.craton.hsm.ops.backup.Retention;
import io.craton.hsm.ops.backup.StoredBackups;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Refusals;
import io.craton.hsm.ops.route.Route;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Creates and schedules cluster backups, and lists, downloads, verifies and expires those in this node's destination. */
public final class BackupResource {
    /** The most backups in one response. */
    private static final int MAX_SHOWN = 1_000;

    private interface Work<R> {
        R with(BackupScheduler service) throws BackupException, UnavailableException;
    }

    private final NodeAccess access;

    public BackupResource(NodeAccess access) {
        this.access = access;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(BackupApi.CREATE, this::create)
                        .creating()
                        .describedAs(_ -> "Write a backup of all tokens to a file on node "
                                + Wording.quote(access.local().name())),
                Route.of(BackupApi.LIST, _ -> run(this::list)),
                Route.of(BackupApi.DOWNLOAD, this::download),
                Route.of(BackupApi.VERIFY, this::verify),
                Route.of(BackupApi.EXPIRE, this::expire).describedBy(this::describeExpiry),
                Route.of(BackupApi.SET_SCHEDULE, call -> schedule(checked(call.request())))
                        .describedBy(call -> describeSchedule(checked(call.request()))));
    }

    /** @throws IllegalArgumentException if a value is out of range */
    private static BackupSchedule changed(ScheduleRequest request, BackupSchedule now) {
        return new BackupSchedule(
                Objects.requireNonNullElse(request.intervalSeconds(), now.intervalSeconds()),
                Objects.requireNonNullElse(request.offsetSeconds(), now.offsetSeconds()),
                Objects.requireNonNullElse(request.keepCount(), now.keepCount()),
                Objects.requireNonNullElse(request.keepDays(), now.keepDays()));
    }

    private Schedule schedule(ScheduleRequest request) {
        return run(service -> view(service, service.change(now -> changed(request, now))));
    }

    private static ScheduleRequest checked(ScheduleRequest request) {
        try {
            requireInRange(request);
            return request;
        } catch (IllegalArgumentException e) {
            throw Refusal.malformed(String.valueOf(e.getMessage()));
        }
    }

    private static void requireInRange(ScheduleRequest request) {
        changed(request, BackupSchedule.NONE);
    }

    private ChangeSummary describeSchedule(ScheduleRequest request) {
        return run(service -> {
            BackupSchedule now = service.schedule();
            return ChangeSummary.of("Change the backup schedule from (" + now.words() + ") to ("
                    + changed(request, now).words() + ")");
        });
    }

    private static Schedule view(BackupScheduler service, BackupSchedule schedule) {
        String problem = service.latest().problem();
        return new Schedule(
                schedule.intervalSeconds(),
                schedule.offsetSeconds(),
                schedule.keepCount(),
                schedule.keepDays(),
                service.next().orElse(null),
                service.latest().completed().orElse(null),
                problem.isEmpty() ? null : problem,
                "Schedule: " + schedule.words() + ".");
    }

    private Backup create(ApiCall<BackupRequest> call) {
        return run(service -> {
            Backups.Backup created =
                    service.backups().make(Boolean.TRUE.equals(call.request().local()));
            return new Backup(
                    created.name().toString(),
                    access.local().name(),
                    created.location(),
                    created.bytes(),
                    created.name().created(),
                    created.groups().stream()
                            .map(it -> new GroupPosition(it.group().toString(), it.term(), it.index()))
                            .toList());
        });
    }

    private BackupList list(BackupScheduler service) throws BackupException {
        StoredBackups stored = service.backups().stored();
        List<BackupStore.Entry> all = stored.list();
        Schedule schedule = view(service, latestSchedule(service));
        return new BackupList(
                access.local().name(),
                stored.location(),
                schedule,
                all.size(),
                shown(stored, all),
                service.backups().progress());
    }

    private static BackupSchedule latestSchedule(BackupScheduler service) {
        try {
            return service.schedule();
        } catch (UnavailableException e) {
            // The list is needed most when there is no majority.
            return service.knownSchedule();
        }
    }

    private static List<StoredBackup> shown(StoredBackups stored, List<BackupStore.Entry> entries) {
        List<BackupStore.Entry> newest = entries.stream().limit(MAX_SHOWN).toList();
        Map<BackupName, List<KeyId>> needed = stored.neededKeys(newest);
        return newest.stream()
                .map(it -> shown(stored, it, needed.get(it.name())))
                .toList();
    }

    private static StoredBackup shown(StoredBackups stored, BackupStore.Entry entry, @Nullable List<KeyId> needed) {
        return new StoredBackup(
                entry.name().toString(),
                entry.name().created(),
                entry.bytes(),
                needed == null
                        ? null
                        : stored.missing(needed).stream().map(KeyId::toString).toList());
    }

    private FilePart download(ApiCall<FilePart.From> call) {
        long offset = call.request().checked();
        return run(service -> {
            StoredBackups stored = service.backups().stored();
            return FilePart.of(stored.read(named(stored, call), offset), BackupStore.MAX_READ_BYTES);
        });
    }

    private static BackupName named(StoredBackups stored, ApiCall<?> call) throws BackupException {
        return stored.named(call.parameter("backup")).orElseThrow(() -> Parameters.noSuch("backup"));
    }

    private Verified verify(ApiCall<Empty> call) {
        return run(service -> {
            StoredBackups stored = service.backups().stored();
            BackupName name = named(stored, call);
            Manifest manifest = stored.verify(name);
            return new Verified(
                    name.toString(),
                    manifest.node(),
                    manifest.version(),
                    Instant.parse(manifest.created()),
                    manifest.groups().stream()
                            .map(it -> new GroupPosition(it.name(), it.term(), it.index()))
                            .toList(),
                    name + " is intact, and the cluster key of this node opens it.");
        });
    }

    private Retention retention(ExpireRequest request) {
        return run(service -> {
            int count = Objects.requireNonNullElse(request.keepCount(), 0);
            int days = Objects.requireNonNullElse(request.keepDays(), 0);
            Retention retention = request.keepCount() == null && request.keepDays() == null
                    ? service.schedule().retention()
                    : new Retention(count, Duration.ofDays(days));
            if (retention.keepsAll() || Math.min(count, days) < 0 || Math.max(count, days) > BackupSchedule.MAX_KEEP) {
                throw Refusal.malformed("Specify how many backups or days to keep (1 to " + BackupSchedule.MAX_KEEP
                        + "), or set them with 'craton-admin backup schedule'.");
            }
            return retention;
        });
    }

    private ChangeSummary describeExpiry(ApiCall<ExpireRequest> call) {
        Retention retention = retention(call.request());
        return run(service ->
                ChangeSummary.of((Boolean.TRUE.equals(call.request().dryRun()) ? "List" : "Delete") + " all backups in "
                        + Wording.quote(service.backups().stored().location())
                        + " except the newest " + Math.max(1, retention.count())
                        + (retention.age().isZero()
                                ? ""
                                : " and those of the last "
                                        + Wording.count(retention.age().toDays(), "day"))));
    }

    private Expired expire(ApiCall<ExpireRequest> call) {
        boolean isDryRun = Boolean.TRUE.equals(call.request().dryRun());
        Retention retention = retention(call.request());
        return run(service -> {
            StoredBackups.Expiry expiry = service.backups().expire(retention, isDryRun);
            int count = expiry.expired().size();
            String words = (isDryRun ? "Would delete " : "Deleted ") + Wording.count(count, "backup")
                    + (isDryRun ? " and keep " : " and kept ") + expiry.kept() + "."
                    + expiry.intact().map(name -> " " + name + " is intact.").orElse("");
            return new Expired(
                    isDryRun,
                    count,
                    expiry.kept(),
                    expiry.expired().stream()
                            .limit(MAX_SHOWN)
                            .map(it -> shown(service.backups().stored(), it, null))
                            .toList(),
                    words);
        });
    }

    private <R> R run(Work<R> work) {
        try {
            return work.with(access.local().backups());
        } catch (BackupException e) {
            throw refused(e);
        } catch (UnavailableException e) {
            throw Refusals.failed(e);
        }
    }

    /** A problem with the content of a file has no cause, unlike a failure of the node or of the storage. */
    public static Refusal refused(BackupException failure) {
        String message = String.valueOf(failure.getMessage());
        return new Refusal(
                switch (failure.getCause()) {
                    case null -> ProblemKind.CONFLICT;
                    case NoSuchFileException _ -> ProblemKind.NOT_FOUND;
                    case UnavailableException _ -> ProblemKind.UNAVAILABLE;
                    case Throwable _ -> ProblemKind.STORAGE_FAILED;
                },
                Wording.capitalized(message) + ".");
    }
}
