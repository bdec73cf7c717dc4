package io.craton.hsm.ops.cli.application;

import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.api.application.ApplicationApi;
import io.craton.hsm.ops.api.application.ApplicationApi.ApplicationChange;
import io.craton.hsm.ops.api.application.ApplicationApi.NewCredential;
import io.craton.hsm.ops.api.application.ApplicationApi.SecretLifetime;
import io.craton.hsm.ops.api.application.ApplicationEntry;
import io.craton.hsm.ops.api.application.ApplicationEntry.GeneratedEntry;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** The commands {@code application api-token} and {@code application access-key}. */
abstract class CredentialCommands {
    private static final String TWO =
            "An application can have two valid ones, so that you can replace one without an interruption.";

    private final SecretKind kind;

    private CredentialCommands(SecretKind kind) {
        this.kind = kind;
    }

    @Command(
            name = "api-token",
            description = "Create, list and revoke the API tokens of applications.",
            subcommands = {CreateApiToken.class, ListAll.class, Revoke.class})
    static final class ApiTokens extends CredentialCommands {
        ApiTokens() {
            super(SecretKind.API_TOKEN);
        }
    }

    @Command(
            name = "access-key",
            description = "Create, list and revoke the access keys of applications, for AWS clients.",
            subcommands = {CreateAccessKey.class, ListAll.class, Revoke.class})
    static final class AccessKeys extends CredentialCommands {
        AccessKeys() {
            super(SecretKind.ACCESS_KEY);
        }
    }

    @Command(
            name = "create",
            footer = {"", TWO, "", "Example: craton-admin application api-token create web --days 30 --out web.token"})
    static final class CreateApiToken extends Create {
        CreateApiToken() {
            super(SecretKind.API_TOKEN);
        }
    }

    @Command(
            name = "create",
            footer = {
                "",
                "The output sets AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. " + TWO,
                "",
                "Example: craton-admin application access-key create web --out web.env"
            })
    static final class CreateAccessKey extends Create {
        CreateAccessKey() {
            super(SecretKind.ACCESS_KEY);
        }
    }

    abstract static class Create extends ApplicationCommands.Named {
        private final SecretKind kind;

        @Option(names = "--days", paramLabel = "N", description = "Days until expiry (default: 90).")
        private @Nullable Integer days;

        @Option(names = "--out", paramLabel = "FILE", description = "A new file for the secret, instead of the output.")
        private @Nullable Path out;

        Create(SecretKind kind) {
            super(kind.creation());
            this.kind = kind;
        }

        @Override
        public Integer call() throws CliException {
            Path file = out;
            if (file != null && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                throw new CliException(ExitCode.USAGE, file + " exists; use another --out");
            }
            Response<NewCredential> reply =
                    client().call(ApplicationApi.creation(kind), new SecretLifetime(days), name);
            NewCredential created = reply.value();
            String content = kind.file(created.id(), created.secret());
            String sentence =
                    kind.title() + " " + created.id() + " of " + name + " is valid until " + created.expiresAt() + ".";
            if (file == null) {
                print(reply, () -> content.strip() + System.lineSeparator());
                note(sentence + " It cannot be shown again. " + created.words());
                return ExitCode.OK;
            }
            write(file, content, created.id());
            return done(
                    new Written(created.id(), created.expiresAt(), created.unconfirmedNodes()),
                    sentence + " Wrote it to " + file + ". " + created.words());
        }

        /** The response without the secret. */
        record Written(String id, Instant expiresAt, List<String> unconfirmedNodes) {}

        private void write(Path file, String content, String id) throws CliException {
            try {
                PrivateFile.replace(file.toAbsolutePath(), content.getBytes(StandardCharsets.US_ASCII));
            } catch (IOException e) {
                throw new CliException(
                        ExitCode.FAILED,
                        "cannot write " + file + ": " + FileErrors.reason(e)
                                + "; revoke the lost " + kind.noun() + " with 'craton-admin application "
                                + kind.command() + " revoke " + name
                                + " "
                                + id + "'");
            }
        }
    }

    @Command(name = "list", description = "List these credentials of all applications, and when they expire.")
    static final class ListAll extends AdminCommand {
        record Entry(String application, String id, ApplicationEntry.Validity state, Instant expiresAt) {}

        @ParentCommand
        @SuppressWarnings("NullAway.Init")
        private CredentialCommands parent;

        @Override
        public Integer call() throws CliException {
            List<Entry> entries = new ArrayList<>();
            TextTable table = new TextTable("APPLICATION", "ID", "STATE", "EXPIRES");
            for (ApplicationEntry application : client().call(
                            ApplicationApi.LIST, new ApplicationApi.KeyFilter(null, null, null))
                    .value()
                    .applications()) {
                for (GeneratedEntry it : application.generated(parent.kind)) {
                    entries.add(new Entry(application.name(), it.id(), it.state(), it.expiresAt()));
                    table.row(application.name(), it.id(), it.state(), it.expiresAt());
                }
            }
            print(Map.of(parent.kind.field(), entries), table::toString);
            return ExitCode.OK;
        }
    }

    @Command(name = "revoke", description = "Revoke the credential, and any sign-ins that were made with it.")
    static final class Revoke extends AdminCommand {
        @ParentCommand
        @SuppressWarnings("NullAway.Init")
        private CredentialCommands parent;

        @Parameters(index = "0", paramLabel = "NAME", description = "Name of the application.")
        private String name = "";

        @Parameters(index = "1", paramLabel = "ID", description = "ID of the credential, as 'list' shows it.")
        private String id = "";

        @Override
        public Integer call() throws CliException {
            ApplicationChange change = ApplicationChange.ofCredentials(null, List.of(credential()));
            return report(
                    client().call(ApplicationApi.SET, change, name),
                    it -> parent.kind.title() + " " + id + " revoked. " + it.words());
        }

        /** Checked here, because a secret that was given in place of its ID must not reach the audit log. */
        private String credential() throws CliException {
            try {
                return Credential.parse(parent.kind.prefix() + id).text();
            } catch (IllegalArgumentException e) {
                throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()));
            }
        }
    }
}
