package io.craton.hsm.ops.cli.key;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.client.FileErrors;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.SecretSource;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.cli.command.TokenLogin;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Imports a file. The file may contain a private key, so it is never held in a string. */
@Command(
        name = "import",
        description = {
            "Import keys and certificates from PEM, DER, PKCS#7, PKCS#8, PKCS#12, OpenSSH or a Java keystore.",
            "A key becomes private, sensitive and not extractable, and a private key gets a public key object. A certificate gets the label and ID of its key. Aliases become labels.",
            "",
            "Example: craton-admin key import --token payments --label signing key.pem"
        })
final class KeyImportCommand extends AdminCommand {
    /** In Base64, it leaves room for the other fields in a request of 64 KiB. */
    static final int MAX_BYTES = 44 * 1024;

    @Mixin
    private TokenLogin login = new TokenLogin();

    @Parameters(paramLabel = "FILE", description = "File to import, or - for standard input.")
    private String file = "";

    @Option(names = "--label", paramLabel = "TEXT", description = "Label. Required for a new key without an alias.")
    private @Nullable String label;

    @Option(names = "--id", paramLabel = "HEX", description = "Object ID (CKA_ID; default: random for a new key).")
    private @Nullable String id;

    @Option(names = "--usage", paramLabel = "LIST", description = KeyCommands.USAGE_HELP)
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
            description = "Read the password of the keys from FILE, if it differs from that of the keystore.")
    private @Nullable String keyPasswordFile;

    @Option(names = "--exportable", description = "Allow every user of the token to read and export the keys.")
    private boolean exportable;

    @Option(names = "--dry-run", description = "Show what would be imported, and change nothing.")
    private boolean dryRun;

    @Override
    public Integer call() throws CliException {
        return login.within(client(), (client, session) -> {
            try (RequestBody body = new RequestBody()) {
                addSecrets(body);
                Optional.ofNullable(label).ifPresent(it -> body.put("label", it));
                Optional.ofNullable(id).ifPresent(it -> body.put("id", it));
                Optional.ofNullable(usage).ifPresent(it -> body.put("usage", it));
                Optional.ofNullable(alias).ifPresent(it -> body.put("alias", it));
                if (exportable) {
                    body.put("exportable", true);
                }
                JsonNode imported = send(client, session, body);
                print(imported, () -> text(imported));
                return ExitCode.OK;
            }
        });
    }

    /** Only the node can tell whether the file has a password. */
    private JsonNode send(AdminClient client, String session, RequestBody body) throws CliException {
        AdminOperation operation = dryRun ? AdminOperation.KEY_IMPORT_CHECK : AdminOperation.KEY_IMPORT;
        try {
            return client.send(operation, body, session);
        } catch (CliException e) {
            if (!e.hasKind("password-needed")) {
                throw e;
            }
            body.take("password", SecretSource.read(null, "Password of the file", "--password-file"));
            return client.send(operation, body, session);
        }
    }

    private void addSecrets(RequestBody body) throws CliException {
        if (passwordFile != null) {
            body.take("password", SecretSource.read(passwordFile, "Password of the file", "--password-file"));
        }
        if (keyPasswordFile != null) {
            body.take("keyPassword", SecretSource.read(keyPasswordFile, "Password of the keys", "--key-password-file"));
        }
        byte[] content = read();
        body.base64("file", content);
        Arrays.fill(content, (byte) 0);
    }

    private byte[] read() throws CliException {
        byte[] bytes = new byte[MAX_BYTES + 1];
        try (InputStream in = file.equals("-") ? System.in : Files.newInputStream(Path.of(file))) {
            int length = in.readNBytes(bytes, 0, bytes.length);
            if (length > MAX_BYTES) {
                throw new CliException(ExitCode.USAGE, "the file must not be larger than " + MAX_BYTES + " bytes");
            }
            return Arrays.copyOf(bytes, length);
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, "cannot read " + file + ": " + FileErrors.reason(e));
        } finally {
            Arrays.fill(bytes, (byte) 0);
        }
    }

    /** The sentence names the objects of a small file. */
    private String text(JsonNode imported) {
        String sentence = PlainText.of(imported.path("words").asText()) + "\n";
        if (!dryRun && imported.path("entries").size() <= 4) {
            return sentence;
        }
        TextTable table = new TextTable("RESULT", "CLASS", "ALGORITHM", "LABEL");
        for (JsonNode entry : imported.path("entries")) {
            table.row(
                    entry.path("present").asBoolean() ? "present" : dryRun ? "importable" : "imported",
                    entry.path("objectClass").asText(),
                    entry.path("algorithm").asText(),
                    entry.path("label").asText());
        }
        return table + "\n" + sentence;
    }
}
