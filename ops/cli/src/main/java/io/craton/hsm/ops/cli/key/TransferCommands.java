package io.craton.hsm.ops.cli.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.formats.statement.StatementFormat;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.Transfers;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.InputFiles;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.cli.command.TokenLogin;
import io.craton.hsm.ops.cli.command.TokenOption;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.SecretSource;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Transfers keys between tokens. This program sees them only wrapped. */
@Command(
        name = "transfer",
        description = {
            "Copy extractable keys to another token or cluster.",
            "Within a cluster, use 'transfer copy'. Between clusters, run prepare, trust, export and"
                    + " import. Keys travel encrypted with the target's transport key."
        },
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

    static Response<Transfers.TransportKey> trust(
            AdminClient client,
            int slot,
            @Nullable String soPinFile,
            String label,
            String publicKey,
            String fingerprint)
            throws CliException {
        try (Pin pin = new Pin(SecretSource.read(soPinFile, "SO PIN of the source token", "--so-pin-file"))) {
            return client.call(
                    KeyApi.TRUST_TRANSPORT_KEY, new Transfers.Trust(pin, label, publicKey, fingerprint), slot);
        }
    }

    @Command(
            name = "prepare",
            description = {
                "Step 1, on the target: create a transport key and print its public key.",
                "",
                "Example:",
                "  craton-admin transfer prepare --token standby > transport.pem"
            })
    static final class Prepare extends AdminCommand {
        @Mixin
        private TokenLogin login = new TokenLogin();

        @Option(names = "--label", paramLabel = "LABEL", description = "Label of the key (default: ${DEFAULT-VALUE}).")
        private String label = DEFAULT_LABEL;

        @Override
        public Integer call() throws CliException {
            return login.within(client(), (client, token) -> {
                Response<Transfers.TransportKey> key =
                        client.call(KeyApi.PREPARE_TRANSFER, new Transfers.Prepare(label), token);
                show(key, Transfers.TransportKey::publicKey);
                note("Fingerprint: " + key.value().fingerprint());
                return ExitCode.OK;
            });
        }
    }

    @Command(
            name = "trust",
            description = {
                "Step 2, on the source: trust the target's transport key.",
                "Every extractable key of the token can then be sent to the target. Check the transport"
                        + " key with --fingerprint or --trusted-ca.",
                "",
                "Example:",
                "  craton-admin transfer trust --token payments --label standby \\",
                "      --trusted-ca standby-ca.pem --nonce 5f0c27d1 statement.pem"
            })
    static final class Trust extends AdminCommand {
        @Mixin
        private TokenOption token = new TokenOption();

        @Parameters(
                paramLabel = "FILE",
                description = "The output of 'transfer prepare', or of 'key attest' for that key.")
        private Path file = Path.of("");

        @Option(names = "--label", required = true, paramLabel = "LABEL", description = "Your name for the target.")
        private String label = "";

        @Option(
                names = "--fingerprint",
                paramLabel = "HEX",
                description = "The expected fingerprint. Get it from the target's operator over a separate channel.")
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
            String where = token.describe(client);
            return report(
                    trust(
                            client,
                            token.slot(client),
                            soPinFile,
                            label,
                            PemText.of("PUBLIC KEY", key),
                            fingerprint == null ? Sha256.hex(key) : fingerprint),
                    it -> "The transport key " + it.fingerprint() + " is trusted in " + where + " as \"" + it.label()
                            + "\".");
        }

        private Octets attested(Path ca, String expected) throws CliException {
            VerifiedStatement statement = VerifiedStatement.read(file, ca, Instant.now());
            statement.requireType(StatementFormat.KEY_ATTESTATION);
            statement.requireNonce(expected);
            statement.require(
                    List.of(KeyRequirement.TRANSPORT_KEY, KeyRequirement.ACTIVE, KeyRequirement.STRICT_POLICY));
            note("The key is in token "
                    + Wording.quote(
                            Objects.requireNonNull(statement.claims().token()).label()) + " of "
                    + statement.signer().getSubjectX500Principal().getName() + ".");
            return statement.publicKey();
        }
    }

    @Command(
            name = "export",
            description = {
                "Step 3, on the source: encrypt a key and print the transfer file.",
                "",
                "Example:",
                "  craton-admin transfer export --token payments signing --to standby \\",
                "      > signing.transfer"
            })
    static final class Export extends SelectedKeyCommand.WithPin {
        @Option(
                names = "--to",
                required = true,
                paramLabel = "NAME",
                description = "Label or fingerprint of a trusted transport key.")
        private String to = "";

        @Override
        int run(SelectedKey key) throws CliException {
            Response<Transfers.Exported> exported = key.call(KeyApi.EXPORT_TRANSFER, new Transfers.Export(to));
            show(exported, Transfers.Exported::transfer);
            if (!exported.value().signed()) {
                note("The cluster has no attestation key, so the target cannot verify who sent this file.");
            }
            return ExitCode.OK;
        }
    }

    @Command(
            name = "import",
            description = {
                "Step 4, on the target: import the key from a transfer file.",
                "",
                "Example:",
                "  craton-admin transfer import --token standby \\",
                "      --trusted-ca source-ca.pem signing.transfer"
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
            String authorities = authority == null ? null : CertificatesPem.write(InputFiles.certificates(authority));
            try (Pin transfer = new Pin(InputFiles.text(file).toCharArray())) {
                Transfers.Import request = new Transfers.Import(transfer, authorities, !nonExtractable);
                return login.within(
                        client(),
                        (client, token) ->
                                report(client.call(KeyApi.IMPORT_TRANSFER, request, token), Transfers.Imported::words));
            } catch (CliException e) {
                throw e.hasKind("too-large")
                        ? new CliException(
                                ExitCode.USAGE,
                                "the files are too large for one request; give --trusted-ca only one CA")
                        : e;
            }
        }
    }

    @Command(name = "list", description = "List a token's own and trusted transport keys.")
    static final class ListKeys extends AdminCommand {
        @Mixin
        private TokenLogin.OrPublic login = new TokenLogin.OrPublic();

        @Override
        public Integer call() throws CliException {
            return login.within(client(), (client, token) -> {
                Response<Transfers.TransportKeyList> keys = client.call(KeyApi.LIST_TRANSPORT_KEYS, new Empty(), token);
                TextTable table = new TextTable("LABEL", "KIND", "HANDLE", "FINGERPRINT");
                keys.value().own().forEach(it -> table.row(it.label(), "own", it.key(), it.fingerprint()));
                keys.value().trusted().forEach(it -> table.row(it.label(), "trusted", it.key(), it.fingerprint()));
                return show(keys, _ -> table.toString());
            });
        }
    }
}
