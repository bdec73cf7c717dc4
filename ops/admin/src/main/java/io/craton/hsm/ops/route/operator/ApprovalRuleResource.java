package io.craton.hsm.ops.route.operator;

import io.craton.hsm.auth.approval.ApprovalLimits;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.OnRecord;
import io.craton.hsm.ops.config.ApiSettings;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.operator.SettingsRoutes.Edit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists and sets the number of approvals that each change needs. */
public final class ApprovalRuleResource {
    /** @param approvers 0 removes the rule */
    record Rule(String operation, Integer approvers) implements OnRecord {}

    /**
     * @param approvers 0 if the change has no rule
     * @param builtIn the number of approvals that the change needs even without a rule
     */
    record RuleEntry(String operation, String title, int approvers, int builtIn) {}

    /**
     * @param rules one for each operation that supports approval
     * @param secondApprover whether a security officer is known who can approve the requests of another
     */
    record Rules(List<RuleEntry> rules, boolean secondApprover) {}

    private final NodeAccess node;
    private final SettingsRoutes settings;

    public ApprovalRuleResource(NodeAccess node) {
        this.node = node;
        this.settings = new SettingsRoutes(node);
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                settings.read(AdminOperation.APPROVAL_RULE_LIST, Rules.class, this::list),
                settings.change(AdminOperation.APPROVAL_RULE_SET, Rule.class, (now, call) -> set(now, call.request())));
    }

    private Rules list(OperatorSettings now) {
        return new Rules(
                Stream.of(AdminOperation.values())
                        .filter(AdminOperation::supportsApproval)
                        .map(operation -> new RuleEntry(
                                operation.id(),
                                operation.title(),
                                now.approvers(operation),
                                ApprovalGuards.ofEveryCall(operation, now)))
                        .sorted(Comparator.comparing(RuleEntry::operation))
                        .toList(),
                KnownOperators.of(node).hasSecondApprover());
    }

    private static Edit set(OperatorSettings now, Rule rule) {
        AdminOperation operation = AdminOperation.named(rule.operation())
                .filter(AdminOperation::supportsApproval)
                .orElseThrow(() -> new Refusal(
                        ProblemKind.NOT_FOUND,
                        "There is no such operation, or it does not support approval." + similar(rule.operation())
                                + " See 'craton-admin approval rules --all'."));
        int approvers = rule.approvers();
        if (approvers < 0 || approvers > ApprovalLimits.MAX_APPROVERS) {
            throw new IllegalArgumentException(
                    "approvers: expected a whole number from 0 to " + ApprovalLimits.MAX_APPROVERS);
        }
        Optional<String> missing = ApiSettings.missingApprovers(now, operation, approvers);
        if (missing.isPresent()) {
            throw Refusal.conflict("The rule " + missing.get() + ".");
        }
        return new Edit(
                now.withApprovers(operation, approvers),
                ChangeSummary.of("Require " + words(approvers) + " instead of " + words(now.approvers(operation))
                        + " for " + operation.id() + " (" + operation.title() + ")"),
                operation.id() + " now needs " + words(approvers) + ".");
    }

    /** Suggests the operations on the same kind of object. */
    private static String similar(String id) {
        String prefix = id.split("[. ]", 2)[0] + ".";
        List<String> similar = Stream.of(AdminOperation.values())
                .filter(AdminOperation::supportsApproval)
                .map(AdminOperation::id)
                .filter(known -> known.startsWith(prefix))
                .sorted()
                .toList();
        return similar.isEmpty() ? "" : " Similar IDs: " + String.join(", ", similar) + ".";
    }

    private static String words(int approvers) {
        return approvers == 0 ? "no approval" : Wording.count(approvers, "approval");
    }
}
