package io.craton.hsm.ops.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.core.admin.Effect;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApprovalSectionTest {
    private static final String REMOVAL = "approvals.cluster";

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
                .with("admin.operators.roles", "[{group = \"ou=ops\", roles = [security-officer, approver]}]");
    }

    @Test
    void changesOnlyTheRulesThatItNames() throws ConfigurationException {
        assertThat(files.load().approvals()).isEqualTo(ApprovalRules.STANDARD);
        assertThat(files.with(REMOVAL, "2").load().approvals())
                .isEqualTo(ApprovalRules.STANDARD.with(Effect.CLUSTER, 2));
        assertThat(files.with("approvals.override", "0").load().approvals())
                .isEqualTo(ApprovalRules.NONE.with(Effect.CLUSTER, 2));
    }

    @Test
    void refusesAnUnknownEffect() {
        assertThat(problems(files.with("approvals.removal", "2")))
                .singleElement()
                .asString()
                .contains("approvals.removal: unknown key");
    }

    @Test
    void refusesANumberThatCannotBe() {
        for (String number : List.of("-1", "9", "many")) {
            assertThat(problems(files.with(REMOVAL, number)))
                    .singleElement()
                    .asString()
                    .contains("expected a whole number from 0 to 8");
        }
    }

    @Test
    void refusesRulesThatNoOperatorCouldSatisfy() {
        files.with(REMOVAL, "1");
        for (String roles : List.of("security-officer", "approver", "approver, viewer")) {
            assertThat(problems(files.with("admin.operators.roles", "[{group = \"ou=ops\", roles = [" + roles + "]}]")))
                    .singleElement()
                    .asString()
                    .contains("requires 1 operator with the roles approver and security-officer")
                    .endsWith("allow at most 0");
        }
    }

    @Test
    void countsApproversThatAreNamedOneByOne() throws ConfigurationException {
        files.with(
                "admin.operators.roles",
                "[{group = \"ou=ops\", roles = [security-officer]}"
                        + ", {group = \"subject=CN=anne\", roles = [approver]}"
                        + ", {group = \"subject=CN=bob\", roles = [approver]}]");

        assertThat(problems(files.with(REMOVAL, "3")))
                .singleElement()
                .asString()
                .endsWith("allow at most 2");
        assertThat(files.with(REMOVAL, "2").load().approvals().strictest()).isEqualTo(2);
    }

    private static List<String> problems(NodeFiles files) {
        ConfigurationException refused = catchThrowableOfType(ConfigurationException.class, files::load);
        assertThat(refused).isNotNull();
        return refused.problems();
    }
}
