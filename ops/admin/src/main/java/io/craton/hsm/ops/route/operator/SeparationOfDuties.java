package io.craton.hsm.ops.route.operator;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.approval.ChangeRequest;
import io.craton.hsm.auth.approval.ChangeText;
import io.craton.hsm.auth.state.BreakGlass;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Permission;
import io.craton.hsm.ops.route.ChangeSummary;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** The rules that keep operators from changing their own permissions, and from avoiding approvals. */
final class SeparationOfDuties {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The changes by which the break-glass account repairs access. Approvers may be unable to sign in then. */
    private static final Set<AdminOperation> REPAIRS = EnumSet.of(
            AdminOperation.BREAK_GLASS_ROTATE,
            AdminOperation.BREAK_GLASS_DISABLE,
            AdminOperation.ROLE_GRANT,
            AdminOperation.ROLE_REVOKE,
            AdminOperation.PROVIDER_SET,
            AdminOperation.PROVIDER_REMOVE,
            AdminOperation.OPERATOR_CERTIFICATE_CREATE,
            AdminOperation.OPERATOR_CERTIFICATE_REVOKE,
            AdminOperation.OPERATOR_RESET_SECOND_FACTOR,
            AdminOperation.SIGN_IN_POLICY_SET,
            AdminOperation.APPROVAL_RULE_SET);

    private SeparationOfDuties() {}

    /** The number of approvals that a call needs. */
    static int needed(AdminOperation operation, Proposal proposal) {
        return REPAIRS.contains(operation) && proposal.call().caller().id().equals(BreakGlass.ID)
                ? 0
                : Math.max(proposal.settings().approvers(operation), ApprovalGuards.of(operation, proposal));
    }

    /** Whether a call has the approvals that it needs in the state that it is about to change. */
    static boolean isCleared(AdminOperation operation, Proposal proposal, ChangeSummary change) {
        return proposal.call().clearance().covers(needed(operation, proposal), change);
    }

    /** Whether a request changes, or may change, the approver's own access: by name, by a group or by their provider. */
    static boolean concerns(CertificateDuties duties, ChangeRequest request, Operator approver) {
        AdminOperation operation = AdminOperation.named(request.operation()).orElseThrow();
        if (!operation.permission().equals(Optional.of(Permission.MANAGE_OPERATORS))) {
            return false;
        }
        String text = ChangeText.parse(request.text()).request();
        try {
            JsonNode fields =
                    text.contains("{") ? JSON.readTree(text.substring(text.indexOf('{'))) : JSON.createObjectNode();
            String provider = fields.path("provider").asText(OperatorId.CERTIFICATE);
            if (fields.has("name")) {
                return approver.id()
                        .isSamePerson(
                                new OperatorId(provider, fields.path("name").asText()));
            }
            return fields.has("group")
                    ? duties.mayReach(
                            duties.rules()
                                    .settings()
                                    .group(provider, fields.path("group").asText()),
                            approver)
                    : fields.has("provider") && provider.equals(approver.id().provider());
        } catch (JsonProcessingException | IllegalArgumentException e) {
            return true;
        }
    }
}
