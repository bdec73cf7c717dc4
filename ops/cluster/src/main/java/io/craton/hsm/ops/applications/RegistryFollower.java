package io.craton.hsm.ops.applications;

import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.auth.application.AdmissionControl;
import io.craton.hsm.auth.application.AllowList;
import io.craton.hsm.core.application.ApplicationRegistry;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the gateway's list current. It reads the registry when it is told of a change, and periodically while clients
 * are connected. A node without clients reads nothing until one connects. Thread-safe.
 */
final class RegistryFollower implements AutoCloseable {
    private static final Duration RETRY_DELAY = Duration.ofMillis(200);
    private static final Logger LOG = LoggerFactory.getLogger(RegistryFollower.class);

    interface Source {
        /** The registry, with every change that was acknowledged before the call. */
        ApplicationRegistry read() throws UnavailableException;
    }

    private final Source source;
    private final AdmissionControl admission;
    private final Thread thread =
            Thread.ofPlatform().daemon().name("craton-applications").unstarted(this::run);

    /** Guarded by this object's lock, as are the writes of {@link #current}. */
    private final NavigableMap<Long, CompletableFuture<Void>> awaited = new TreeMap<>();

    private volatile ApplicationRegistry current;
    private volatile boolean mayHaveChanged = true;
    private volatile boolean closed;

    /**
     * @param unconfirmed what this node knows at its start
     * @param isWithoutMajority whether the tokens refuse this node every private and secret key, so that an old list is harmless
     */
    RegistryFollower(
            Source source,
            ApplicationRegistry unconfirmed,
            BooleanSupplier isWithoutMajority,
            Consumer<String> refused) {
        this.source = source;
        this.current = unconfirmed;
        this.admission = new AdmissionControl(
                new AllowList(unconfirmed), isWithoutMajority, () -> LockSupport.unpark(thread), refused);
    }

    void start() {
        thread.start();
    }

    AdmissionControl admission() {
        return admission;
    }

    /** The registry that is in effect on this node. */
    ApplicationRegistry current() {
        return current;
    }

    /** Causes a read. Does not block. */
    void mayHaveChanged() {
        mayHaveChanged = true;
        LockSupport.unpark(thread);
    }

    /** Completes when this revision or a later one is in effect. */
    synchronized CompletionStage<Void> reached(long revision) {
        if (current.revision() >= revision) {
            return CompletableFuture.completedFuture(null);
        }
        mayHaveChanged();
        return awaited.computeIfAbsent(revision, _ -> new CompletableFuture<>());
    }

    private void run() {
        long readNanos = System.nanoTime();
        while (!closed) {
            long now = System.nanoTime();
            long sinceNanos = now - readNanos;
            Optional<Long> leftNanos = admission.confirmationInterval().map(it -> it.toNanos() - sinceNanos);
            if (mayHaveChanged || leftNanos.filter(left -> left <= 0).isPresent()) {
                mayHaveChanged = false;
                readNanos = now;
                if (!follow(now)) {
                    mayHaveChanged = true;
                    LockSupport.parkNanos(RETRY_DELAY.toNanos());
                }
            } else if (leftNanos.isPresent()) {
                LockSupport.parkNanos(leftNanos.get());
            } else {
                LockSupport.park();
            }
        }
    }

    /** The validity counts from before the read, like a key lease. */
    private boolean follow(long beganNanos) {
        try {
            ApplicationRegistry registry = source.read();
            if (!registry.equals(current)) {
                admission.replace(new AllowList(registry));
            }
            admission.confirm(beganNanos);
            publish(registry);
            return true;
        } catch (UnavailableException e) {
            LOG.debug("cannot read the applications: {}", e.getMessage());
        } catch (RuntimeException e) {
            LOG.warn("cannot put the list of applications into effect: {}", e.toString());
        }
        return false;
    }

    private synchronized void publish(ApplicationRegistry registry) {
        current = registry;
        NavigableMap<Long, CompletableFuture<Void>> reached = awaited.headMap(registry.revision(), true);
        reached.values().forEach(it -> it.complete(null));
        reached.clear();
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
