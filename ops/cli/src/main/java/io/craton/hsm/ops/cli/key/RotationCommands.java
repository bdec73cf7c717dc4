package io.craton.hsm.ops.cli.key;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.cli.command.TokenLogin;
import io.craton.hsm.ops.program.ExitCode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Rotates keys, on demand or on a schedule. */
@Command(
        name = "rotation",
        description = "Complete a staged rotation, and set or remove a rotation schedule.",
        subcommands = {
            RotationCommands.Complete.class,
            RotationCommands.SetSchedule.class,
            RotationCommands.RemoveSchedule.class
        })
final class RotationCommands {
    private static final String OVERLAP_HELP =
            "How long the previous version stays active, for example 0, 12h or 30d (default: as in the schedule, or 7d).";

    private RotationCommands() {}

    /** A command for the versions of one key. */
    abstract static class OfVersions extends AdminCommand {
        @Mixin
        private TokenLogin login = new TokenLogin();

        @Mixin
        private KeySelection key = new KeySelection();

        @Override
        public final Integer call() throws CliException {
            key.check();
            return login.within(client(), (client, session) -> run(client, session, key.handle(client, session)));
        }

        abstract int run(AdminClient client, String session, String handle) throws CliException;

        final int report(JsonNode result) {
            return done(result, result.path("words").asText());
        }

        static RequestBody withOverlap(@Nullable String overlap) {
            return overlap == null ? new RequestBody() : new RequestBody().put("overlap", overlap);
        }
    }

    @Command(
            name = "rotate",
            description = {
                "Generate the next version of a key. It takes over the label, and the previous version becomes LABEL.vN.",
                "If the key has a certificate in the token, the new version is only staged.",
                "",
                "Example: craton-admin key rotate --token payments card-data --overlap 1d"
            })
    static final class Rotate extends OfVersions {
        @Option(names = "--overlap", paramLabel = "PERIOD", description = OVERLAP_HELP)
        private @Nullable String overlap;

        @Option(
                names = "--stage",
                negatable = true,
                description =
                        "Always, or never, let the new version wait for 'key rotation complete'. Use --stage if the certificate or public key is kept outside the token.")
        private @Nullable Boolean stage;

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        int run(AdminClient client, String session, String handle) throws CliException {
            if (!Boolean.TRUE.equals(stage)) {
                confirmation.require(
                        () ->
                                "Unless it is staged, a new key takes over this label at once, and the present key can only verify,"
                                        + " decrypt and unwrap after the overlap. If its certificate or public key is kept outside the token, use --stage.");
            }
            try (RequestBody body = withOverlap(overlap)) {
                if (stage != null) {
                    body.put("stage", stage);
                }
                return report(client.send(AdminOperation.KEY_ROTATE, body, session, handle));
            }
        }
    }

    @Command(
            name = "versions",
            description = {
                "List the versions of a key, and show its rotation schedule.",
                "",
                "Example: craton-admin key versions --token payments card-data"
            })
    static final class Versions extends OfVersions {
        @Override
        int run(AdminClient client, String session, String handle) throws CliException {
            JsonNode found = client.call(AdminOperation.KEY_VERSIONS, session, handle);
            TextTable table = new TextTable(
                    "VERSION", "HANDLE", "LABEL", "ID", "STAGE", "STATE", "CREATED", "ACTIVE UNTIL", "LAST USED");
            found.path("versions")
                    .forEach(it -> table.row(KeyText.texts(
                            it,
                            "version",
                            "key",
                            "label",
                            "id",
                            "stage",
                            "state",
                            "createdAt",
                            "activeUntil",
                            "lastUsedAt")));
            print(
                    found,
                    () -> table + System.lineSeparator() + schedule(found.path("schedule")) + System.lineSeparator());
            return ExitCode.OK;
        }

        private static String schedule(JsonNode schedule) {
            return schedule.isMissingNode()
                    ? "No rotation schedule."
                    : PlainText.of((schedule.path("staged").asBoolean() ? "Staged" : "Rotated") + " every "
                            + schedule.path("every").asText() + " with an overlap of "
                            + schedule.path("overlap").asText() + ", next at "
                            + schedule.path("nextAt").asText() + ".");
        }
    }

    @Command(
            name = "complete",
            description = {
                "Make the staged version of a key current.",
                "",
                "Example: craton-admin key rotation complete --token web www"
            })
    static final class Complete extends OfVersions {
        @Option(names = "--overlap", paramLabel = "PERIOD", description = OVERLAP_HELP)
        private @Nullable String overlap;

        @Option(
                names = "--force",
                description = "Even if it lacks the certificate, the trust or the grants of the current version.")
        private boolean force;

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        int run(AdminClient client, String session, String handle) throws CliException {
            confirmation.require(
                    () ->
                            "The staged version takes over this label at once, and the present key can only verify, decrypt and unwrap after the overlap.");
            try (RequestBody body = withOverlap(overlap).put("force", force)) {
                return report(client.send(AdminOperation.KEY_ROTATION_COMPLETE, body, session, handle));
            }
        }
    }

    @Command(
            name = "set",
            description = {
                "Rotate a key on a schedule. This replaces an earlier schedule.",
                "",
                "Example: craton-admin key rotation set --token payments card-data --every 90d"
            })
    static final class SetSchedule extends OfVersions {
        @Option(
                names = "--every",
                required = true,
                paramLabel = "PERIOD",
                description = "The interval, at least 1h; for example 90d.")
        private String every = "";

        @Option(
                names = "--first",
                paramLabel = "PERIOD",
                description = "The time until the first rotation (default: one interval).")
        private @Nullable String first;

        @Option(names = "--overlap", paramLabel = "PERIOD", description = OVERLAP_HELP)
        private @Nullable String overlap;

        @Option(
                names = "--stage",
                description =
                        "Let each new version wait for 'key rotation complete', even if the key has no certificate in the token.")
        private boolean stage;

        @Override
        int run(AdminClient client, String session, String handle) throws CliException {
            try (RequestBody body = withOverlap(overlap).put("every", every).put("stage", stage)) {
                if (first != null) {
                    body.put("first", first);
                }
                return report(client.send(AdminOperation.KEY_ROTATION_SET, body, session, handle));
            }
        }
    }

    @Command(
            name = "remove",
            description = {
                "Remove the rotation schedule of a key. Running overlaps still end.",
                "",
                "Example: craton-admin key rotation remove --token payments card-data"
            })
    static final class RemoveSchedule extends OfVersions {
        @Override
        int run(AdminClient client, String session, String handle) throws CliException {
            return report(client.delete(AdminOperation.KEY_ROTATION_REMOVE.pathWith(session, handle)));
        }
    }
}
