package io.craton.hsm.ops.cli.key;

import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyChanged;
import io.craton.hsm.ops.api.key.TagChange;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Sets and removes the tags of a key. */
@Command(
        name = "tags",
        description = {
            "Set or remove the tags of a key.",
            "",
            "Example:",
            "  craton-admin key tags --token payments signing --set env=prod,team=shop \\",
            "      --remove owner"
        })
final class KeyTagsCommand extends SelectedKeyCommand.WithPin {
    @Option(
            names = "--set",
            paramLabel = "LIST",
            description = "Tags to set: NAME=VALUE, with commas. Write \\, for a comma in a value.")
    private @Nullable String set;

    @Option(names = "--remove", paramLabel = "LIST", description = "Names of the tags to remove, with commas.")
    private @Nullable String remove;

    @Option(names = "--replace", description = "Remove all tags that are not in --set.")
    private boolean replace;

    @Override
    void check() throws CliException {
        if (set == null && remove == null && !replace) {
            throw new CliException(ExitCode.USAGE, "specify --set, --remove or --replace; 'key show' lists the tags");
        }
    }

    @Override
    int run(SelectedKey key) throws CliException {
        TagChange change = new TagChange(set, remove, replace);
        return report(key.call(KeyApi.TAG, change), KeyChanged::words);
    }
}
