package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.PeriodText;
import io.craton.hsm.ops.api.backup.BackupApi;
import io.craton.hsm.ops.api.backup.BackupApi.BackupList;
import io.craton.hsm.ops.api.backup.BackupApi.StoredBackup;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.BackupDownload;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** The {@code backup} commands. */
@Command(
        name = "backup",
        description = "Create, schedule and check backups of the whole cluster.",
        subcommands = {
            BackupCommands.Create.class,
            BackupCommands.Schedule.class,
            BackupCommands.ListAll.class,
            BackupCommands.Download.class,
            BackupCommands.Verify.class,
            BackupCommands.Expire.class
        })
public final class BackupCommands {
    private BackupCommands() {}

    private static AdminClient.Attempt<String> status(AdminClient client) {
        return () -> client.ofSameNode().call(BackupApi.LIST).value().progress().stream()
                .findFirst()
                .orElse("Waiting for the node");
    }

    @Command(
            name = "create",
            description = {
                "Back up the cluster now.",
                "The node encrypts the backup and writes it to its backup directory or bucket. To restore"
                        + " it with 'craton-hsm restore', you also need the cluster key file, which is not in the"
                        + " backup."
            })
    static final class Create extends AdminCommand {
        @Option(names = "--local", description = "Keep the backup on the node, for example if the bucket is down.")
        private boolean local;

        @Override
        public Integer call() throws CliException {
            progress("Creating backup...");
            AdminClient client = client().patient();
            return report(
                    withProgress(
                            () -> client.call(BackupApi.CREATE, new BackupApi.BackupRequest(local ? true : null)),
                            status(client)),
                    made -> "Created " + made.file() + " on " + made.node() + " (" + made.bytes() + " bytes).");
        }
    }

    static final class Seconds implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return PeriodText.parse(text)
                    .map(period -> Math.clamp(period.toSeconds(), 0, Integer.MAX_VALUE))
                    .orElseThrow(() ->
                            new TypeConversionException("expected a number with the unit d, h, m or s, such as 6h"));
        }
    }

    @Command(
            name = "schedule",
            description = {
                "Show or change the schedule and retention of automatic backups.",
                "",
                "Example:",
                "  craton-admin backup schedule --every 1h --keep-count 24 --keep-days 14"
            })
    static final class Schedule extends AdminCommand {
        @Option(
                names = "--every",
                paramLabel = "PERIOD",
                converter = Seconds.class,
                description = "Time between backups, such as 6h or 1d. 0 turns them off.")
        private @Nullable Integer intervalSeconds;

        @Option(
                names = "--offset",
                paramLabel = "PERIOD",
                converter = Seconds.class,
                description = "Shift the start time: --every 1d --offset 2h runs at 02:00 UTC.")
        private @Nullable Integer offsetSeconds;

        @Option(names = "--keep-count", paramLabel = "N", description = "Keep the newest N intact backups.")
        private @Nullable Integer keepCount;

        @Option(
                names = "--keep-days",
                paramLabel = "N",
                description = "Keep all backups of the last N days. If both limits are 0, nothing is deleted.")
        private @Nullable Integer keepDays;

        @Override
        public Integer call() throws CliException {
            var request = new BackupApi.ScheduleRequest(intervalSeconds, offsetSeconds, keepCount, keepDays);
            return report(
                    request.equals(new BackupApi.ScheduleRequest(null, null, null, null))
                            ? Response.of(client().patient()
                                    .call(BackupApi.LIST, new Empty())
                                    .value()
                                    .schedule())
                            : client().call(BackupApi.SET_SCHEDULE, request),
                    BackupApi.Schedule::words);
        }
    }

    @Command(name = "list", description = "List the backups, newest first, and show the schedule.")
    static final class ListAll extends AdminCommand {
        @Override
        public Integer call() throws CliException {
            Response<BackupList> list = client().patient().call(BackupApi.LIST);
            show(list, it -> heading(it) + tableWithKeys(it.backups()));
            if (list.value().total() == 0) {
                note("Other nodes may have backups in their own directories. Ask them with --endpoint.");
            }
            return ExitCode.OK;
        }

        private static String heading(BackupList list) {
            BackupApi.Schedule schedule = list.schedule();
            long seconds = schedule.intervalSeconds();
            String next = schedule.next() != null ? "next at " + schedule.next() : "starts when this node serves";
            return Stream.of(
                            "Destination: " + list.destination() + " (node " + list.node() + ")",
                            "Schedule:    " + (seconds == 0 ? "none" : "every " + seconds + " s, " + next),
                            schedule.problem() != null ? "Problem:     " + schedule.problem() : "",
                            list.progress().isEmpty()
                                    ? ""
                                    : "In progress: " + list.progress().getFirst(),
                            "Backups:     " + list.total()
                                    + (list.total() > list.backups().size()
                                            ? " (the newest " + list.backups().size() + " are shown)"
                                            : ""))
                    .filter(line -> !line.isEmpty())
                    .map(line -> PlainText.of(line) + "\n")
                    .collect(Collectors.joining());
        }
    }

    private static String table(List<StoredBackup> backups) {
        TextTable table = new TextTable("NAME", "CREATED", "BYTES");
        backups.forEach(it -> table.row(it.name(), it.created(), it.bytes()));
        return backups.isEmpty() ? "" : "\n" + table;
    }

    private static String tableWithKeys(List<StoredBackup> backups) {
        TextTable table = new TextTable("NAME", "CREATED", "BYTES", "CLUSTER KEY");
        backups.forEach(it -> table.row(it.name(), it.created(), it.bytes(), keys(it.missingKeys())));
        return backups.isEmpty() ? "" : "\n" + table;
    }

    private static String keys(@Nullable List<String> missing) {
        if (missing == null) {
            return "unknown";
        }
        return missing.isEmpty() ? "current" : "needs " + String.join(", ", missing);
    }

    /** A command for one backup. */
    private abstract static class OfBackup extends AdminCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "NAME",
                description = "The backup, as shown by 'backup list' (default: the newest).")
        private @Nullable String name;

        final String name(AdminClient client) throws CliException {
            String chosen = name != null
                    ? name
                    : client.call(BackupApi.LIST).value().backups().stream()
                            .map(StoredBackup::name)
                            .findFirst()
                            .orElse("");
            if (chosen.isEmpty()) {
                throw new CliException(ExitCode.FAILED, "there is no backup; run 'craton-admin backup create'");
            }
            if (!chosen.matches("[a-z0-9][A-Za-z0-9.-]*")) {
                throw new CliException(ExitCode.USAGE, "expected a name from 'craton-admin backup list', not a path");
            }
            return chosen;
        }
    }

    @Command(
            name = "download",
            description = {
                "Download a backup. It stays encrypted with the cluster key.",
                "",
                "Example:",
                "  craton-admin backup download --out prod.backup"
            })
    static final class Download extends OfBackup {
        record Saved(String name, String file, long bytes) {}

        @Option(names = "--out", paramLabel = "FILE", description = "A new file (default: the name of the backup).")
        private @Nullable Path out;

        @Override
        public Integer call() throws CliException {
            AdminClient client = client().patient();
            String name = name(client);
            Path file = out == null ? Path.of(name) : out;
            BackupDownload.requireNew(file);
            long bytes = BackupDownload.save(this, client, BackupApi.DOWNLOAD, name, file, Optional.empty());
            return done(new Saved(name, file.toString(), bytes), "Saved " + file + " (" + bytes + " bytes).");
        }
    }

    @Command(name = "verify", description = "Check that a stored backup can be decrypted and read.")
    static final class Verify extends OfBackup {
        @Override
        public Integer call() throws CliException {
            AdminClient client = client().patient();
            progress("Verifying...");
            return report(
                    withProgress(() -> client.call(BackupApi.VERIFY, new Empty(), name(client)), status(client)),
                    BackupApi.Verified::words);
        }
    }

    @Command(
            name = "expire",
            description = {
                "Delete old backups now.",
                "By default, the limits of 'backup schedule' apply. The newest intact backup is never deleted.",
                "",
                "Example:",
                "  craton-admin backup expire --keep-count 10 --keep-days 30 --dry-run"
            })
    static final class Expire extends AdminCommand {
        @Option(names = "--keep-count", paramLabel = "N", description = "Keep the newest N backups.")
        private @Nullable Integer keepCount;

        @Option(names = "--keep-days", paramLabel = "N", description = "Keep all backups of the last N days.")
        private @Nullable Integer keepDays;

        @Option(names = "--dry-run", description = "Only show what would be deleted.")
        private boolean dryRun;

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        public Integer call() throws CliException {
            AdminClient client = client().patient();
            if (!dryRun) {
                confirmation.require(() -> "This deletes old backups permanently. To see which, use --dry-run.");
            }
            return show(
                    client.call(BackupApi.EXPIRE, new BackupApi.ExpireRequest(keepCount, keepDays, dryRun)),
                    it -> PlainText.of(it.words()) + "\n" + table(it.expired()));
        }
    }
}
