package io.craton.hsm.ops.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import picocli.CommandLine.Command;

/** The {@code backup} commands. */
@Command(name = "backup", description = "Create backups.", subcommands = BackupCommands.Create.class)
final class BackupCommands {
    private BackupCommands() {}

    @Command(
            name = "create",
            description = {
                "Back up tokens, objects, sessions and operators to a file on the node that handles the"
                        + " request (--endpoint).",
                "To restore it, use 'craton-hsm restore'. You also need the cluster key file, which is"
                        + " not in the backup."
            })
    static final class Create extends AdminCommand {
        @Override
        public Integer call() throws CliException {
            progress("Creating backup...");
            JsonNode made = client().call(AdminOperation.BACKUP_CREATE);
            return done(
                    made,
                    "Created " + made.path("file").asText() + " on "
                            + made.path("node").asText() + " ("
                            + made.path("bytes").asLong() + " bytes).");
        }
    }
}
