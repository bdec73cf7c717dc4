package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.core.Utf8;
import io.craton.hsm.core.file.TextInput;
import io.craton.hsm.core.shares.InvalidShareException;
import io.craton.hsm.core.shares.Share;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.CeremonyReport;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.SignedTranscript;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code ceremony} commands. */
@Command(
        name = "ceremony",
        description = {
            "Run a key ceremony, with a signed transcript.",
            "A ceremony gives each of several people, the custodians, one share. A minimum number of"
                    + " shares unlocks the cluster key."
        },
        subcommands = {
            CeremonyRunCommand.class,
            CeremonyCommands.Confirm.class,
            CeremonyCommands.Open.class,
            CeremonyCommands.Transcript.class
        })
public final class CeremonyCommands {
    private CeremonyCommands() {}

    /** A custodian's share. */
    static final class ShareOptions {
        @Parameters(paramLabel = "FILE", description = "Your share file, or - for standard input.")
        private String file = "";

        @Option(
                names = "--key-file",
                paramLabel = "FILE",
                description = "Your private key (PEM, PKCS#8). Omit it if the share is already decrypted.")
        private @Nullable Path key;

        /** The caller closes the share. */
        Share read() throws CliException {
            byte[] content = {};
            Path path = Path.of(file.equals("-") ? "/dev/stdin" : file);
            try {
                content = Utf8.encodeAndWipe(TextInput.readSecret(path, CeremonyPlan.MAX_BYTES));
                if (key == null) {
                    return Share.parse(content);
                }
                ShareEnvelope envelope = ShareEnvelope.parse(new String(content, StandardCharsets.UTF_8));
                if (envelope.isApproved()) {
                    NewShares.enterApprovedMode();
                }
                return envelope.open(PemFiles.privateKey(key, envelope.keyType()));
            } catch (IOException e) {
                throw new CliException(
                        ExitCode.USAGE, "cannot read " + FileErrors.describeSecret("the share", path, e));
            } catch (InvalidShareException | IllegalArgumentException e) {
                throw new CliException(
                        ExitCode.USAGE,
                        file + ": " + e.getMessage() + (key == null ? "; an encrypted share needs --key-file" : ""));
            } catch (TlsFilesException e) {
                throw e.getCause() instanceof GeneralSecurityException
                        ? wrongKey()
                        : new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()));
            } catch (GeneralSecurityException e) {
                throw wrongKey();
            } finally {
                Arrays.fill(content, (byte) 0);
            }
        }

        private CliException wrongKey() {
            return new CliException(
                    ExitCode.FAILED, key + " cannot decrypt " + file + ": it is for another key, or it is damaged");
        }
    }

    @Command(
            name = "confirm",
            description = {
                "Prove that you can decrypt your share. Works offline.",
                "Give the printed code to the operator who runs the ceremony. It is not secret."
            },
            footer = {
                "Example:",
                "  craton-admin ceremony confirm alice.share --key-file alice.key \\",
                "      > alice.confirmation"
            })
    static final class Confirm extends AdminCommand {
        @Mixin
        private ShareOptions options = new ShareOptions();

        @Override
        public Integer call() throws CliException {
            try (Share share = options.read()) {
                note("This is " + share + "; " + share.threshold() + " shares unseal.");
                String code = ShareEnvelope.confirmation(share);
                return done(Map.of("confirmation", code), code);
            }
        }
    }

    @Command(
            name = "open",
            description = "Decrypt your share and print it. Works offline.",
            footer = {
                "Example:",
                "  craton-admin ceremony open alice.share --key-file alice.key \\",
                "      | craton-admin unseal --unseal-file -"
            })
    static final class Open extends AdminCommand {
        @Mixin
        private ShareOptions options = new ShareOptions();

        @Override
        public Integer call() throws CliException {
            try (Share share = options.read()) {
                return printSecret(share.text());
            }
        }
    }

    @Command(name = "transcript", description = "Fetch the signed transcript after an interrupted ceremony.")
    static final class Transcript extends AdminCommand {
        @Parameters(paramLabel = "DIRECTORY", description = "The directory of the ceremony.")
        private Path directory = Path.of("");

        @Override
        public Integer call() throws CliException {
            Path file = signTranscript(client(), directory);
            return done(Map.of("transcript", file.toString()), "Wrote " + file + ".");
        }
    }

    /** Writes the transcript and its signature into the directory of a ceremony, and returns the transcript's path. */
    static Path signTranscript(AdminClient client, Path directory) throws CliException {
        Path transcript = directory.resolve("transcript.json");
        try {
            String report = CeremonyPlan.text(directory.resolve(CeremonyDirectory.REPORT));
            SignedTranscript signed = client.call(ClusterKeyApi.CEREMONY_SIGN, new CeremonyReport(report))
                    .value();
            PrivateFile.replace(transcript, signed.transcript().getBytes(StandardCharsets.UTF_8));
            PrivateFile.replace(
                    directory.resolve("transcript.pem"), signed.statement().getBytes(StandardCharsets.US_ASCII));
            return transcript;
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, FileErrors.describe(e));
        }
    }
}
