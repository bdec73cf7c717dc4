package io.craton.hsm.ops.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.approval.ChangeRequest;
import io.craton.hsm.auth.approval.ChangeText;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.state.BreakGlass;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Permission;
import io.craton.hsm.ops.operators.OperatorSettingsService;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules that keep operators from changing their own permissions, and from avoiding approvals. */
final class SeparationOfDuties {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The changes by which the break-glass account repairs access. Approvers may be unable to sign in then. */
    private static final Set<AdminOperation> REPAIRS = EnumSet.of(
            AdminOperation.ROLE_GRANT,
            AdminOperation.ROLE_REVOKE,
            AdminOperation.PROVIDER_SET,
            AdminOperation.PROVIDER_REMOVE,
            AdminOperation.OPERATOR_CERTIFICATE_CREATE,
            AdminOperation.OPERATOR_CERTIFICATE_REVOKE,
            AdminOperation.SIGN_IN_POLICY_SET,
            AdminOperation.APPROVAL_RULE_SET);

    /** A rotation generates a key, deactivates another, and lets the counters of usage limits start again. */
    private static final List<AdminOperation> ROTATION = List.of(
            AdminOperation.KEY_ROTATE,
            AdminOperation.KEY_ROTATION_COMPLETE,
            AdminOperation.KEY_GENERATE,
            AdminOperation.KEY_SUSPEND,
            AdminOperation.KEY_DEACTIVATE,
            AdminOperation.KEY_COMPROMISE,
            AdminOperation.KEY_LIMIT_SET,
            AdminOperation.KEY_LIMIT_REMOVE);

    /** A restore brings back any keys, states, limits, schedules and trust, and whoever can open a backup can edit it. */
    private static final List<AdminOperation> RESTORE = List.of(
            AdminOperation.TOKEN_CREATE,
            AdminOperation.TOKEN_INIT,
            AdminOperation.KEY_GENERATE,
            AdminOperation.KEY_IMPORT,
            AdminOperation.TRANSFER_TRUST,
            AdminOperation.KEY_ACTIVATE,
            AdminOperation.KEY_LIMIT_SET,
            AdminOperation.KEY_LIMIT_REMOVE,
            AdminOperation.KEY_ROTATION_SET,
            AdminOperation.KEY_ROTATION_REMOVE);

    /** For each operation, the others whose effect it can have. Their rules apply to it too. */
    private static final Map<AdminOperation, List<AdminOperation>> SAME_EFFECT = Map.ofEntries(
            Map.entry(AdminOperation.TOKEN_CREATE, List.of(AdminOperation.TOKEN_INIT)),
            Map.entry(
                    AdminOperation.TOKEN_BACKUP,
                    List.of(
                            AdminOperation.TOKEN_SESSION_OPEN,
                            AdminOperation.KEY_EXPORT,
                            AdminOperation.TRANSFER_TRUST,
                            AdminOperation.TRANSFER_EXPORT)),
            Map.entry(AdminOperation.TOKEN_RESTORE, RESTORE),
            Map.entry(AdminOperation.TOKEN_INIT, List.of(AdminOperation.TOKEN_CREATE, AdminOperation.TOKEN_DESTROY)),
            Map.entry(
                    AdminOperation.TOKEN_FORCE_INIT, List.of(AdminOperation.TOKEN_INIT, AdminOperation.TOKEN_DESTROY)),
            Map.entry(
                    AdminOperation.TOKEN_DESTROY, List.of(AdminOperation.TOKEN_INIT, AdminOperation.TOKEN_FORCE_INIT)),
            Map.entry(AdminOperation.MIGRATION_START, List.of(AdminOperation.KEY_IMPORT, AdminOperation.KEY_GENERATE)),
            Map.entry(AdminOperation.KEY_IMPORT, List.of(AdminOperation.KEY_GENERATE)),
            Map.entry(
                    AdminOperation.KEY_DEACTIVATE, List.of(AdminOperation.KEY_SUSPEND, AdminOperation.KEY_COMPROMISE)),
            Map.entry(
                    AdminOperation.KEY_COMPROMISE, List.of(AdminOperation.KEY_SUSPEND, AdminOperation.KEY_DEACTIVATE)),
            Map.entry(AdminOperation.KEY_LIMIT_SET, List.of(AdminOperation.KEY_LIMIT_REMOVE)),
            Map.entry(AdminOperation.KEY_LIMIT_REMOVE, List.of(AdminOperation.KEY_LIMIT_SET)),
            Map.entry(AdminOperation.KEY_ROTATE, ROTATION),
            Map.entry(AdminOperation.KEY_ROTATION_COMPLETE, ROTATION),
            Map.entry(
                    AdminOperation.KEY_ROTATION_SET,
                    Stream.concat(ROTATION.stream(), Stream.of(AdminOperation.KEY_ROTATION_REMOVE))
                            .toList()),
            Map.entry(AdminOperation.KEY_SELF_SIGN, List.of(AdminOperation.KEY_CSR, AdminOperation.KEY_IMPORT)),
            Map.entry(AdminOperation.TRANSFER_PREPARE, List.of(AdminOperation.KEY_GENERATE)),
            Map.entry(AdminOperation.TRANSFER_EXPORT, List.of(AdminOperation.KEY_EXPORT)),
            Map.entry(AdminOperation.TRANSFER_IMPORT, List.of(AdminOperation.KEY_IMPORT, AdminOperation.KEY_GENERATE)),
            Map.entry(AdminOperation.ATTESTATION_KEY_CERTIFY, List.of(AdminOperation.ATTESTATION_KEY_CSR)),
            Map.entry(AdminOperation.PROVIDER_REMOVE, List.of(AdminOperation.ROLE_REVOKE)));

    /** No operator may do these alone. */
    private static final Set<AdminOperation> ALWAYS_APPROVED =
            EnumSet.of(AdminOperation.TOKEN_FORCE_INIT, AdminOperation.TOKEN_BACKUP);

    private SeparationOfDuties() {}

    /**
     * The number of approvals that a call needs. A change that could create approvers or a second identity, or that changes a rule, needs as
     * many as the rules that it could be used to avoid.
     */
    static int needed(NodeAccess node, OperatorSettingsService service, AdminOperation operation, ApiCall<?> call) {
        OperatorSettings settings = service.current().settings();
        if (REPAIRS.contains(operation) && call.caller().id().equals(BreakGlass.ID)) {
            return 0;
        }
        int implied = switch (call.request()) {
            case RoleResource.Assignment it
            when operation == AdminOperation.ROLE_GRANT ->
                Math.max(
                        it.roles().stream().anyMatch(SeparationOfDuties::isApprover) ? settings.mostApprovers() : 0,
                        CertificateDuties.of(service).neededToGrant(it, call.caller()));
            case OperatorCertificateResource.CertificateEnrolment it ->
                OperatorCertificateResource.neededToEnrol(node, CertificateDuties.of(service), it, call);
            // A new credential gets all grants of the application.
            case RegistryResource.ApplicationChange it
            when it.addCredentials() != null && !it.addCredentials().isEmpty() ->
                strictest(settings, List.of(AdminOperation.APPLICATION_GRANT, AdminOperation.APPLICATION_CREATE));
            // Whoever controls a provider can sign in under other names, and approve what they request there.
            case ProviderSettings _ -> settings.mostApprovers();
            case ApprovalRuleResource.Rule it ->
                AdminOperation.named(it.operation()).map(settings::approvers).orElse(0);
            case Object _ -> 0;
        };
        return Math.max(settings.approvers(operation), Math.max(implied, builtIn(settings, operation)));
    }

    /** The number of approvals that every call of an operation needs, even if it has no rule of its own. */
    static int builtIn(OperatorSettings settings, AdminOperation operation) {
        int inherited = strictest(settings, SAME_EFFECT.getOrDefault(operation, List.of()));
        return Math.max(ALWAYS_APPROVED.contains(operation) ? 1 : 0, inherited);
    }

    private static boolean isApprover(@Nullable String label) {
        return Role.APPROVER.label().equals(label);
    }

    private static int strictest(OperatorSettings settings, List<AdminOperation> operations) {
        return operations.stream().mapToInt(settings::approvers).max().orElse(0);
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
