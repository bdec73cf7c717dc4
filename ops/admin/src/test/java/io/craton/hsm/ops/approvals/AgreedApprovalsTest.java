package io.craton.hsm.ops.approvals;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.AgreedCluster;
import io.craton.hsm.actors.edge.LostReply;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.CommandResult;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.approval.ApprovalCommand;
import io.craton.hsm.auth.approval.ApprovalEvent;
import io.craton.hsm.auth.signin.TestClock;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.approvals.ApprovalService.ApprovalStatus;
import io.craton.hsm.ops.approvals.ApprovalService.ProposedChange;
import io.craton.hsm.ops.approvals.ApprovalService.StoredRequest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgreedApprovalsTest {
    private static final OperatorId ANNE = new OperatorId("ldap", "anne");
    private static final OperatorId BOB = new OperatorId("ldap", "bob");

    private static ApprovalService service(AgreedCluster cluster, String node) {
        return new ApprovalService(
                new AgreedApprovals(cluster.node(node).states().state(AgreedApprovals.KIND)),
                new MemoryTrail().operators(),
                new TestClock());
    }

    private static StoredRequest request(ApprovalService service, int slot) {
        String text = "POST /api/v1/tokens/slot:" + slot + "/init\n\n\n2";
        ProposedChange change = new ProposedChange(ANNE, AdminOperation.TOKEN_INIT, 1, text);
        return ((ApprovalStatus.Pending) service.ask(change, text.toCharArray(), "0" + slot)).stored();
    }

    @Test
    @Tag("full")
    void anApprovedChangeBeginsOnceIfTheReplyToItsClaimIsLostAndAnotherChangeFollows(@TempDir Path folder)
            throws Exception {
        try (AgreedCluster cluster = new AgreedCluster(folder, List.of(AgreedApprovals.KIND));
                ApprovalService leader = service(cluster, "n1");
                ApprovalService other = service(cluster, "n2")) {
            StoredRequest approved = request(other, 1);
            StoredRequest unrelated = request(other, 2);
            assertThat(other.approve(approved.id(), BOB)).isInstanceOf(CommandResult.Accepted.class);

            CommandResult<ApprovalEvent, ApprovalCommand.Fault> claim =
                    LostReply.of(cluster.consensus(), "approvals", () -> other.begin(approved, "a"), () -> {
                        cluster.consensus().lead("n1");
                        return leader.deny(unrelated.id(), BOB);
                    });

            assertThat(claim).isInstanceOf(CommandResult.Accepted.class);
            assertThat(leader.begin(approved, "b")).isInstanceOf(CommandResult.Refused.class);
        }
    }
}
