package io.craton.hsm.ops.cli.key;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyChanged;
import io.craton.hsm.ops.api.key.KeyLimitView;
import io.craton.hsm.ops.api.key.LimitRemoval;
import io.craton.hsm.ops.api.key.LimitRequest;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The usage limits of keys. */
@Command(
        name = "limit",
        description = "Limit how often a key can be used, in total or per day.",
        subcommands = {KeyLimitCommands.Show.class, KeyLimitCommands.SetLimit.class, KeyLimitCommands.Remove.class})
final class KeyLimitCommands {
    private static final String OPERATION_HELP =
            "sign, verify, encrypt, decrypt, wrap, unwrap, derive, encapsulate or decapsulate. 'protect' counts"
                    + " sign, encrypt, wrap, derive and encapsulate together, and 'protect-bytes' counts their bytes.";

    private KeyLimitCommands() {}

    @Command(
            name = "show",
            description = {
                "Show a key's usage limits and current counts.",
                "",
                "Example:",
                "  craton-admin key limit show --token payments signing"
            })
    static final class Show extends SelectedKeyCommand.OrPublic {
        @Override
        int run(SelectedKey key) throws CliException {
            return show(key.call(KeyApi.SHOW_LIMITS, new Empty()), it -> text(key, it));
        }
    }

    @Command(
            name = "set",
            description = {
                "Limit how often a key can be used, or unblock it after a restore.",
                "Once you limit an individual operation such as sign, the key cannot be copied, wrapped or read.",
                "",
                "Examples:",
                "  craton-admin key limit set --token payments signing --operation sign \\",
                "      --per-day 500",
                "  craton-admin key limit set --token payments signing --operation sign \\",
                "      --used 7200"
            })
    static final class SetLimit extends SelectedKeyCommand.WithPin {
        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Option(names = "--operation", required = true, paramLabel = "NAME", description = OPERATION_HELP)
        private String operation = "";

        @Option(
                names = "--total",
                paramLabel = "N",
                description = "Maximum over the key's lifetime, including uses already counted.")
        private @Nullable Long total;

        @Option(names = "--per-day", paramLabel = "N", description = "Maximum per day (UTC).")
        private @Nullable Long perDay;

        @Option(
                names = "--used",
                paramLabel = "N",
                description = "Raise the total count. After a restore, this unblocks a total limit.")
        private @Nullable Long used;

        @Option(
                names = "--used-today",
                paramLabel = "N",
                description = "Raise today's count. After a restore, this unblocks a daily limit.")
        private @Nullable Long usedToday;

        @Override
        int run(SelectedKey key) throws CliException {
            if (used != null || usedToday != null) {
                confirmation.require(() -> "The counts of the " + key.words() + " can never be lowered again.");
            }
            return report(
                    key.call(KeyApi.SET_LIMIT, new LimitRequest(operation, total, perDay, used, usedToday)),
                    KeyChanged::words);
        }

        @Override
        void check() throws CliException {
            if (total == null && perDay == null && used == null && usedToday == null) {
                throw new CliException(ExitCode.USAGE, "specify --total, --per-day, --used or --used-today");
            }
        }
    }

    @Command(
            name = "remove",
            description = {
                "Remove a usage limit. Counting stops, and the count so far is kept.",
                "",
                "Example:",
                "  craton-admin key limit remove --token payments signing --operation sign"
            })
    static final class Remove extends SelectedKeyCommand.WithPin {
        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Option(names = "--operation", required = true, paramLabel = "NAME", description = OPERATION_HELP)
        private String operation = "";

        @Option(names = "--period", paramLabel = "total|day", description = "Which limit to remove (default: both).")
        private @Nullable String period;

        @Override
        int run(SelectedKey key) throws CliException {
            confirmation.require(() -> "This removes a limit of the " + key.words()
                    + ". Uses without a limit are not counted, and a key without limits may be copied or wrapped.");
            return report(
                    key.call(KeyApi.REMOVE_LIMIT, new LimitRemoval(operation, period)),
                    _ -> "Limit removed from the " + key.words() + ".");
        }
    }

    private static String text(SelectedKey key, KeyLimitView view) {
        KeyLimitView.OneTimeKeys oneTime = view.oneTimeKeys();
        if (view.limits().isEmpty() && oneTime == null) {
            return PlainText.of("The " + key.words() + " has no usage limits.") + "\n";
        }
        TextTable table = new TextTable("OPERATION", "PERIOD", "LIMIT", "USED", "RESERVED", "LEFT", "STATUS");
        for (KeyLimitView.LimitEntry it : view.limits()) {
            String status = it.blocked() ? "blocked until you set the count" : status(it.left() == 0);
            table.row(
                    KeyText.cells(it.operation(), it.period(), it.max(), it.used(), it.reserved(), it.left(), status));
        }
        if (oneTime != null) {
            String status = oneTime.blocked()
                    ? "blocked permanently"
                    : status(oneTime.left().equals("0"));
            table.row("sign", "one-time keys", oneTime.max(), oneTime.used(), "", oneTime.left(), status);
        }
        return table + (view.unlimited().isEmpty() ? "" : "\nNo limit: " + String.join(", ", view.unlimited()) + "\n");
    }

    private static String status(boolean isReached) {
        return isReached ? "reached" : "ok";
    }
}
