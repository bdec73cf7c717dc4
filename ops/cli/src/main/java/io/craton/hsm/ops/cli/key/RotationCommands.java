package io.craton.hsm.ops.cli.key;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Warning;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.Rotations;
import io.craton.hsm.ops.api.key.VersionList;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Rotates keys, on demand or on a schedule. */
@Command(
        name = "rotation",
        description = "Schedule key rotation, or complete a staged rotation.",
        subcommands = {
            RotationCommands.Complete.class,
            RotationCommands.SetSchedule.class,
            RotationCommands.RemoveSchedule.class
        })
final class RotationCommands {
    private static final String OVERLAP_HELP =
            "How long the previous version stays active, such as 0 or 30d (default: as scheduled, or 7d).";

    private RotationCommands() {}

    /** A command that replaces the current version of a key, now or later. */
    abstract static class Replacing extends SelectedKeyCommand.WithPin {
        @Mixin
        private Confirmation confirmation = new Confirmation();

        final void confirm(SelectedKey key, String consequence) throws CliException {
            RotationCommands.confirm(this, confirmation, key, consequence);
        }
    }

    /**
     * Asks if there is a consequence or the node has a warning. With --yes, the warning is still printed.
     *
     * @param consequence may be empty
     */
    static void confirm(AdminCommand command, Confirmation confirmation, SelectedKey key, String consequence)
            throws CliException {
        if (printWarning(command, key) || !consequence.isEmpty()) {
            confirmation.require(() -> consequence.isEmpty()
                    ? "The " + key.words() + " will be rotated without further warnings."
                    : consequence);
        }
    }

    /** Returns whether the node has a warning about rotating this key. */
    private static boolean printWarning(AdminCommand command, SelectedKey key) throws CliException {
        Warning warning = key.call(KeyApi.VERSIONS, new Empty()).value().rotationWarning();
        if (warning != null) {
            command.note(warning.words());
        }
        return warning != null;
    }

    /** The options of a command that adds a version to a key. */
    static final class Terms {
        @Option(names = "--overlap", paramLabel = "PERIOD", description = OVERLAP_HELP)
        private @Nullable String overlap;

        @Option(
                names = "--stage",
                negatable = true,
                description = "Whether the new version waits for 'key rotation complete'. Use --stage if you must"
                        + " distribute its certificate or public key first.")
        private @Nullable Boolean stage;

        @Mixin
        private Confirmation confirmation = new Confirmation();

        boolean isGiven() {
            return overlap != null || stage != null;
        }

        /** Asks for a confirmation, unless the version is only staged. */
        Rotations.Rotate confirmed(AdminCommand command, SelectedKey key) throws CliException {
            if (Boolean.TRUE.equals(stage)) {
                printWarning(command, key);
            } else {
                confirm(
                        command,
                        confirmation,
                        key,
                        "Unless it is staged, a new version replaces the " + key.words()
                                + " at once, and the present one can only verify,"
                                + " decrypt and unwrap after the overlap. If its certificate or public key is kept outside the token, use --stage.");
            }
            return new Rotations.Rotate(overlap, stage);
        }
    }

    @Command(
            name = "rotate",
            description = {
                "Rotate a key: generate its next version.",
                "The new version takes over the name, and the previous one becomes NAME.vN. If the key has"
                        + " a certificate in the token, the new version is staged: it waits for 'key rotation"
                        + " complete'.",
                "",
                "Example:",
                "  craton-admin key rotate --token payments card-data --overlap 1d"
            })
    static final class Rotate extends SelectedKeyCommand.WithPin {
        @Mixin
        private Terms terms = new Terms();

        @Option(
                names = "--undo",
                description = "Go back to the previous version, if it is still active. The newer one still"
                        + " decrypts and verifies.")
        private boolean undo;

        @Option(names = "--force", description = "With --undo: proceed even if an application loses access.")
        private boolean force;

        @Override
        void check() throws CliException {
            if (undo ? terms.stage != null : force) {
                throw new CliException(ExitCode.USAGE, "--undo takes no --stage, and --force needs --undo");
            }
        }

        @Override
        int run(SelectedKey key) throws CliException {
            if (undo) {
                terms.confirmation.require(
                        () -> "The previous version of the " + key.words()
                                + " becomes current again, and the present one can only verify, decrypt and unwrap after the overlap.");
                return report(
                        key.call(KeyApi.UNDO_ROTATION, new Rotations.Undo(terms.overlap, force)),
                        Rotations.Result::words);
            }
            return report(key.call(KeyApi.ROTATE, terms.confirmed(this, key)), Rotations.Result::words);
        }
    }

    @Command(
            name = "versions",
            description = {
                "Show a key's versions and rotation schedule.",
                "",
                "Example:",
                "  craton-admin key versions --token payments card-data"
            })
    static final class Versions extends SelectedKeyCommand.WithPin {
        @Override
        int run(SelectedKey key) throws CliException {
            return show(key.call(KeyApi.VERSIONS, new Empty()), Versions::text);
        }

        private static String text(VersionList found) {
            TextTable table =
                    new TextTable("VERSION", "LABEL", "ID", "STAGE", "STATE", "CREATED", "ACTIVE UNTIL", "LAST USED");
            found.versions()
                    .forEach(it -> table.row(KeyText.cells(
                            it.version(),
                            it.label(),
                            it.id(),
                            it.stage().word(),
                            it.availability().inWords(),
                            it.createdAt(),
                            it.activeUntil(),
                            it.lastUsedAt())));
            VersionList.ScheduleEntry schedule = found.schedule();
            String sentence = schedule == null
                    ? "No rotation schedule."
                    : (schedule.staged() ? "Staged" : "Rotated") + " every " + schedule.every() + " with an overlap of "
                            + schedule.overlap() + ", next at " + schedule.nextAt() + ".";
            return table + System.lineSeparator() + PlainText.of(sentence) + System.lineSeparator();
        }
    }

    @Command(
            name = "complete",
            description = {
                "Start using the staged (waiting) version of a key.",
                "",
                "Example:",
                "  craton-admin key rotation complete --token web www"
            })
    static final class Complete extends Replacing {
        @Option(names = "--overlap", paramLabel = "PERIOD", description = OVERLAP_HELP)
        private @Nullable String overlap;

        @Option(
                names = "--force",
                description = "Proceed even if the new version lacks the certificate, trust or grants of the"
                        + " current one.")
        private boolean force;

        @Override
        int run(SelectedKey key) throws CliException {
            confirm(
                    key,
                    "The staged version of the " + key.words()
                            + " becomes current at once, and the present one can only verify, decrypt and unwrap after the overlap.");
            return report(
                    key.call(KeyApi.COMPLETE_ROTATION, new Rotations.Complete(overlap, force)),
                    Rotations.Result::words);
        }
    }

    @Command(
            name = "set",
            description = {
                "Rotate a key automatically. This replaces any earlier schedule.",
                "",
                "Example:",
                "  craton-admin key rotation set --token payments card-data --every 90d"
            })
    static final class SetSchedule extends Replacing {
        @Option(
                names = "--every",
                required = true,
                paramLabel = "PERIOD",
                description = "The interval, at least 1h; for example 90d.")
        private String every = "";

        @Option(
                names = "--first",
                paramLabel = "PERIOD",
                description = "Time until the first rotation (default: one interval).")
        private @Nullable String first;

        @Option(names = "--overlap", paramLabel = "PERIOD", description = OVERLAP_HELP)
        private @Nullable String overlap;

        @Option(names = "--stage", description = "Make each new version wait for 'key rotation complete'.")
        private boolean stage;

        @Override
        int run(SelectedKey key) throws CliException {
            if (!stage) {
                confirm(key, "");
            }
            return report(
                    key.call(KeyApi.SCHEDULE_ROTATION, new Rotations.Schedule(every, overlap, first, stage)),
                    Rotations.Result::words);
        }
    }

    @Command(
            name = "remove",
            description = {
                "Stop rotating a key automatically.",
                "Previous versions still become inactive as planned.",
                "",
                "Example:",
                "  craton-admin key rotation remove --token payments card-data"
            })
    static final class RemoveSchedule extends SelectedKeyCommand.WithPin {
        @Override
        int run(SelectedKey key) throws CliException {
            return report(key.call(KeyApi.UNSCHEDULE_ROTATION, new Empty()), Rotations.Result::words);
        }
    }
}
