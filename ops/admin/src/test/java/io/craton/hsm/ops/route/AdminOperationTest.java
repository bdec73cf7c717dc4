package io.craton.hsm.ops.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Permission;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The table of admin operations is consistent, and the documentation matches it. */
class AdminOperationTest {
    private static final List<AdminOperation> ALL = Stream.of(AdminOperation.values())
            .sorted(Comparator.comparing(AdminOperation::id))
            .toList();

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
}
