package io.craton.hsm.audit;

import io.craton.hsm.actors.admin.NodeQuestions;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.formats.log.AuditFiles;
import io.craton.hsm.formats.query.LocalLog;
import io.craton.hsm.formats.query.ProcessNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;

/** An in-memory audit trail that can simulate a full disk. */
public final class MemoryTrail implements AuditTrail {
    public final List<AuditEntry> entries = new CopyOnWriteArrayList<>();

    /** The entries whose caller waited for the disk. */
    public final List<AuditEntry> awaited = new CopyOnWriteArrayList<>();

    public volatile boolean writable = true;

    /** Makes the next write fail although the trail reports that it is writable. */
    public volatile boolean fails;

    @Override
    public boolean isWritable() {
        return writable;
    }

    @Override
    public boolean write(AuditEntry entry) {
        awaited.add(entry);
        return writeSoon(entry);
    }

    @Override
    public boolean writeSoon(AuditEntry entry) {
        if (writable && !fails) {
            entries.add(entry);
        }
        return writable && !fails;
    }

    /** A service for tests that do not read the log. */
    public static AuditLogService service() {
        return service(Path.of("/nonexistent"));
    }

    /** A service for an inactive log in {@code directory}. */
    public static AuditLogService service(Path directory) {
        return service(directory, AuditFiles.at(directory));
    }

    /** A service for a log that is still being written. */
    public static AuditLogService service(Path directory, AuditLog log) {
        return service(directory, new AuditFiles(directory, () -> log.head().sequence(), List.of(log::newest)));
    }

    /** The cluster has a second node, which does not answer. */
    private static AuditLogService service(Path directory, AuditFiles files) {
        try {
            ClusterLogs cluster = new ClusterLogs("n1", new LocalLog(files, new ProcessNames(), true));
            cluster.connect(new NodeQuestions() {
                @Override
                public List<String> nodes() {
                    return List.of("n1", "n2");
                }

                @Override
                public CompletableFuture<Octets> ask(String node, Octets question, Duration timeout) {
                    return CompletableFuture.failedFuture(new TimeoutException());
                }
            });
            return new AuditLogService(files, cluster, ExportProgress.open(directory), Optional::empty, List::of);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** An operator trail that writes to this trail. */
    public OperatorTrail operators() {
        return new OperatorTrail(this, Clock.systemUTC());
    }
}
