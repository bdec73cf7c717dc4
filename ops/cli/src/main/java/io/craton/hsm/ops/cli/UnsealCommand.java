package io.craton.hsm.ops.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.program.ExitCode;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Submits a passphrase or a share. */
@Command(
        name = "unseal",
        description = {
            "Submit the passphrase or one share to unseal all sealed nodes.",
            "Any node accepts it, and shares that are submitted on different nodes add up. No sign-in is required."
        },
        footer = {
            "",
            "Examples:",
            "  craton-admin unseal",
            "  craton-admin unseal --file share-2.txt",
            "  " + UnsealCommand.FROM_CEREMONY
        })
final class UnsealCommand extends AdminCommand {
    static final String FROM_CEREMONY =
            "craton-admin ceremony open NAME.share --key NAME.key | craton-admin unseal --file -";

    @Option(names = "--file", paramLabel = "FILE", description = "Read the passphrase or share" + SecretSource.HELP)
    private @Nullable String file;

    @Override
    public Integer call() throws CliException {
        AdminClient client = new AdminClient(options().connection(), Optional.empty());
        char[] secret = SecretSource.read(file, "Passphrase or share", "--file");
        try (RequestBody body = new RequestBody().secret("secret", secret)) {
            if (ShareEnvelope.beginsWith(secret)) {
                throw new CliException(
                        ExitCode.USAGE, "this share is encrypted to its custodian; use: " + FROM_CEREMONY);
            }
            JsonNode progress = client.send(AdminOperation.UNSEAL, body);
            return done(progress, progress.path("words").asText());
        } finally {
            Arrays.fill(secret, '\0');
        }
    }
}
