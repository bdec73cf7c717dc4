package io.craton.hsm.ops.cli.operator;

import io.craton.hsm.ops.cli.client.ConnectionSettings;
import io.craton.hsm.ops.cli.client.Profile;
import io.craton.hsm.ops.cli.client.Profiles;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code profile}: the saved connections. These commands contact no node. */
@Command(
        name = "profile",
        description = {
            "Manage your saved connections to clusters.",
            "'craton-admin login --profile NAME' creates or changes a profile.",
            "",
            "Example:",
            "  craton-admin profile use prod"
        },
        subcommands = {ProfileCommands.ListProfiles.class, ProfileCommands.Use.class, ProfileCommands.Delete.class})
public final class ProfileCommands {
    private ProfileCommands() {}

    record SavedProfiles(String current, List<SavedProfile> profiles) {}

    record SavedProfile(
            String name, String file, @Nullable String certificate, boolean session, List<String> endpoints) {}

    private static void noteVariables(AdminCommand command) {
        List<String> variables = command.options().overridingVariables();
        if (!variables.isEmpty()) {
            command.note("Without --profile, these variables take precedence: " + String.join(", ", variables) + ".");
        }
    }

    @Command(name = "list", description = "List your profiles.")
    static final class ListProfiles extends AdminCommand {
        @Override
        public Integer call() throws CliException {
            Profile current = options().profile();
            List<SavedProfile> entries = new ArrayList<>();
            TextTable table = new TextTable("NAME", "CURRENT", "SIGN-IN", "ENDPOINTS");
            for (Profile profile : options().profiles().list()) {
                Optional<ConnectionSettings> settings = profile.settings();
                List<String> endpoints =
                        settings.map(ConnectionSettings::endpoints).orElse(List.of());
                Optional<String> certificate = settings.flatMap(ConnectionSettings::key)
                        .map(key -> key.certificate().toString());
                entries.add(new SavedProfile(
                        profile.name(),
                        profile.file().toString(),
                        certificate.orElse(null),
                        profile.signIn().exists(),
                        endpoints));
                table.row(
                        profile.name(),
                        profile.equals(current) ? "yes" : "",
                        certificate.orElse(profile.signIn().exists() ? "session" : ""),
                        settings.isEmpty() ? "incomplete or invalid: " + profile.file() : String.join(",", endpoints));
            }
            print(
                    new SavedProfiles(current.name(), entries),
                    () -> entries.isEmpty()
                            ? "No profiles. To create one, see 'craton-admin login --help'.\n"
                            : table.toString());
            noteVariables(this);
            return ExitCode.OK;
        }
    }

    @Command(name = "use", description = "Choose the default profile.")
    static final class Use extends AdminCommand {
        @Parameters(paramLabel = "NAME", description = "Name of the profile.")
        private String name = "";

        @Override
        public Integer call() throws CliException, IOException {
            options().profiles().use(name);
            noteVariables(this);
            return done(Map.of("name", name), "The current profile is now " + name + ".");
        }
    }

    @Command(
            name = "delete",
            description = {
                "Delete a profile. Its certificate and key files are kept.",
                "To end its session on the nodes too, run 'craton-admin logout --profile NAME' first."
            })
    static final class Delete extends AdminCommand {
        @Parameters(paramLabel = "NAME", description = "Name of the profile.")
        private String name = "";

        @Override
        public Integer call() throws CliException, IOException {
            Profiles profiles = options().profiles();
            Profile profile = profiles.existing(name);
            String advice = profile.equals(profiles.current())
                    ? " It was the current profile: choose another with 'craton-admin profile use NAME'."
                    : "";
            profile.delete();
            return done(Map.of("name", name), "Profile " + name + " deleted." + advice);
        }
    }
}
