package io.craton.hsm.ops.route.operator;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.approval.ChangeRequest;
import io.craton.hsm.auth.approval.ChangeText;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Permission;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.GivenApprovals;
import io.craton.hsm.ops.route.Impact;
import java.util.Optional;

/** The rules that keep operators from changing their own permissions, and from avoiding approvals. */
final class SeparationOfDuties {
    private static final ObjectMapper JSON = new ObjectMapper();

    private SeparationOfDuties() {}

    /** Refuses a call that lacks the roles or approvals for what it does in the state that it is about to change. */
    static void requireCleared(ApiCall<?> call, Impact impact, OperatorSettings now, ChangeSummary change) {
        if (!call.isClearedFor(impact, now.approvals())) {
            throw Refusal.conflict(GivenApprovals.OVERTAKEN);
        }
        call.clearance().requireAsApproved(() -> change);
    }

    /**
     * Whether a change of the settings may take a role from an approver of the request, in a token of the request. Only
     * cluster-wide roles count for a cluster-wide request, or a team could end it by granting and revoking a role.
     */
    static boolean losesAnApprover(ChangeRequest request, OperatorSettings before, OperatorSettings after) {
        SlotSet tokens = ChangeText.parse(request.text()).tokens();
        return before.roles().entrySet().stream()
                .filter(held -> request.approvals().keySet().stream().anyMatch(held.getKey()::mayName))
                .map(held -> held.getValue().minus(after.rolesOf(held.getKey())))
                .filter(lost -> !lost.isEmpty())
                .map(lost -> lost.allTokens())
                .anyMatch(lost -> lost.hasAll(tokens)
                        || (!tokens.isAll() && !lost.and(tokens).isEmpty()));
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
