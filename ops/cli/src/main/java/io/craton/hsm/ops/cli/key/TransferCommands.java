package io.craton.hsm.ops.cli.key;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.formats.statement.StatementFormat;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.InputFiles;
import io.craton.hsm.ops.cli.command.SecretSource;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.cli.command.TokenLogin;
import io.craton.hsm.ops.cli.command.TokenOption;
import io.craton.hsm.ops.program.ExitCode;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Transfers keys between tokens. This program sees them only wrapped. */
@Command(
        name = "transfer",
        description = "Copy extractable keys to another token or cluster, under a transport key.",
        subcommands = {
            TransferCommands.Prepare.class,
            TransferCommands.Trust.class,
            TransferCommands.Export.class,
            TransferCommands.Import.class,
            TransferCopyCommand.class,
            TransferCommands.ListKeys.class
        })
public final class TransferCommands {
    static final String DEFAULT_LABEL = "transport";
    static final String NON_EXTRACTABLE_HELP = "Make the key non-extractable in the target.";

    private TransferCommands() {}

    static JsonNode prepare(AdminClient client, String session, String label) throws CliException {
        try (RequestBody body = new RequestBody().put("label", label)) {
            return client.send(AdminOperation.TRANSFER_PREPARE, body, session);
        }
    }

    static JsonNode trust(AdminClient client, int slot, @Nullable String soPinFile, RequestBody body)
            throws CliException {
        char[] pin = SecretSource.read(soPinFile, "SO PIN of the source token", "--so-pin-file");
        body.secret("soPin", pin);
        Arrays.fill(pin, '\0');
        return client.send(AdminOperation.TRANSFER_TRUST, body, slot);
    }

    static JsonNode export(AdminClient client, String session, String handle, String to) throws CliException {
        try (RequestBody body = new RequestBody().put("to", to)) {
            return client.send(AdminOperation.TRANSFER_EXPORT, body, session, handle);
        }
    }

    @Command(
            name = "prepare",
            description = {
                "In the target: generate a transport key, and print its public key as PEM. An existing transport key with this label is printed instead.",
                "",
                "Example: craton-admin transfer prepare --token standby > transport.pem"
            })
    static final class Prepare extends AdminCommand {
        @Mixin
        private TokenLogin login = new TokenLogin();

        @Option(names = "--label", paramLabel = "TEXT", description = "Label of the key (default: ${DEFAULT-VALUE}).")
        private String label = DEFAULT_LABEL;

        @Override
        public Integer call() throws CliException {
            return login.within(client(), (client, session) -> {
                JsonNode key = prepare(client, session, label);
                print(key, () -> key.path("publicKey").asText());
                note("Fingerprint: " + key.path("fingerprint").asText());
                return ExitCode.OK;
            });
        }
    }

    @Command(
            name = "trust",
            description = {
                "In the source: trust a transport key. Every extractable key of the token can then be sent to its owner.",
                "Check the public key with its fingerprint, or its attestation with the CA of the target.",
                "",
                "Example: craton-admin transfer trust --token payments --label standby --trusted-ca standby-ca.pem --nonce 5f0c27d1 statement.pem"
            })
    static final class Trust extends AdminCommand {
        @Mixin
        private TokenOption token = new TokenOption();

        @Parameters(
                paramLabel = "FILE",
                description = "The output of 'transfer prepare', or of 'key attest' for that key.")
        private Path file = Path.of("");

        @Option(names = "--label", required = true, paramLabel = "TEXT", description = "Your name for the target.")
        private String label = "";

        @Option(
                names = "--fingerprint",
                paramLabel = "HEX",
                description = "The fingerprint, which the operator of the target has told you in another way.")
        private @Nullable String fingerprint;

        @Option(names = "--trusted-ca", paramLabel = "FILE", description = "The CA of the target's attestation key.")
        private @Nullable Path authority;

        @Option(
                names = "--nonce",
                paramLabel = "TEXT",
                description = "The nonce that the statement must have. Required with --trusted-ca.")
        private @Nullable String nonce;

        @Option(names = "--so-pin-file", paramLabel = "FILE", description = "Read the SO PIN" + SecretSource.HELP)
        private @Nullable String soPinFile;

        @Override
        public Integer call() throws CliException {
            if ((fingerprint == null && authority == null) || (authority == null) != (nonce == null)) {
                throw new CliException(ExitCode.USAGE, "specify --fingerprint, or --trusted-ca and --nonce");
            }
            byte[] key = (authority != null && nonce != null ? attested(authority, nonce) : InputFiles.publicKey(file))
                    .toByteArray();
            AdminClient client = client();
            try (RequestBody body = new RequestBody()
                    .put("label", label)
                    .put("publicKey", PemText.of("PUBLIC KEY", key))
                    .put("fingerprint", fingerprint == null ? Sha256.hex(key) : fingerprint)) {
                JsonNode trusted = trust(client, token.slot(client), soPinFile, body);
                return done(
                        trusted,
                        "The token trusts the transport key "
                                + trusted.path("fingerprint").asText() + " as " + trusted.path("label") + ".");
            }
        }

        private Octets attested(Path ca, String expected) throws CliException {
            VerifiedStatement statement = VerifiedStatement.read(file, ca, Instant.now());
            statement.requireType(StatementFormat.KEY_ATTESTATION);
            statement.requireNonce(expected);
            statement.require(
                    List.of(KeyRequirement.TRANSPORT_KEY, KeyRequirement.ACTIVE, KeyRequirement.STRICT_POLICY));
            note("The key is in token " + statement.claims().at("/token/label") + " of "
                    + statement.signer().getSubjectX500Principal().getName() + ".");
            return statement.publicKey();
        }
    }

    @Command(
            name = "export",
            description = {
                "In the source: wrap an extractable key with its attributes, public key and certificates, and print the transfer file.",
                "",
                "Example: craton-admin transfer export --token payments signing --to standby > signing.transfer"
            })
    static final class Export extends AdminCommand {
        @Mixin
        private TokenLogin login = new TokenLogin();

        @Mixin
        private KeySelection key = new KeySelection();

        @Option(
                names = "--to",
                required = true,
                paramLabel = "NAME",
                description = "Label or fingerprint of a trusted transport key.")
        private String to = "";

        @Override
        public Integer call() throws CliException {
            key.check();
            return login.within(client(), (client, session) -> {
                JsonNode exported = export(client, session, key.handle(client, session), to);
                print(exported, () -> exported.path("transfer").asText());
                if (!exported.path("signed").asBoolean()) {
                    note("The cluster has no attestation key, so the target cannot verify who sent this file.");
                }
                return ExitCode.OK;
            });
        }
    }

    @Command(
            name = "import",
            description = {
                "In the target: unwrap the key of a transfer file. It becomes sensitive.",
                "",
                "Example: craton-admin transfer import --token standby --trusted-ca source-ca.pem signing.transfer"
            })
    static final class Import extends AdminCommand {
        @Mixin
        private TokenLogin login = new TokenLogin();

        @Parameters(paramLabel = "FILE", description = "The output of 'transfer export'.")
        private Path file = Path.of("");

        @Option(
                names = "--trusted-ca",
                paramLabel = "FILE",
                description = "The CA of the source's attestation key. Without it, the sender is not verified.")
        private @Nullable Path authority;

        @Option(names = "--non-extractable", description = NON_EXTRACTABLE_HELP)
        private boolean nonExtractable;

        @Override
        public Integer call() throws CliException {
            try (RequestBody body = new RequestBody().put("extractable", !nonExtractable)) {
                fill(body);
                return login.within(client(), (client, session) -> {
                    JsonNode imported = client.send(AdminOperation.TRANSFER_IMPORT, body, session);
                    return done(imported, imported.path("words").asText());
                });
            }
        }

        private void fill(RequestBody body) throws CliException {
            try {
                body.put("transfer", InputFiles.text(file));
                if (authority != null) {
                    body.put("authority", CertificatesPem.write(InputFiles.certificates(authority)));
                }
            } catch (IllegalArgumentException e) {
                throw new CliException(
                        ExitCode.USAGE, "the files are too large for one request; give --trusted-ca only one CA");
            }
        }
    }

    @Command(
            name = "list",
            description = {
                "List the transport keys of a token, and those that it trusts.",
                "",
                "Example: craton-admin transfer list --token payments"
            })
    static final class ListKeys extends AdminCommand {
        @Mixin
        private TokenLogin.OrPublic login = new TokenLogin.OrPublic();

        @Override
        public Integer call() throws CliException {
            return login.within(client(), (client, session) -> {
                JsonNode keys = client.call(AdminOperation.TRANSFER_LIST, session);
                TextTable table = new TextTable("LABEL", "KIND", "HANDLE", "FINGERPRINT");
                for (String kind : List.of("own", "trusted")) {
                    keys.path(kind)
                            .forEach(key -> table.row(
                                    key.path("label").asText(),
                                    kind,
                                    key.path("key").asText(),
                                    key.path("fingerprint").asText()));
                }
                print(keys, table::toString);
                return ExitCode.OK;
            });
        }
    }
}
