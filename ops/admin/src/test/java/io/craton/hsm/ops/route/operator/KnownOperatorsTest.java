package io.craton.hsm.ops.route.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.Identity;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.settings.AccessRules;
import io.craton.hsm.auth.settings.Assignee;
import io.craton.hsm.auth.settings.OperatorSettings;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class KnownOperatorsTest {
    private static final Set<Role> BOTH = Set.of(Role.SECURITY_OFFICER, Role.APPROVER);
    private static final OperatorSettings UNITS = OperatorSettings.BLANK
            .withRoles(
                    new Assignee(OperatorId.CERTIFICATE, Assignee.Kind.GROUP, "ou=so"), Set.of(Role.SECURITY_OFFICER))
            .withRoles(
                    new Assignee(OperatorId.CERTIFICATE, Assignee.Kind.GROUP, "ou=approvers"), Set.of(Role.APPROVER));
    private static final Identity ANNE = holder("anne", "ou=so");

    private static Identity holder(String name, String... groups) {
        return Identity.of(new OperatorId(OperatorId.CERTIFICATE, name), Set.of(groups));
    }

    private static boolean hasSecondApprover(OperatorSettings settings, Identity... holders) {
        return KnownOperators.of(new AccessRules(settings), List.of(holders)).hasSecondApprover();
    }

    @Test
    void aSecondApproverIsAnotherPersonWhoIsAlsoASecurityOfficer() {
        assertThat(hasSecondApprover(UNITS, ANNE, holder("bob", "ou=so", "ou=approvers")))
                .isTrue();
        assertThat(hasSecondApprover(UNITS, ANNE, holder("Anne", "ou=so", "ou=approvers")))
                .isFalse();
        assertThat(hasSecondApprover(UNITS, ANNE, holder("bob", "ou=approvers")))
                .isFalse();
        assertThat(hasSecondApprover(UNITS)).isFalse();
    }

    @Test
    void theRolesOfAProviderCountWithoutASignIn() {
        assertThat(hasSecondApprover(UNITS.withRoles(new Assignee("ldap", Assignee.Kind.OPERATOR, "bob"), BOTH), ANNE))
                .isTrue();
        assertThat(hasSecondApprover(UNITS.withRoles(new Assignee("ldap", Assignee.Kind.GROUP, "cn=so"), BOTH)))
                .isTrue();
    }
}
