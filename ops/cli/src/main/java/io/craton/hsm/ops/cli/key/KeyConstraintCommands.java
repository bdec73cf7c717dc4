package io.craton.hsm.ops.cli.key;

import io.craton.hsm.ops.api.key.ConstraintRemoval;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyChanged;
import io.craton.hsm.ops.program.CliException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Removes the constraints that applications have set. With {@code --handle}, no PIN is needed. */
@Command(
        name = "constraint",
        description = "Remove a constraint that an application has set on a key.",
        subcommands = KeyConstraintCommands.Remove.class)
final class KeyConstraintCommands {
    private KeyConstraintCommands() {}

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
                description = "The constraint, for example deletion-protection, min-decryption-version or expiry.")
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
