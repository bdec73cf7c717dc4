package io.craton.hsm.ops.cli.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.KeyCondition;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.admin.ApprovalPreset;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.application.ApplicationApi;
import io.craton.hsm.ops.api.application.ApplicationEntry;
import io.craton.hsm.ops.api.backup.BackupApi;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi.Rule;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi.RuleChange;
import io.craton.hsm.ops.api.operator.ProviderApi;
import io.craton.hsm.ops.api.operator.RoleApi;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.operator.ProviderRequest;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes the cluster as a file for which {@code apply} finds no changes. It reads no secret. It leaves out what the
 * operator may not see and what a file cannot express, and says so.
 */
final class Export {
    private final AdminClient client;
    private final Tokens tokens;
    private final Consumer<String> omissions;
    private final ObjectNode file = JsonNodeFactory.instance.objectNode();

    /** @param omissions gets what was left out, and why */
    Export(AdminClient client, Tokens tokens, Consumer<String> omissions) {
        this.client = client;
        this.tokens = tokens;
        this.omissions = omissions;
    }

    /** @param hasPins whether the PINs of attended tokens are available */
    JsonNode of(String cluster, Set<Section> sections, boolean hasPins) throws CliException {
        file.put("cluster", cluster);
        for (Section section : sections.stream().sorted().toList()) {
            AdminClient.Attempt<?> part = switch (section) {
                case tokens -> this::tokens;
                case keys -> () -> keys(hasPins);
                case applications -> this::applications;
                case backups -> this::backups;
                case providers -> this::providers;
                case roles -> this::roles;
                case approvals -> this::approvals;
            };
            try {
                AdminClient.whileLimited(part);
            } catch (CliException e) {
                omitIfForbidden("the section " + section, e);
            }
        }
        return file;
    }

    /** Any other failure ends the export, above all a wrong PIN. */
    private void omitIfForbidden(String what, CliException failure) throws CliException {
        if (failure.exitCode() != ExitCode.DENIED || !failure.hasKind("not-allowed")) {
            throw failure;
        }
        omissions.accept(what + ", which your roles do not let you read");
    }

    private ObjectNode entryOf(SlotView slot) throws CliException {
        tokens.requireUnique(slot.label());
        return file.withObjectProperty("tokens").withObjectProperty(slot.label());
    }

    private JsonNode tokens() throws CliException {
        for (SlotView slot : tokens.all()) {
            SlotView.Token token = Objects.requireNonNull(slot.token());
            ObjectNode entry = entryOf(slot)
                    .put("unattended", token.unattended())
                    .put("min-pin-length", token.minPinLength())
                    .put("key-policy", token.policy().keyPolicy());
            token.policy().allow().forEach(entry.putArray("allow")::add);
            if (token.device() != null) {
                entry.put("device", token.device().name());
            }
        }
        return file;
    }

    private JsonNode keys(boolean hasPins) throws CliException {
        for (SlotView slot : tokens.all()) {
            String keys = "the keys in " + Tokens.name(slot.label());
            if (!slot.isUnattended() && !hasPins) {
                omissions.accept(keys + ", which is attended; give its PIN with --pin-directory");
                continue;
            }
            try {
                ObjectNode found = new KeyExport(client, tokens, slot.label(), omissions).keys();
                entryOf(slot).set("keys", found);
            } catch (CliException e) {
                omitIfForbidden(keys, e);
            }
        }
        return file;
    }

    private JsonNode applications() throws CliException {
        List<ApplicationEntry> registered = client.call(
                        ApplicationApi.LIST, new ApplicationApi.KeyFilter(null, null, null))
                .value()
                .applications();
        ObjectNode all = file.putObject("applications");
        registered.stream()
                .filter(it -> it.state() == ApplicationEntry.State.ACTIVE)
                .forEach(it -> application(it, all.putObject(it.name())));
        return file;
    }

    private void application(ApplicationEntry application, ObjectNode entry) {
        entry.put("description", application.description());
        application.interfaces().forEach(entry.putArray("interfaces")::add);
        application.credentials().stream()
                .map(ApplicationEntry.Rule::text)
                .filter(DesiredState.Application::isManaged)
                .forEach(entry.putArray("credentials")::add);
        List<Optional<ObjectNode>> grants = application.grants().stream()
                .map(it -> grant(Grant.parse(it.text())))
                .toList();
        if (grants.stream().allMatch(Optional::isPresent)) {
            grants.stream().map(Optional::orElseThrow).forEach(entry.putArray("grants")::add);
        } else {
            // A list of grants is complete, so a part of it would remove the others.
            omissions.accept("the grants of " + Wording.quote(application.name())
                    + ", because one of them is not for exactly one token");
        }
        ApplicationEntry.Limits limits = application.limits();
        entry.put("signatures-per-second", limits.signaturesPerSecond())
                .put("operations-per-second", limits.operationsPerSecond())
                .put("connections", limits.connections())
                .put("sessions", limits.sessions())
                .put("request-megabytes", limits.requestMegabytes())
                .put("self-renewal", application.selfRenewal());
    }

    private Optional<ObjectNode> grant(Grant grant) {
        return tokens.all().stream()
                .filter(it -> grant.slots().numbers().equals(List.of(it.slot())))
                .findFirst()
                .map(token -> {
                    ObjectNode entry = file.objectNode().put("token", token.label());
                    if (grant.keys().isEmpty()) {
                        entry.put("all-keys", true);
                    }
                    grant.keys().forEach(it -> condition(it, entry));
                    Right.words(grant.rights()).forEach(entry.putArray("allow")::add);
                    return entry;
                });
    }

    private static void condition(KeyCondition condition, ObjectNode grant) {
        switch (condition.name()) {
            case "label" -> grant.put("key", condition.text());
            case "id" -> grant.put("key-id", condition.text());
            case "owner" -> grant.put("owner", condition.text());
            default -> grant.withObjectProperty("attributes").put(condition.name(), condition.text());
        }
    }

    private JsonNode backups() throws CliException {
        BackupApi.Schedule schedule =
                client.call(BackupApi.LIST, new Empty()).value().schedule();
        return file.putObject("backups")
                .put("every", new DesiredState.Period(schedule.intervalSeconds()).toString())
                .put("offset", new DesiredState.Period(schedule.offsetSeconds()).toString())
                .put("keep-count", schedule.keepCount())
                .put("keep-days", schedule.keepDays());
    }

    private JsonNode providers() throws CliException {
        List<ProviderApi.Provider> providers = ProviderRequest.list(client);
        ObjectNode all = file.putObject("providers");
        for (ProviderApi.Provider provider : providers) {
            Map<String, String> settings = ProviderRequest.settings(provider);
            if (!settings.isEmpty()) {
                ObjectNode entry = all.putObject(provider.name()).put("kind", provider.type());
                settings.forEach(entry::put);
                entry.put(DesiredState.Provider.TRUSTED_CA, provider.authorities());
            }
        }
        return file;
    }

    private JsonNode roles() throws CliException {
        List<RoleApi.Assignment> assignments =
                client.call(RoleApi.LIST, new Empty()).value().assignments();
        ArrayNode all = file.putArray("roles");
        assignments.forEach(it -> all.add(Response.of(it).document()));
        return file;
    }

    private JsonNode approvals() throws CliException {
        List<Rule> rules = RulePlanner.read(client).stream()
                .map(it -> new Rule(it.effect(), it.token(), it.approvers()))
                .toList();
        ObjectNode cluster = file.putObject("approvals");
        rules(rules, null, cluster);
        rules.stream()
                .flatMap(it -> Stream.ofNullable(it.token()))
                .distinct()
                .forEach(token ->
                        rules(rules, token, cluster.withObjectProperty("tokens").putObject(token)));
        return file;
    }

    private static void rules(List<Rule> all, @Nullable String token, ObjectNode entry) {
        ApprovalPreset preset = Stream.of(ApprovalPreset.values())
                .filter(it -> all.containsAll(RuleChange.of(it, token).rules()))
                .findFirst()
                .orElse(ApprovalPreset.NONE);
        entry.put("preset", preset.label());
        List<Rule> implied = RuleChange.of(preset, token).rules();
        all.stream()
                .filter(it -> Objects.equals(it.token(), token) && !implied.contains(it))
                .forEach(it -> entry.withObjectProperty("require").put(it.effect(), it.approvers()));
    }
}
