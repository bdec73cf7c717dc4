package io.craton.hsm.ops.cli.application;

import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.application.ApplicationApi;
import io.craton.hsm.ops.api.application.ApplicationApi.ApplicationChange;
import io.craton.hsm.ops.api.application.ApplicationApi.ApplicationChanged;
import io.craton.hsm.ops.api.application.ApplicationApi.ApplicationQuery;
import io.craton.hsm.ops.api.application.ApplicationApi.GrantRequest;
import io.craton.hsm.ops.api.application.ApplicationApi.KeyFilter;
import io.craton.hsm.ops.api.application.ApplicationApi.LimitSettings;
import io.craton.hsm.ops.api.application.ApplicationEntry;
import io.craton.hsm.ops.api.application.ClientKind;
import io.craton.hsm.ops.cli.certificate.ClientCertificateCommands;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.OperationCommand;
import io.craton.hsm.ops.cli.command.TokenOption;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code application} commands: who may use which keys. */
@Command(
        name = "application",
        description = "Register the programs that use keys, and control their access.",
        footerHeading = "%nExample:%n",
        footer = {"  craton-admin application onboard web --for pkcs11 --token first --key tls \\", "      --out web"},
        subcommands = {
            ApplicationCommands.ListAll.class,
            ApplicationCommands.Show.class,
            OnboardCommand.class,
            ApplicationCommands.Change.class,
            ClientCertificateCommands.EnrolApplication.class,
            CredentialCommands.class,
            JwtIssuerCommands.class,
            ApplicationCommands.AddGrant.class,
            ApplicationCommands.RemoveGrant.class,
            ApplicationCommands.Revoke.class,
            ApplicationCommands.Delete.class
        })
public final class ApplicationCommands {
    private static final String EXAMPLES = "%nExamples:%n";
    static final String CREDENTIALS =
            "cn:NAME or subject:SUBJECT (a certificate), user:NAME or group:NAME (a Unix account on a node),"
                    + " or jwt:ISSUER,CLAIM=VALUE. Repeatable.";

    private ApplicationCommands() {}

    private static Stream<ApplicationEntry.Rule> grants(Response<ApplicationChanged> reply) {
        return Optional.ofNullable(reply.value().application()).stream().flatMap(it -> it.grants().stream());
    }

    /** A command about one application. */
    abstract static class Named extends OperationCommand {
        @Parameters(paramLabel = "NAME", description = "Name of the application.")
        String name = "";

        Named(AdminOperation operation) {
            super(operation);
        }

        /** Reports a change, and which nodes have confirmed it. */
        final int changed(Response<ApplicationChanged> reply, String sentence) {
            return report(reply, it -> sentence + " " + it.words());
        }
    }

    /** The options of {@code set}, except those for credentials. */
    static final class Settings {
        @Option(names = "--description", paramLabel = "TEXT", description = "What the application is, and who runs it.")
        private @Nullable String description;

        @Option(
                names = "--for",
                split = ",",
                paramLabel = "CLIENT",
                completionCandidates = OnboardCommand.Clients.class,
                description = "Replace its interfaces or KMIP product: ${COMPLETION-CANDIDATES}. Its grants stay.")
        private List<String> clients = new ArrayList<>();

        @Option(names = "--signatures-per-second", paramLabel = "N", description = "Signature rate limit (0: none).")
        private @Nullable Integer signatures;

        @Option(
                names = "--operations-per-second",
                paramLabel = "N",
                description = "Rate limit for other operations (0: none).")
        private @Nullable Integer operations;

        @Option(
                names = "--connections",
                paramLabel = "N",
                description = "Maximum connections per node (0: the default).")
        private @Nullable Integer connections;

        @Option(names = "--sessions", paramLabel = "N", description = "Maximum sessions per node (0: the default).")
        private @Nullable Integer sessions;

        @Option(
                names = "--request-megabytes",
                paramLabel = "N",
                description = "Memory for large requests per node (0: the default).")
        private @Nullable Integer requestMegabytes;

        @Option(
                names = "--self-renewal",
                arity = "1",
                paramLabel = "true|false",
                description = "Whether it may renew its own credentials.")
        private @Nullable Boolean selfRenewal;

        ApplicationChange change(List<String> added, List<String> removed) throws CliException {
            LimitSettings limits = new LimitSettings(signatures, operations, connections, sessions, requestMegabytes);
            return new ApplicationChange(
                    description,
                    clients.isEmpty() ? null : ClientKind.interfacesOf(kinds()),
                    added.isEmpty() ? null : added,
                    removed.isEmpty() ? null : removed,
                    limits.equals(LimitSettings.NONE) ? null : limits,
                    clients.isEmpty() ? null : ClientKind.profileOf(kinds()).text(),
                    selfRenewal);
        }

        private List<ClientKind> kinds() throws CliException {
            try {
                return ClientKind.parseAll(clients);
            } catch (IllegalArgumentException e) {
                throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()));
            }
        }
    }

    @Command(
            name = "list",
            footerHeading = "%nExample:%n",
            footer = {"  craton-admin application list --token payments --key tls"})
    static final class ListAll extends OperationCommand {
        @Mixin
        private TokenOption token = new TokenOption();

        @Option(
                names = "--key",
                paramLabel = "LABEL",
                description = "Only applications that may have access to this key.")
        private @Nullable String label;

        @Option(names = "--key-id", paramLabel = "HEX", description = "Like --key, but by ID.")
        private @Nullable String id;

        ListAll() {
            super(AdminOperation.APPLICATION_LIST_REGISTERED);
        }

        @Override
        public Integer call() throws CliException {
            AdminClient client = client();
            KeyFilter filter = new KeyFilter(token.isGiven() ? token.slot(client) : null, label, id);
            return show(client.call(ApplicationApi.LIST, filter), ApplicationText::table);
        }
    }

    @Command(name = "show")
    static final class Show extends Named {
        Show() {
            super(AdminOperation.APPLICATION_SHOW);
        }

        @Override
        public Integer call() throws CliException {
            return show(client().call(ApplicationApi.SHOW, new ApplicationQuery(true), name), ApplicationText::details);
        }
    }

    @Command(
            name = "set",
            footerHeading = EXAMPLES,
            footer = {
                "  craton-admin application set web --signatures-per-second 500",
                "  craton-admin application set web --add-credential cn:web2"
            })
    static final class Change extends Named {
        @Option(names = "--add-credential", paramLabel = "CREDENTIAL", description = "Add a credential: " + CREDENTIALS)
        private List<String> added = new ArrayList<>();

        @Option(
                names = "--remove-credential",
                paramLabel = "CREDENTIAL",
                description = "Block a credential and end its sessions. Repeatable.")
        private List<String> removed = new ArrayList<>();

        @Mixin
        private Settings settings = new Settings();

        Change() {
            super(AdminOperation.APPLICATION_SET);
        }

        @Override
        public Integer call() throws CliException {
            ApplicationChange change = settings.change(added, removed);
            if (change.equals(ApplicationChange.ofCredentials(null, null))) {
                throw new CliException(ExitCode.USAGE, "specify what to change; see --help");
            }
            return changed(client().call(ApplicationApi.SET, change, name), "Application " + name + " changed.");
        }
    }

    @Command(
            name = "grant",
            footerHeading = EXAMPLES,
            footer = {
                "  craton-admin application grant web --token payments --key tls",
                "  craton-admin application grant ca --token pki --key 'ca-*' --allow use,create",
                "",
                "Without --allow, the application may use the keys, but not export them."
            })
    static final class AddGrant extends Named {
        @Mixin
        private GrantOptions options = new GrantOptions();

        AddGrant() {
            super(AdminOperation.APPLICATION_GRANT);
        }

        @Override
        public Integer call() throws CliException {
            Grant grant = options.grant(client(), Right.USE);
            Response<ApplicationChanged> reply =
                    client().call(ApplicationApi.GRANT, new GrantRequest(grant.text()), name);
            // The stored grant includes the operations of an earlier one for the same keys.
            String words = grants(reply)
                    .filter(rule -> Grant.parse(rule.text()).hasSameKeys(grant))
                    .map(rule -> rule.words())
                    .findFirst()
                    .orElseGet(grant::text);
            return changed(reply, "Granted to " + name + ": " + words + ".");
        }
    }

    @Command(
            name = "ungrant",
            footerHeading = EXAMPLES,
            footer = {
                "  craton-admin application ungrant web --token payments --key tls",
                "  craton-admin application ungrant ca --token pki --key 'ca-*' --allow create",
                "",
                "Name the same token and keys as in the grant. Without --allow, all operations are removed."
            })
    static final class RemoveGrant extends Named {
        @Mixin
        private GrantOptions options = new GrantOptions();

        RemoveGrant() {
            super(AdminOperation.APPLICATION_UNGRANT);
        }

        @Override
        public Integer call() throws CliException {
            Grant grant = options.grant(client(), EnumSet.allOf(Right.class));
            Response<ApplicationChanged> reply =
                    client().call(ApplicationApi.UNGRANT, new GrantRequest(grant.text()), name);
            List<String> left = grants(reply).map(ApplicationEntry.Rule::words).toList();
            return changed(
                    reply,
                    "Grant removed. "
                            + (left.isEmpty()
                                    ? name + " has no access."
                                    : name + " may still: " + String.join("; ", left) + "."));
        }
    }

    @Command(name = "revoke")
    static final class Revoke extends Named {
        @Mixin
        private Confirmation confirmation = new Confirmation();

        Revoke() {
            super(AdminOperation.APPLICATION_REVOKE);
        }

        @Override
        public Integer call() throws CliException {
            confirmation.require(() -> {
                int grants = client().call(ApplicationApi.SHOW, new ApplicationQuery(null), name)
                        .value()
                        .grants()
                        .size();
                return "This ends all sessions of " + name + ", blocks its credentials and removes its " + grants
                        + (grants == 1 ? " grant." : " grants.") + " No key is destroyed.";
            });
            Response<ApplicationChanged> reply = client().call(ApplicationApi.REVOKE, new Empty(), name);
            changed(reply, "Application " + name + " revoked.");
            return Boolean.TRUE.equals(reply.value().sessionsClosed()) ? ExitCode.OK : ExitCode.UNAVAILABLE;
        }
    }

    @Command(name = "delete")
    static final class Delete extends Named {
        @Mixin
        private Confirmation confirmation = new Confirmation();

        Delete() {
            super(AdminOperation.APPLICATION_DELETE);
        }

        @Override
        public Integer call() throws CliException {
            confirmation.require(() -> "This unblocks the credentials of " + name + ".");
            return changed(
                    client().call(ApplicationApi.DELETE, new Empty(), name), "Application " + name + " deleted.");
        }
    }
}
