package io.craton.hsm.ops.cli.token;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.craton.hsm.core.shares.Share;
import io.craton.hsm.core.shares.ShareSet;
import io.craton.hsm.formats.file.FileDigest;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.api.token.TokenBackupApi;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.BackupDownload;
import io.craton.hsm.ops.cli.command.TokenOption;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import io.craton.hsm.ops.program.SecretSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code token backup} and {@code token restore}. */
final class TokenBackupCommands {
    private TokenBackupCommands() {}

    /** Sends a request that can take minutes, and meanwhile asks the node how far it is. */
    private static <Q extends Record, R extends Record> Response<R> callWithProgress(
            AdminCommand command, AdminClient client, Endpoint<Q, R> endpoint, Q request, int slot)
            throws CliException {
        AdminClient node = client.ofSameNode();
        return command.withProgress(() -> client.call(endpoint, request, slot), () -> {
            TokenBackupApi.BackupProgress now =
                    node.call(TokenBackupApi.PROGRESS, new Empty(), slot).value();
            return "The node is " + now.step() + " objects: " + now.done() + " of " + now.objects();
        });
    }

    @Command(
            name = "backup",
            description = {
                "Export one token to an encrypted file that any cluster can restore.",
                "The file holds even non-extractable keys, but no HSS or XMSS private keys. You need both"
                        + " PINs, another operator's approval, and backup.token-backups = true on the node.",
                "",
                "Example:",
                "  craton-admin token backup --token payments --out payments.token"
            })
    static final class Backup extends AdminCommand {
        @Mixin
        private TokenOption token = new TokenOption();

        @Option(names = "--out", required = true, paramLabel = "FILE", description = "A new file for the backup.")
        private Path out = Path.of("");

        @Option(names = "--so-pin-file", paramLabel = "FILE", description = "Read the SO PIN" + SecretSource.HELP)
        private @Nullable String soPinFile;

        @Option(names = "--pin-file", paramLabel = "FILE", description = "Read the user PIN" + SecretSource.HELP)
        private @Nullable String userPinFile;

        @Option(
                names = "--passphrase-file",
                paramLabel = "FILE",
                description = "Read the backup's passphrase (at least 16 characters)" + SecretSource.HELP)
        private @Nullable String passphraseFile;

        @Option(
                names = "--shares",
                paramLabel = "N",
                description = "Instead of a passphrase, write N shares to FILE.share-1 and so on.")
        private int shares;

        @Option(names = "--threshold", paramLabel = "M", description = "Number of shares needed to restore it.")
        private int threshold;

        @Override
        public Integer call() throws CliException {
            checkOptions();
            AdminClient client = client().patient();
            int slot = token.slot(client);
            TokenBackupApi.TokenBackup made;
            try (Pin soPin = new Pin(SecretSource.read(soPinFile, "SO PIN", "--so-pin-file"));
                    Pin userPin = new Pin(SecretSource.read(userPinFile, "User PIN", "--pin-file"));
                    Pin passphrase = shares == 0
                            ? new Pin(SecretSource.readNew(passphraseFile, "Passphrase", "--passphrase-file"))
                            : null) {
                var request = new TokenBackupApi.TokenBackupRequest(
                        soPin, userPin, passphrase, shares == 0 ? null : threshold, shares == 0 ? null : shares);
                progress("Creating the backup...");
                made = callWithProgress(this, client, TokenBackupApi.BACKUP, request, slot)
                        .value();
            }
            BackupDownload.save(this, client, TokenBackupApi.DOWNLOAD, made.digest(), out, Optional.of(made.digest()));
            saveShares(made.shares());
            return done(
                    new Saved(made, out.toString()),
                    made.words() + " Saved " + out + "."
                            + (shares == 0
                                    ? ""
                                    : " Give each of the files " + share(1) + " to " + share(shares)
                                            + " to a different person, and delete them here."));
        }

        /** The JSON output, which leaves out the shares. */
        record Saved(
                @JsonUnwrapped @JsonIgnoreProperties("shares")
                TokenBackupApi.TokenBackup backup,

                String file) {}

        private void checkOptions() throws CliException {
            if (shares != 0 || threshold != 0) {
                try {
                    ShareSet.requireSizes(threshold, shares);
                } catch (IllegalArgumentException e) {
                    throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()));
                }
                if (passphraseFile != null) {
                    throw new CliException(ExitCode.USAGE, "specify either --passphrase-file or --shares");
                }
            }
            BackupDownload.requireNew(out);
            for (int number = 1; number <= shares; number++) {
                BackupDownload.requireNew(share(number));
            }
        }

        private Path share(int number) {
            return out.resolveSibling(out.getFileName() + ".share-" + number);
        }

        private void saveShares(List<String> texts) throws CliException {
            for (int number = 1; number <= shares; number++) {
                try {
                    PrivateFile.replace(
                            share(number), (texts.get(number - 1) + "\n").getBytes(StandardCharsets.US_ASCII));
                } catch (IOException e) {
                    throw new CliException(
                            ExitCode.FAILED, "cannot write " + share(number) + ": " + FileErrors.reason(e));
                }
            }
        }
    }

    @Command(
            name = "restore",
            description = {
                "Restore a token from a 'token backup' file.",
                "The token gets new PINs, and its keys are marked as imported.",
                "",
                "Example:",
                "  craton-admin token restore payments.token"
            })
    static final class Restore extends AdminCommand {
        /** In base64, this is about the longest text that the API accepts. */
        private static final int PIECE_BYTES = 12_000;

        private static final int PIECES_PER_REQUEST = TokenBackupApi.MAX_UPLOAD_BYTES / (16 * 1024);

        @Parameters(paramLabel = "FILE", description = "The backup file.")
        private Path file = Path.of("");

        @Option(names = "--slot", paramLabel = "N", description = "An empty slot (default: the first one).")
        private @Nullable Integer slot;

        @Option(names = "--label", paramLabel = "LABEL", description = "Unique label (default: the one in the backup).")
        private @Nullable String label;

        @Option(
                names = "--passphrase-file",
                paramLabel = "FILE",
                description = "Read the passphrase" + SecretSource.HELP)
        private @Nullable String passphraseFile;

        @Option(
                names = "--share-file",
                paramLabel = "FILE",
                description = "Read a share from FILE. Repeat it for each share.")
        private List<String> shareFiles = List.of();

        @Option(names = "--dry-run", description = "Only check the backup.")
        private boolean dryRun;

        @Mixin
        private TokenCommands.NewPins pins = new TokenCommands.NewPins();

        @Override
        public Integer call() throws CliException {
            if ((passphraseFile != null && !shareFiles.isEmpty()) || shareFiles.size() > ShareSet.MAX_SHARES) {
                throw new CliException(
                        ExitCode.USAGE, "specify either --passphrase-file or up to 16 times --share-file");
            }
            AdminClient client = client().patient();
            int target = slot == null ? firstEmptySlot(client) : slot;
            try {
                String digest = FileDigest.sha256(file);
                try (Pin passphrase = shareFiles.isEmpty() ? readPassphrase() : null;
                        Pin shares = shareFiles.isEmpty() ? null : readShares();
                        Pin soPin = pins.soPin();
                        Pin userPin = pins.userPin()) {
                    var request = new TokenBackupApi.TokenRestoreRequest(
                            digest, passphrase, shares, label, soPin, userPin, dryRun);
                    progress("Restoring the token...");
                    upload(client, digest);
                    return report(
                            callWithProgress(this, client, TokenBackupApi.RESTORE, request, target),
                            TokenBackupApi.TokenRestored::words);
                }
            } catch (IOException e) {
                throw new CliException(ExitCode.USAGE, "cannot read " + file + ": " + FileErrors.reason(e));
            }
        }

        private static int firstEmptySlot(AdminClient client) throws CliException {
            return client.call(TokenApi.LIST, new Empty()).value().slots().stream()
                    .filter(it -> it.answers() && !it.hasToken())
                    .map(SlotView::slot)
                    .findFirst()
                    .orElseThrow(() -> new CliException(
                            ExitCode.FAILED, "no slot is empty; restore the token in another cluster"));
        }

        private Pin readPassphrase() throws CliException {
            return new Pin(SecretSource.read(passphraseFile, "Passphrase", "--passphrase-file"));
        }

        /** The shares, separated by commas. */
        private Pin readShares() throws CliException {
            CharBuffer all = CharBuffer.allocate(shareFiles.size() * (Share.MAX_TEXT_BYTES + 1));
            try {
                for (String from : shareFiles) {
                    char[] share = SecretSource.read(from, "The share", "--share-file");
                    all.put(share).put(',');
                    Arrays.fill(share, '\0');
                }
                return new Pin(Arrays.copyOf(all.array(), all.position() - 1));
            } finally {
                Arrays.fill(all.array(), '\0');
            }
        }

        private void upload(AdminClient client, String digest) throws IOException, CliException {
            try (InputStream in = Files.newInputStream(file)) {
                long size = Files.size(file);
                long offset = 0;
                // The first part is short: the refusal of a long one can be lost with its connection.
                for (int pieces = 1; offset < Math.max(1, size); pieces = PIECES_PER_REQUEST) {
                    step("Uploaded " + (offset >> 20) + " of " + (size >> 20) + " MiB...");
                    List<String> data = new ArrayList<>();
                    while (data.size() < pieces) {
                        data.add(Base64.getEncoder().encodeToString(in.readNBytes(PIECE_BYTES)));
                    }
                    client.callPatiently(TokenBackupApi.UPLOAD, new TokenBackupApi.UploadRequest(offset, data), digest);
                    offset += (long) pieces * PIECE_BYTES;
                }
            }
        }
    }
}
