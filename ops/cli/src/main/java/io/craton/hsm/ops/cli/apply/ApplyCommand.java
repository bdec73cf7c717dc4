package io.craton.hsm.ops.cli.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Nothing;
import io.craton.hsm.ops.api.application.ApplicationApi;
import io.craton.hsm.ops.api.application.ApplicationEntry;
import io.craton.hsm.ops.api.backup.BackupApi;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.OutputFormat;
import io.craton.hsm.ops.program.ExitCode;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Makes the cluster match a file. It keeps no state of its own, and sends only the requests of the other commands, so
 * roles, approvals and the audit log apply as usual, and a repetition continues after any interruption.
 */
@Command(
        name = "apply",
        description = {
            "Make tokens, keys, applications, grants and the backup schedule match a file.",
            "It shows the difference and asks first. What the file leaves out stays as it is, and no key or token is"
                    + " ever destroyed. After a failure or an approval, repeat the command."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  craton-admin apply hsm.yaml --dry-run",
            "  craton-admin apply hsm.yaml --pin-directory /run/secrets/pins --yes",
            "  craton-admin apply hsm.yaml --profile crypto-officer --only keys",
            "",
            "A file:",
            "  tokens:",
            "    shop:",
            "      keys:",
            "        tls: {type: ec-p-256}",
            "  applications:",
            "    web:",
            "      interfaces: [pkcs11]",
            "      credentials: [\"user:www-data\"]",
            "      grants: [{token: shop, key: tls, allow: [sign]}]",
            "  backups: {every: 6h, keep-days: 30}"
        })
public final class ApplyCommand extends AdminCommand {
    @Parameters(paramLabel = "FILE", description = "The desired state, in YAML.")
    private Path file = Path.of("");

    @Option(
            names = "--dry-run",
            description = "Only show the difference. Exits with " + ExitCode.DIFFERENT + " if there is one.")
    private boolean dryRun;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "PART",
            description = "Only these sections: ${COMPLETION-CANDIDATES}.")
    private Set<Section> sections = EnumSet.allOf(Section.class);

    @Option(names = "--prune", description = "Also revoke the applications that are not in the file.")
    private boolean prune;

    @Option(
            names = "--pin-directory",
            paramLabel = "DIRECTORY",
            description = "Read PINs from the files TOKEN.user.pin and TOKEN.so.pin. If omitted, you are prompted.")
    private @Nullable Path pinDirectory;

    @Mixin
    private Confirmation confirmation = new Confirmation();

    private final Plan plan = new Plan();

    /** For each permission that the operator lacks, the roles that have it. */
    private final Map<String, String> missingRoles = new HashMap<>();

    @Override
    public Integer call() throws CliException {
        DesiredState wanted = StateFile.read(file);
        if (prune && (wanted.applications() == null || !sections.contains(Section.applications))) {
            throw new CliException(ExitCode.USAGE, "--prune needs the section applications");
        }
        AdminClient client = client();
        JsonNode operator = client.call(AdminOperation.SIGN_IN_SHOW);
        String cluster = operator.path("cluster").asText();
        if (wanted.cluster() != null && !wanted.cluster().equals(cluster)) {
            throw new CliException(
                    ExitCode.USAGE,
                    file + " is for the cluster " + Wording.quote(wanted.cluster()) + ", but this is "
                            + Wording.quote(cluster) + "; check --profile");
        }
        for (JsonNode missing : operator.path("missingPermissions")) {
            missingRoles.put(
                    missing.path("permission").asText(), missing.path("roles").asText());
        }
        try (Tokens tokens = new Tokens(client, pinDirectory)) {
            compare(client, tokens, wanted);
            try {
                int exitCode = apply(tokens, cluster);
                if (sections.contains(Section.applications) && wanted.applications() != null) {
                    new UnmatchedGrants(client, tokens, wanted, this::note).inCluster();
                }
                return exitCode;
            } finally {
                print(Response.of(new Plan.Report(cluster, plan.entries())).document(), () -> "");
            }
        }
    }

    private void compare(AdminClient client, Tokens tokens, DesiredState wanted) throws CliException {
        for (var token : DesiredState.orEmpty(wanted.tokens()).entrySet()) {
            if (sections.contains(Section.tokens)) {
                tokens.plan(plan, token.getKey(), token.getValue());
            }
            Map<String, DesiredState.Key> keys =
                    DesiredState.orEmpty(token.getValue().keys());
            if (sections.contains(Section.keys) && !keys.isEmpty()) {
                requireRole(Section.keys);
                compareKeys(client, tokens, token.getKey(), keys);
            }
        }
        if (sections.contains(Section.applications) && wanted.applications() != null) {
            compareApplications(client, tokens, wanted);
        }
        if (sections.contains(Section.backups) && wanted.backups() != null) {
            compareBackups(client, wanted.backups());
        }
    }

    private void compareKeys(AdminClient client, Tokens tokens, String token, Map<String, DesiredState.Key> keys)
            throws CliException {
        Plan.Subject all = plan.subject(Section.keys, "keys in " + Tokens.name(token));
        if (!tokens.isAvailable(token, all)) {
            return;
        }
        for (var key : keys.entrySet()) {
            step("Comparing key " + Wording.quote(key.getKey()) + "...");
            new KeyPlanner(client, tokens, plan, token, key.getKey()).plan(key.getValue(), this::note);
        }
    }

    private void compareApplications(AdminClient client, Tokens tokens, DesiredState file) throws CliException {
        Map<String, DesiredState.Application> wanted = DesiredState.orEmpty(file.applications());
        List<ApplicationEntry> present = AdminClient.whileLimited(
                        () -> client.call(ApplicationApi.LIST, new ApplicationApi.KeyFilter(null, null, null)))
                .value()
                .applications();
        for (var application : wanted.entrySet()) {
            new ApplicationPlanner(client, tokens, plan, present, application.getKey())
                    .plan(application.getValue(), it -> UnmatchedGrants.isMissingIn(file, it));
        }
        List<Plan.Change> replacements = plan.changes(Section.applications);
        for (ApplicationEntry entry : present) {
            if (prune && !wanted.containsKey(entry.name()) && entry.state().equals("active")) {
                new ApplicationPlanner(client, tokens, plan, present, entry.name())
                        .revoke()
                        .after(replacements);
            }
        }
    }

    private void compareBackups(AdminClient client, DesiredState.Backups wanted) throws CliException {
        BackupApi.Schedule present = AdminClient.whileLimited(() -> client.call(BackupApi.LIST, new Nothing()))
                .value()
                .schedule();
        Differences schedule = new Differences();
        DesiredState.Period every =
                schedule.of("every", new DesiredState.Period(present.intervalSeconds()), wanted.every());
        DesiredState.Period offset =
                schedule.of("offset", new DesiredState.Period(present.offsetSeconds()), wanted.offset());
        var request = new BackupApi.ScheduleRequest(
                every == null ? null : every.seconds(),
                offset == null ? null : offset.seconds(),
                schedule.of("keep-count", present.keepCount(), wanted.keepCount()),
                schedule.of("keep-days", present.keepDays(), wanted.keepDays()));
        if (schedule.exist()) {
            plan.subject(Section.backups, "backup schedule")
                    .add(Plan.Action.change, schedule.toString(), () -> client.call(BackupApi.SET_SCHEDULE, request));
        }
    }

    private int apply(Tokens tokens, String cluster) throws CliException {
        List<Plan.Entry> changes = plan.entries();
        String matches = "The cluster " + cluster + " matches " + file
                + (sections.size() < Section.values().length ? " in the selected sections." : ".");
        if (changes.isEmpty()) {
            say("No changes. " + matches);
            return ExitCode.OK;
        }
        plan.lines().forEach(this::say);
        say("");
        if (changes.stream().anyMatch(it -> it.action() == Plan.Action.conflict)) {
            throw new CliException(
                    ExitCode.FAILED, "nothing was changed; first resolve the conflicts, which are marked with !");
        }
        String summary = Wording.count(changes.size(), "change") + " in the cluster " + cluster + ".";
        if (dryRun) {
            say("This would make " + summary);
            return ExitCode.DIFFERENT;
        }
        for (Plan.Entry change : changes) {
            requireRole(change.section());
        }
        confirmation.require(() -> "This makes " + summary);
        tokens.prepare();
        try {
            plan.execute(this::say);
        } catch (CliException e) {
            say("Made " + made() + " of " + summary + " Fix the cause, and repeat the command.");
            throw e;
        }
        boolean isComplete = made() == changes.size();
        say(isComplete ? matches : "Made " + made() + " of " + summary + " Repeat the command after the approvals.");
        return isComplete ? ExitCode.OK : ExitCode.APPROVAL_PENDING;
    }

    private long made() {
        return plan.entries().stream()
                .filter(it -> it.state() == Plan.State.done)
                .count();
    }

    private void requireRole(Section section) throws CliException {
        String role = missingRoles.get(section.permission.name());
        if (role != null) {
            String permitted = sections.stream()
                    .filter(it -> !missingRoles.containsKey(it.permission.name()))
                    .map(Section::name)
                    .collect(Collectors.joining(","));
            throw new CliException(
                    ExitCode.DENIED,
                    "the section " + section + " needs the role " + role
                            + ", so nothing was changed. Use another --profile, or leave it out with "
                            + ("--only " + permitted).strip() + ".");
        }
    }

    /** With {@code -o json} or {@code -o yaml}, standard output has only the final document. */
    private void say(String line) {
        if (options().output() == OutputFormat.table) {
            done(NullNode.getInstance(), line);
        } else {
            note(line);
        }
    }
}
