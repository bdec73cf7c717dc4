package io.craton.hsm.audit;

import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.formats.file.CheckedFile;
import io.craton.hsm.formats.log.AuditLogException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import org.slf4j.LoggerFactory;

/**
 * Lets a node start although its audit log is damaged. The log is kept under another name, and a new one begins. As after
 * a lost disk, the cluster then raises an alert, and accepts the new log only when an operator has renewed it.
 */
public final class LogReplacement {
    private LogReplacement() {}

    /**
     * Opens the log in {@code directory}, or a new one if that log cannot be continued.
     *
     * @param keyFile the node's audit key, which shows whose directory this is
     * @throws AuditLogException if the files cannot be read or written, or belong to another node
     */
    public static AuditLog open(Path directory, Path keyFile, String node, Clock clock)
            throws AuditLogException, IOException {
        try {
            return AuditLog.open(directory, node, clock);
        } catch (AuditLogException e) {
            if (e.getCause() instanceof IOException || NodeKeyFile.isOfAnotherNode(keyFile, node)) {
                throw e;
            }
            LoggerFactory.getLogger(LogReplacement.class).error("ALARM: {}", e.getMessage());
            Path kept = directory.resolveSibling(
                    directory.getFileName() + "-" + clock.millis() + CheckedFile.DAMAGED_SUFFIX);
            CheckedFile.setAside(directory, kept);
            AuditLog log = AuditLog.open(directory, node, clock);
            AuditAction act = AuditAction.of("ReplaceAuditLog", AuditAction.detail("kept", kept.getFileName()));
            var _ = log.writeSoon(new AuditEntry(clock.instant(), Actor.Itself.NODE, act, AuditEntry.SUCCESS, ""));
            return log;
        }
    }
}
