package io.craton.hsm.kubernetes;

import io.craton.hsm.core.file.AtomicFiles;
import io.craton.hsm.kms.rpc.v1.RenewCredentialRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.logging.Logger;

/**
 * Renews the API token. Several processes may share its files, and several machines have a copy of it, because
 * the cluster gives all of them the same new token. For the same reason, a lost reply or a crash only delays it.
 */
final class ApiTokenRenewal {

    private static final Logger LOG = Logger.getLogger(ApiTokenRenewal.class.getName());

    /** The shortest-lived token can be renewed for twelve hours. */
    private static final Duration INTERVAL = Duration.ofHours(1);

    private static final Duration RETRY = Duration.ofMinutes(1);

    /** The time of day is read this often, because a machine may have been suspended for weeks. */
    private static final Duration TICK = Duration.ofSeconds(2);

    /** Every node accepts a new token after this time. */
    private static final Duration PROPAGATION = Duration.ofSeconds(1);

    private final ApiTokenFile token;

    private final ClusterClient cluster;

    private String reported = "";

    ApiTokenRenewal(ApiTokenFile token, ClusterClient cluster) {
        this.token = token;
        this.cluster = cluster;
    }

    /** Returns only if the thread is interrupted. */
    void run() {
        try {
            while (true) {
                Instant began = Instant.now();
                Duration pause = attempt() ? INTERVAL : RETRY;
                while (Duration.between(began, Instant.now()).abs().compareTo(pause) < 0) {
                    Thread.sleep(TICK);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns false if it should be repeated soon. */
    private boolean attempt() throws InterruptedException {
        try {
            boolean isDone = renew();
            reported = "";
            return isDone;
        } catch (IOException e) {
            report("--state-directory cannot be written (" + e.getClass().getSimpleName() + ")");
            return false;
        } catch (StatusRuntimeException e) {
            report(String.valueOf(e.getStatus().getDescription()));
            return e.getStatus().getCode() == Status.Code.PERMISSION_DENIED;
        }
    }

    /**
     * The lock comes first. A process that cannot store a new token must not ask for one, because that would end the
     * alert about the old one.
     */
    private boolean renew() throws IOException, InterruptedException {
        String configured = token.configured();
        Path file = token.renewedFrom(configured);
        try (FileChannel channel = FileChannel.open(
                        token.state().resolve("renewal.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock()) {
            if (lock == null) {
                return false; // Another process is at work, perhaps on another token.
            }
            String present = token.latest(configured);
            String next = cluster.call(present, kms -> kms.renewCredential(RenewCredentialRequest.getDefaultInstance()))
                    .getSecret();
            if (!next.equals(present)) {
                Thread.sleep(PROPAGATION);
                AtomicFiles.replace(file, next.getBytes(StandardCharsets.US_ASCII));
                LOG.info("Renewed the API token.");
            }
            return true;
        }
    }

    private void report(String problem) {
        if (!problem.equals(reported)) {
            LOG.warning("Cannot renew the API token: " + problem);
        }
        reported = problem;
    }
}
