package io.craton.hsm.ops.cluster;

import static java.util.Map.entry;

import io.craton.hsm.core.admin.AdminOperation;
import java.util.Map;
import java.util.Optional;

/** The operation behind each form of the console, kept apart from the console's code so that tests can check it. */
final class ConsoleActions {
    /** By regular expression, in which {@code *} is one segment of the path. */
    private static final Map<String, AdminOperation> BY_PATH = Map.ofEntries(
            entry("/sign-out", AdminOperation.SIGN_IN_END),
            entry("/nodes/add", AdminOperation.NODE_ADD),
            entry("/backups/create", AdminOperation.BACKUP_CREATE),
            entry("/backups/*/verify", AdminOperation.BACKUP_VERIFY),
            entry("/backups/expire", AdminOperation.BACKUP_EXPIRE),
            entry("/backups/schedule", AdminOperation.BACKUP_SCHEDULE_SET),
            entry("/backups/*/download", AdminOperation.BACKUP_DOWNLOAD),
            entry("/slots/*/backup", AdminOperation.TOKEN_BACKUP),
            entry("/token-backups/*/download", AdminOperation.TOKEN_BACKUP_DOWNLOAD),
            entry("/slots/*/stateful-signing", AdminOperation.TOKEN_STATEFUL_SIGNING_SET),
            entry("/nodes/cluster-key/protect", AdminOperation.CLUSTER_KEY_PROTECT),
            entry("/nodes/cluster-key/begin", AdminOperation.CLUSTER_KEY_BEGIN),
            entry("/nodes/cluster-key/activate", AdminOperation.CLUSTER_KEY_ACTIVATE),
            entry("/nodes/cluster-key/finish", AdminOperation.CLUSTER_KEY_FINISH),
            entry("/nodes/diagnostics/bundle", AdminOperation.DIAGNOSTICS_COLLECT),
            entry("/nodes/diagnostics/log/*", AdminOperation.LOG_SET_LEVEL),
            entry("/devices/*/check", AdminOperation.DEVICE_CHECK),
            entry("/slots/*/device-keys/adopt", AdminOperation.DEVICE_ADOPT),
            entry("/audit/verify", AdminOperation.AUDIT_VERIFY),
            entry("/audit/logs/*/download", AdminOperation.AUDIT_READ_FILE),
            entry("/audit/renew", AdminOperation.AUDIT_RENEW),
            entry("/approvals/*/complete", AdminOperation.APPROVAL_SHOW),
            entry("/operators/break-glass/rotate", AdminOperation.BREAK_GLASS_ROTATE),
            entry("/operators/break-glass/disable", AdminOperation.BREAK_GLASS_DISABLE),
            entry("/nodes/upgrade", AdminOperation.CLUSTER_UPGRADE),
            entry("/nodes/*/drain", AdminOperation.NODE_DRAIN),
            entry("/nodes/*/remove", AdminOperation.NODE_REMOVE),
            entry("/groups/*/leader", AdminOperation.GROUP_TRANSFER_LEADERSHIP),
            entry("/self-tests/run", AdminOperation.SELF_TEST_RUN),
            entry("/slots/create", AdminOperation.TOKEN_CREATE),
            entry("/slots/*/rename", AdminOperation.TOKEN_RENAME),
            entry("/slots/*/initialise", AdminOperation.TOKEN_INIT),
            entry("/slots/*/force-init", AdminOperation.TOKEN_FORCE_INIT),
            entry("/slots/*/blank", AdminOperation.TOKEN_DESTROY),
            entry("/slots/*/user-pin", AdminOperation.PIN_RESET),
            entry("/slots/*/so-pin", AdminOperation.PIN_CHANGE_SO),
            entry("/slots/*/pin-policy", AdminOperation.PIN_SET_POLICY),
            entry("/slots/*/unattended", AdminOperation.TOKEN_SET_UNATTENDED),
            entry("/slots/*/application-pin", AdminOperation.PIN_SET),
            entry("/slots/*/application-pin/revoke", AdminOperation.PIN_REVOKE),
            entry("/slots/*/application-pin/remove", AdminOperation.PIN_REMOVE),
            entry("/slots/*/unlock", AdminOperation.PIN_UNLOCK),
            entry("/slots/*/applications/*/evict", AdminOperation.APPLICATION_EVICT),
            entry("/slots/*/sessions/*/close", AdminOperation.SESSION_CLOSE),
            entry("/slots/*/open", AdminOperation.TOKEN_SESSION_OPEN),
            entry("/keys/close", AdminOperation.TOKEN_SESSION_CLOSE),
            entry("/slots/*/generate", AdminOperation.KEY_GENERATE),
            entry("/slots/*/(import|keys/*/certificates)", AdminOperation.KEY_IMPORT),
            entry("/slots/*/keys/*/export", AdminOperation.KEY_EXPORT),
            entry("/slots/*/keys/*/csr", AdminOperation.KEY_CSR),
            entry("/slots/*/keys/*/self-sign", AdminOperation.KEY_SELF_SIGN),
            entry("/slots/*/keys/*/attest", AdminOperation.KEY_ATTEST),
            entry("/slots/*/keys/*/usage-statement", AdminOperation.KEY_USAGE_STATEMENT),
            entry("/slots/*/keys/*/transfer", AdminOperation.TRANSFER_EXPORT),
            entry("/slots/*/transfer/prepare", AdminOperation.TRANSFER_PREPARE),
            entry("/slots/*/transfer/import", AdminOperation.TRANSFER_IMPORT),
            entry("/slots/*/trust", AdminOperation.TRANSFER_TRUST),
            entry("/attestation/csr", AdminOperation.ATTESTATION_KEY_CSR),
            entry("/attestation/certify", AdminOperation.ATTESTATION_KEY_CERTIFY),
            entry("/slots/*/(keys/*|selected-keys)/suspend", AdminOperation.KEY_SUSPEND),
            entry("/slots/*/keys/*/disable", AdminOperation.KEY_DISABLE),
            entry("/slots/*/keys/*/enable", AdminOperation.KEY_ENABLE),
            entry("/slots/*/(keys/*|selected-keys)/activate", AdminOperation.KEY_ACTIVATE),
            entry("/slots/*/keys/*/deactivate", AdminOperation.KEY_DEACTIVATE),
            entry("/slots/*/keys/*/compromise", AdminOperation.KEY_COMPROMISE),
            entry("/slots/*/keys/*/limits", AdminOperation.KEY_LIMIT_SET),
            entry("/slots/*/keys/*/limits/remove", AdminOperation.KEY_LIMIT_REMOVE),
            entry("/slots/*/(keys/*|selected-keys)/properties", AdminOperation.KEY_CHANGE_PROPERTY),
            entry("/slots/*/(keys/*|selected-keys)/schedule-deletion", AdminOperation.KEY_DELETION_SET),
            entry("/slots/*/keys/*/cancel-deletion", AdminOperation.KEY_DELETION_CANCEL),
            entry("/slots/*/keys/*/rotate", AdminOperation.KEY_ROTATE),
            entry("/slots/*/keys/*/complete-rotation", AdminOperation.KEY_ROTATION_COMPLETE),
            entry("/slots/*/keys/*/schedule", AdminOperation.KEY_ROTATION_SET),
            entry("/slots/*/keys/*/unschedule", AdminOperation.KEY_ROTATION_REMOVE),
            entry("/slots/*/keys/*(/certificates/*)?/destroy", AdminOperation.OBJECT_DESTROY),
            entry("/applications", AdminOperation.APPLICATION_CREATE),
            entry(
                    "/applications/*/(settings|certificates|credentials|credentials/remove|api-tokens/revoke|access-keys/revoke)",
                    AdminOperation.APPLICATION_SET),
            entry("/applications/*/api-tokens", AdminOperation.API_TOKEN_CREATE),
            entry("/applications/*/access-keys", AdminOperation.ACCESS_KEY_CREATE),
            entry("/jwt-issuers", AdminOperation.JWT_ISSUER_SET),
            entry("/jwt-issuers/*/remove", AdminOperation.JWT_ISSUER_REMOVE),
            entry("/applications/*/grant", AdminOperation.APPLICATION_GRANT),
            entry("/applications/*/ungrant", AdminOperation.APPLICATION_UNGRANT),
            entry("/(applications/*|selected-applications)/revoke", AdminOperation.APPLICATION_REVOKE),
            entry("/applications/*/delete", AdminOperation.APPLICATION_DELETE),
            entry("/approvals/*/approve", AdminOperation.APPROVAL_APPROVE),
            entry("/approvals/*/deny", AdminOperation.APPROVAL_DENY),
            entry("/operators/unlock", AdminOperation.OPERATOR_UNLOCK),
            entry("/operators/allow-enrolment", AdminOperation.OPERATOR_ALLOW_ENROLMENT),
            entry("/operators/reset-second-factor", AdminOperation.OPERATOR_RESET_SECOND_FACTOR),
            entry("/operators/end-sessions", AdminOperation.OPERATOR_END_SESSIONS),
            entry("/operators/roles/grant", AdminOperation.ROLE_GRANT),
            entry("/operators/roles/revoke", AdminOperation.ROLE_REVOKE),
            entry("/operators/providers/save", AdminOperation.PROVIDER_SET),
            entry("/operators/providers/remove", AdminOperation.PROVIDER_REMOVE),
            entry("/providers/*/test", AdminOperation.PROVIDER_TEST),
            entry("/operators/sign-in-policy", AdminOperation.SIGN_IN_POLICY_SET),
            entry("/operators/approval-rules", AdminOperation.APPROVAL_RULE_SET),
            entry("/operators/certificates/enrol", AdminOperation.OPERATOR_CERTIFICATE_CREATE),
            entry("/operators/certificates/revoke", AdminOperation.OPERATOR_CERTIFICATE_REVOKE));

    private ConsoleActions() {}

    static Optional<AdminOperation> operation(String path) {
        return BY_PATH.entrySet().stream()
                .filter(each -> path.matches(each.getKey().replace("*", "[^/]+")))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
