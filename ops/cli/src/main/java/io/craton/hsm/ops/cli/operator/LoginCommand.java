package io.craton.hsm.ops.cli.operator;

import static java.util.Objects.requireNonNull;

import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.operator.SignInApi;
import io.craton.hsm.ops.api.operator.SignInApi.CodeRequest;
import io.craton.hsm.ops.api.operator.SignInApi.EnrolmentRequest;
import io.craton.hsm.ops.api.operator.SignInApi.PasswordRequest;
import io.craton.hsm.ops.api.operator.SignInApi.ProvidersView;
import io.craton.hsm.ops.api.operator.SignInView;
import io.craton.hsm.ops.api.operator.SignInView.OperatorView;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.ConnectionSettings;
import io.craton.hsm.ops.cli.client.Profile;
import io.craton.hsm.ops.cli.client.SavedSignIn;
import io.craton.hsm.ops.cli.client.SavedSignIn.Token;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.SecretSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Signs in with a password, an OpenID provider or a client certificate, and saves the connection settings. */
@Command(
        name = "login",
        description = {
            "Sign in, and save the connection as a profile for later commands.",
            "Use a password (--name), single sign-on (--device-code) or a client certificate"
                    + " (--certificate). The first time, also give --endpoint and --ca. Without --profile, this"
                    + " replaces your current sign-in.",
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
            description = "Identity provider (default: the first suitable one).")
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
            OperatorView operator = client.call(SignInApi.SHOW).value();
            SavedSignIn earlier = profile.signIn();
            if (earlier.read(settings).filter(Token::withCertificate).isPresent()) {
                earlier.delete();
            }
            return done(
                    operator,
                    "Signed in to " + operator.cluster() + " as " + describe(operator) + ". "
                            + saveSettings(profile, settings));
        } catch (CliException e) {
            if (!e.hasKind(CODE_NEEDED)) {
                throw e;
            }
        }
        return save(
                profile,
                settings,
                complete(client, client.call(SignInApi.CERTIFICATE).value()));
    }

    private int withoutCertificate(Profile profile, ConnectionSettings settings) throws CliException, IOException {
        ConnectionSettings anonymous =
                new ConnectionSettings(settings.endpoints(), settings.authorities(), Optional.empty());
        AdminClient client = new AdminClient(anonymous, Optional.empty());
        SignInView started = name == null
                ? new DeviceLogin(client, this).signIn(providerName(client, ProvidersView::openId))
                : firstFactor(client, name);
        int exitCode = save(profile, anonymous, complete(client, started));
        if (settings.key().isPresent()) {
            note("A client certificate is also configured. While it is set, it takes precedence over this sign-in.");
        }
        return exitCode;
    }

    /** Saves the sign-in token and the connection settings. */
    private int save(Profile profile, ConnectionSettings settings, SignInView signIn) throws CliException, IOException {
        profile.signIn().write(requireNonNull(signIn.token()), settings);
        OperatorView operator = requireNonNull(signIn.operator());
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

    private static String describe(OperatorView operator) {
        return operator.provider() + ":" + operator.name() + " (roles: " + String.join(" ", operator.roles()) + ")";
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

    /** @param suitable the providers for the sign-in method, of which the first is the default */
    private String providerName(AdminClient client, Function<ProvidersView, List<String>> suitable)
            throws CliException {
        if (provider != null) {
            return provider;
        }
        return suitable.apply(client.call(SignInApi.LIST_PROVIDERS).value()).stream()
                .findFirst()
                .orElseThrow(
                        () -> new CliException(ExitCode.FAILED, "the cluster has no provider for this sign-in method"));
    }

    private SignInView firstFactor(AdminClient client, String operator) throws CliException {
        String providerName = providerName(client, ProvidersView::providers);
        try (Pin password = new Pin(SecretSource.read(passwordFile, "Password", "--password-file"))) {
            return client.call(SignInApi.PASSWORD, new PasswordRequest(providerName, operator, password))
                    .value();
        }
    }

    /** Completes the sign-in with a one-time code, if one is required. */
    private SignInView complete(AdminClient client, SignInView started) throws CliException {
        if (started.state() == SignInView.State.SIGNED_IN) {
            return started;
        }
        try (Pin pending = new Pin(requireNonNull(started.pending()).toCharArray())) {
            if (started.state() == SignInView.State.ENROLMENT_NEEDED) {
                note("Add this to your authenticator app, then enter its first code: "
                        + client.call(SignInApi.ENROL, new EnrolmentRequest(pending))
                                .value()
                                .uri());
            }
            try (Pin code = new Pin(SecretSource.read(codeFile, "One-time code", "--code-file"))) {
                return client.call(SignInApi.CODE, new CodeRequest(pending, code))
                        .value();
            }
        }
    }
}
