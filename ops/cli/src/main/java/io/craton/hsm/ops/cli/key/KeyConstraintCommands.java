package io.craton.hsm.ops.cli.key;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.key.ConstraintRemoval;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyChanged;
import io.craton.hsm.ops.program.CliException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The constraints of keys. With {@code --handle}, no PIN is needed. */
@Command(
        name = "constraint",
        description = "Lift restrictions on a key, such as deletion protection.",
        subcommands = KeyConstraintCommands.Remove.class)
final class KeyConstraintCommands {
    private KeyConstraintCommands() {}

    @Command(
            name = "require-approval",
            description = {
                "Require approval whenever a key is used, regardless of grants.",
                "First set the number of approvals with 'approval require use N'. The key can no longer be"
                        + " copied or exported. Undoing this with 'key constraint remove' needs the same approvals.",
                "",
                "Example:",
                "  craton-admin key require-approval --token signing release"
            })
    static final class RequireApproval extends SelectedKeyCommand.WithPin {
        @Override
        int run(SelectedKey key) throws CliException {
            return report(key.call(KeyApi.REQUIRE_APPROVAL, new Empty()), KeyChanged::words);
        }
    }

    @Command(
            name = "remove",
            description = {
                "Remove a restriction from a key or secret. 'key show' lists them.",
                "",
                "Example:",
                "  craton-admin key constraint remove --token payments orders \\",
                "      --kind deletion-protection"
            })
    static final class Remove extends KeyStateCommands.OfKey {
        @Option(
                names = "--kind",
                required = true,
                paramLabel = "KIND",
                description =
                        "The constraint, for example approval, deletion-protection, min-decryption-version or expiry.")
        private String kind = "";

        @Override
        int run(KeyStateCommands.Target target) throws CliException {
            return report(
                    target.client()
                            .call(
                                    KeyApi.REMOVE_CONSTRAINT,
                                    new ConstraintRemoval(kind),
                                    target.slot(),
                                    target.handle()),
                    KeyChanged::words);
        }
    }
}
