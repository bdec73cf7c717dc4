package io.craton.hsm.ops.cli.key;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Warning;
import io.craton.hsm.ops.api.key.Deletion;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyChanged;
import io.craton.hsm.ops.api.key.ObjectView;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Destroys keys, now or after a waiting period. */
@Command(
        name = "deletion",
        description = "Schedule the deletion of a key, or cancel it.",
        subcommands = {KeyDeletionCommands.Schedule.class, KeyDeletionCommands.Cancel.class})
final class KeyDeletionCommands {
    private KeyDeletionCommands() {}

    @Command(
            name = "destroy",
            description = {
                "Delete a key version, with its public key, certificates and copies.",
                "If the key has several versions, delete the current one last or use --all-versions.",
                "To get it back, see 'key undelete'.",
                "",
                "Example:",
                "  craton-admin key destroy --token payments old-signing --all-versions"
            })
    static final class Destroy extends SelectedKeyCommand.OrPublic {
        @Option(names = "--all-versions", description = "Delete all versions of the key.")
        private boolean allVersions;

        @Option(
                names = "--only",
                paramLabel = "PART",
                description = "Delete only one part: certificate, public-key, private-key, or an object handle.")
        private @Nullable String only;

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        void check() throws CliException {
            if (allVersions && only != null) {
                throw new CliException(ExitCode.USAGE, "specify either --all-versions or --only");
            }
        }

        @Override
        int run(SelectedKey key) throws CliException {
            if (only != null) {
                return destroyPart(key, only);
            }
            selection().requireUnambiguous(key);
            confirmation.require(() -> key.details().loss()
                    + (allVersions ? " All other versions of the " + key.words() + " are destroyed too." : ""));
            return report(
                    key.call(KeyApi.DESTROY, new Deletion.Destroy(allVersions)),
                    it -> it.words()
                            + (Warning.has(it.warnings(), Warning.Code.OTHER_VERSIONS_REMAIN)
                                    ? " To destroy all of them, name one and add --all-versions."
                                    : ""));
        }

        private int destroyPart(SelectedKey key, String wanted) throws CliException {
            List<ObjectView> all = key.details().objects();
            List<ObjectView> parts = all.stream()
                    .filter(it -> wanted.equals(it.objectClass()) || wanted.equals(it.object()))
                    .toList();
            if (parts.size() != 1) {
                throw new CliException(
                        ExitCode.FAILED,
                        "--only must select one object of the " + key.words() + "; give the handle of one of: "
                                + KeyText.parts(all));
            }
            ObjectView part = parts.getFirst();
            String words = "the "
                    + Objects.requireNonNullElse(part.objectClass(), "object").replace('-', ' ') + " (object "
                    + part.object() + ") of the " + key.words() + ".";
            confirmation.require(() -> "This destroys " + words);
            return report(
                    key.client()
                            .call(
                                    KeyApi.DESTROY_OBJECTS,
                                    new Deletion.DestroyObjects(null),
                                    key.token(),
                                    part.object()),
                    _ -> "Destroyed " + words);
        }
    }

    @Command(
            name = "schedule",
            description = {
                "Delete all versions of a key after a waiting period.",
                "Until then, the key only decrypts and verifies.",
                "",
                "Example:",
                "  craton-admin key deletion schedule --token payments old-signing --after 30d"
            })
    static final class Schedule extends SelectedKeyCommand.WithPin {
        @Option(
                names = "--after",
                required = true,
                paramLabel = "PERIOD",
                description = "The waiting period, for example 30d.")
        private String after = "";

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        int run(SelectedKey key) throws CliException {
            confirmation.require(() ->
                    "All versions of the " + key.words() + " stop signing and encrypting now, and will be destroyed in "
                            + after + ", unless you cancel the deletion.");
            return report(key.call(KeyApi.SCHEDULE_DELETION, new Deletion.Schedule(after)), KeyChanged::words);
        }
    }

    @Command(
            name = "cancel",
            description = {
                "Cancel the scheduled deletion of a key.",
                "",
                "Example:",
                "  craton-admin key deletion cancel --token payments old-signing"
            })
    static final class Cancel extends SelectedKeyCommand.WithPin {
        @Override
        int run(SelectedKey key) throws CliException {
            return report(key.call(KeyApi.CANCEL_DELETION, new Empty()), KeyChanged::words);
        }
    }
}
