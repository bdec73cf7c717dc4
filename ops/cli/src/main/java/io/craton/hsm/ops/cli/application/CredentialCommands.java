package io.craton.hsm.ops.cli.application;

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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code application credential} commands, for the credentials that the cluster generates. */
@Command(
        name = "credential",
        description = "Create, list and revoke the API tokens and AWS access keys of applications.",
        subcommands = {
            CredentialCommands.Create.class,
            CredentialCommands.ListAll.class,
            CredentialCommands.Revoke.class
        })
final class CredentialCommands {
    private CredentialCommands() {}

    @Command(
            name = "create",
            description = {
                "Create an API token or an AWS access key for an application.",
                "The secret is shown only once. An application can have two of each kind, so you can"
                        + " replace one without downtime.",
                "",
                "Example:",
                "  craton-admin application credential create web --days 30 --out web.token"
            })
    static final class Create extends AdminCommand {
        @Parameters(paramLabel = "NAME", description = "Name of the application.")
        private String name = "";

        @Option(names = "--access-key", description = "Create an AWS access key instead of an API token.")
        private boolean isAccessKey;

        @Option(names = "--days", paramLabel = "N", description = "Days until expiry (default: 90).")
        private @Nullable Integer days;

        @Option(names = "--out", paramLabel = "FILE", description = "Write the secret to this new file.")
        private @Nullable Path out;

        @Override
        public Integer call() throws CliException {
            SecretKind kind = isAccessKey ? SecretKind.ACCESS_KEY : SecretKind.API_TOKEN;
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
                                + "; revoke the lost credential with 'craton-admin application credential revoke "
                                + name + " " + id + "'");
            }
        }
    }

    @Command(name = "list", description = "List all API tokens and access keys, with their expiry dates.")
    static final class ListAll extends AdminCommand {
        record Entry(String application, String kind, String id, ApplicationEntry.Validity state, Instant expiresAt) {}

        @Override
        public Integer call() throws CliException {
            List<Entry> entries = new ArrayList<>();
            for (ApplicationEntry application : client().call(
                            ApplicationApi.LIST, new ApplicationApi.KeyFilter(null, null, null))
                    .value()
                    .applications()) {
                for (SecretKind kind : SecretKind.values()) {
                    for (GeneratedEntry it : application.generated(kind)) {
                        entries.add(new Entry(application.name(), kind.command(), it.id(), it.state(), it.expiresAt()));
                    }
                }
            }
            TextTable table = new TextTable("APPLICATION", "KIND", "ID", "STATE", "EXPIRES");
            entries.forEach(it -> table.row(it.application(), it.kind(), it.id(), it.state(), it.expiresAt()));
            print(Map.of("credentials", entries), table::toString);
            return ExitCode.OK;
        }
    }

    @Command(name = "revoke", description = "Revoke an API token or access key, and end its sign-ins.")
    static final class Revoke extends AdminCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "Name of the application.")
        private String name = "";

        @Parameters(index = "1", paramLabel = "ID", description = "ID of the credential, as 'list' shows it.")
        private String id = "";

        @Override
        public Integer call() throws CliException {
            // A secret that was given in place of its ID must not reach the audit log.
            SecretKind kind = Stream.of(SecretKind.values())
                    .filter(it -> it.isId(id))
                    .findFirst()
                    .orElseThrow(
                            () -> new CliException(
                                    ExitCode.USAGE,
                                    "this is not the ID of an API token or an access key; see 'craton-admin application credential list'"));
            ApplicationChange change = ApplicationChange.ofCredentials(null, List.of(kind.prefix() + id));
            return report(
                    client().call(ApplicationApi.SET, change, name),
                    it -> kind.title() + " " + id + " revoked. " + it.words());
        }
    }
}
