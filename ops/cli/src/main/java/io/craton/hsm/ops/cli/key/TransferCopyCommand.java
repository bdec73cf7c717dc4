package io.craton.hsm.ops.cli.key;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.Transfers;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.TokenTarget;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.TokenLogin;
import io.craton.hsm.ops.cli.command.TokenOption;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.SecretSource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Takes all steps of a transfer, and skips those that an earlier copy has taken. */
@Command(
        name = "copy",
        description = {
            "Copy an extractable key to another token of this cluster.",
            "The first copy to a target needs a security officer and the source's SO PIN.",
            "",
            "Example:",
            "  craton-admin transfer copy --token payments signing --to-token archive"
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
            description = "Read the user PIN of an attended target" + SecretSource.HELP)
    private @Nullable String targetPinFile;

    @Option(names = "--so-pin-file", paramLabel = "FILE", description = "Read the source's SO PIN" + SecretSource.HELP)
    private @Nullable String soPinFile;

    @Option(names = "--non-extractable", description = TransferCommands.NON_EXTRACTABLE_HELP)
    private boolean nonExtractable;

    @Override
    public Integer call() throws CliException {
        key.check();
        AdminClient client = client();
        SlotView other = TokenOption.find(client, target);
        if (other.slot() == source.slot(client)) {
            throw new CliException(ExitCode.USAGE, "the source and the target are the same token");
        }
        return source.within(client, (_, from) -> {
            SelectedKey found = key.find(client, from);
            // Before the source trusts anything.
            if (!found.details().objects().getFirst().extractable()) {
                throw new CliException(
                        ExitCode.FAILED, "the " + found.words() + " is not extractable, so it cannot be transferred");
            }
            return TokenLogin.within(
                    client,
                    other.slot(),
                    targetPinFile != null || !other.isUnattended(),
                    () -> SecretSource.read(targetPinFile, "User PIN of the target token", "--to-pin-file"),
                    (_, to) -> copy(found, to));
        });
    }

    private int copy(SelectedKey found, TokenTarget to) throws CliException {
        AdminClient client = found.client();
        Transfers.TransportKey transportKey = transportKey(client, to);
        String fingerprint = transportKey.fingerprint();
        if (list(client, found.token()).trusted().stream()
                .noneMatch(it -> it.fingerprint().equals(fingerprint))) {
            String label = target + "-" + fingerprint.substring(0, 8);
            TransferCommands.trust(
                    client, source.slot(client), soPinFile, label, transportKey.publicKey(), fingerprint);
            note("The source now trusts the transport key \"" + label + "\". To end this, destroy that key.");
        }
        String file = found.call(KeyApi.EXPORT_TRANSFER, new Transfers.Export(fingerprint))
                .value()
                .transfer();
        try (Pin transfer = new Pin(file.toCharArray())) {
            return report(
                    client.call(KeyApi.IMPORT_TRANSFER, new Transfers.Import(transfer, null, !nonExtractable), to),
                    _ -> "Token \"" + target + "\" has a copy of the " + found.words() + ".");
        } catch (CliException e) {
            throw e.exitCode() == ExitCode.APPROVAL_PENDING
                    ? new CliException(
                            ExitCode.FAILED,
                            "the import needs approval, which applies to one transfer file; use 'transfer export' and"
                                    + " 'transfer import'")
                    : e;
        }
    }

    private static Transfers.TransportKey transportKey(AdminClient client, TokenTarget token) throws CliException {
        for (Transfers.TransportKey own : list(client, token).own()) {
            if (own.label().equals(TransferCommands.DEFAULT_LABEL)) {
                return own;
            }
        }
        return client.call(KeyApi.PREPARE_TRANSFER, new Transfers.Prepare(TransferCommands.DEFAULT_LABEL), token)
                .value();
    }

    private static Transfers.TransportKeyList list(AdminClient client, TokenTarget token) throws CliException {
        return client.call(KeyApi.LIST_TRANSPORT_KEYS, new Empty(), token).value();
    }
}
