package io.craton.hsm.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.admin.Permission;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class PermissionTableTest {
    /** The table in the documentation matches the code, for every role and permission. */
    @Test
    void isTheTableOfTheDocuments() throws IOException {
        String header = "| What | "
                + Arrays.stream(Role.values()).map(Role::label).collect(Collectors.joining(" | ")) + " |\n|---|"
                + ":-:|".repeat(Role.values().length) + "\n";
        String rows =
                Arrays.stream(Permission.values()).map(PermissionTableTest::row).collect(Collectors.joining());
        Path page = Repository.resolve("docs/operate/operators.md");
        if (Boolean.getBoolean("craton.golden.update")) {
            Files.writeString(
                    page,
                    Files.readString(page)
                            .replaceFirst(
                                    "\\| What \\| viewer.*\n(\\|.*\n)+", Matcher.quoteReplacement(header + rows)));
        }
        assertThat(Files.readString(page)).contains(header + rows);
    }

    private static String row(Permission permission) {
        return "| " + permission.meaning() + " | "
                + Arrays.stream(Role.values())
                        .map(role -> PermissionTable.allows(Set.of(role), permission) ? "yes" : "")
                        .collect(Collectors.joining(" | "))
                + " |\n";
    }

    @Test
    void grantsEveryPermissionToSomeRoleAndNoneWithoutARole() {
        assertThat(Permission.values()).allSatisfy(permission -> {
            assertThat(PermissionTable.allows(EnumSet.allOf(Role.class), permission))
                    .isTrue();
            assertThat(PermissionTable.allows(Set.of(), permission)).isFalse();
        });
    }

    @Test
    void rolesAddUp() {
        Set<Role> both = Set.of(Role.AUDITOR, Role.APPROVER);
        assertThat(permissionsOf(both))
                .containsExactlyInAnyOrder(
                        Permission.VIEW_STATUS,
                        Permission.READ_AUDIT,
                        Permission.VERIFY_AUDIT,
                        Permission.APPROVE_REQUESTS);
    }

    @Test
    void keepsDutiesApart() {
        assertThat(permissionsOf(Set.of(Role.VIEWER))).containsExactly(Permission.VIEW_STATUS);
        assertThat(permissionsOf(Set.of(Role.CLUSTER_ADMIN)))
                .doesNotContain(
                        Permission.MANAGE_OBJECTS,
                        Permission.MANAGE_TOKENS,
                        Permission.MANAGE_APPLICATIONS,
                        Permission.MANAGE_OPERATORS,
                        Permission.CHANGE_CLUSTER_KEY,
                        Permission.APPROVE_REQUESTS);
        assertThat(permissionsOf(Set.of(Role.CRYPTO_OFFICER)))
                .doesNotContain(Permission.MANAGE_TOKENS, Permission.MANAGE_OPERATORS, Permission.APPROVE_REQUESTS);
        assertThat(permissionsOf(Set.of(Role.SECURITY_OFFICER)))
                .doesNotContain(Permission.MANAGE_OBJECTS, Permission.APPROVE_REQUESTS);
    }

    /** These permissions lead to keys: directly, through a token's PIN, or by granting access. */
    @Test
    void rolesThatOperateTheClusterCannotReachKeys() {
        assertThat(permissionsOf(Set.of(Role.OPERATOR, Role.CLUSTER_ADMIN)))
                .doesNotContain(
                        Permission.MANAGE_OBJECTS,
                        Permission.MANAGE_APPLICATIONS,
                        Permission.MANAGE_TOKENS,
                        Permission.MANAGE_OPERATORS,
                        Permission.CHANGE_CLUSTER_KEY);
    }

    @Test
    void rolesKeepTheirNumbersAndLabels() {
        assertThat(Role.values()).allSatisfy(role -> {
            assertThat(Role.withId(role.id())).contains(role);
            assertThat(Role.withLabel(role.label())).contains(role);
        });
        assertThat(Role.SECURITY_OFFICER.label()).isEqualTo("security-officer");
        assertThat(Arrays.stream(Role.values()).map(Role::id)).containsExactly(1, 2, 3, 4, 5, 6, 7);
        assertThat(Role.withId(0)).isEmpty();
    }

    /** The combined permissions of {@code roles}. */
    private static Set<Permission> permissionsOf(Set<Role> roles) {
        return EnumSet.allOf(Permission.class).stream()
                .filter(permission -> PermissionTable.allows(roles, permission))
                .collect(Collectors.toUnmodifiableSet());
    }
}
