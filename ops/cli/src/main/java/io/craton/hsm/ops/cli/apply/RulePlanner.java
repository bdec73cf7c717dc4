package io.craton.hsm.ops.cli.apply;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi.Rule;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi.RuleEntry;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.program.CliException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Plans the change of the approval rules. It comes after all other changes, which the new rules would otherwise hold
 * up. It is one request, because a first new rule could make the second one wait for approval.
 */
final class RulePlanner {
    private RulePlanner() {}

    /** @param prune whether to remove the rules that are not in the file */
    static void plan(AdminClient client, Tokens tokens, Plan plan, DesiredState.Approvals file, boolean prune)
            throws CliException {
        List<RuleEntry> present = read(client);
        List<Rule> wanted = new ArrayList<>(file.rules());
        for (RuleEntry entry : present) {
            if (prune && wanted.stream().noneMatch(it -> isSame(it, entry))) {
                wanted.add(new Rule(entry.effect(), entry.token(), 0));
            }
        }
        Plan.Subject subject = plan.subject(Section.approvals, "approval rules");
        for (String token : DesiredState.orEmpty(file.tokens()).keySet()) {
            if (!tokens.isAvailable(token, subject)) {
                return;
            }
        }
        Differences differences = new Differences();
        List<Rule> changed = new ArrayList<>();
        for (Rule rule : wanted) {
            int before = present.stream()
                    .filter(it -> isSame(rule, it))
                    .mapToInt(RuleEntry::approvers)
                    .findFirst()
                    .orElse(0);
            String name = rule.effect() + (rule.token() == null ? "" : " in " + Tokens.name(rule.token()));
            if (differences.of(name, before, rule.approvers()) != null) {
                changed.add(rule);
            }
        }
        if (differences.exist()) {
            List<Plan.Change> others = plan.changes(Section.values());
            var request = new ApprovalRuleApi.RuleChange(changed);
            subject.add(Plan.Action.change, differences.toString(), () -> client.call(ApprovalRuleApi.SET, request))
                    .after(others);
        }
    }

    static List<RuleEntry> read(AdminClient client) throws CliException {
        return AdminClient.whileLimited(() -> client.call(ApprovalRuleApi.LIST, new Empty()))
                .value()
                .rules();
    }

    private static boolean isSame(Rule rule, RuleEntry entry) {
        return rule.effect().equals(entry.effect()) && Objects.equals(rule.token(), entry.token());
    }
}
