package io.craton.hsm.ops.route.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.MemoryDirectory;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.RoleMapping;
import io.craton.hsm.auth.Roles;
import io.craton.hsm.ops.api.operator.ProviderApi;
import io.craton.hsm.ops.api.operator.ProviderApi.GroupRoles;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UserCheckTest {
    private static final RoleMapping MAPPING = new RoleMapping(
            Map.of("audit", Roles.of(Set.of(Role.AUDITOR))), Map.of("anne", Roles.of(Set.of(Role.APPROVER))));

    private final MemoryDirectory directory =
            new MemoryDirectory(Map.of("anne", Set.of("staff", "audit"), "bert", Set.of("staff")));

    @Test
    void showsTheGroupsOfAUserAndTheRolesOfTheirGroupsAndName() {
        assertThat(UserCheck.of(directory, MAPPING, "ANNE"))
                .isEqualTo(new ProviderApi.TestResult(
                        true,
                        "anne is in 2 groups and has these roles: auditor, approver.",
                        List.of(new GroupRoles("audit", List.of("auditor")), new GroupRoles("staff", List.of()))));
    }

    @Test
    void failsForAUserWhoCannotSignIn() {
        assertThat(UserCheck.of(directory, MAPPING, "bert"))
                .isEqualTo(new ProviderApi.TestResult(
                        false,
                        "bert is in 1 group and has no role, so cannot sign in.",
                        List.of(new GroupRoles("staff", List.of()))));
        assertThat(UserCheck.of(directory, MAPPING, "carl"))
                .isEqualTo(new ProviderApi.TestResult(
                        false, "This user cannot sign in (unknown name): 0 entries", List.of()));
    }
}
