package io.craton.hsm.ops.cli.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.ConnectionSettings;
import io.craton.hsm.ops.cli.client.Profile;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.cli.client.SavedSignIn;
import io.craton.hsm.ops.cli.client.SavedSignIn.Token;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.SecretSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Signs in with a password, an OpenID provider or a client certificate, and saves the connection settings. */
@Command(
        name = "login",
        description = {
            "Sign in and save the connection as a profile for later commands.",
            "There are three methods:",
            "  --name NAME    Password, plus a one-time code if required.",
            "  --device-code  OpenID Connect: enter the displayed code in a browser.",
            "  neither        Client certificate, plus a one-time code if required.",
            "Use --profile NAME to keep one sign-in for each cluster and role. Without it, the sign-in replaces that"
                    + " of the current profile.",
            "A new profile needs --endpoint and --ca.",
            "For a demo cluster, 'craton-hsm demo env' prints the settings.",
            "",
            "Examples:",
            "  craton-admin login --profile prod --name olga \\",
            "      --endpoint https://192.0.2.11:7103 --ca ca.pem",
            "  craton-admin login --endpoint https://192.0.2.11:7103 --ca ca.pem \\",
            "      --certificate auditor.pem --private-key auditor.key"
        })
public final class LoginCommand extends AdminCommand {
    private static final String CODE_NEEDED = "code-needed";

    @Option(names = "--name", paramLabel = "NAME", description = "Operator name for a password sign-in.")
    private @Nullable String name;

    @Option(names = "--device-code", description = "Sign in with an OpenID provider, using a browser on any device.")
    private boolean device;

    @Option(
            names = "--provider",
            paramLabel = "PROVIDER",
            description = "Identity provider (default: the first one that supports the sign-in method).")
    private @Nullable String provider;

    @Option(names = "--password-file", paramLabel = "FILE", description = "Read the password" + SecretSource.HELP)
    private @Nullable String passwordFile;

    @Option(names = "--code-file", paramLabel = "FILE", description = "Read the one-time code" + SecretSource.HELP)
    private @Nullable String codeFile;

    @Override
    public Integer call() throws CliException, IOException {
        Profile profile = options().profile();
        ConnectionSettings settings = options().connection(profile);
        if (device && name != null) {
            throw new CliException(ExitCode.USAGE, "specify --name or --device-code, not both");
        }
        if (!device && name == null && settings.key().isEmpty()) {
            throw new CliException(ExitCode.USAGE, "specify --name, --device-code, or --certificate and --private-key");
        }
        return device || name != null ? withoutCertificate(profile, settings) : withCertificate(profile, settings);
    }

    private int withCertificate(Profile profile, ConnectionSettings settings) throws CliException, IOException {
        AdminClient client = new AdminClient(settings, Optional.empty());
        try {
            JsonNode operator = client.call(AdminOperation.SIGN_IN_SHOW);
            SavedSignIn earlier = profile.signIn();
            if (earlier.read(settings).filter(Token::withCertificate).isPresent()) {
                earlier.delete();
            }
            return done(
                    operator,
                    "Signed in to " + operator.path("cluster").asText() + " as " + describe(operator) + ". "
                            + saveSettings(profile, settings));
        } catch (CliException e) {
            if (!e.hasKind(CODE_NEEDED)) {
                throw e;
            }
        }
        try (RequestBody empty = new RequestBody()) {
            return save(profile, settings, complete(client, client.send(AdminOperation.SIGN_IN_CERTIFICATE, empty)));
        }
    }

    private int withoutCertificate(Profile profile, ConnectionSettings settings) throws CliException, IOException {
        ConnectionSettings anonymous =
                new ConnectionSettings(settings.endpoints(), settings.authorities(), Optional.empty());
        AdminClient client = new AdminClient(anonymous, Optional.empty());
        JsonNode started = name == null
                ? new DeviceLogin(client, this).signIn(providerName(client, "openId"))
                : firstFactor(client, name);
        int exitCode = save(profile, anonymous, complete(client, started));
        if (settings.key().isPresent()) {
            note("A client certificate is also configured. While it is set, it takes precedence over this sign-in.");
        }
        return exitCode;
    }

    /** Saves the sign-in token and the connection settings. */
    private int save(Profile profile, ConnectionSettings settings, JsonNode signIn) throws CliException, IOException {
        profile.signIn().write(signIn.path("token").asText(), settings);
        JsonNode operator = signIn.path("operator");
        return done(operator, "Signed in as " + describe(operator) + ". " + saveSettings(profile, settings));
    }

    /** Returns the sentences that report it. */
    private String saveSettings(Profile profile, ConnectionSettings settings) throws CliException, IOException {
        String replaced = replaced(profile, settings);
        settings.save(profile.file());
        String advice = profile.equals(options().profiles().current())
                ? ""
                : " Add --profile " + profile.name() + " to commands, or run 'craton-admin profile use "
                        + profile.name() + "'.";
        return "Profile " + profile.name() + " saved in " + profile.file() + "." + replaced + advice;
    }

    private static String describe(JsonNode operator) {
        return operator.path("provider").asText() + ":" + operator.path("name").asText() + " (roles: "
                + ClusterText.joined(operator.path("roles")) + ")";
    }

    /** A notice if saving {@code settings} replaces another certificate; otherwise empty. */
    private static String replaced(Profile profile, ConnectionSettings settings) {
        Optional<Path> next =
                settings.key().map(key -> key.certificate().toAbsolutePath().normalize());
        return ConnectionSettings.savedCertificate(profile.file())
                .filter(saved -> !next.equals(Optional.of(saved.toAbsolutePath().normalize())))
                .map(saved -> " This replaces the sign-in with " + saved + ". To keep several, use --profile NAME.")
                .orElse("");
    }

    /** @param kind the field of the API's provider list to take the default from */
    private String providerName(AdminClient client, String kind) throws CliException {
        if (provider != null) {
            return provider;
        }
        String first = client.call(AdminOperation.SIGN_IN_LIST_PROVIDERS)
                .path(kind)
                .path(0)
                .asText();
        if (first.isEmpty()) {
            throw new CliException(ExitCode.FAILED, "the cluster has no provider for this sign-in method");
        }
        return first;
    }

    private JsonNode firstFactor(AdminClient client, String operator) throws CliException {
        String providerName = providerName(client, "providers");
        char[] password = SecretSource.read(passwordFile, "Password", "--password-file");
        try (RequestBody body = new RequestBody()) {
            body.put("provider", providerName).put("name", operator).secret("password", password);
            return client.send(AdminOperation.SIGN_IN_PASSWORD, body);
        } finally {
            Arrays.fill(password, '\0');
        }
    }

    /** Completes the sign-in with a one-time code, if one is required. */
    private JsonNode complete(AdminClient client, JsonNode started) throws CliException {
        String state = started.path("state").asText();
        if (state.equals("signed-in")) {
            return started;
        }
        String pending = started.path("pending").asText();
        if (state.equals("enrolment-needed")) {
            try (RequestBody body = new RequestBody().put("pending", pending)) {
                note("Add this to your authenticator app, then enter its first code: "
                        + client.send(AdminOperation.SIGN_IN_ENROL, body)
                                .path("uri")
                                .asText());
            }
        }
        char[] code = SecretSource.read(codeFile, "One-time code", "--code-file");
        try (RequestBody body = new RequestBody()) {
            return client.send(
                    AdminOperation.SIGN_IN_CODE, body.put("pending", pending).secret("code", code));
        } finally {
            Arrays.fill(code, '\0');
        }
    }
}
