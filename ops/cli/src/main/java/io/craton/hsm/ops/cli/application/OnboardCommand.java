package io.craton.hsm.ops.cli.application;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.core.secret.RandomPin;
import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.application.ApplicationApi;
import io.craton.hsm.ops.api.application.ApplicationApi.ApplicationQuery;
import io.craton.hsm.ops.api.application.ApplicationApi.NewCredential;
import io.craton.hsm.ops.api.application.ApplicationApi.SecretLifetime;
import io.craton.hsm.ops.api.application.ApplicationEntry;
import io.craton.hsm.ops.api.application.ClientInterface;
import io.craton.hsm.ops.api.application.ClientKind;
import io.craton.hsm.ops.api.application.ClientSettings;
import io.craton.hsm.ops.api.application.Onboarding;
import io.craton.hsm.ops.api.application.Onboarding.Plan;
import io.craton.hsm.ops.api.application.Onboarding.Registered;
import io.craton.hsm.ops.api.operator.SignInApi;
import io.craton.hsm.ops.api.token.UnattendedApi;
import io.craton.hsm.ops.cli.certificate.ClientFiles;
import io.craton.hsm.ops.cli.certificate.NewCertificate;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import io.craton.hsm.ops.program.SecretSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs {@link Onboarding}, and keeps the credential in a directory, from which a repetition continues. */
@Command(
        name = "onboard",
        description = {
            "Register an application, grant it keys, and write its client files.",
            "By default, the application may use the keys but not export them. A KMIP product gets the"
                    + " operations that it needs. If the command fails or needs approval, run it again."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  craton-admin application onboard web --for pkcs11 --token first --key tls \\",
            "      --out web",
            "  craton-admin application onboard vcenter --for vsphere --token vms \\",
            "      --out vcenter"
        })
final class OnboardCommand extends AdminCommand {
    private static final String PIN_FILE = "user.pin";

    /** The values for the help text. */
    static final class Clients implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return ClientKind.texts(_ -> true).iterator();
        }
    }

    /** The result as JSON. It contains no secret. */
    record Onboarded(
            String name,
            List<ApplicationEntry.Rule> grants,
            List<String> files,
            @Nullable Instant expiresAt,
            String settings) {}

    @Parameters(paramLabel = "NAME", description = "Name of the application.")
    private String name = "";

    @Option(
            names = "--for",
            required = true,
            split = ",",
            paramLabel = "CLIENT",
            completionCandidates = Clients.class,
            description = "How the application connects: ${COMPLETION-CANDIDATES}. Its credentials work nowhere"
                    + " else. If you give several, the files are for the first.")
    private List<String> clients = new ArrayList<>();

    @Option(names = "--description", paramLabel = "TEXT", description = "What the application is, and who runs it.")
    private @Nullable String description;

    @Mixin
    private GrantOptions grant = new GrantOptions();

    @Option(
            names = "--credential",
            paramLabel = "CREDENTIAL",
            description =
                    "Do not generate a credential. Give 'none', or an existing one: " + ApplicationCommands.CREDENTIALS)
    private List<String> credentials = new ArrayList<>();

    @Option(
            names = "--own-pin",
            description = "Give a PKCS#11 application its own random PIN, in user.pin. Needs an unattended token"
                    + " and its user PIN.")
    private boolean ownPin;

    @Option(names = "--pin-file", paramLabel = "FILE", description = "Read the user PIN" + SecretSource.HELP)
    private @Nullable String userPinFile;

    @Mixin
    private ClientFiles files = new ClientFiles();

    private final List<String> written = new ArrayList<>();
    private @Nullable Instant expiresAt;

    @Override
    public Integer call() throws CliException, IOException, GeneralSecurityException {
        AdminClient client = client();
        Plan plan;
        try {
            plan = plan(client);
            if (ownPin && new ApiCalls(client).find().isEmpty()) {
                // It would be the PIN of another application.
                files.requireAbsent(List.of(PIN_FILE));
            }
            plan = credentials.isEmpty() ? withOwnCredential(client, plan) : plan;
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, PlainText.of(String.valueOf(e.getMessage())));
        }
        try {
            Registered registered = new Onboarding<>(new ApiCalls(client), plan).register(directory());
            if (credentials.isEmpty() && plan.credentials().isEmpty()) {
                createSecret(client, plan.client().api().secret().orElseThrow());
            }
            return finish(plan.client(), registered);
        } catch (CliException e) {
            if (!e.isRefusal()) {
                note("Not finished. Keep any files, and repeat this command"
                        + (e.exitCode() == ExitCode.APPROVAL_PENDING ? " after the approval." : "."));
            }
            throw e;
        }
    }

    private Plan plan(AdminClient client) throws CliException {
        List<ClientKind> kinds = ClientKind.parseAll(clients);
        ClientKind kind = kinds.getFirst();
        require(
                kind.api() != ClientInterface.PKCS11_LOCAL || !credentials.isEmpty(),
                "name the Unix user of the application, such as --credential user:www-data");
        require(ownPin || userPinFile == null, "--pin-file requires --own-pin");
        require(!ownPin || files.hasDirectory(), "--own-pin requires --out");
        require(credentials.isEmpty() || files.days() == null, "--days cannot be combined with --credential");
        require(
                !files.hasRequest() || (credentials.isEmpty() && kind.getsCertificate()),
                "--csr is only for an application that gets a new certificate");
        // The settings name the directory in shell commands.
        require(directory().matches("[^'\"\\p{Cntrl}]*"), "--out must not contain quotes or control characters");
        return new Plan(
                name,
                kinds,
                description,
                credentials,
                grant.isEmpty() ? null : grant.grant(client, kind.rights(), kind.ownKeys(name)),
                ownPin);
    }

    private static void require(boolean condition, String message) throws CliException {
        if (!condition) {
            throw new CliException(ExitCode.USAGE, message);
        }
    }

    private String directory() throws CliException {
        return files.hasDirectory() ? files.directory().toString() : ClientSettings.DIRECTORY_PLACEHOLDER;
    }

    /** Adds the credential in the directory. */
    private Plan withOwnCredential(AdminClient client, Plan plan)
            throws CliException, IOException, GeneralSecurityException {
        Set<String> others = plan.client().files("", "").keySet();
        if (plan.client().getsCertificate()) {
            return plan.with(certificate(client, plan.client().profile(), others));
        }
        SecretKind kind = plan.client().api().secret().orElseThrow();
        written.add(kind.fileName());
        if (!files.hasOwn(kind.fileName())) {
            files.requireAbsent(others);
            return plan;
        }
        return plan.with(kind.credentialIn(files.read(kind.fileName()))
                .orElseThrow(() -> new CliException(
                        ExitCode.USAGE, kind.fileName() + " contains no " + kind.noun() + "; use another --out")));
    }

    /** Returns the credential. Its key is on disk before the cluster trusts it. */
    private String certificate(AdminClient client, ClientProfile profile, Set<String> others)
            throws CliException, IOException, GeneralSecurityException {
        String cluster = Objects.requireNonNull(
                client.callPatiently(SignInApi.SHOW, new Empty()).cluster());
        NewCertificate.Written certificate = files.resumeOrWrite(cluster, name, profile, others);
        certificate.files().stream().map(files.directory()::relativize).forEach(it -> written.add(it.toString()));
        expiresAt = PemFiles.certificates(certificate.files().getFirst())
                .getFirst()
                .getNotAfter()
                .toInstant();
        String credential = "certificate:" + certificate.fingerprint();
        boolean isKnown = new ApiCalls(client)
                .find().stream()
                        .flatMap(it -> Stream.concat(it.credentials().stream(), it.blockedCredentials().stream()))
                        .anyMatch(it -> it.text().equals(credential));
        if (isKnown) {
            files.markEnrolled();
        } else {
            files.requireNeverEnrolled(cluster);
        }
        return credential;
    }

    private void createSecret(AdminClient client, SecretKind kind) throws CliException, IOException {
        NewCredential created = client.call(ApplicationApi.creation(kind), new SecretLifetime(files.days()), name)
                .value();
        files.replace(kind.fileName(), kind.file(created.id(), created.secret()).getBytes(StandardCharsets.US_ASCII));
        expiresAt = created.expiresAt();
    }

    private int finish(ClientKind kind, Registered registered) throws CliException, IOException {
        String settings = files.hasRequest()
                ? registered.settings().replace(directory() + "/client.key", "<the key of the certificate request>")
                : registered.settings();
        List<String> lines = new ArrayList<>(List.of("Application " + name + " is registered."));
        registered.application().grants().forEach(it -> lines.add("Granted: " + it.words() + "."));
        if (files.hasDirectory()) {
            writeSettings(kind, settings);
            lines.add("Files in " + directory() + ": " + String.join(", ", written));
        }
        if (expiresAt != null) {
            lines.add("The credential expires at " + expiresAt + ".");
        }
        lines.addAll(List.of(
                "",
                "Settings for " + kind.title()
                        + kind.settingsFile().map(it -> " (" + it + "):").orElse(":")));
        settings.lines().forEach(line -> lines.add("  " + line));
        List<String> unwritten = namedFiles(kind, settings).stream()
                .filter(it -> !written.contains(it))
                .toList();
        if (!unwritten.isEmpty()) {
            lines.add("");
            lines.add("Not written: " + String.join(", ", unwritten) + ". Put your own in " + directory()
                    + ", or change the settings.");
        }
        if (kind.api() == ClientInterface.PKCS11) {
            lines.addAll(List.of("", "Start the program with CRATON_HSM_CONFIG=" + directory() + "/client.conf."));
        }
        show(
                Response.of(new Onboarded(name, registered.application().grants(), written, expiresAt, settings)),
                _ -> PlainText.lines(lines));
        registered.hints().forEach(this::note);
        return ExitCode.OK;
    }

    /** The files that the printed settings rely on. */
    private static List<String> namedFiles(ClientKind kind, String settings) {
        Stream<String> inSettings = Stream.concat(
                        kind.profile().files().stream().map(ClientProfile.ClientFile::name),
                        kind.api().secret().stream().map(SecretKind::fileName))
                .filter(settings::contains);
        return Stream.concat(inSettings, kind.settingsFile().stream())
                .distinct()
                .toList();
    }

    /** The application trusts the CAs with which this command has verified the node. */
    private void writeSettings(ClientKind kind, String settings) throws CliException, IOException {
        String authorities = CertificatesPem.write(
                PemFiles.certificates(options().connection().authorities()));
        for (Map.Entry<String, String> file : kind.files(authorities, settings).entrySet()) {
            if (!files.hasOwn(file.getKey())) {
                files.replace(file.getKey(), file.getValue().getBytes(StandardCharsets.UTF_8));
            } else if (!files.read(file.getKey()).equals(file.getValue())) {
                note(file.getKey() + " differs, and was kept. To replace it, delete it and repeat this command.");
            }
            written.add(file.getKey());
        }
    }

    /** The PIN is on disk before the cluster accepts it, and stays the same until an approval. */
    private Pin newPin() throws CliException {
        Path file = files.directory().resolve(PIN_FILE);
        try {
            if (!files.hasOwn(PIN_FILE)) {
                files.replace(PIN_FILE, RandomPin.generate(new SecureRandom()).getBytes(StandardCharsets.US_ASCII));
            }
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, "cannot write " + file + ": " + FileErrors.reason(e));
        }
        written.add(PIN_FILE);
        return new Pin(SecretSource.read(file.toString(), "The application's PIN", "--out"));
    }

    private final class ApiCalls implements Onboarding.Calls<CliException> {
        private final AdminClient client;

        ApiCalls(AdminClient client) {
            this.client = client;
        }

        @Override
        public <Q extends Record, R extends Record> R call(Endpoint<Q, R> endpoint, Q request, Object... path)
                throws CliException {
            R response = client.callPatiently(endpoint, request, path);
            if (credentials.isEmpty()
                    && (endpoint.equals(ApplicationApi.CREATE) || endpoint.equals(ApplicationApi.SET))) {
                files.markEnrolled();
            }
            return response;
        }

        @Override
        public Optional<ApplicationEntry> find() throws CliException {
            try {
                return Optional.of(call(ApplicationApi.SHOW, new ApplicationQuery(null), name));
            } catch (CliException e) {
                if (e.hasKind("not-found")) {
                    return Optional.empty();
                }
                throw e;
            }
        }

        @Override
        public void setPin(int slot) throws CliException {
            try (Pin user = new Pin(SecretSource.read(userPinFile, "User PIN", "--pin-file"));
                    Pin own = newPin()) {
                call(UnattendedApi.SET_PIN, new UnattendedApi.NewPinRequest(name, user, own), slot);
            }
        }

        @Override
        public boolean hasPin() throws CliException {
            try {
                written.add(PIN_FILE);
                return files.hasOwn(PIN_FILE);
            } catch (IOException e) {
                throw new CliException(ExitCode.FAILED, "cannot read " + PIN_FILE + ": " + FileErrors.reason(e));
            }
        }

        @Override
        public CliException refusal(String reason) {
            return new CliException(ExitCode.FAILED, PlainText.of(reason), "conflict");
        }

        @Override
        public CliException refusal(String reason, Onboarding.Difference difference, String value) {
            String option = switch (difference) {
                case INTERFACES -> "--for";
                case DESCRIPTION -> "--description";
                case CREDENTIAL -> "--remove-credential";
            };
            return refusal(
                    reason + ": craton-admin application set " + name + " " + option + " " + Wording.shellWord(value));
        }
    }
}
