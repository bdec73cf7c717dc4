package io.craton.hsm.formats.log;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.formats.record.AuditRecord;
import java.util.List;
import java.util.Set;

/** Tells changes of keys, tokens, access and the cluster from uses, reads and sign-ins. Attempts count as changes. */
final class RecordedChanges {

    private static final Set<String> OF_NODES =
            Set.of("CutAuditLog", "ReplaceAuditLog", "DeleteAuditRecords", "RepeatRevocations");

    /** The roles of the objects from which others are made. */
    private static final Set<String> INPUTS = Set.of("key", "other_keys", "source");

    private RecordedChanges() {}

    static boolean include(AuditRecord record) {
        return AdminOperation.named(record.operation())
                .map(AdminOperation::changesState)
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
