package io.craton.hsm.ops.route;

import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.Roles;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.auth.state.BreakGlass;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.admin.Permission;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotSet;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one call can cause, and in which tokens. This alone decides who may make the call and how many approvals it needs.
 * A call has all effects of its operation in all tokens, unless its path or its route shows that it has less.
 *
 * @param effects including those that could follow from it
 * @param tokens {@link SlotSet#ALL} for the whole cluster
 * @param usesKeyOnApproval whether the call needs an approval even without a rule
 * @param formerRules those of a deleted token that the call concerns
 */
public record Impact(
        AdminOperation operation,
        Set<Effect> effects,
        SlotSet tokens,
        boolean usesKeyOnApproval,
        ApprovalRules formerRules) {
    public Impact(AdminOperation operation, Set<Effect> effects, SlotSet tokens, boolean usesKeyOnApproval) {
        this(operation, effects, tokens, usesKeyOnApproval, ApprovalRules.NONE);
    }

    private Impact(AdminOperation operation, Set<Effect> effects, SlotSet tokens) {
        this(operation, effects, tokens, operation.effects().contains(Effect.USE));
    }

    public static Impact of(AdminOperation operation, SlotSet tokens) {
        return new Impact(operation, reach(operation.effects()), tokens);
    }

    /** For a call in the whole cluster. */
    public static Impact of(AdminOperation operation) {
        return of(operation, SlotSet.ALL);
    }

    /** For a call that gives someone roles: it can cause whatever an operator with these roles can. */
    public static Impact ofGiving(AdminOperation operation, Roles roles) {
        if (roles.names().contains(Role.APPROVER)) {
            return of(operation, roles.allTokens());
        }
        Set<Effect> effects = reach(Stream.of(AdminOperation.values())
                .filter(allowed -> !roles.tokensFor(allowed).isEmpty())
                .flatMap(allowed -> allowed.effects().stream())
                .toList());
        return of(operation, roles.allTokens()).onlyItsOwnAnd(effects);
    }

    private static Set<Effect> reach(Collection<Effect> effects) {
        return effects.stream().flatMap(it -> it.reach().stream()).collect(Collectors.toUnmodifiableSet());
    }

    /** For a call that has a smaller effect than its operation can have. */
    public Impact only(Effect effect) {
        return new Impact(operation, effect.reach(), tokens);
    }

    /** For a call that does not itself have the effect {@link Effect#USE} of its operation. */
    public Impact withoutKeyUse() {
        List<Effect> own =
                operation.effects().stream().filter(it -> it != Effect.USE).toList();
        return new Impact(operation, reach(own), tokens, false);
    }

    /** For a call that opens the way to no other effects than {@code following}. */
    public Impact onlyItsOwnAnd(Set<Effect> following) {
        Set<Effect> all = EnumSet.of(Effect.STOP);
        all.addAll(operation.effects());
        all.addAll(following);
        return new Impact(operation, all, tokens);
    }

    /** For a call about a deleted token, whose rules the cluster no longer has. */
    public Impact alsoUnder(ApprovalRules former) {
        return new Impact(operation, effects, tokens, usesKeyOnApproval, former);
    }

    /** The break-glass account manages operators without approval, because approvers may be unable to sign in. */
    public int approvals(ApprovalRules rules, Operator caller) {
        return caller.id().equals(BreakGlass.ID)
                        && operation.permission().equals(Optional.of(Permission.MANAGE_OPERATORS))
                ? 0
                : Math.max(
                        Math.max(rules.strictest(effects, tokens), formerRules.strictest(effects, tokens)),
                        usesKeyOnApproval ? rules.forUse(tokens) : 0);
    }

    /** Throws a {@link Refusal} unless the operator's roles cover the call. */
    public void requireAllowed(Operator operator) {
        if (!operator.may(operation, tokens)) {
            throw new Refusal(ProblemKind.NOT_ALLOWED, operator.denial(operation));
        }
    }
}
