package io.craton.hsm.ops.cli.key;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.cli.command.SecretSource;
import io.craton.hsm.ops.cli.command.TokenLogin;
import io.craton.hsm.ops.cli.command.TokenOption;
import io.craton.hsm.ops.program.ExitCode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Takes all steps of a transfer, and skips those that an earlier copy has taken. */
@Command(
        name = "copy",
        description = {
            "Copy an extractable key to another token of this cluster.",
            "The first copy generates a transport key in the target, and needs a security officer and the SO PIN of the source to trust it.",
            "",
            "Example: craton-admin transfer copy --token payments signing --to-token archive"
        })
final class TransferCopyCommand extends AdminCommand {
    @Mixin
    private TokenLogin source = new TokenLogin();

    @Mixin
    private KeySelection key = new KeySelection();

    @Option(names = "--to-token", required = true, paramLabel = "LABEL", description = "Label of the target token.")
    private String target = "";

    @Option(
            names = "--to-pin-file",
            paramLabel = "FILE",
            description = "Read the user PIN of the target" + SecretSource.HELP)
    private @Nullable String targetPinFile;

    @Option(
            names = "--so-pin-file",
            paramLabel = "FILE",
            description = "If it is needed, read the SO PIN of the source" + SecretSource.HELP)
    private @Nullable String soPinFile;

    @Option(names = "--non-extractable", description = TransferCommands.NON_EXTRACTABLE_HELP)
    private boolean nonExtractable;

    @Override
    public Integer call() throws CliException {
        key.check();
        AdminClient client = client();
        int targetSlot = TokenOption.slotOf(client.call(AdminOperation.TOKEN_LIST), target);
        if (targetSlot == source.slot(client)) {
            throw new CliException(ExitCode.USAGE, "the source and the target are the same token");
        }
        return source.within(client, (_, from) -> {
            JsonNode details = key.details(client, from);
            requireExtractable(details);
            String to = TokenLogin.open(
                    client,
                    targetSlot,
                    SecretSource.read(targetPinFile, "User PIN of the target token", "--to-pin-file"));
            return TokenLogin.within(
                    client, to, (_, _) -> copy(client, details.at("/key/key").asText(), from, to));
        });
    }

    /** Before the source trusts anything. */
    private static void requireExtractable(JsonNode details) throws CliException {
        if (!details.at("/objects/0/extractable").asBoolean()) {
            throw new CliException(ExitCode.FAILED, "this key is not extractable, so it cannot be transferred");
        }
    }

    private int copy(AdminClient client, String handle, String from, String to) throws CliException {
        JsonNode transportKey = find(client, to, "own", "label", TransferCommands.DEFAULT_LABEL);
        if (transportKey.isMissingNode()) {
            transportKey = TransferCommands.prepare(client, to, TransferCommands.DEFAULT_LABEL);
        }
        String fingerprint = transportKey.path("fingerprint").asText();
        if (find(client, from, "trusted", "fingerprint", fingerprint).isMissingNode()) {
            trust(client, transportKey);
        }
        String transfer = TransferCommands.export(client, from, handle, fingerprint)
                .path("transfer")
                .asText();
        try (RequestBody body = new RequestBody().put("transfer", transfer).put("extractable", !nonExtractable)) {
            JsonNode imported = client.send(AdminOperation.TRANSFER_IMPORT, body, to);
            return done(
                    imported,
                    "Token \"" + target + "\" has the key with the handle "
                            + imported.path("key").asText() + ".");
        } catch (CliException e) {
            throw e.exitCode() == ExitCode.APPROVAL_PENDING
                    ? new CliException(
                            ExitCode.FAILED,
                            "the import needs approval, which applies to one transfer file; use 'transfer export' and 'transfer import'")
                    : e;
        }
    }

    private void trust(AdminClient client, JsonNode transportKey) throws CliException {
        String fingerprint = transportKey.path("fingerprint").asText();
        String label = target + "-" + fingerprint.substring(0, 8);
        try (RequestBody body = new RequestBody()
                .put("label", label)
                .put("publicKey", transportKey.path("publicKey").asText())
                .put("fingerprint", fingerprint)) {
            TransferCommands.trust(client, source.slot(client), soPinFile, body);
        }
        note("The source now trusts the transport key \"" + label + "\". To end this, destroy that key.");
    }

    private static JsonNode find(AdminClient client, String session, String kind, String field, String value)
            throws CliException {
        JsonNode keys = client.call(AdminOperation.TRANSFER_LIST, session).path(kind);
        return ClusterText.stream(keys)
                .filter(it -> it.path(field).asText().equals(value))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }
}
