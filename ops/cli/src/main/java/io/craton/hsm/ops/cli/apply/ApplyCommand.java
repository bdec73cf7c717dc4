package io.craton.hsm.ops.cli.apply;

import io.craton.hsm.core.Wording;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.application.ApplicationApi;
import io.craton.hsm.ops.api.application.ApplicationEntry;
import io.craton.hsm.ops.api.backup.BackupApi;
import io.craton.hsm.ops.api.inventory.InventoryApi;
import io.craton.hsm.ops.api.inventory.InventoryPage;
import io.craton.hsm.ops.api.inventory.InventoryPage.InventoryKey;
import io.craton.hsm.ops.api.operator.SignInApi;
import io.craton.hsm.ops.api.operator.SignInView;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.OutputFormat;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
            "Configure tokens, keys, applications and roles from a YAML file.",
            "The command shows the changes and asks first. It never destroys a key or token, and keeps"
                    + " whatever the file does not mention. If it fails or needs approval, run it again."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  craton-admin apply hsm.yaml --dry-run",
            "  craton-admin apply hsm.yaml --pin-directory /run/secrets/pins --yes",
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
            "      grants: [{token: shop, key: tls, allow: [sign]}]"
        })
public final class ApplyCommand extends AdminCommand {
    private static final int INVENTORY_PAGE_KEYS = 1_000;

    /** The sections from which {@code --prune} removes something. */
    private static final List<Section> PRUNED =
            List.of(Section.applications, Section.providers, Section.roles, Section.approvals);

    @Parameters(paramLabel = "FILE", arity = "0..1", description = "The desired state, in YAML.")
    private @Nullable Path file;

    @Option(names = "--export", description = "Print the current configuration as YAML, without secrets.")
    private boolean export;

    @Option(
            names = "--dry-run",
            description = "Only show the changes. Exits with code " + ExitCode.DIFFERENT + " if there are any.")
    private boolean dryRun;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "PART",
            description = "Only these sections: ${COMPLETION-CANDIDATES}.")
    private Set<Section> sections = EnumSet.allOf(Section.class);

    @Option(
            names = "--prune",
            description = "Also remove applications, providers, roles and approval rules that the file does not"
                    + " list. Sections missing from the file are skipped.")
    private boolean prune;

    @Option(
            names = "--pin-directory",
            paramLabel = "DIRECTORY",
            description = "Read secrets from the files TOKEN.user.pin, TOKEN.so.pin and PROVIDER.secret instead of"
                    + " prompting.")
    private @Nullable Path pinDirectory;

    @Mixin
    private Confirmation confirmation = new Confirmation();

    private final Plan plan = new Plan();

    /** For each permission that the operator lacks, the roles that have it. */
    private final Map<String, String> missingRoles = new HashMap<>();

    @Override
    public Integer call() throws CliException {
        if (export == (file != null) || (export && (dryRun || prune))) {
            throw new CliException(ExitCode.USAGE, "specify either a file, or --export without --dry-run and --prune");
        }
        try (Secrets secrets = new Secrets(pinDirectory)) {
            return file == null ? export(secrets) : converge(StateFile.read(file), secrets);
        }
    }

    /** The labels of the tokens in a file, whose PINs a run may need. Refuses a file that is not valid. */
    public static Set<String> tokensIn(Path file) throws CliException {
        return DesiredState.orEmpty(StateFile.read(file).tokens()).keySet();
    }

    private int export(Secrets secrets) throws CliException {
        AdminClient client = client();
        String cluster =
                Objects.requireNonNull(client.call(SignInApi.SHOW).value().cluster());
        var state = new Export(client, new Tokens(client, secrets), it -> note("Left out: " + it + "."))
                .of(cluster, sections, pinDirectory != null);
        String text = OutputFormat.yaml.text(state);
        if (text.getBytes(StandardCharsets.UTF_8).length > StateFile.MAX_BYTES) {
            note("Warning: this is larger than a file for apply may be. Split it, for example by token.");
        }
        print(state, () -> text);
        return ExitCode.OK;
    }

    private int converge(DesiredState wanted, Secrets secrets) throws CliException {
        if (prune && PRUNED.stream().noneMatch(it -> manages(wanted, it))) {
            throw new CliException(
                    ExitCode.USAGE,
                    "--prune needs one of the sections "
                            + PRUNED.stream().map(Section::name).collect(Collectors.joining(", ")));
        }
        AdminClient client = client();
        SignInView.OperatorView operator = client.call(SignInApi.SHOW).value();
        String cluster = Objects.requireNonNull(operator.cluster());
        if (wanted.cluster() != null && !wanted.cluster().equals(cluster)) {
            throw new CliException(
                    ExitCode.USAGE,
                    file + " is for the cluster " + Wording.quote(wanted.cluster()) + ", but this is "
                            + Wording.quote(cluster) + "; check --profile");
        }
        for (var missing : operator.missingPermissions()) {
            missingRoles.put(missing.permission(), missing.roles());
        }
        Tokens tokens = new Tokens(client, secrets);
        compare(client, tokens, wanted, operator.provider() + ":" + operator.name());
        compareOperators(client, tokens, secrets, wanted);
        try {
            int exitCode = apply(tokens, secrets, cluster);
            if (manages(wanted, Section.applications)) {
                new UnmatchedGrants(client, tokens, wanted, this::note).inCluster();
            }
            return exitCode;
        } finally {
            print(new Plan.Report(cluster, plan.entries(), plan.notCompared()), () -> "");
        }
    }

    private boolean manages(DesiredState wanted, Section section) {
        return sections.contains(section) && wanted.has(section);
    }

    private void compare(AdminClient client, Tokens tokens, DesiredState wanted, String operator) throws CliException {
        for (var token : DesiredState.orEmpty(wanted.tokens()).entrySet()) {
            if (sections.contains(Section.tokens)) {
                tokens.plan(plan, token.getKey(), token.getValue());
            }
            Map<String, DesiredState.Key> keys =
                    DesiredState.orEmpty(token.getValue().keys());
            if (sections.contains(Section.keys) && !keys.isEmpty()) {
                compareKeys(client, tokens, token.getKey(), keys);
            }
        }
        if (manages(wanted, Section.applications)) {
            compareApplications(client, tokens, wanted, operator);
        }
        if (sections.contains(Section.backups) && wanted.backups() != null) {
            compareBackups(client, wanted.backups());
        }
    }

    private void compareKeys(AdminClient client, Tokens tokens, String token, Map<String, DesiredState.Key> keys)
            throws CliException {
        if (!dryRun) {
            requireRole(Section.keys);
        }
        Plan.Subject all = plan.subject(Section.keys, "keys in " + Tokens.name(token));
        if (!tokens.isAvailable(token, all)) {
            return;
        }
        List<InventoryKey> inventory =
                missingRoles.containsKey(Section.keys.permission.name()) ? inventory(client, tokens, token) : null;
        for (var key : keys.entrySet()) {
            step("Comparing key " + Wording.quote(key.getKey()) + "...");
            KeyPlanner planner = new KeyPlanner(client, tokens, plan, token, key.getKey());
            if (inventory == null) {
                planner.plan(key.getValue(), this::note);
            } else {
                planner.planReadOnly(key.getValue(), inventory);
            }
        }
    }

    private static List<InventoryKey> inventory(AdminClient client, Tokens tokens, String token) throws CliException {
        List<InventoryKey> keys = new ArrayList<>();
        if (tokens.find(token).isEmpty()) {
            return keys;
        }
        String cursor = null;
        do {
            var request = new InventoryApi.InventoryRequest(
                    tokens.slot(token), null, null, null, cursor, INVENTORY_PAGE_KEYS);
            InventoryPage page = AdminClient.whileLimited(() -> client.call(InventoryApi.LIST, request))
                    .value();
            if (!page.unavailableSlots().isEmpty()) {
                throw new CliException(
                        ExitCode.UNAVAILABLE,
                        "the " + Tokens.name(token) + " does not answer; see 'craton-admin status'");
            }
            keys.addAll(page.keys());
            cursor = page.next();
        } while (cursor != null);
        return keys;
    }

    /** Providers come before their roles, removals after both, and the approval rules after everything. */
    private void compareOperators(AdminClient client, Tokens tokens, Secrets secrets, DesiredState wanted)
            throws CliException {
        List<DesiredState.Assignment> assignments = Objects.requireNonNullElse(wanted.roles(), List.of());
        var providers = new ProviderPlanner(client, secrets, plan, DesiredState.orEmpty(wanted.providers()));
        if (manages(wanted, Section.providers)) {
            providers.plan();
        }
        if (manages(wanted, Section.roles)) {
            RolePlanner roles = new RolePlanner(client, tokens, plan, assignments);
            roles.grant(providers::change);
            if (prune) {
                roles.prune();
            } else {
                roles.warnOfWiderRoles(this::note);
            }
        }
        if (prune && manages(wanted, Section.providers)) {
            providers.prune(assignments);
        }
        if (sections.contains(Section.approvals) && wanted.approvals() != null) {
            RulePlanner.plan(client, tokens, plan, wanted.approvals(), prune);
        }
    }

    private void compareApplications(AdminClient client, Tokens tokens, DesiredState file, String operator)
            throws CliException {
        Map<String, DesiredState.Application> wanted = DesiredState.orEmpty(file.applications());
        List<ApplicationEntry> present = AdminClient.whileLimited(
                        () -> client.call(ApplicationApi.LIST, new ApplicationApi.KeyFilter(null, null, null)))
                .value()
                .applications();
        for (var application : wanted.entrySet()) {
            new ApplicationPlanner(client, tokens, plan, present, application.getKey())
                    .plan(application.getValue(), operator, it -> UnmatchedGrants.isMissingIn(file, it));
        }
        List<Plan.Change> replacements = plan.changes(Section.applications);
        for (ApplicationEntry entry : present) {
            if (prune && !wanted.containsKey(entry.name()) && entry.state() == ApplicationEntry.State.ACTIVE) {
                new ApplicationPlanner(client, tokens, plan, present, entry.name())
                        .revoke()
                        .after(replacements);
            }
        }
    }

    private void compareBackups(AdminClient client, DesiredState.Backups wanted) throws CliException {
        BackupApi.Schedule present = AdminClient.whileLimited(() -> client.call(BackupApi.LIST, new Empty()))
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

    private int apply(Tokens tokens, Secrets secrets, String cluster) throws CliException {
        List<Plan.Entry> changes = plan.entries();
        String matches = "The cluster " + cluster + " matches " + file
                + (sections.size() < Section.values().length ? " in the selected sections" : "")
                + (plan.notCompared().isEmpty() ? "." : ", as far as your roles show.");
        if (!plan.notCompared().isEmpty()) {
            say("Not compared without the role " + missingRoles.get(Section.keys.permission.name()) + ":");
            plan.notCompared().forEach(it -> say("  ? " + it));
            say("");
        }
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
        secrets.readNeeded();
        tokens.requireUnchanged();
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
            done(line, line);
        } else {
            note(line);
        }
    }
}
