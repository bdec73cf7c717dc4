package io.craton.hsm.ops.keyring;

import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.keyring.KeyProtection;
import io.craton.hsm.core.keyring.ProtectionState.Report;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.ClusterKeyException;
import io.craton.hsm.crypto.seal.ProtectedKeyFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps this node's key file under the agreed protection. Every step is safe to repeat. Not thread-safe. */
final class ProtectionFollower {
    /** After a failure. Devices are slow, and some count failed attempts. */
    static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(ProtectionFollower.class);

    private final ClusterKey ring;
    private final Path keyFile;
    private final OperatorTrail trail;
    private final LongSupplier nanos;

    /** Null until the first attempt, which also replaces a blob that this node's device cannot open. */
    private @Nullable KeyProtection tried;

    private long triedNanos;
    private String problem = "";

    ProtectionFollower(ClusterKey ring, Path keyFile, OperatorTrail trail, LongSupplier nanos) {
        this.ring = ring;
        this.keyFile = keyFile;
        this.trail = trail;
        this.nanos = nanos;
    }

    /** The file is read each time, because another node may share it, or someone may put an old copy back. */
    boolean isDue(KeyProtection wanted) {
        if (!wanted.equals(tried)) {
            return true;
        }
        return problem.isEmpty()
                ? onDisk().filter(wanted::isMetBy).isEmpty()
                : nanos.getAsLong() - triedNanos >= RETRY_INTERVAL.toNanos();
    }

    void apply(KeyProtection wanted) {
        tried = wanted;
        triedNanos = nanos.getAsLong();
        try {
            if (ring.protect(wanted)) {
                LOG.info(
                        "the protection of the cluster key file is now: {}",
                        wanted.method().word());
                trail.byItself(AuditAction.of(
                        "ProtectKeyFile",
                        AuditAction.detail("method", wanted.method().word()),
                        AuditAction.detail("generation", wanted.generation())));
            }
            problem = "";
        } catch (IOException | ClusterKeyException e) {
            String message = String.valueOf(e.getMessage());
            if (!message.equals(problem)) {
                LOG.warn(
                        "cannot change the protection of this node to {}: {}",
                        wanted.method().word(),
                        message);
            }
            problem = message;
        }
    }

    /** The result of the last attempt. */
    Report report() {
        KeyProtection last = Objects.requireNonNullElse(tried, KeyProtection.NONE);
        KeyProtection present = problem.isEmpty() ? last : onDisk().orElseGet(ring::protection);
        return new Report(last.generation(), present.method(), problem);
    }

    /** Empty if the file is unreadable. */
    private Optional<KeyProtection> onDisk() {
        try {
            return Optional.of(ProtectedKeyFile.read(keyFile)
                    .map(ProtectedKeyFile::protection)
                    .orElse(KeyProtection.NONE));
        } catch (ClusterKeyException e) {
            return Optional.empty();
        }
    }
}
