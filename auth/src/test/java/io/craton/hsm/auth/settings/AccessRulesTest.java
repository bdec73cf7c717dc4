package io.craton.hsm.auth.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.Membership;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.SecondFactorPolicy;
import io.craton.hsm.auth.state.SessionTimeouts;
import io.craton.hsm.auth.state.SignInSession;
import io.craton.hsm.core.Octets;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

final class AccessRulesTest {
    private static final long MINUTE = 60_000;
    private static final OperatorId ANNE = new OperatorId("corp", "anne");
    private static final Assignee STAFF = new Assignee("corp", Assignee.Kind.GROUP, "staff");
    private static final ProviderDefinition CORP =
            new ProviderDefinition("corp", ProviderDefinition.Kind.OIDC, TreePMap.empty(), "", Octets.EMPTY, 1);
    private static final OperatorSettings FIRST = OperatorSettings.BLANK
            .with(CORP)
            .withRoles(STAFF, Set.of(Role.VIEWER))
            .next();

    private static SignInSession session(SecondFactorUse code, Membership groups) {
        return new SignInSession(
                new Operator(ANNE, Set.of(Role.VIEWER), code, groups),
                "192.0.2.1",
                Optional.empty(),
                SessionTimeouts.DEFAULT,
                0,
                0);
    }

    private static Membership groups(int room) {
        return Membership.of(1, Set.of("staff", "audit"), new AccessRules(FIRST).mapping("corp"), room);
    }

    private static Optional<Set<Role>> roles(OperatorSettings settings, SignInSession session) {
        return new AccessRules(settings)
                .apply(session, 3 * MINUTE)
                .map(it -> it.operator().roles());
    }

    @Test
    void anOpenSessionGainsAndLosesRoles() {
        SignInSession session = session(SecondFactorUse.SHOWN, groups(2));
        OperatorSettings more = FIRST.withRoles(FIRST.group("corp", "audit"), Set.of(Role.AUDITOR))
                .withRoles(new Assignee("corp", Assignee.Kind.OPERATOR, "anne"), Set.of(Role.APPROVER))
                .withRoles(FIRST.group("corp", "others"), Set.of(Role.CLUSTER_ADMIN))
                .withRoles(new Assignee("certificate", Assignee.Kind.OPERATOR, "anne"), Set.of(Role.OPERATOR));
        assertThat(roles(more, session)).contains(Set.of(Role.VIEWER, Role.AUDITOR, Role.APPROVER));
        assertThat(roles(more.withRoles(STAFF, Set.of()), session)).contains(Set.of(Role.AUDITOR, Role.APPROVER));
        assertThat(roles(FIRST.withRoles(STAFF, Set.of()), session)).isEmpty();
    }

    @Test
    void aSessionDoesNotPassToANewProviderOfTheSameName() {
        SignInSession session = session(SecondFactorUse.SHOWN, groups(2));
        OperatorSettings removed = FIRST.withoutProvider("corp").next();
        assertThat(roles(removed, session)).isEmpty();
        assertThat(roles(
                        removed.with(CORP.at(3))
                                .withRoles(STAFF, Set.of(Role.VIEWER))
                                .next(),
                        session))
                .isEmpty();
    }

    @Test
    void aSessionWithoutACodeEndsWhenItsRolesNeedOne() {
        SignInSession session = session(SecondFactorUse.NOT_REQUIRED, groups(2));
        assertThat(roles(FIRST, session)).isPresent();
        assertThat(roles(FIRST.withRoles(STAFF, Set.of(Role.OPERATOR)), session))
                .isEmpty();
        assertThat(roles(
                        FIRST.with(new SignInPolicy(
                                SessionTimeouts.DEFAULT, new SecondFactorPolicy(Set.of(Role.VIEWER)), false)),
                        session))
                .isEmpty();
    }

    @Test
    void aShorterLimitAppliesToOpenSessions() {
        SignInPolicy shorter =
                new SignInPolicy(new SessionTimeouts(2 * MINUTE, 60 * MINUTE), SecondFactorPolicy.DEFAULT, false);
        assertThat(roles(FIRST.with(shorter), session(SecondFactorUse.SHOWN, groups(2))))
                .isEmpty();
    }

    @Test
    void aSessionFromBeforeTheImportEndsWithTheFirstChange() {
        SignInSession session = session(SecondFactorUse.SHOWN, Membership.UNKNOWN);
        assertThat(roles(FIRST, session)).contains(Set.of(Role.VIEWER));
        assertThat(roles(FIRST.next(), session)).isEmpty();
    }

    @Test
    void anOperatorWithTooManyGroupsKeepsTheirRolesAndMayBeInAnyGroup() {
        assertThat(groups(2).mayInclude("others")).isFalse();
        assertThat(groups(1).mayInclude("others")).isTrue();
        assertThat(roles(FIRST, session(SecondFactorUse.SHOWN, groups(1)))).contains(Set.of(Role.VIEWER));
    }
}
