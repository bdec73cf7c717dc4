package io.craton.hsm.formats.log;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.formats.record.AuditRecord;
import java.util.List;
import java.util.Set;

/** Tells changes of keys, tokens, access and the cluster from uses, reads and sign-ins. Attempts count as changes. */
final class RecordedChanges {
    /** Every other admin operation with a writing method counts, so that a new one is not hidden by mistake. */
    private static final Set<AdminOperation> READS = Set.of(
            AdminOperation.BACKUP_DOWNLOAD,
            AdminOperation.BACKUP_VERIFY,
            AdminOperation.AUDIT_VERIFY,
            AdminOperation.TOKEN_BACKUP_DOWNLOAD,
            AdminOperation.CEREMONY_CHECK,
            AdminOperation.DEVICE_CHECK,
            AdminOperation.DIAGNOSTICS_COLLECT,
            AdminOperation.SELF_TEST_RUN,
            AdminOperation.KEY_IMPORT_CHECK,
            AdminOperation.KEY_CSR,
            AdminOperation.KEY_ATTEST,
            AdminOperation.KEY_USAGE_STATEMENT,
            AdminOperation.PROVIDER_TEST,
            AdminOperation.PROVIDER_TEST_SETTINGS,
            AdminOperation.SIGN_IN_END);

    private static final Set<String> OF_NODES =
            Set.of("CutAuditLog", "ReplaceAuditLog", "DeleteAuditRecords", "RepeatRevocations");

    /** The roles of the objects from which others are made. */
    private static final Set<String> INPUTS = Set.of("key", "other_keys", "source");

    private RecordedChanges() {}

    static boolean include(AuditRecord record) {
        return AdminOperation.named(record.operation())
                .map(operation -> operation.method().changes() && !READS.contains(operation))
                .orElseGet(
                        () -> OF_NODES.contains(record.operation()) || (record.changesToken() && !isTransient(record)));
    }

    /** A TLS server derives and destroys session objects in every handshake. */
    private static boolean isTransient(AuditRecord record) {
        List<AuditRecord.Named> all = record.namedObjects();
        List<AuditRecord.Named> changed =
                all.stream().filter(it -> !INPUTS.contains(it.role())).toList();
        return !all.isEmpty()
                && (changed.isEmpty() ? all : changed).stream().allMatch(it -> isSessionObject(it.handle()));
    }

    private static boolean isSessionObject(String handle) {
        try {
            return new ObjectHandle(Long.parseUnsignedLong(handle)).isSessionObject();
        } catch (NumberFormatException _) {
            return false;
        }
    }
}
