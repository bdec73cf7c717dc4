package io.craton.hsm.ops.route.operator;

import static io.craton.hsm.core.admin.AdminOperation.ACCESS_KEY_CREATE;
import static io.craton.hsm.core.admin.AdminOperation.API_TOKEN_CREATE;
import static io.craton.hsm.core.admin.AdminOperation.APPLICATION_CREATE;
import static io.craton.hsm.core.admin.AdminOperation.APPLICATION_EVICT;
import static io.craton.hsm.core.admin.AdminOperation.APPLICATION_GRANT;
import static io.craton.hsm.core.admin.AdminOperation.APPLICATION_REVOKE;
import static io.craton.hsm.core.admin.AdminOperation.APPLICATION_SET;
import static io.craton.hsm.core.admin.AdminOperation.APPLICATION_UNGRANT;
import static io.craton.hsm.core.admin.AdminOperation.APPROVAL_RULE_SET;
import static io.craton.hsm.core.admin.AdminOperation.ATTESTATION_KEY_CERTIFY;
import static io.craton.hsm.core.admin.AdminOperation.ATTESTATION_KEY_CSR;
import static io.craton.hsm.core.admin.AdminOperation.BACKUP_CREATE;
import static io.craton.hsm.core.admin.AdminOperation.BACKUP_EXPIRE;
import static io.craton.hsm.core.admin.AdminOperation.BACKUP_SCHEDULE_SET;
import static io.craton.hsm.core.admin.AdminOperation.BREAK_GLASS_ROTATE;
import static io.craton.hsm.core.admin.AdminOperation.CLUSTER_KEY_FINISH;
import static io.craton.hsm.core.admin.AdminOperation.CLUSTER_KEY_PROTECT;
import static io.craton.hsm.core.admin.AdminOperation.DEVICE_ADOPT;
import static io.craton.hsm.core.admin.AdminOperation.GROUP_TRANSFER_LEADERSHIP;
import static io.craton.hsm.core.admin.AdminOperation.JWT_ISSUER_REMOVE;
import static io.craton.hsm.core.admin.AdminOperation.JWT_ISSUER_SET;
import static io.craton.hsm.core.admin.AdminOperation.KEY_ACTIVATE;
import static io.craton.hsm.core.admin.AdminOperation.KEY_COMPROMISE;
import static io.craton.hsm.core.admin.AdminOperation.KEY_CONSTRAINT_REMOVE;
import static io.craton.hsm.core.admin.AdminOperation.KEY_CSR;
import static io.craton.hsm.core.admin.AdminOperation.KEY_DEACTIVATE;
import static io.craton.hsm.core.admin.AdminOperation.KEY_DELETION_CANCEL;
import static io.craton.hsm.core.admin.AdminOperation.KEY_DELETION_SET;
import static io.craton.hsm.core.admin.AdminOperation.KEY_DESTROY;
import static io.craton.hsm.core.admin.AdminOperation.KEY_DISABLE;
import static io.craton.hsm.core.admin.AdminOperation.KEY_ENABLE;
import static io.craton.hsm.core.admin.AdminOperation.KEY_EXPORT;
import static io.craton.hsm.core.admin.AdminOperation.KEY_GENERATE;
import static io.craton.hsm.core.admin.AdminOperation.KEY_IMPORT;
import static io.craton.hsm.core.admin.AdminOperation.KEY_LIMIT_REMOVE;
import static io.craton.hsm.core.admin.AdminOperation.KEY_LIMIT_SET;
import static io.craton.hsm.core.admin.AdminOperation.KEY_RENAME;
import static io.craton.hsm.core.admin.AdminOperation.KEY_ROTATE;
import static io.craton.hsm.core.admin.AdminOperation.KEY_ROTATION_COMPLETE;
import static io.craton.hsm.core.admin.AdminOperation.KEY_ROTATION_REMOVE;
import static io.craton.hsm.core.admin.AdminOperation.KEY_ROTATION_SET;
import static io.craton.hsm.core.admin.AdminOperation.KEY_ROTATION_UNDO;
import static io.craton.hsm.core.admin.AdminOperation.KEY_SELF_SIGN;
import static io.craton.hsm.core.admin.AdminOperation.KEY_SUSPEND;
import static io.craton.hsm.core.admin.AdminOperation.MIGRATION_START;
import static io.craton.hsm.core.admin.AdminOperation.NODE_DRAIN;
import static io.craton.hsm.core.admin.AdminOperation.NODE_REMOVE;
import static io.craton.hsm.core.admin.AdminOperation.OBJECT_DESTROY;
import static io.craton.hsm.core.admin.AdminOperation.OPERATOR_CERTIFICATE_CREATE;
import static io.craton.hsm.core.admin.AdminOperation.OPERATOR_CERTIFICATE_RENEW;
import static io.craton.hsm.core.admin.AdminOperation.OPERATOR_CERTIFICATE_REVOKE;
import static io.craton.hsm.core.admin.AdminOperation.OPERATOR_END_SESSIONS;
import static io.craton.hsm.core.admin.AdminOperation.OPERATOR_RESET_SECOND_FACTOR;
import static io.craton.hsm.core.admin.AdminOperation.PIN_REMOVE;
import static io.craton.hsm.core.admin.AdminOperation.PIN_RESET;
import static io.craton.hsm.core.admin.AdminOperation.PIN_REVOKE;
import static io.craton.hsm.core.admin.AdminOperation.PIN_SET;
import static io.craton.hsm.core.admin.AdminOperation.PIN_UNLOCK;
import static io.craton.hsm.core.admin.AdminOperation.PROVIDER_REMOVE;
import static io.craton.hsm.core.admin.AdminOperation.PROVIDER_SET;
import static io.craton.hsm.core.admin.AdminOperation.ROLE_GRANT;
import static io.craton.hsm.core.admin.AdminOperation.ROLE_REVOKE;
import static io.craton.hsm.core.admin.AdminOperation.SESSION_CLOSE;
import static io.craton.hsm.core.admin.AdminOperation.SIGN_IN_POLICY_SET;
import static io.craton.hsm.core.admin.AdminOperation.TOKEN_BACKUP;
import static io.craton.hsm.core.admin.AdminOperation.TOKEN_CREATE;
import static io.craton.hsm.core.admin.AdminOperation.TOKEN_DESTROY;
import static io.craton.hsm.core.admin.AdminOperation.TOKEN_FORCE_INIT;
import static io.craton.hsm.core.admin.AdminOperation.TOKEN_INIT;
import static io.craton.hsm.core.admin.AdminOperation.TOKEN_RESTORE;
import static io.craton.hsm.core.admin.AdminOperation.TOKEN_SESSION_OPEN;
import static io.craton.hsm.core.admin.AdminOperation.TOKEN_SET_POLICY;
import static io.craton.hsm.core.admin.AdminOperation.TOKEN_SET_UNATTENDED;
import static io.craton.hsm.core.admin.AdminOperation.TRANSFER_EXPORT;
import static io.craton.hsm.core.admin.AdminOperation.TRANSFER_IMPORT;
import static io.craton.hsm.core.admin.AdminOperation.TRANSFER_PREPARE;
import static io.craton.hsm.core.admin.AdminOperation.TRANSFER_TRUST;

import io.craton.hsm.auth.PermissionTable;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.core.admin.AdminOperation;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** The table of the approvals that a change needs besides those of its own rule. The strictest row applies (ADR 36). */
final class ApprovalGuards {
    private static final Predicate<Proposal> EVERY_CALL = _ -> true;

    private record Guard(
            AdminOperation operation, ToIntFunction<OperatorSettings> approvals, Predicate<Proposal> condition) {
        Guard when(Predicate<Proposal> applies) {
            return new Guard(operation, approvals, applies);
        }
    }

    /** A rotation generates a key, deactivates another, and lets the counters of usage limits start again. */
    private static final List<AdminOperation> ROTATION = List.of(
            KEY_ROTATE,
            KEY_ROTATION_COMPLETE,
            KEY_GENERATE,
            KEY_SUSPEND,
            KEY_DEACTIVATE,
            KEY_COMPROMISE,
            KEY_LIMIT_SET,
            KEY_LIMIT_REMOVE);

    /** Each of these can destroy a key, which also ends its use. */
    private static final List<AdminOperation> DESTRUCTION = List.of(
            OBJECT_DESTROY, KEY_DESTROY, KEY_DELETION_SET, KEY_DISABLE, KEY_SUSPEND, KEY_DEACTIVATE, KEY_COMPROMISE);

    /** They destroy or expose keys without the secret that protects them. */
    private static final List<Guard> NEVER_ALONE = List.of(
            neverAlone(TOKEN_FORCE_INIT),
            neverAlone(TOKEN_DESTROY),
            neverAlone(TOKEN_BACKUP),
            // The creator of a token on a device knows its PIN, and could adopt a key that another token uses.
            neverAlone(DEVICE_ADOPT),
            neverAlone(CLUSTER_KEY_PROTECT).when(Proposal::replacesKeyProtection));

    /** They can give one person a second identity, which approves that person's requests or makes them. */
    private static final List<Guard> NEW_IDENTITIES = List.of(
            strictest(PROVIDER_SET),
            strictest(BREAK_GLASS_ROTATE),
            strictest(ROLE_GRANT).when(it -> it.grants(Role.APPROVER) || it.grants(Role.SECURITY_OFFICER)),
            strictest(ROLE_GRANT).when(Proposal::empowersEnrolledCertificate),
            strictest(OPERATOR_CERTIFICATE_CREATE).when(Proposal::enrolsMoreThanNewViewer),
            like(OPERATOR_CERTIFICATE_CREATE, List.of(AdminOperation.values())).when(it -> !it.renewsOwnCertificate()),
            strictest(OPERATOR_RESET_SECOND_FACTOR).when(Proposal::concernsAnotherOperator),
            strictest(SIGN_IN_POLICY_SET).when(Proposal::waivesSecondFactor));

    /** The first operation of a row can have the effect of the others. */
    private static final List<Guard> SAME_EFFECT = List.of(
            like(NODE_DRAIN, GROUP_TRANSFER_LEADERSHIP),
            like(GROUP_TRANSFER_LEADERSHIP, NODE_DRAIN),
            like(NODE_REMOVE, NODE_DRAIN),
            like(TOKEN_CREATE, TOKEN_INIT),
            like(TOKEN_INIT, TOKEN_CREATE, TOKEN_DESTROY, TOKEN_FORCE_INIT),
            like(TOKEN_INIT, DESTRUCTION),
            like(TOKEN_FORCE_INIT, TOKEN_CREATE, TOKEN_INIT, TOKEN_DESTROY),
            like(TOKEN_FORCE_INIT, DESTRUCTION),
            like(TOKEN_DESTROY, TOKEN_INIT, TOKEN_FORCE_INIT, APPLICATION_UNGRANT),
            like(TOKEN_DESTROY, DESTRUCTION),
            like(TOKEN_BACKUP, TOKEN_SESSION_OPEN, KEY_EXPORT, TRANSFER_TRUST, TRANSFER_EXPORT),
            // A restore brings back any keys, states, limits, schedules and trust, and whoever can open a backup can
            // edit it.
            like(TOKEN_RESTORE, TOKEN_CREATE, TOKEN_INIT, KEY_GENERATE, KEY_IMPORT, TRANSFER_TRUST, KEY_ACTIVATE),
            like(TOKEN_RESTORE, KEY_LIMIT_SET, KEY_LIMIT_REMOVE, KEY_ROTATION_SET, KEY_ROTATION_REMOVE),
            like(BACKUP_SCHEDULE_SET, BACKUP_CREATE, BACKUP_EXPIRE),
            // Older backups cannot be restored without the deleted keys.
            like(CLUSTER_KEY_FINISH, BACKUP_EXPIRE),
            like(PIN_RESET, PIN_UNLOCK),
            // A new PIN is unlocked, and stops the previous one.
            like(PIN_SET, PIN_RESET, PIN_UNLOCK, PIN_REVOKE),
            like(PIN_REVOKE, APPLICATION_EVICT, SESSION_CLOSE),
            like(PIN_REMOVE, PIN_SET, PIN_UNLOCK, PIN_REVOKE, APPLICATION_EVICT, SESSION_CLOSE),
            like(APPLICATION_REVOKE, PIN_REVOKE),
            // An attended token has no application PINs.
            like(TOKEN_SET_UNATTENDED, PIN_SET, PIN_REVOKE, PIN_REMOVE, APPLICATION_EVICT, SESSION_CLOSE),
            like(APPLICATION_EVICT, SESSION_CLOSE),
            like(SESSION_CLOSE, APPLICATION_EVICT),
            // A new credential gets all grants of the application.
            like(
                            APPLICATION_SET,
                            APPLICATION_GRANT,
                            APPLICATION_CREATE,
                            API_TOKEN_CREATE,
                            ACCESS_KEY_CREATE,
                            JWT_ISSUER_SET)
                    .when(Proposal::addsCredential),
            like(API_TOKEN_CREATE, APPLICATION_SET, APPLICATION_GRANT, APPLICATION_CREATE, ACCESS_KEY_CREATE),
            like(ACCESS_KEY_CREATE, APPLICATION_SET, APPLICATION_GRANT, APPLICATION_CREATE, API_TOKEN_CREATE),
            // An operator who chooses the keys of an issuer can act as its applications, or lock them out.
            like(
                    JWT_ISSUER_SET,
                    APPLICATION_SET,
                    APPLICATION_GRANT,
                    APPLICATION_CREATE,
                    API_TOKEN_CREATE,
                    ACCESS_KEY_CREATE),
            like(JWT_ISSUER_SET, JWT_ISSUER_REMOVE, APPLICATION_UNGRANT, APPLICATION_REVOKE),
            like(JWT_ISSUER_REMOVE, APPLICATION_SET, APPLICATION_UNGRANT, APPLICATION_REVOKE),
            like(APPLICATION_SET, APPLICATION_UNGRANT, APPLICATION_REVOKE).when(Proposal::removesCredential),
            like(APPLICATION_UNGRANT, APPLICATION_REVOKE),
            like(APPLICATION_REVOKE, APPLICATION_UNGRANT, APPLICATION_EVICT, SESSION_CLOSE),
            like(OBJECT_DESTROY, DESTRUCTION),
            like(KEY_DESTROY, DESTRUCTION),
            like(KEY_DELETION_SET, DESTRUCTION),
            // A new schedule replaces the earlier one.
            like(KEY_DELETION_SET, KEY_DELETION_CANCEL),
            like(MIGRATION_START, KEY_IMPORT, KEY_GENERATE),
            like(KEY_IMPORT, KEY_GENERATE),
            // A key that is adopted again is active and has no limits.
            like(DEVICE_ADOPT, KEY_IMPORT, KEY_GENERATE, KEY_ACTIVATE, KEY_ENABLE, KEY_LIMIT_SET, KEY_LIMIT_REMOVE),
            like(KEY_IMPORT, ROTATION).when(Proposal::importsVersion),
            like(KEY_DISABLE, KEY_SUSPEND),
            like(KEY_ENABLE, KEY_ACTIVATE),
            like(TOKEN_RESTORE, KEY_ENABLE, KEY_CONSTRAINT_REMOVE, TOKEN_SET_POLICY),
            like(DEVICE_ADOPT, KEY_CONSTRAINT_REMOVE),
            // Without a constraint, a stopped or deleted version works again, or an application can destroy the key.
            like(KEY_CONSTRAINT_REMOVE, KEY_ENABLE, KEY_ACTIVATE, KEY_DELETION_CANCEL),
            like(KEY_CONSTRAINT_REMOVE, DESTRUCTION),
            like(KEY_DEACTIVATE, KEY_SUSPEND, KEY_COMPROMISE),
            like(KEY_COMPROMISE, KEY_SUSPEND, KEY_DEACTIVATE),
            // A limit that is used up stops a key.
            like(KEY_LIMIT_SET, KEY_LIMIT_REMOVE, KEY_SUSPEND),
            like(KEY_LIMIT_REMOVE, KEY_LIMIT_SET),
            like(KEY_ROTATE, ROTATION),
            like(KEY_ROTATION_COMPLETE, ROTATION),
            like(KEY_ROTATION_UNDO, ROTATION),
            like(KEY_ROTATION_UNDO, KEY_ACTIVATE),
            // Applications no longer find the key, and another one can take its name.
            like(KEY_RENAME, APPLICATION_UNGRANT, KEY_DISABLE, KEY_SUSPEND, KEY_ROTATE),
            like(KEY_ROTATION_SET, ROTATION),
            like(KEY_ROTATION_SET, KEY_ROTATION_REMOVE),
            like(KEY_SELF_SIGN, KEY_CSR, KEY_IMPORT),
            like(TRANSFER_PREPARE, KEY_GENERATE),
            like(TRANSFER_EXPORT, KEY_EXPORT),
            like(TRANSFER_IMPORT, KEY_IMPORT, KEY_GENERATE),
            like(ATTESTATION_KEY_CERTIFY, ATTESTATION_KEY_CSR),
            like(PROVIDER_REMOVE, ROLE_REVOKE, OPERATOR_END_SESSIONS),
            like(OPERATOR_CERTIFICATE_RENEW, OPERATOR_CERTIFICATE_CREATE),
            like(OPERATOR_CERTIFICATE_REVOKE, ROLE_REVOKE, OPERATOR_END_SESSIONS),
            like(OPERATOR_RESET_SECOND_FACTOR, OPERATOR_END_SESSIONS));

    private static final List<Guard> TABLE = Stream.of(
                    NEVER_ALONE.stream(),
                    NEW_IDENTITIES.stream(),
                    SAME_EFFECT.stream(),
                    // A second identity with the role could request a change that its owner then approves.
                    Stream.of(Role.values())
                            .map(role -> like(ROLE_GRANT, permittedTo(role)).when(it -> it.grants(role))),
                    // A rule guards itself.
                    Stream.of(AdminOperation.values())
                            .map(ruled -> like(APPROVAL_RULE_SET, ruled).when(it -> it.setsRuleOf(ruled))))
            .flatMap(Function.identity())
            .toList();

    private ApprovalGuards() {}

    /** The number of approvals that the table requires for this call. */
    static int of(AdminOperation operation, Proposal proposal) {
        return most(operation, proposal.settings(), guard -> guard.condition().test(proposal));
    }

    /** The number of approvals that the table requires for every call of the operation. */
    static int ofEveryCall(AdminOperation operation, OperatorSettings settings) {
        return most(operation, settings, guard -> guard.condition().equals(EVERY_CALL));
    }

    private static int most(AdminOperation operation, OperatorSettings settings, Predicate<Guard> applies) {
        return TABLE.stream()
                .filter(guard -> guard.operation() == operation)
                // A condition may have to ask other nodes, so it is tested only if it matters.
                .filter(guard -> guard.approvals().applyAsInt(settings) > 0 && applies.test(guard))
                .mapToInt(guard -> guard.approvals().applyAsInt(settings))
                .max()
                .orElse(0);
    }

    private static Guard neverAlone(AdminOperation operation) {
        return new Guard(operation, _ -> 1, EVERY_CALL);
    }

    /** As many approvals as any change needs. This is at least one, because of {@link #NEVER_ALONE}. */
    private static Guard strictest(AdminOperation operation) {
        return new Guard(operation, settings -> Math.max(1, settings.mostApprovers()), EVERY_CALL);
    }

    private static Guard like(AdminOperation operation, AdminOperation... ruled) {
        return like(operation, List.of(ruled));
    }

    private static Guard like(AdminOperation operation, List<AdminOperation> ruled) {
        return new Guard(
                operation,
                settings -> ruled.stream().mapToInt(settings::approvers).max().orElse(0),
                EVERY_CALL);
    }

    private static List<AdminOperation> permittedTo(Role role) {
        return Stream.of(AdminOperation.values())
                .filter(operation -> operation
                        .permission()
                        .filter(it -> PermissionTable.allows(Set.of(role), it))
                        .isPresent())
                .toList();
    }
}
