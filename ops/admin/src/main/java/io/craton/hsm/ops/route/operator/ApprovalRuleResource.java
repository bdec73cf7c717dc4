package io.craton.hsm.ops.route.operator;

import io.craton.hsm.auth.approval.ApprovalLimits;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.auth.settings.ApprovalRules.Subject;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi.Rule;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi.RuleChange;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi.RuleEntry;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi.Rules;
import io.craton.hsm.ops.config.ApiSettings;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.Impact;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.TokenLookup;
import io.craton.hsm.ops.route.operator.SettingsRoutes.Edit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists and sets the number of approvals that each effect needs. */
public final class ApprovalRuleResource {
    private final NodeAccess node;
    private final SettingsRoutes settings;

    public ApprovalRuleResource(NodeAccess node) {
        this.node = node;
        this.settings = new SettingsRoutes(node);
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(ApprovalRuleApi.LIST, this::list).keptToOwnTokens(),
                settings.change(ApprovalRuleApi.SET, this::set));
    }

    private Rules list(ApiCall<?> call) {
        ApprovalRules rules = node.local().approvalRules();
        SlotSet visible = call.caller().tokensFor(AdminOperation.APPROVAL_RULE_LIST);
        TokenLookup names = new TokenLookup(node, call, visible);
        List<RuleEntry> entries = new ArrayList<>(entries(rules.ofCluster(), null, names));
        rules.approvers().keySet().stream()
                .flatMap(subject -> Stream.ofNullable(subject.token()))
                .distinct()
                .filter(visible::has)
                .forEach(token -> entries.addAll(entries(rules, token, names)));
        return new Rules(entries, KnownOperators.of(node).hasSecondApprover());
    }

    private static List<RuleEntry> entries(ApprovalRules rules, @Nullable SlotId token, TokenLookup names) {
        return Stream.of(Effect.values())
                .filter(effect -> token == null || effect.occursInTokens())
                .map(effect -> new Subject(effect, token))
                .map(subject -> new RuleEntry(
                        subject.effect().label(),
                        subject.effect().meaning(),
                        token == null ? null : names.label(token),
                        rules.get(subject),
                        rules.strictest(subject.effect().reach(), subject.tokens())))
                .toList();
    }

    /** Weakening a rule needs the approvals that the rule requires. */
    private Edit set(OperatorSettings now, ApiCall<RuleChange> call) {
        TokenLookup names = new TokenLookup(node, call, SlotSet.ALL);
        ApprovalRules next = now.approvals();
        Set<Effect> weakened = EnumSet.noneOf(Effect.class);
        SlotSet tokens = SlotSet.NONE;
        Set<Subject> seen = new TreeSet<>();
        List<String> changes = new ArrayList<>();
        for (Rule rule : call.request().rules()) {
            Subject subject = subject(rule, names);
            if (!seen.add(subject)) {
                throw new IllegalArgumentException("there are two rules for " + words(rule));
            }
            int before = now.approvals().get(subject);
            if (rule.approvers() > before) {
                ApiSettings.missingApprovers(now, rule.approvers()).ifPresent(problem -> {
                    throw Refusal.conflict("The rule for " + words(rule) + " " + problem + ".");
                });
            } else if (rule.approvers() < before) {
                weakened.add(subject.effect());
            } else {
                continue;
            }
            next = next.with(subject, rule.approvers());
            tokens = tokens.or(subject.tokens());
            changes.add(words(rule.approvers()) + (before == 0 ? "" : " instead of " + before) + " for " + words(rule));
        }
        return new Edit(
                now.with(next),
                ChangeSummary.of("Require " + String.join("; ", changes)).basedOn(tokens),
                "The rules now require " + String.join("; ", changes) + ".",
                Impact.of(AdminOperation.APPROVAL_RULE_SET, tokens).onlyItsOwnAnd(weakened));
    }

    private static Subject subject(@Nullable Rule rule, TokenLookup names) {
        if (rule == null || rule.approvers() < 0 || rule.approvers() > ApprovalLimits.MAX_APPROVERS) {
            throw new IllegalArgumentException(
                    "approvers: expected a whole number from 0 to " + ApprovalLimits.MAX_APPROVERS);
        }
        Effect effect = Effect.withLabel(rule.effect())
                .orElseThrow(() -> new Refusal(
                        ProblemKind.NOT_FOUND,
                        "There is no such effect. The effects are "
                                + Stream.of(Effect.values()).map(Effect::label).collect(Collectors.joining(", "))
                                + "."));
        return new Subject(effect, rule.token() == null ? null : names.slot(rule.token()));
    }

    private static String words(Rule rule) {
        return rule.effect() + (rule.token() == null ? "" : " in token " + Wording.quote(rule.token()));
    }

    private static String words(int approvers) {
        return approvers == 0 ? "no approval" : Wording.count(approvers, "approval");
    }
}
