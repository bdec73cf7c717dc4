package io.craton.hsm.ops.cli.application;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.application.JwtIssuerApi;
import io.craton.hsm.ops.api.application.JwtIssuerApi.JwtIssuerRequest;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.InputFiles;
import io.craton.hsm.ops.cli.command.OperationCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code application jwt-issuer} commands. */
@Command(
        name = "jwt-issuer",
        description = "Let applications sign in with JWTs, for example from GitLab.",
        subcommands = {JwtIssuerCommands.ListAll.class, JwtIssuerCommands.Store.class, JwtIssuerCommands.Remove.class})
final class JwtIssuerCommands {
    private JwtIssuerCommands() {}

    @Command(name = "list")
    static final class ListAll extends OperationCommand {
        ListAll() {
            super(AdminOperation.JWT_ISSUER_LIST);
        }

        @Override
        public Integer call() throws CliException {
            return show(client().call(JwtIssuerApi.LIST), list -> {
                TextTable table = new TextTable("NAME", "ISSUER", "AUDIENCE", "KEYS", "APPLICATIONS");
                list.issuers()
                        .forEach(it -> table.row(
                                it.name(),
                                it.issuer(),
                                it.audience(),
                                it.keys(),
                                String.join(", ", it.applications())));
                return table.toString();
            });
        }
    }

    @Command(
            name = "set",
            footer = {
                "Without --jwks-url or --jwks-file, the nodes find the issuer's keys by OpenID Connect Discovery.",
                "",
                "Example:",
                "  craton-admin application jwt-issuer set gitlab --issuer https://gitlab.com \\",
                "      --audience craton"
            })
    static final class Store extends OperationCommand {
        @Parameters(paramLabel = "NAME", description = "Your name for the issuer.")
        private String name = "";

        @Option(names = "--issuer", required = true, paramLabel = "URL", description = "Expected 'iss' claim.")
        private String issuer = "";

        @Option(
                names = "--audience",
                required = true,
                paramLabel = "TEXT",
                description = "Expected 'aud' claim. Choose a value that no other service accepts.")
        private String audience = "";

        @Option(names = "--jwks-url", paramLabel = "URL", description = "Where the nodes fetch the issuer's keys.")
        private @Nullable String jwksUrl;

        @Option(names = "--jwks-file", paramLabel = "FILE", description = "The issuer's public keys, as JWKS.")
        private @Nullable Path jwks;

        @Option(names = "--trusted-ca", paramLabel = "FILE", description = "CAs of the issuer's HTTPS server, in PEM.")
        private @Nullable Path authorities;

        Store() {
            super(AdminOperation.JWT_ISSUER_SET);
        }

        @Override
        public Integer call() throws CliException {
            JwtIssuerRequest request = new JwtIssuerRequest(
                    issuer,
                    audience,
                    jwksUrl,
                    jwks == null ? null : InputFiles.text(jwks),
                    authorities == null ? null : CertificatesPem.write(InputFiles.certificates(authorities)));
            return report(
                    client().call(JwtIssuerApi.SET, request, name),
                    it -> "JWT issuer " + name + " saved. " + it.words());
        }
    }

    @Command(name = "remove")
    static final class Remove extends OperationCommand {
        @Parameters(paramLabel = "NAME", description = "Name of the issuer.")
        private String name = "";

        @Mixin
        private Confirmation confirmation = new Confirmation();

        Remove() {
            super(AdminOperation.JWT_ISSUER_REMOVE);
        }

        @Override
        public Integer call() throws CliException {
            confirmation.require(() -> "No node will accept the JWTs of " + name + ", or the sign-ins made with them.");
            return report(
                    client().call(JwtIssuerApi.REMOVE, new Empty(), name),
                    it -> "JWT issuer " + name + " removed. " + it.words());
        }
    }
}
