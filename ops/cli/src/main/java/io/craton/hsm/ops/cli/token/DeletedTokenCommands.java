package io.craton.hsm.ops.cli.token;

import io.craton.hsm.core.Wording;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands for tokens that are deleted, but not erased yet. */
final class DeletedTokenCommands {

    private DeletedTokenCommands() {}

    @Command(name = "deleted", description = "List the deleted tokens that you can bring back.")
    static final class ListDeleted extends AdminCommand {

        @Override
        public Integer call() throws CliException {
            Response<TokenApi.DeletedTokens> found = client().call(TokenApi.LIST_DELETED, new Empty());
            if (!found.value().complete()) {
                note("Some slots do not answer, so there may be more.");
            }
            return show(found, ListDeleted::table);
        }

        private static String table(TokenApi.DeletedTokens list) {
            TextTable table = new TextTable("LABEL", "SLOT", "CONTENTS", "DELETED", "BY", "KEPT UNTIL");
            for (SlotView.Deleted it : list.tokens()) {
                table.row(
                        it.label(),
                        Integer.toString(it.slot()),
                        it.contents(),
                        it.deletedAt().truncatedTo(ChronoUnit.SECONDS),
                        it.deletedBy(),
                        it.erasedAt().truncatedTo(ChronoUnit.SECONDS));
            }
            return table.toString();
        }
    }

    /** A command for one deleted token. */
    abstract static class OfDeleted extends AdminCommand {

        @Option(
                names = "--token",
                paramLabel = "LABEL",
                description = "The token's label, as shown by 'token deleted'.")
        private @Nullable String label;

        @Option(names = "--slot", paramLabel = "N", description = "Select the token by its slot number instead.")
        private @Nullable Integer slot;

        abstract int run(AdminClient client, SlotView.Deleted token) throws CliException;

        @Override
        public final Integer call() throws CliException {
            if ((label == null) == (slot == null)) {
                throw new CliException(ExitCode.USAGE, "specify either --token LABEL or --slot N");
            }
            AdminClient client = client();
            TokenApi.DeletedTokens all =
                    client.call(TokenApi.LIST_DELETED, new Empty()).value();
            List<SlotView.Deleted> found = all.tokens().stream()
                    .filter(it -> it.label().equals(label) || Objects.equals(it.slot(), slot))
                    .toList();
            if (found.size() > 1) {
                throw new CliException(
                        ExitCode.USAGE,
                        "the deleted tokens in slots "
                                + found.stream()
                                        .map(it -> Integer.toString(it.slot()))
                                        .collect(Collectors.joining(", "))
                                + " have this label; use --slot");
            }
            if (!all.complete() && (found.isEmpty() || slot == null)) {
                throw new CliException(
                        ExitCode.UNAVAILABLE, "some slots do not answer, so the deleted token cannot be identified");
            }
            if (found.isEmpty()) {
                throw new CliException(
                        ExitCode.FAILED,
                        (label == null
                                        ? "slot " + slot + " has no deleted token"
                                        : "no deleted token has the label " + Wording.quote(label))
                                + "; see 'craton-admin token deleted'");
            }
            return run(client, found.getFirst());
        }
    }

    @Command(
            name = "undelete",
            description = {
                "Bring back a deleted token, with its keys, PINs, grants and approval rules.",
                "Applications can use it again at once.",
                "",
                "Example:",
                "  craton-admin token undelete --token payments"
            })
    static final class Undelete extends OfDeleted {

        @Option(
                names = "--as",
                paramLabel = "NAME",
                description = "A new label, if another token has taken the former one.")
        private @Nullable String newLabel;

        @Override
        int run(AdminClient client, SlotView.Deleted token) throws CliException {
            var request = new TokenApi.UndeleteRequest(token.serial(), newLabel);
            return report(client.call(TokenApi.UNDELETE, request, token.slot()), TokenApi.TokenChanged::words);
        }
    }

    @Command(
            name = "purge",
            description = {
                "Erase a deleted token now, and free its slot.",
                "By default, a second person must approve this.",
                "",
                "Example:",
                "  craton-admin token purge --token payments"
            })
    static final class Purge extends OfDeleted {

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        int run(AdminClient client, SlotView.Deleted token) throws CliException {
            confirmation.require(() -> "The deleted token " + Wording.quote(token.label()) + " has " + token.contents()
                    + ". This erases it permanently.");
            var request = new TokenApi.BlankRequest(token.serial());
            return report(client.call(TokenApi.PURGE, request, token.slot()), TokenApi.TokenChanged::words);
        }
    }
}
