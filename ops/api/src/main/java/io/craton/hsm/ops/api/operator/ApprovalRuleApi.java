package io.craton.hsm.ops.api.operator;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.ApprovalPreset;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations that show and set how many approvals each effect needs. */
public final class ApprovalRuleApi {
    public static final Endpoint<Empty, Rules> LIST =
            new Endpoint<>(AdminOperation.APPROVAL_RULE_LIST, Empty.class, Rules.class);
    public static final Endpoint<RuleChange, ActionResult> SET =
            new Endpoint<>(AdminOperation.APPROVAL_RULE_SET, RuleChange.class, ActionResult.class);

    /**
     * @param effect what a change can cause, such as {@code destruction}
     * @param token a label; absent for the whole cluster
     * @param approvers 0 removes the rule
     */
    public record Rule(String effect, @Nullable String token, Integer approvers) {
        @Override
        public String toString() {
            return effect + (token == null ? "" : " in " + token) + "=" + approvers;
        }
    }

    /** Sets all of these rules, or none. Other rules stay as they are. */
    public record RuleChange(List<Rule> rules) implements AuditedRequest {
        /** @param token a label; null for the whole cluster */
        public static RuleChange of(ApprovalPreset preset, @Nullable String token) {
            return new RuleChange(Stream.of(Effect.values())
                    .filter(effect -> token == null || effect.occursInTokens())
                    .map(effect -> new Rule(effect.label(), token, preset.approvers(effect)))
                    .toList());
        }
    }

    /**
     * @param token absent for the whole cluster
     * @param approvers the number in the rule for exactly this effect; 0 if there is none
     * @param needed more than {@code approvers} if the effect could lead to one with a stricter rule
     */
    public record RuleEntry(
            String effect, String meaning, @Nullable String token, int approvers, int needed) {}

    /**
     * @param rules every effect for the whole cluster, and then for each token that has rules of its own
     * @param secondApprover whether a security officer is known who can approve the requests of another
     */
    public record Rules(List<RuleEntry> rules, boolean secondApprover) {}

    private ApprovalRuleApi() {}
}
