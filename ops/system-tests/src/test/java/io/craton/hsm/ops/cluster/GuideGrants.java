package io.craton.hsm.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Plays the operator of {@code docs/integrate}, who registers one application and grants what each guide prints. */
public final class GuideGrants {
    static final String HEADING = "Grant access";

    private final AdminProgram admin;
    private final String application;
    private final Set<String> granted = new LinkedHashSet<>();

    GuideGrants(AdminProgram admin, String application) {
        this.admin = admin;
        this.application = application;
    }

    /** Files that the reader would copy from the directory {@code www} are written to the host. */
    public void register(Guide preparations) {
        commands(preparations, "Register the application")
                .forEach(command -> admin.doneWhenAvailable(command.replace(
                        "--out www", "--out " + preparations.host().root())));
    }

    void add(String command) {
        String grant = named(command);
        admin.doneWhenAvailable(grant);
        granted.add(grant);
    }

    public void keepOnlyUse(Guide guide) {
        commands(guide, HEADING).stream()
                .filter(command -> command.startsWith("application grant "))
                .forEach(grant -> admin.doneWhenAvailable(ungrant(grant) + " --allow create"));
    }

    /** Keeps the next guide from relying on the grants of earlier ones. */
    public void removeAll() {
        granted.forEach(grant -> admin.doneWhenAvailable(ungrant(grant)));
        granted.clear();
    }

    private List<String> commands(Guide guide, String heading) {
        List<String> commands = guide.adminCommands(heading);
        assertThat(commands).isNotEmpty();
        return commands.stream().map(this::named).toList();
    }

    String named(String command) {
        return command.replaceFirst(" www\\b", " " + application);
    }

    private static String ungrant(String grant) {
        return grant.replaceFirst(" grant ", " ungrant ").replaceFirst(" --allow \\S+", "");
    }
}
