package io.craton.hsm.ops.operators;

import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.actors.agreed.AgreedStates;
import io.craton.hsm.actors.journal.PersistedType;
import io.craton.hsm.auth.certificate.CertificateCodec;
import io.craton.hsm.auth.certificate.CertificateEvent;
import io.craton.hsm.auth.certificate.CertificateRegistry;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.formats.file.CheckedFile;
import io.craton.hsm.ops.members.AgreedJournal;
import io.craton.hsm.ops.operators.OperatorSettingsService.Following;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The enrolled and revoked operator certificates in force on this node. Each use checks whether the local replica has
 * changed, so a revocation applies to the next request. Without a majority, the last known registry applies; a copy in
 * the data directory keeps it across restarts. Thread-safe.
 */
public final class OperatorCertificateService {
    public static final AgreedKind<CertificateRegistry, CertificateEvent> KIND = new AgreedKind<>(
            11,
            "operator-certificates",
            CertificateRegistry.BLANK,
            CertificateRegistry::after,
            new PersistedType<>(
                    "operator-certificates.state",
                    CertificateRegistry.class,
                    CertificateCodec::encode,
                    CertificateCodec::decode),
            new PersistedType<>(
                    "operator-certificates.event",
                    CertificateEvent.class,
                    CertificateCodec::encodeEvent,
                    CertificateCodec::decodeEvent));

    private static final Logger LOG = LoggerFactory.getLogger(OperatorCertificateService.class);

    /** Longer than a failover takes. */
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(8);

    /** Short, because a request waits for it. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(1);

    /** After a failed read, requests use the last known registry for this long, and do not wait. */
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);

    private final Path copy;

    /** Null while the node starts or rejoins the cluster. */
    private volatile @Nullable AgreedState<CertificateRegistry, CertificateEvent> source;

    private volatile CertificateRegistry known;
    private volatile long retryNanos = System.nanoTime();

    /** Whether {@link #known} came from the cluster. The copy may have a higher revision than a restored cluster. */
    private boolean confirmed;

    /** @throws IOException with a one-line message if the stored copy is unusable */
    public OperatorCertificateService(Path dataDirectory) throws IOException {
        this.copy = dataDirectory.resolve(KIND.name());
        this.known = new CheckedFile(copy)
                .read(CertificateCodec.MAX_BYTES)
                .map(CertificateCodec::decode)
                .orElse(CertificateRegistry.BLANK);
    }

    public static AgreedJournal<CertificateRegistry, CertificateEvent> journal(AgreedStates agreed) {
        return new AgreedJournal<>(agreed.state(KIND), KIND, _ -> List.of(), _ -> new CertificateEvent.Renewed());
    }

    /**
     * Uses the cluster's registry until the result is closed. A thread reads it after each change of the replica, so
     * that a node without requests also knows a revocation if it is cut off later.
     *
     * @param subscribe registers a listener for the changes that the local replica of meta applies, and returns the
     *     action that removes it
     */
    public Following follow(AgreedStates agreed, Function<Runnable, Runnable> subscribe) {
        AgreedState<CertificateRegistry, CertificateEvent> followed = agreed.state(KIND);
        source = followed;
        Semaphore changes = new Semaphore(1);
        Thread reader = Thread.ofPlatform()
                .daemon()
                .name("craton-operator-certificates")
                .start(() -> readAfterChanges(followed, changes));
        Runnable unsubscribe = subscribe.apply(changes::release);
        return () -> {
            source = null;
            unsubscribe.run();
            reader.interrupt();
        };
    }

    private void readAfterChanges(AgreedState<CertificateRegistry, CertificateEvent> followed, Semaphore changes) {
        try {
            while (true) {
                changes.acquire();
                changes.drainPermits();
                if (!refresh(followed)) {
                    changes.release();
                }
                // Also limits the reads while other states of the group change often.
                Thread.sleep(RETRY_DELAY);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean refresh(AgreedState<CertificateRegistry, CertificateEvent> followed) {
        try {
            adopt(followed.follow(READ_TIMEOUT));
            return true;
        } catch (UnavailableException e) {
            LOG.debug("cannot read the operator certificates: {}", e.getMessage());
        } catch (RuntimeException e) {
            LOG.warn("cannot read the operator certificates: {}", e.toString());
        }
        retryNanos = System.nanoTime() + RETRY_DELAY.toNanos();
        return false;
    }

    private synchronized void adopt(CertificateRegistry registry) {
        boolean isNew = confirmed ? registry.revision() > known.revision() : !registry.equals(known);
        confirmed = true;
        if (isNew) {
            known = registry;
            try {
                new CheckedFile(copy).write(CertificateCodec.encode(registry));
            } catch (IOException e) {
                LOG.warn(
                        "cannot write {}; after a restart without a majority, revocations may be missing: {}",
                        copy,
                        e.toString());
            }
        }
    }

    /** The registry in force. Blocks briefly if the cluster's state has changed. */
    public CertificateRegistry current() {
        AgreedState<CertificateRegistry, CertificateEvent> followed = source;
        if (followed != null && System.nanoTime() - retryNanos >= 0) {
            refresh(followed);
        }
        return known;
    }

    /** The registry with every acknowledged change, even if this node's replica lags or was cut off. */
    public CertificateRegistry latest() throws UnavailableException {
        AgreedState<CertificateRegistry, CertificateEvent> followed = source;
        if (followed != null) {
            adopt(followed.refresh(CHANGE_TIMEOUT));
        }
        return known;
    }

    /**
     * The latest registry, for a change of the operator settings that depends on it. A concurrent enrolment is either
     * included, or decided again.
     *
     * @throws OperatorStateUnavailableException if the registry is replicated and cannot be read
     */
    public CertificateRegistry fence() {
        AgreedState<CertificateRegistry, CertificateEvent> followed = source;
        try {
            return followed != null ? followed.fence(CHANGE_TIMEOUT, _ -> new CertificateEvent.Renewed()) : known;
        } catch (UnavailableException e) {
            throw new OperatorStateUnavailableException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Whether a TLS handshake may accept the certificate. Each request checks it again. */
    public boolean isEnrolled(X509Certificate certificate) {
        return known.find(certificate)
                .or(() -> current().find(certificate))
                .filter(enrolled -> enrolled.isValid(TimeOfDay.CLOCK.millis()))
                .isPresent();
    }

    /** Commits a change, which is in force on this node when this returns. */
    public <A> A change(Function<CertificateRegistry, AgreedState.Change<CertificateEvent, A>> decide)
            throws UnavailableException {
        AgreedState<CertificateRegistry, CertificateEvent> state = following();
        A answer = state.change(CHANGE_TIMEOUT, decide);
        adopt(state.read(CHANGE_TIMEOUT));
        return answer;
    }

    private AgreedState<CertificateRegistry, CertificateEvent> following() throws UnavailableException {
        AgreedState<CertificateRegistry, CertificateEvent> followed = source;
        if (followed == null) {
            throw new UnavailableException("this node is starting or rejoining the cluster");
        }
        return followed;
    }
}
