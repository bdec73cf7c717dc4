package io.craton.hsm.auth.settings;

import io.craton.hsm.core.admin.ApprovalPreset;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * How many approvals each effect needs, in the whole cluster or in one token. Immutable.
 *
 * @param approvers only numbers above 0
 */
public record ApprovalRules(PSortedMap<Subject, Integer> approvers) {
    public static final ApprovalRules NONE = new ApprovalRules(TreePMap.empty());
    public static final ApprovalRules STANDARD = of(ApprovalPreset.STANDARD);

    /**
     * What a rule is about.
     *
     * @param token null for the whole cluster
     */
    public record Subject(Effect effect, @Nullable SlotId token) implements Comparable<Subject> {
        private static final Comparator<Subject> ORDER = Comparator.comparing(
                        Subject::token, Comparator.nullsFirst(Comparator.<SlotId>naturalOrder()))
                .thenComparing(it -> it.effect().label());

        /** @throws IllegalArgumentException if the effect cannot be limited to a token */
        public Subject {
            if (token != null && !effect.occursInTokens()) {
                throw new IllegalArgumentException("a rule for " + effect.label() + " cannot be limited to a token");
            }
        }

        public SlotSet tokens() {
            return token == null ? SlotSet.ALL : SlotSet.of(token);
        }

        @Override
        public int compareTo(Subject other) {
            return ORDER.compare(this, other);
        }
    }

    public static ApprovalRules of(ApprovalPreset preset) {
        ApprovalRules rules = NONE;
        for (Effect effect : Effect.values()) {
            rules = rules.with(effect, preset.approvers(effect));
        }
        return rules;
    }

    /** Sets a rule for the whole cluster; 0 removes it. */
    public ApprovalRules with(Effect effect, int number) {
        return with(new Subject(effect, null), number);
    }

    /** @param number 0 removes the rule */
    public ApprovalRules with(Subject subject, int number) {
        return new ApprovalRules(number == 0 ? approvers.minus(subject) : approvers.plus(subject, number));
    }

    public ApprovalRules withoutToken(SlotId token) {
        return new ApprovalRules(approvers.minusAll(approvers.keySet().stream()
                .filter(it -> token.equals(it.token()))
                .toList()));
    }

    /** Only the rules for the whole cluster. */
    public ApprovalRules ofCluster() {
        return new ApprovalRules(approvers.minusAll(
                approvers.keySet().stream().filter(it -> it.token() != null).toList()));
    }

    /** The number in the rule for exactly this subject; 0 if there is none. */
    public int get(Subject subject) {
        return approvers.getOrDefault(subject, 0);
    }

    /** The number in the strictest rule for any of these effects in any of these tokens. */
    public int strictest(Set<Effect> effects, SlotSet tokens) {
        return approvers.keySet().stream()
                .filter(it -> effects.contains(it.effect())
                        && !it.tokens().and(tokens).isEmpty())
                .mapToInt(this::get)
                .max()
                .orElse(0);
    }

    /** The approvals for using a key on approval. Without a rule, the words "on approval" would mean nothing. */
    public int forUse(SlotSet tokens) {
        return Math.max(1, strictest(Set.of(Effect.USE), tokens));
    }

    public int strictest() {
        return strictest(EnumSet.allOf(Effect.class), SlotSet.ALL);
    }
}
