package io.craton.hsm.ops.cli.key;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.client.FileErrors;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.SecretSource;
import io.craton.hsm.ops.cli.command.TokenLogin;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes a key and its certificates to a file, which the node has encrypted. */
@Command(
        name = "export",
        description = {
            "Export a key and its certificate chain to a file that a password protects.",
            "The key must be active, extractable and not sensitive, and must not have usage limits.",
            "",
            "Example: craton-admin key export --token payments signing --format pkcs12 --file signing.p12"
        })
final class KeyExportCommand extends AdminCommand {
    enum Format {
        pem,
        pkcs8,
        pkcs12,
        jks
    }

    @Mixin
    private TokenLogin login = new TokenLogin();

    @Mixin
    private KeySelection key = new KeySelection();

    @Option(names = "--file", required = true, paramLabel = "FILE", description = "File to create. It must not exist.")
    private Path file = Path.of("");

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "${COMPLETION-CANDIDATES} (default: pem). Java reads pkcs12 too.")
    private Format format = Format.pem;

    @Option(names = "--password-file", paramLabel = "FILE", description = "Read the new password" + SecretSource.HELP)
    private @Nullable String passwordFile;

    @Option(names = "--certificates-only", description = "Export only the certificate chain, which any key allows.")
    private boolean certificatesOnly;

    @Override
    public Integer call() throws CliException {
        key.check();
        // An approval is used up when the node has answered.
        Path directory = file.toAbsolutePath().getParent();
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) || directory == null || !Files.isWritable(directory)) {
            throw new CliException(ExitCode.USAGE, "--file must be a new file in a directory that you may write to");
        }
        return login.within(client(), (client, session) -> {
            JsonNode exported = export(client, session, key.handle(client, session));
            try {
                PrivateFile.replace(
                        file, Base64.getDecoder().decode(exported.path("file").asText()));
            } catch (IOException e) {
                throw new CliException(ExitCode.FAILED, "cannot write " + file + ": " + FileErrors.reason(e));
            }
            String words = exported.path("words").asText();
            return done(
                    JsonNodeFactory.instance
                            .objectNode()
                            .put("file", file.toString())
                            .put("words", words),
                    words + " Wrote " + file + ".");
        });
    }

    /** Prompts for a password only after the node has found that the key can be exported. */
    private JsonNode export(AdminClient client, String session, String handle) throws CliException {
        try (RequestBody body = new RequestBody()) {
            body.put("format", format.name().toLowerCase(Locale.ROOT)).put("certificatesOnly", certificatesOnly);
            if (passwordFile == null) {
                try {
                    return client.send(AdminOperation.KEY_EXPORT, body, session, handle);
                } catch (CliException e) {
                    if (!e.hasKind("password-needed")) {
                        throw e;
                    }
                }
            }
            body.take("password", SecretSource.readNew(passwordFile, "Password of the file", "--password-file"));
            return client.send(AdminOperation.KEY_EXPORT, body, session, handle);
        }
    }
}
