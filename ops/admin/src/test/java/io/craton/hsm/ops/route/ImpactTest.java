package io.craton.hsm.ops.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.Membership;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.Roles;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.ApprovalPreset;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The approvals that follow from the table of operations. */
class ImpactTest {
    private static final SlotId PAYMENTS = new SlotId(1);
    private static final SlotSet OWN = SlotSet.of(PAYMENTS);
    private static final SlotSet OTHER = SlotSet.of(new SlotId(2));
    private static final Operator ANNE = operator(Roles.of(EnumSet.allOf(Role.class)));

    private static Operator operator(Roles roles) {
        return new Operator(
                new OperatorId("certificate", "anne"),
                roles,
                Operator.SecondFactorUse.NOT_REQUIRED,
                Membership.UNKNOWN);
    }

    private static int needed(AdminOperation operation, SlotSet tokens, ApprovalRules rules) {
        return Impact.of(operation, tokens).approvals(rules, ANNE);
    }

    @Test
    void whatAnEffectReachesReachesNothingFurther() {
        for (Effect effect : Effect.values()) {
            assertThat(effect.reach())
                    .contains(effect)
                    .allMatch(next -> effect.reach().containsAll(next.reach()));
        }
    }

    @Test
    void givingARoleNeedsAsManyApprovalsAsAnythingThatTheRoleAllows() {
        for (Effect ruled : Effect.values()) {
            ApprovalRules rules = ApprovalRules.NONE.with(ruled, 2);
            for (Role role : Role.values()) {
                for (SlotSet tokens : List.of(OWN, SlotSet.ALL)) {
                    Roles given = Roles.of(Set.of(role), tokens);
                    int grant =
                            Impact.ofGiving(AdminOperation.ROLE_GRANT, given).approvals(rules, ANNE);

                    assertThat(Stream.of(AdminOperation.values()).filter(operator(given)::may))
                            .as("%s under a rule for %s", given, ruled)
                            .filteredOn(allowed ->
                                    needed(allowed, tokens, rules) > needed(allowed, tokens, ApprovalRules.NONE))
                            .allMatch(allowed -> needed(allowed, tokens, rules) <= grant);
                }
            }
            assertThat(Impact.ofGiving(AdminOperation.ROLE_GRANT, Roles.of(Set.of(Role.APPROVER)))
                            .approvals(rules, ANNE))
                    .isEqualTo(2);
        }
    }

    @Test
    void aRuleForATokenGuardsAccessToItAndToAllTokensButNotToAnother() {
        ApprovalRules rules = ApprovalRules.NONE.with(new ApprovalRules.Subject(Effect.DESTRUCTION, PAYMENTS), 2);

        assertThat(needed(AdminOperation.APPLICATION_GRANT, OWN, rules)).isEqualTo(2);
        assertThat(needed(AdminOperation.JWT_ISSUER_SET, SlotSet.ALL, rules)).isEqualTo(2);
        assertThat(needed(AdminOperation.APPLICATION_GRANT, OTHER, rules)).isZero();
        assertThat(needed(AdminOperation.KEY_DISABLE, OWN, rules)).isZero();
        assertThat(needed(AdminOperation.NODE_REMOVE, SlotSet.ALL, rules)).isZero();
    }

    @Test
    void aRuleForUseKeepsAnApproverFromBecomingTheApplicationThatAsks() {
        ApprovalRules rules = ApprovalRules.NONE.with(new ApprovalRules.Subject(Effect.USE, PAYMENTS), 2);

        assertThat(needed(AdminOperation.APPLICATION_GRANT, OWN, rules)).isEqualTo(2);
        assertThat(needed(AdminOperation.API_TOKEN_CREATE, OWN, rules)).isEqualTo(2);
        assertThat(Impact.of(AdminOperation.KEY_CONSTRAINT_REMOVE, OTHER)
                        .withoutKeyUse()
                        .approvals(rules, ANNE))
                .isZero();
        assertThat(needed(AdminOperation.KEY_CONSTRAINT_REMOVE, OTHER, rules)).isEqualTo(1);
    }

    @Test
    void underEveryPresetOnePersonCanStopThings() {
        for (ApprovalPreset preset : ApprovalPreset.values()) {
            assertThat(List.of(
                            AdminOperation.APPLICATION_REVOKE,
                            AdminOperation.APPLICATION_UNGRANT,
                            AdminOperation.KEY_DISABLE,
                            AdminOperation.KEY_SUSPEND,
                            AdminOperation.PIN_REVOKE,
                            AdminOperation.ROLE_REVOKE,
                            AdminOperation.OPERATOR_CERTIFICATE_REVOKE))
                    .allMatch(operation -> needed(operation, SlotSet.ALL, ApprovalRules.of(preset)) == 0);
        }
    }

    @Test
    void aRoleForOneTokenAllowsNothingInAnotherOrInTheCluster() {
        Operator team = operator(Roles.of(EnumSet.allOf(Role.class), OWN));

        assertThat(Stream.of(AdminOperation.values())
                        .filter(it -> it.permission().isPresent()))
                .noneMatch(it -> team.may(it, OTHER)
                        || team.may(it, SlotSet.ALL)
                        || team.may(it.permission().orElseThrow()));
        assertThat(team.may(AdminOperation.KEY_DISABLE, OWN)).isTrue();
        assertThat(team.may(AdminOperation.APPROVAL_RULE_SET)).isFalse();
    }

    @Test
    void theRolesThatASessionRecordsAllowNothingByThemselves() {
        Operator recorded = new Operator(
                ANNE.id(), ANNE.roles(), Operator.SecondFactorUse.SHOWN, new Membership(2, Set.of(), true));

        assertThat(Stream.of(AdminOperation.values())
                        .filter(it -> it.permission().isPresent()))
                .noneMatch(recorded::may);
    }
}
