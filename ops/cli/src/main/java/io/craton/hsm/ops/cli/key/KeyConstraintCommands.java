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
        description = "Remove a constraint from a key.",
        subcommands = KeyConstraintCommands.Remove.class)
final class KeyConstraintCommands {
    private KeyConstraintCommands() {}

    @Command(
            name = "require-approval",
            description = {
                "Let a key be used only after people have approved that, whatever the grants. It can then no longer be"
                        + " copied or exported. First set the number of approvals with 'approval require use N'.",
                "Undoing this, with 'key constraint remove --kind approval', needs the same approvals.",
                "",
                "Example: craton-admin key require-approval --token signing release"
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
                "Remove a constraint from a key or secret. 'key show' lists the constraints.",
                "",
                "Example: craton-admin key constraint remove --token payments orders --kind deletion-protection"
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
