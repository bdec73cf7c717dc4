package io.craton.hsm.ops.cli.key;

import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyChanged;
import io.craton.hsm.ops.api.key.RenameRequest;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.program.CliException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Renames a key. */
@Command(
        name = "rename",
        description = {
            "Rename a key, with all its versions and certificates.",
            "Aliases and existing ciphertexts keep working. You must update programs and grants that use"
                    + " the old name.",
            "",
            "Example:",
            "  craton-admin key rename --token payments card-data --to cards"
        })
final class KeyRenameCommand extends SelectedKeyCommand.WithPin {
    @Option(names = "--to", required = true, paramLabel = "NAME", description = "The new name.")
    private String label = "";

    @Option(names = "--force", description = "Rename it even if an application loses access.")
    private boolean force;

    @Mixin
    private Confirmation confirmation = new Confirmation();

    @Override
    int run(SelectedKey key) throws CliException {
        confirmation.require(
                () -> "Programs that look for the " + key.words() + " by its present name will no longer find it.");
        return report(key.call(KeyApi.RENAME, new RenameRequest(label, force)), KeyChanged::words);
    }
}
