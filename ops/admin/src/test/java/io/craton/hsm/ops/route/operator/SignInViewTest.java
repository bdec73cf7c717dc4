package io.craton.hsm.ops.route.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SignInViewTest {
    @Test
    void namesTheRolesForEachMissingPermission() {
        Operator officer = new Operator(
                new OperatorId("ldap", "anne"), Set.of(Role.SECURITY_OFFICER), Operator.SecondFactorUse.SHOWN);

        assertThat(SignInView.OperatorView.of(officer).missingPermissions())
                .contains(new SignInView.MissingPermission("EXPIRE_BACKUPS", "cluster-admin"))
                .noneMatch(it -> it.permission().equals("MANAGE_TOKENS"));
    }
}
