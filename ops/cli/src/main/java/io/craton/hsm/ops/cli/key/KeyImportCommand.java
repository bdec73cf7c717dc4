package io.craton.hsm.ops.cli.key;

import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyFiles;
import io.craton.hsm.ops.api.key.Rotations;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.client.RequestFields;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.client.TokenTarget;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.cli.command.TokenLogin;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import io.craton.hsm.ops.program.SecretSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Imports a file. The file may contain a private key, so it is never held in a string. */
@Command(
        name = "import",
        description = {
            "Import keys and certificates from a file, or migrate another HSM's token.",
            "The file can be PEM, DER, PKCS#7, PKCS#8, PKCS#12, OpenSSH or a Java keystore. By default,"
                    + " imported keys cannot be exported again.",
            "",
            "Examples:",
            "  craton-admin key import --token payments --label signing key.pem",
            "  craton-admin key import --token payments \\",
            "      --from softhsm /var/lib/softhsm/tokens"
        })
final class KeyImportCommand extends AdminCommand {
    /** In Base64, it leaves room for the other fields in a request of 64 KiB. */
    static final int MAX_BYTES = 44 * 1024;

    @Mixin
    private TokenLogin login = new TokenLogin();

    @Parameters(
            paramLabel = "FILE",
            description = "File to import, or - for standard input. With --from: the directory or library.")
    private String file = "";

    @Mixin
    private TokenMigration migration = new TokenMigration();

    @Option(
            names = "--label",
            paramLabel = "LABEL",
            description = "Name of the key (default: its alias in the keystore).")
    private @Nullable String label;

    @Option(names = "--id", paramLabel = "HEX", description = "Object ID (CKA_ID; default: random for a new key).")
    private @Nullable String id;

    @Option(names = "--usage", paramLabel = "USAGE", description = KeyCommands.USAGE_HELP)
    private @Nullable String usage;

    @Option(names = "--alias", paramLabel = "NAME", description = "Import only this entry of a keystore.")
    private @Nullable String alias;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Read the file's password" + SecretSource.HELP)
    private @Nullable String passwordFile;

    @Option(
            names = "--key-password-file",
            paramLabel = "FILE",
            description = "Read the key password from FILE, if it differs from the keystore password.")
    private @Nullable String keyPasswordFile;

    @Option(names = "--exportable", description = "Let operators, and applications that may export, read the keys.")
    private boolean exportable;

    @Option(
            names = "--as-new-version",
            description = "Import it as the next version of the key that --label or --id selects.")
    private boolean asNewVersion;

    @Mixin
    private RotationCommands.Terms terms = new RotationCommands.Terms();

    @Option(names = "--force", description = "Replace a key's valid certificate even if the new one does not renew it.")
    private boolean force;

    @Option(names = "--dry-run", description = "Only show what would be imported.")
    private boolean dryRun;

    @Override
    public Integer call() throws CliException {
        if (asNewVersion ? (label == null) == (id == null) : terms.isGiven()) {
            throw new CliException(
                    ExitCode.USAGE,
                    asNewVersion
                            ? "--as-new-version needs either --label or --id, to select the key"
                            : "--overlap and --stage need --as-new-version");
        }
        if (migration.isWanted()) {
            if (exportable
                    || force
                    || Stream.of(label, id, usage, alias, passwordFile, keyPasswordFile)
                            .anyMatch(Objects::nonNull)) {
                throw new CliException(
                        ExitCode.USAGE,
                        "a migration keeps the names and attributes of all objects, so --from takes no options for"
                                + " files");
            }
            return migration.run(this, login, Path.of(file), dryRun);
        }
        return login.within(client(), (client, token) -> {
            SelectedKey key = asNewVersion ? SelectedKey.find(client, token, selector()) : null;
            Rotations.Rotate rotation =
                    key == null || dryRun ? new Rotations.Rotate(null, null) : terms.confirmed(this, key);
            try (Pin password = password(passwordFile, "Password of the file", "--password-file");
                    Pin keyPassword = password(keyPasswordFile, "Password of the keys", "--key-password-file");
                    Pin content = content(file, MAX_BYTES, e -> file + ": " + FileErrors.reason(e))) {
                Function<@Nullable Pin, KeyFiles.Import> request = given -> new KeyFiles.Import(
                        null,
                        content,
                        given,
                        keyPassword,
                        alias,
                        key == null ? label : null,
                        key == null ? id : null,
                        usage,
                        exportable ? true : null,
                        key == null ? null : key.handle(),
                        key == null ? null : true,
                        rotation.overlap(),
                        rotation.stage(),
                        null,
                        force ? true : null);
                return show(send(client, token, request, password), this::text);
            }
        });
    }

    private String selector() {
        return label == null ? "id:" + id : KeySelector.name(label).text();
    }

    /** Only the node can tell whether the file has a password. */
    private Response<KeyFiles.Imported> send(
            AdminClient client,
            TokenTarget token,
            Function<@Nullable Pin, KeyFiles.Import> request,
            @Nullable Pin password)
            throws CliException {
        try {
            return client.call(dryRun ? KeyApi.CHECK_IMPORT : KeyApi.IMPORT, request.apply(password), token);
        } catch (CliException e) {
            if (password != null || !e.hasKind("password-needed")) {
                throw e;
            }
            try (Pin typed = new Pin(SecretSource.read(null, "Password of the file", "--password-file"))) {
                return send(client, token, request, typed);
            }
        }
    }

    private static @Nullable Pin password(@Nullable String from, String name, String option) throws CliException {
        return from == null ? null : new Pin(SecretSource.read(from, name, option));
    }

    /**
     * Reads a file, or standard input for {@code -}, into Base64.
     *
     * @param failure names the file and the reason
     */
    static Pin content(String file, int maxBytes, Function<IOException, String> failure) throws CliException {
        byte[] content = read(file, maxBytes, failure);
        try {
            return RequestFields.base64(content);
        } finally {
            Arrays.fill(content, (byte) 0);
        }
    }

    private static byte[] read(String file, int maxBytes, Function<IOException, String> failure) throws CliException {
        byte[] bytes = new byte[maxBytes + 1];
        try (InputStream in = file.equals("-") ? System.in : Files.newInputStream(Path.of(file))) {
            int length = in.readNBytes(bytes, 0, bytes.length);
            if (length > maxBytes) {
                throw new CliException(ExitCode.USAGE, "the file must not be larger than " + maxBytes + " bytes");
            }
            return Arrays.copyOf(bytes, length);
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, "cannot read " + failure.apply(e));
        } finally {
            Arrays.fill(bytes, (byte) 0);
        }
    }

    /** The sentence names the objects of a small file. */
    private String text(KeyFiles.Imported imported) {
        String sentence = PlainText.of(imported.words()) + "\n";
        if (!dryRun && imported.entries().size() <= 4) {
            return sentence;
        }
        TextTable table = new TextTable("RESULT", "CLASS", "ALGORITHM", "LABEL");
        for (KeyFiles.ImportedEntry entry : imported.entries()) {
            table.row(
                    entry.present() ? "present" : dryRun ? "importable" : "imported",
                    entry.objectClass(),
                    entry.algorithm(),
                    entry.label());
        }
        return table + "\n" + sentence;
    }
}
