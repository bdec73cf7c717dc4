package io.craton.hsm.ops.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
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

/** Imports a PEM file. The file may contain a private key, so it is never held in a string. */
@Command(
        name = "import",
        description = {
            "Import a private key, a public key or certificates from a PEM file.",
            "A private key becomes private, sensitive and not extractable, and gets a public key object. A certificate gets the label and ID of its key.",
            "",
            "Example: craton-admin key import --token payments --label signing key.pem"
        })
final class KeyImportCommand extends AdminCommand {
    static final int MAX_BYTES = 24 * 1024;

    @Mixin
    private TokenLogin login = new TokenLogin();

    @Parameters(paramLabel = "FILE", description = "PEM file without a passphrase, or - for standard input.")
    private String file = "";

    @Option(names = "--label", paramLabel = "TEXT", description = "Label. Required for a new key.")
    private @Nullable String label;

    @Option(names = "--id", paramLabel = "HEX", description = "Object ID (CKA_ID; default: random for a new key).")
    private @Nullable String id;

    @Option(names = "--usage", paramLabel = "LIST", description = KeyCommands.USAGE_HELP)
    private @Nullable String usage;

    @Override
    public Integer call() throws CliException {
        return login.within(client(), (client, session) -> {
            char[] pem = read();
            try (RequestBody body = new RequestBody().secret("pem", pem)) {
                Optional.ofNullable(label).ifPresent(it -> body.put("label", it));
                Optional.ofNullable(id).ifPresent(it -> body.put("id", it));
                Optional.ofNullable(usage).ifPresent(it -> body.put("usage", it));
                JsonNode imported = client.send(AdminOperation.KEY_IMPORT, body, session);
                return done(imported, imported.path("words").asText());
            } finally {
                Arrays.fill(pem, '\0');
            }
        });
    }

    private char[] read() throws CliException {
        byte[] bytes = new byte[MAX_BYTES + 1];
        try (InputStream in = file.equals("-") ? System.in : Files.newInputStream(Path.of(file))) {
            int length = in.readNBytes(bytes, 0, bytes.length);
            if (length > MAX_BYTES) {
                throw new CliException(ExitCode.USAGE, "the PEM file must not be larger than " + MAX_BYTES + " bytes");
            }
            char[] text = new char[length];
            for (int i = 0; i < length; i++) {
                // JSON would need six characters for each of these. None has a meaning in PEM.
                text[i] = bytes[i] < ' ' || bytes[i] == '"' || bytes[i] == '\\' ? ' ' : (char) bytes[i];
            }
            return text;
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, "cannot read " + file + ": " + FileErrors.reason(e));
        } finally {
            Arrays.fill(bytes, (byte) 0);
        }
    }
}
