package io.craton.hsm.ops.cli.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.client.FileErrors;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code application api-token} commands. */
@Command(
        name = "api-token",
        description = "Create, list and revoke the API tokens of applications.",
        subcommands = {ApiTokenCommands.Create.class, ApiTokenCommands.ListAll.class, ApiTokenCommands.Revoke.class})
final class ApiTokenCommands {
    private ApiTokenCommands() {}

    @Command(
            name = "create",
            footer = {
                "",
                "An application can have two valid tokens, so that you can replace one without an interruption.",
                "",
                "Example: craton-admin application api-token create web --days 30 --out web.token"
            })
    static final class Create extends ApplicationCommands.Named {
        @Option(names = "--days", paramLabel = "N", description = "Lifetime of the token (default: 90).")
        private @Nullable Integer days;

        @Option(names = "--out", paramLabel = "FILE", description = "A new file for the token, instead of the output.")
        private @Nullable Path out;

        Create() {
            super(AdminOperation.API_TOKEN_CREATE);
        }

        @Override
        public Integer call() throws CliException {
            Path file = out;
            if (file != null && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                throw new CliException(ExitCode.USAGE, file + " exists; use another --out");
            }
            JsonNode reply = send(days == null ? new RequestBody() : new RequestBody().put("days", days), name);
            String token = reply.path("token").asText();
            String sentence = "API token " + reply.path("id").asText() + " of " + name + " is valid until "
                    + reply.path("expiresAt").asText() + ".";
            if (file == null) {
                print(reply, () -> token + System.lineSeparator());
                note(sentence + " It cannot be shown again. "
                        + reply.path("words").asText());
                return ExitCode.OK;
            }
            write(file, token, reply.path("id").asText());
            return changed(((ObjectNode) reply).without("token"), sentence + " Wrote it to " + file + ".");
        }

        private void write(Path file, String token, String id) throws CliException {
            try {
                PrivateFile.replace(file.toAbsolutePath(), token.getBytes(StandardCharsets.US_ASCII));
            } catch (IOException e) {
                throw new CliException(
                        ExitCode.FAILED,
                        "cannot write " + file + ": " + FileErrors.reason(e)
                                + "; revoke the lost token with 'craton-admin application api-token revoke " + name
                                + " "
                                + id + "'");
            }
        }
    }

    @Command(name = "list", description = "List the API tokens of all applications, and when they expire.")
    static final class ListAll extends AdminCommand {
        @Override
        public Integer call() throws CliException {
            ObjectNode document = JsonNodeFactory.instance.objectNode();
            ArrayNode tokens = document.putArray("apiTokens");
            TextTable table = new TextTable("APPLICATION", "ID", "STATE", "EXPIRES");
            for (JsonNode application :
                    client().call(AdminOperation.APPLICATION_LIST_REGISTERED).path("applications")) {
                String name = application.path("name").asText();
                for (JsonNode token : application.path("apiTokens")) {
                    tokens.addObject().put("application", name).setAll((ObjectNode) token);
                    table.row(
                            name,
                            token.path("id").asText(),
                            token.path("state").asText(),
                            token.path("expiresAt").asText());
                }
            }
            print(document, table::toString);
            return ExitCode.OK;
        }
    }

    @Command(
            name = "revoke",
            description = "Revoke an API token, and the sign-ins that were made with it.",
            footer = {"", "Example: craton-admin application api-token revoke web 3f9a1c0e5b7d2468"})
    static final class Revoke extends AdminCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "Name of the application.")
        private String name = "";

        @Parameters(index = "1", paramLabel = "ID", description = "ID of the token, as 'api-token list' shows it.")
        private String id = "";

        @Override
        public Integer call() throws CliException {
            JsonNode reply = client().send(
                            AdminOperation.APPLICATION_SET,
                            new RequestBody().put("removeCredentials", List.of(credential())),
                            name);
            return done(
                    reply,
                    "API token " + id + " revoked. " + reply.path("words").asText());
        }

        /** Checked here, because a token that was given in place of its ID must not reach the audit log. */
        private String credential() throws CliException {
            try {
                return Credential.parse("token:" + id).text();
            } catch (IllegalArgumentException e) {
                throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()));
            }
        }
    }
}
