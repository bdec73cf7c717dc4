package io.craton.hsm.ops.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Permission;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApprovalSectionTest {
    private static final String REMOVAL = "approvals.node.remove";

    @TempDir
    Path directory;

    private NodeFiles files;

    @BeforeEach
    void prepareFiles() {
        files = new NodeFiles(directory)
                .write("operators.pem", "-----BEGIN CERTIFICATE-----\n")
                .write("operators.crl", "DER")
                .with("admin.port", "7103")
                .with("admin.operators.authorities", "operators.pem")
                .with("admin.operators.revocation-lists", "[operators.crl]")
                .with("admin.operators.roles", "[{group = \"ou=ops\", roles = [cluster-admin, approver]}]");
    }

    @Test
    void nothingNeedsApprovalByDefault() throws ConfigurationException {
        assertThat(files.load().approvals()).isEmpty();
        assertThat(files.with(REMOVAL, "2").load().approvals()).isEqualTo(Map.of(AdminOperation.NODE_REMOVE, 2));
    }

    @Test
    void namesTheChangesThereAreIfOneIsUnknown() {
        assertThat(problems(files.with("approvals.removeNode", "2")))
                .singleElement()
                .asString()
                .contains("approvals.removeNode: unknown key; expected one of ", "node.remove");
    }

    @Test
    void rejectsAnOperationThatDoesNotSupportApproval() {
        assertThat(problems(files.with("approvals.node.show", "1")))
                .singleElement()
                .asString()
                .contains("approvals.node.show: unknown key");
    }

    @Test
    void refusesANumberThatCannotBe() {
        for (String number : List.of("0", "9", "many")) {
            assertThat(problems(files.with(REMOVAL, number)))
                    .singleElement()
                    .asString()
                    .contains("expected a whole number from 1 to 8");
        }
    }

    @Test
    void refusesRulesThatNoOperatorCouldSatisfy() {
        files.with(REMOVAL, "1");
        for (String roles : List.of("cluster-admin", "approver", "approver, viewer")) {
            assertThat(problems(files.with("admin.operators.roles", "[{group = \"ou=ops\", roles = [" + roles + "]}]")))
                    .singleElement()
                    .asString()
                    .contains("requires 1 operator(s) with the role approver", Permission.CHANGE_MEMBERSHIP.meaning())
                    .endsWith("allow at most 0");
        }
    }

    @Test
    void countsApproversThatAreNamedOneByOne() throws ConfigurationException {
        files.with(
                "admin.operators.roles",
                "[{group = \"ou=ops\", roles = [cluster-admin]}"
                        + ", {group = \"subject=CN=anne\", roles = [approver]}"
                        + ", {group = \"subject=CN=bob\", roles = [approver]}]");

        assertThat(problems(files.with(REMOVAL, "3")))
                .singleElement()
                .asString()
                .endsWith("allow at most 2");
        assertThat(files.with(REMOVAL, "2").load().approvals()).hasSize(1);
    }

    private static List<String> problems(NodeFiles files) {
        ConfigurationException refused = catchThrowableOfType(ConfigurationException.class, files::load);
        assertThat(refused).isNotNull();
        return refused.problems();
    }
}
