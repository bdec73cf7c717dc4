package io.craton.hsm.ops.cli.key;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.cli.command.TokenLogin;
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
            "sign, verify, encrypt, decrypt, wrap, unwrap, derive, encapsulate or decapsulate.";

    private KeyLimitCommands() {}

    @Command(
            name = "show",
            description = {
                "Show the usage limits of a key, and how much of them is used.",
                "",
                "Example: craton-admin key limit show --token payments signing"
            })
    static final class Show extends AdminCommand {
        @Mixin
        private TokenLogin.OrPublic login = new TokenLogin.OrPublic();

        @Mixin
        private KeySelection key = new KeySelection();

        @Override
        public Integer call() throws CliException {
            key.check();
            return login.within(client(), (client, session) -> {
                JsonNode limits = client.call(AdminOperation.KEY_LIMIT_SHOW, session, key.handle(client, session));
                print(limits, () -> text(limits));
                return ExitCode.OK;
            });
        }
    }

    @Command(
            name = "set",
            description = {
                "Set a usage limit of a key, or unblock the key after a restore.",
                "A key with a limit cannot be copied, wrapped or read.",
                "",
                "Example: craton-admin key limit set --token payments signing --operation sign --total 10000 --per-day 500",
                "Example: craton-admin key limit set --token payments signing --operation sign --used 7200 --used-today 90"
            })
    static final class SetLimit extends AdminCommand {
        @Mixin
        private TokenLogin login = new TokenLogin();

        @Mixin
        private KeySelection key = new KeySelection();

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Option(names = "--operation", required = true, paramLabel = "NAME", description = OPERATION_HELP)
        private String operation = "";

        @Option(
                names = "--total",
                paramLabel = "N",
                description = "Maximum for the life of the key, including the uses counted so far.")
        private @Nullable Long total;

        @Option(names = "--per-day", paramLabel = "N", description = "Maximum for each day in UTC.")
        private @Nullable Long perDay;

        @Option(
                names = "--used",
                paramLabel = "N",
                description = "Raise the total count. Required for a total limit after a restore.")
        private @Nullable Long used;

        @Option(
                names = "--used-today",
                paramLabel = "N",
                description = "Raise today's count. Required for a daily limit after a restore.")
        private @Nullable Long usedToday;

        @Override
        public Integer call() throws CliException {
            key.check();
            if (total == null && perDay == null && used == null && usedToday == null) {
                throw new CliException(ExitCode.USAGE, "specify --total, --per-day, --used or --used-today");
            }
            if (used != null || usedToday != null) {
                confirmation.require(() -> "A count can never be lowered again.");
            }
            return login.within(client(), (client, session) -> {
                try (RequestBody body = new RequestBody().put("operation", operation)) {
                    put(body, "total", total);
                    put(body, "perDay", perDay);
                    put(body, "used", used);
                    put(body, "usedToday", usedToday);
                    return done(
                            client.send(AdminOperation.KEY_LIMIT_SET, body, session, key.handle(client, session)),
                            "Limit set.");
                }
            });
        }

        private static void put(RequestBody body, String field, @Nullable Long value) {
            if (value != null) {
                body.put(field, value);
            }
        }
    }

    @Command(
            name = "remove",
            description = {
                "Remove a usage limit of a key. Its count is kept, but uses without a limit are not counted.",
                "",
                "Example: craton-admin key limit remove --token payments signing --operation sign --period day"
            })
    static final class Remove extends AdminCommand {
        @Mixin
        private TokenLogin login = new TokenLogin();

        @Mixin
        private KeySelection key = new KeySelection();

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Option(names = "--operation", required = true, paramLabel = "NAME", description = OPERATION_HELP)
        private String operation = "";

        @Option(names = "--period", paramLabel = "PERIOD", description = "total or day (default: both).")
        private @Nullable String period;

        @Override
        public Integer call() throws CliException {
            key.check();
            confirmation.require(
                    () -> "Uses without a limit are not counted, and a key without limits may be copied or wrapped.");
            String query = "?operation=" + encoded(operation) + (period == null ? "" : "&period=" + encoded(period));
            return login.within(
                    client(),
                    (client, session) -> done(
                            client.delete(AdminOperation.KEY_LIMIT_REMOVE.pathWith(session, key.handle(client, session))
                                    + query),
                            "Limit removed."));
        }
    }

    static String text(JsonNode view) {
        if (view.path("limits").isEmpty() && !view.has("oneTimeKeys")) {
            return "This key has no usage limits.\n";
        }
        TextTable table = new TextTable("OPERATION", "PERIOD", "LIMIT", "USED", "RESERVED", "LEFT", "STATUS");
        view.path("limits")
                .forEach(limit -> row(
                        table,
                        limit.path("operation").asText(),
                        limit.path("period").asText(),
                        limit,
                        "blocked until you set the count"));
        if (view.has("oneTimeKeys")) {
            row(table, "sign", "one-time keys", view.path("oneTimeKeys"), "blocked permanently");
        }
        return table
                + (view.path("unlimited").isEmpty()
                        ? ""
                        : "\nNo limit: " + ClusterText.joined(view.path("unlimited")) + "\n");
    }

    private static void row(TextTable table, String operation, String period, JsonNode limit, String blocked) {
        String left = limit.path("left").asText();
        String open = left.equals("0") ? "reached" : "ok";
        table.row(
                operation,
                period,
                limit.path("max").asText(),
                limit.path("used").asText(),
                limit.path("reserved").asText(),
                left,
                limit.path("blocked").asBoolean() ? blocked : open);
    }
}
