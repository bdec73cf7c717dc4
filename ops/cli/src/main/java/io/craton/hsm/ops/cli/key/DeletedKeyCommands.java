package io.craton.hsm.ops.cli.key;

import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.key.Deletion;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyChanged;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.TokenTarget;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.Paging;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.cli.command.TokenLogin;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for keys and secrets that are deleted, but not erased yet. */
final class DeletedKeyCommands {
    private DeletedKeyCommands() {}

    @Command(
            name = "deleted",
            description = {
                "List the deleted keys and secrets that you can bring back.",
                "",
                "Example:",
                "  craton-admin key deleted --token payments"
            })
    static final class ListDeleted extends AdminCommand {
        @Mixin
        private TokenLogin login = new TokenLogin();

        @Option(names = "--label", paramLabel = "LABEL", description = "Only those with this name.")
        private @Nullable String label;

        @Mixin
        private Paging paging = new Paging();

        @Override
        public Integer call() throws CliException {
            return login.within(client(), (client, token) -> {
                paging.print(
                        this,
                        "keys",
                        (cursor, limit) ->
                                client.call(KeyApi.LIST_DELETED, new Deletion.Search(label, cursor, limit), token),
                        ListDeleted::table);
                return ExitCode.OK;
            });
        }

        private static String table(Deletion.DeletedList list) {
            TextTable table = new TextTable("NAME", "HANDLE", "KIND", "OBJECTS", "DELETED", "BY", "KEPT UNTIL");
            list.keys()
                    .forEach(it -> table.row(
                            it.name(),
                            it.key(),
                            it.what(),
                            Integer.toString(it.objects()),
                            time(it.deletedAt()),
                            it.deletedBy(),
                            time(it.erasedAt())));
            return table.toString();
        }

        private static String time(Instant time) {
            return time.truncatedTo(ChronoUnit.SECONDS).toString();
        }
    }

    /** A command for one deleted key or secret. */
    abstract static class OfDeleted extends AdminCommand {
        @Mixin
        private TokenLogin login = new TokenLogin();

        @Parameters(paramLabel = "NAME", arity = "0..1", description = "Name of the deleted key or secret.")
        private @Nullable String name;

        @Option(
                names = "--handle",
                paramLabel = "HANDLE",
                description = "Select it by the handle that 'key deleted' shows instead of NAME.")
        private @Nullable String handle;

        abstract int run(AdminClient client, TokenTarget token, String selector) throws CliException;

        @Override
        public final Integer call() throws CliException {
            if ((name == null) == (handle == null)) {
                throw new CliException(ExitCode.USAGE, "specify either NAME or --handle");
            }
            if (handle != null && !handle.matches("\\d{1,20}")) {
                throw new CliException(ExitCode.USAGE, "--handle must be a number");
            }
            String selector = name == null
                    ? Objects.requireNonNull(handle)
                    : KeySelector.name(name).text();
            return login.within(client(), (client, token) -> run(client, token, selector));
        }
    }

    @Command(
            name = "undelete",
            description = {
                "Bring back a deleted key or secret, with its versions and its identity.",
                "Applications whose grants cover its name can use it again at once.",
                "",
                "Example:",
                "  craton-admin key undelete --token payments signing"
            })
    static final class Undelete extends OfDeleted {
        @Option(
                names = "--as",
                paramLabel = "NAME",
                description = "A new name, if another key has taken the former one.")
        private @Nullable String label;

        @Override
        int run(AdminClient client, TokenTarget token, String selector) throws CliException {
            return report(
                    client.call(KeyApi.UNDELETE, new Deletion.Undelete(label), token, selector), KeyChanged::words);
        }
    }

    @Command(
            name = "purge",
            description = {
                "Erase a deleted key or secret now, so that nobody can bring it back.",
                "By default, a second person must approve this.",
                "",
                "Example:",
                "  craton-admin key purge --token payments leaked"
            })
    static final class Purge extends OfDeleted {
        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        int run(AdminClient client, TokenTarget token, String selector) throws CliException {
            confirmation.require(() ->
                    "This erases the deleted key or secret permanently. Anything that only it can decrypt is lost.");
            return report(client.call(KeyApi.PURGE, new Empty(), token, selector), Deletion.Destroyed::words);
        }
    }
}
