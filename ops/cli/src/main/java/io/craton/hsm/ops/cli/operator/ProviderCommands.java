package io.craton.hsm.ops.cli.operator;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.ops.api.operator.ActionResult;
import io.craton.hsm.ops.api.operator.ProviderApi;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.OperationCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.SecretSource;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code operator provider} commands: add, change and remove LDAP directories and OpenID providers. */
@Command(
        name = "provider",
        description = "Let operators sign in through LDAP or OpenID Connect (single sign-on).",
        subcommands = {
            ProviderCommands.ListAll.class,
            ProviderCommands.Ldap.class,
            ProviderCommands.Oidc.class,
            ProviderCommands.Show.class,
            ProviderCommands.Test.class,
            ProviderCommands.Remove.class
        })
final class ProviderCommands {
    private ProviderCommands() {}

    /** Base class of the commands that add or change a provider. They test the connection before they save. */
    abstract static class Save extends AdminCommand {
        final ProviderRequest request;
        private final String secretName;

        @Parameters(
                paramLabel = "NAME",
                description = "Your name for the provider. To change one, give only the options that differ.")
        private String name = "";

        @Option(
                names = "--trusted-ca",
                paramLabel = "FILE",
                description = "PEM file with the CAs of the provider's servers.")
        private @Nullable Path authorities;

        @Option(
                names = "--secret-file",
                paramLabel = "FILE",
                description = "Read the service account's password or the client secret from FILE. For a new"
                        + " provider, you are otherwise prompted.")
        private @Nullable String secretFile;

        @Option(names = "--dry-run", description = "Only test the connection.")
        private boolean dryRun;

        @Option(names = "--no-test", description = "Save without testing the connection.")
        private boolean noTest;

        Save(String kind, String secretName) {
            this.secretName = secretName;
            this.request = new ProviderRequest(kind);
        }

        @Override
        public final Integer call() throws CliException {
            if (dryRun && noTest) {
                throw new CliException(ExitCode.USAGE, "--dry-run and --no-test exclude each other");
            }
            if (authorities != null) {
                request.trust(certificates(authorities));
            }
            AdminClient client = client();
            char[] secret =
                    secretFile != null || ProviderRequest.find(client, name).isEmpty()
                            ? SecretSource.read(secretFile, secretName, "--secret-file")
                            : new char[0];
            try {
                if (!noTest) {
                    Response<ProviderApi.TestResult> check =
                            request.send(client, ProviderApi.TEST_SETTINGS, name, secret);
                    if (dryRun || !check.value().ok()) {
                        report(check, it -> name + ": " + it.words() + " Nothing was saved.");
                        return check.value().ok() ? ExitCode.OK : ExitCode.FAILED;
                    }
                }
                return report(request.send(client, ProviderApi.SET, name, secret), ActionResult::words);
            } finally {
                Arrays.fill(secret, '\0');
            }
        }

        /** Only the certificates are sent, even if the file also contains a private key. */
        private static List<X509Certificate> certificates(Path file) throws CliException {
            try {
                return PemFiles.certificates(file);
            } catch (TlsFilesException e) {
                throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()));
            }
        }
    }

    @Command(
            name = "ldap",
            description = "Add or change an LDAP directory.",
            footerHeading = "%nExample:%n",
            footer = {
                "  craton-admin operator provider ldap corp --servers ldap.example.com:636 \\",
                "      --trusted-ca ldap-ca.pem --account-dn cn=hsm,dc=example \\",
                "      --people-base ou=people,dc=example --groups-base ou=groups,dc=example"
            })
    static final class Ldap extends Save {
        Ldap() {
            super("ldap", "The password of the service account");
        }

        @Option(
                names = "--servers",
                paramLabel = "HOST:PORT",
                description = "1 to 8 servers in order of preference, separated by commas.")
        void servers(String value) {
            request.fields.put("servers", value);
        }

        @Option(names = "--security", paramLabel = "MODE", description = "ldaps (default) or start-tls.")
        void security(String value) {
            request.fields.put("security", value);
        }

        @Option(names = "--account-dn", paramLabel = "DN", description = "The service account for searches.")
        void accountDn(String value) {
            request.fields.put("accountDn", value);
        }

        @Option(
                names = "--people-base",
                paramLabel = "DN",
                description = "Base DN for user searches, such as ou=people,dc=example,dc=com.")
        void peopleBase(String value) {
            request.fields.put("peopleBase", value);
        }

        @Option(
                names = "--name-attribute",
                paramLabel = "NAME",
                description = "The attribute with the sign-in name (default: uid).")
        void nameAttribute(String value) {
            request.fields.put("nameAttribute", value);
        }

        @Option(
                names = "--object-class",
                paramLabel = "NAME",
                description = "The object class of people (default: person).")
        void objectClass(String value) {
            request.fields.put("objectClass", value);
        }

        @Option(names = "--groups-base", paramLabel = "DN", description = "Base DN for group searches.")
        void groupsBase(String value) {
            request.fields.put("groupsBase", value);
        }

        @Option(
                names = "--member-attribute",
                paramLabel = "NAME",
                description =
                        "The attribute with the members of a group: member (default), uniqueMember, or memberUid for"
                                + " posixGroup.")
        void memberAttribute(String value) {
            request.fields.put("memberAttribute", value);
        }

        @Option(names = "--max-depth", paramLabel = "N", description = "Levels of nested groups, 1 to 16 (default: 4).")
        void maxDepth(int value) {
            request.fields.put("maxDepth", value);
        }
    }

    @Command(
            name = "oidc",
            description = "Add or change an OpenID Connect provider.",
            footerHeading = "%nExample:%n",
            footer = {
                "  craton-admin operator provider oidc sso --issuer https://id.example.com \\",
                "      --client-id hsm \\",
                "      --redirect https://hsm.example.com/sign-in/oidc/sso/return"
            })
    static final class Oidc extends Save {
        Oidc() {
            super("oidc", "The client secret");
        }

        @Option(names = "--issuer", paramLabel = "URL", description = "The issuer, exactly as the provider writes it.")
        void issuer(String value) {
            request.fields.put("issuer", value);
        }

        @Option(names = "--client-id", paramLabel = "ID", description = "The client ID of the cluster.")
        void clientId(String value) {
            request.fields.put("clientId", value);
        }

        @Option(
                names = "--redirect",
                paramLabel = "URL",
                description = "The redirect URI: https://CONSOLE/sign-in/oidc/NAME/return.")
        void redirect(String value) {
            request.fields.put("redirect", value);
        }

        @Option(
                names = "--name-claim",
                paramLabel = "CLAIM",
                description = "The claim with the operator's name (default: sub).")
        void nameClaim(String value) {
            request.fields.put("nameClaim", value);
        }

        @Option(
                names = "--groups-claim",
                paramLabel = "CLAIM",
                description = "The claim with the groups (default: groups).")
        void groupsClaim(String value) {
            request.fields.put("groupsClaim", value);
        }

        @Option(names = "--scopes", paramLabel = "SCOPES", description = "Scopes besides openid, separated by commas.")
        void scopes(String value) {
            request.fields.put("scopes", value);
        }

        @Option(
                names = "--answer-seconds",
                paramLabel = "N",
                description = "Timeout for requests to the provider (default: 5).")
        void answerSeconds(int value) {
            request.fields.put("answerSeconds", value);
        }

        @Option(
                names = "--clock-skew-seconds",
                paramLabel = "N",
                description = "Allowed difference between the clocks (default: 30).")
        void clockSkewSeconds(int value) {
            request.fields.put("clockSkewSeconds", value);
        }

        @Option(
                names = "--key-age-seconds",
                paramLabel = "N",
                description = "How long to cache the provider's signing keys (default: 300).")
        void keyAgeSeconds(int value) {
            request.fields.put("keyAgeSeconds", value);
        }

        @Option(
                names = "--outage-minutes",
                paramLabel = "N",
                description = "How much longer to use cached keys while the provider is down (default: 240).")
        void outageMinutes(int value) {
            request.fields.put("outageMinutes", value);
        }
    }

    @Command(name = "show", description = "Show the settings of a provider, without its secret.")
    static final class Show extends AdminCommand {
        @Parameters(paramLabel = "NAME", description = "Name of the provider.")
        private String name = "";

        @Override
        public Integer call() throws CliException {
            ProviderApi.Provider provider = ProviderRequest.find(client(), name)
                    .orElseThrow(() -> new CliException(ExitCode.FAILED, "there is no provider named " + name));
            TextTable table = new TextTable("SETTING", "VALUE");
            table.row("kind", provider.kind());
            ProviderRequest.settings(provider).forEach((setting, value) -> table.row(setting, value));
            provider.facts().stream()
                    .filter(fact -> provider.settings().isEmpty() || fact.name().equals("Authorities"))
                    .forEach(fact -> table.row(fact.name().toLowerCase(Locale.ROOT), fact.value()));
            print(provider, table::toString);
            return ExitCode.OK;
        }
    }

    @Command(name = "remove")
    static final class Remove extends OperationCommand {
        @Parameters(paramLabel = "NAME", description = "Name of the provider.")
        private String name = "";

        @Mixin
        private Confirmation confirmation = new Confirmation();

        Remove() {
            super(AdminOperation.PROVIDER_REMOVE);
        }

        @Override
        public Integer call() throws CliException {
            confirmation.require(() -> "This deletes the settings, the secret and the role assignments of " + name
                    + ", and signs out its operators.");
            return report(client().call(ProviderApi.REMOVE, new ProviderApi.Removal(name)), ActionResult::words);
        }
    }

    @Command(name = "list")
    static final class ListAll extends OperationCommand {
        ListAll() {
            super(AdminOperation.PROVIDER_LIST);
        }

        @Override
        public Integer call() throws CliException {
            return show(client().call(ProviderApi.LIST), ListAll::table);
        }

        private static String table(ProviderApi.Providers found) {
            TextTable table = new TextTable("PROVIDER", "KIND", "GROUP", "ROLES");
            for (ProviderApi.Provider provider : found.providers()) {
                if (provider.groups().isEmpty()) {
                    table.row(provider.name(), provider.kind(), "", "");
                }
                for (ProviderApi.GroupRoles group : provider.groups()) {
                    table.row(provider.name(), provider.kind(), group.group(), group.roles());
                }
            }
            return table.toString();
        }
    }

    @Command(name = "test", description = "Test a sign-in provider. Exits with code 1 if it does not work.")
    static final class Test extends AdminCommand {
        @Parameters(paramLabel = "NAME", description = "Name of the provider.")
        private String provider = "";

        @Option(
                names = "--user",
                paramLabel = "NAME",
                description = "Check that this LDAP user can sign in, and show their groups and roles.")
        private @Nullable String user;

        @Override
        public Integer call() throws CliException {
            progress("Testing " + provider + "...");
            Response<ProviderApi.TestResult> found =
                    client().call(ProviderApi.TEST, new ProviderApi.TestRequest(user), provider);
            show(
                    found,
                    it -> PlainText.of(provider + ": " + it.words()) + System.lineSeparator() + groups(it.groups()));
            return found.value().ok() ? ExitCode.OK : ExitCode.FAILED;
        }

        private static String groups(List<ProviderApi.GroupRoles> groups) {
            TextTable table = new TextTable("GROUP", "ROLES");
            groups.forEach(it -> table.row(it.group(), it.roles()));
            return groups.isEmpty() ? "" : table.toString();
        }
    }
}
