package io.craton.hsm.ops.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Nothing;
import io.craton.hsm.ops.api.PeriodText;
import io.craton.hsm.ops.api.backup.BackupApi;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.BackupDownload;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.nio.file.Path;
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
        description = "Create, schedule, list, download, verify and expire backups.",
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
        return () -> client.ofSameNode()
                .call(AdminOperation.BACKUP_LIST)
                .at("/progress/0")
                .asText("Waiting for the node");
    }

    @Command(
            name = "create",
            description = {
                "Back up tokens, objects, sessions and operators. The node that handles the request"
                        + " (--endpoint) encrypts the backup and writes it to its backup directory or bucket.",
                "To restore it, use 'craton-hsm restore'. You also need the cluster key file, which is"
                        + " not in the backup."
            })
    static final class Create extends AdminCommand {
        @Option(names = "--local", description = "Keep the backup on the node, for example if the bucket is down.")
        private boolean local;

        @Override
        public Integer call() throws CliException {
            progress("Creating backup...");
            try (RequestBody body = local ? new RequestBody().put("local", true) : new RequestBody()) {
                AdminClient client = client().patient();
                JsonNode made = withProgress(() -> client.send(AdminOperation.BACKUP_CREATE, body), status(client));
                return done(
                        made,
                        "Created " + made.path("file").asText() + " on "
                                + made.path("node").asText() + " ("
                                + made.path("bytes").asLong() + " bytes).");
            }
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
                "Change when the cluster makes backups and how long it keeps them. Values that you leave out stay as"
                        + " they are. Without options, show the schedule.",
                "",
                "Example: craton-admin backup schedule --every 1h --keep-count 24 --keep-days 14"
            })
    static final class Schedule extends AdminCommand {
        @Option(
                names = "--every",
                paramLabel = "PERIOD",
                converter = Seconds.class,
                description = "Time between backups, for example 6h or 1d; 0 for none.")
        private @Nullable Integer intervalSeconds;

        @Option(
                names = "--offset",
                paramLabel = "PERIOD",
                converter = Seconds.class,
                description = "Shift the backups from multiples of the interval, in UTC.")
        private @Nullable Integer offsetSeconds;

        @Option(names = "--keep-count", paramLabel = "N", description = "Keep the newest N intact backups.")
        private @Nullable Integer keepCount;

        @Option(
                names = "--keep-days",
                paramLabel = "N",
                description = "Keep all backups of this many days. If both are 0, none is deleted.")
        private @Nullable Integer keepDays;

        @Override
        public Integer call() throws CliException {
            var request = new BackupApi.ScheduleRequest(intervalSeconds, offsetSeconds, keepCount, keepDays);
            return report(
                    request.equals(new BackupApi.ScheduleRequest(null, null, null, null))
                            ? Response.of(client().patient()
                                    .call(BackupApi.LIST, new Nothing())
                                    .value()
                                    .schedule())
                            : client().call(BackupApi.SET_SCHEDULE, request),
                    BackupApi.Schedule::words);
        }
    }

    @Command(name = "list", description = "List the backups, the newest first, and show the schedule.")
    static final class ListAll extends AdminCommand {
        @Override
        public Integer call() throws CliException {
            JsonNode list = client().patient().call(AdminOperation.BACKUP_LIST);
            print(list, () -> heading(list) + table(list.path("backups")));
            if (list.path("total").asInt() == 0) {
                note("Other nodes may have backups in their own directories. Ask them with --endpoint.");
            }
            return ExitCode.OK;
        }

        private static String heading(JsonNode list) {
            JsonNode schedule = list.path("schedule");
            long seconds = schedule.path("intervalSeconds").asLong();
            String next =
                    schedule.has("next") ? "next at " + schedule.path("next").asText() : "starts when this node serves";
            return Stream.of(
                            "Destination: " + list.path("destination").asText() + " (node "
                                    + list.path("node").asText() + ")",
                            "Schedule:    " + (seconds == 0 ? "none" : "every " + seconds + " s, " + next),
                            schedule.has("problem")
                                    ? "Problem:     " + schedule.path("problem").asText()
                                    : "",
                            list.path("progress").isEmpty()
                                    ? ""
                                    : "In progress: " + list.at("/progress/0").asText(),
                            "Backups:     " + list.path("total").asInt())
                    .filter(line -> !line.isEmpty())
                    .map(line -> PlainText.of(line) + "\n")
                    .collect(Collectors.joining());
        }
    }

    private static String table(JsonNode backups) {
        TextTable table = new TextTable("NAME", "CREATED", "BYTES");
        backups.forEach(it -> table.row(
                it.path("name").asText(),
                it.path("created").asText(),
                it.path("bytes").asText()));
        return backups.isEmpty() ? "" : "\n" + table;
    }

    /** A command for one backup. */
    private abstract static class OfBackup extends AdminCommand {
        @Parameters(arity = "0..1", paramLabel = "NAME", description = "From 'backup list' (default: the newest).")
        private @Nullable String name;

        final String name(AdminClient client) throws CliException {
            String chosen = name != null
                    ? name
                    : client.call(AdminOperation.BACKUP_LIST)
                            .at("/backups/0/name")
                            .asText();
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
                "Save a backup on this machine. It stays encrypted under the cluster key.",
                "",
                "Example: craton-admin backup download --out prod.backup"
            })
    static final class Download extends OfBackup {
        @Option(names = "--out", paramLabel = "FILE", description = "A new file (default: the name of the backup).")
        private @Nullable Path out;

        @Override
        public Integer call() throws CliException {
            AdminClient client = client().patient();
            String name = name(client);
            Path file = out == null ? Path.of(name) : out;
            BackupDownload.requireNew(file);
            long bytes =
                    BackupDownload.save(this, client, AdminOperation.BACKUP_DOWNLOAD, name, file, Optional.empty());
            return done(
                    JsonNodeFactory.instance
                            .objectNode()
                            .put("name", name)
                            .put("file", file.toString())
                            .put("bytes", bytes),
                    "Saved " + file + " (" + bytes + " bytes).");
        }
    }

    @Command(
            name = "verify",
            description = {
                "Let the node read a backup from its destination, decrypt it and read every record in it.",
                "",
                "Example: craton-admin backup verify prod-20261121T222501.113Z.backup"
            })
    static final class Verify extends OfBackup {
        @Override
        public Integer call() throws CliException {
            AdminClient client = client().patient();
            progress("Verifying...");
            JsonNode verified =
                    withProgress(() -> client.call(AdminOperation.BACKUP_VERIFY, name(client)), status(client));
            return done(verified, verified.path("words").asText());
        }
    }

    @Command(
            name = "expire",
            description = {
                "Delete the backups that neither --keep-count nor --keep-days keeps. Without both, those of"
                        + " 'backup schedule' apply. The newest intact backup and other files are never deleted.",
                "",
                "Example: craton-admin backup expire --keep-count 10 --keep-days 30 --dry-run"
            })
    static final class Expire extends AdminCommand {
        @Option(names = "--keep-count", paramLabel = "N", description = "Keep the newest N backups.")
        private @Nullable Integer keepCount;

        @Option(names = "--keep-days", paramLabel = "N", description = "Keep all backups of this many days.")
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
            try (RequestBody body = new RequestBody().put("dryRun", dryRun)) {
                if (keepCount != null) {
                    body.put("keepCount", keepCount);
                }
                if (keepDays != null) {
                    body.put("keepDays", keepDays);
                }
                JsonNode result = client.send(AdminOperation.BACKUP_EXPIRE, body);
                print(result, () -> PlainText.of(result.path("words").asText()) + "\n" + table(result.path("expired")));
                return ExitCode.OK;
            }
        }
    }
}
