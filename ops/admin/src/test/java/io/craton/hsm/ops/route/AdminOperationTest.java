package io.craton.hsm.ops.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.craton.hsm.auth.PermissionTable;
import io.craton.hsm.auth.Role;
import io.craton.hsm.core.Golden;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.admin.Permission;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The table of admin operations is consistent, and the documentation matches it. */
class AdminOperationTest {
    private static final List<AdminOperation> ALL = Stream.of(AdminOperation.values())
            .sorted(Comparator.comparing(AdminOperation::id))
            .toList();

    private static final String PAGE = """
        # Admin operations

        <!-- Generated from AdminOperation by AdminOperationTest. Do not edit. -->

        Every request to the [API](admin-api.md), whether it comes from a script, the command line or
        the console, is one of these operations. The ID names the operation in the
        [audit log](../concepts/audit.md) and in the OpenAPI document. *This node* is the node that receives
        the request. *Also for teams* means that the role may be [limited to tokens](../concepts/who-may-do-what.md).

        ## Operations

        %s
        ## Effects

        [Approval rules](../operate/approvals.md) apply to these effects. Other operations have none.
        After the last approval, either the cluster executes the change, or the requester must repeat the
        request because it carries a secret or logs in to a token.

        | ID | Effects | After the last approval |
        |---|---|---|
        %s\
        """;

    @Test
    void idsAreWellFormedAndUnambiguous() {
        for (AdminOperation operation : ALL) {
            assertThat(operation.id()).matches("[a-z-]+\\.[a-z-]+");
            assertThat(AdminOperation.named(operation.id())).contains(operation);
        }
        assertThat(AdminOperation.named("node")).isEmpty();
    }

    @Test
    void everyPermissionGuardsAnOperation() {
        assertThat(ALL.stream().flatMap(operation -> operation.permission().stream()))
                .contains(Permission.values());
    }

    @Test
    void encodesPathValuesAndRequiresOneForEachVariable() {
        assertThat(AdminOperation.SESSION_CLOSE.pathWith(1, "a/b $1{slot}é"))
                .isEqualTo("/api/v1/tokens/slot%3A1/sessions/a%2Fb%20%241%7Bslot%7D%C3%A9");
        assertThatIllegalArgumentException().isThrownBy(() -> AdminOperation.SESSION_CLOSE.pathWith(1));
    }

    @Test
    void theReferencePageListsEveryOperation() {
        Golden.verify(
                Repository.resolve("docs/reference/operations.md"),
                PAGE.formatted(each(AdminOperationTest::entry), each(AdminOperationTest::approvalRow)));
    }

    @Test
    void theApiGuideNamesOnlyRoutesThatExist() throws IOException {
        List<String> routes = ALL.stream()
                .map(it -> it.method() + " " + it.path().replace("/api/v1", ""))
                .toList();
        assertThat(Pattern.compile("`((?:GET|POST|PUT|DELETE) /[^`?]*)")
                        .matcher(Files.readString(Repository.resolve("docs/reference/admin-api.md")))
                        .results()
                        .map(found -> found.group(1).replace("/api/v1", "")))
                .isNotEmpty()
                .isSubsetOf(routes);
    }

    private static String each(Function<AdminOperation, String> text) {
        return ALL.stream().map(text).collect(Collectors.joining());
    }

    private static String entry(AdminOperation operation) {
        return "- **`%s`**: %s.\n  - Route: `%s %s`\n  - Roles: %s\n"
                .formatted(
                        operation.id(),
                        operation.title(),
                        operation.method(),
                        operation.path(),
                        operation.permission().map(AdminOperationTest::roles).orElse("no sign-in needed")
                                + (operation.isForTeams() ? "; also for teams" : ""));
    }

    private static String roles(Permission permission) {
        List<String> roles = Stream.of(Role.values())
                .filter(role -> PermissionTable.allows(Set.of(role), permission))
                .map(Role::label)
                .toList();
        return roles.size() == Role.values().length ? "all" : String.join(", ", roles);
    }

    private static String approvalRow(AdminOperation operation) {
        if (!operation.supportsApproval()) {
            return "";
        }
        String repeat = operation.carriesSecret() || !operation.logsIn() ? "repeat (secret)" : "repeat (login)";
        return "| `%s` | %s | %s |\n"
                .formatted(
                        operation.id(),
                        operation.effects().stream().sorted().map(Effect::label).collect(Collectors.joining(", ")),
                        operation.executesOnApproval() ? "executed" : repeat);
    }
}
