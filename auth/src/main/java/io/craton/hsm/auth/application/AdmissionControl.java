package io.craton.hsm.auth.application;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The {@link AllowList} of a node, and whether it is recent enough to be used. It outlives the gateway, which is closed
 * and opened while the node runs. Thread-safe.
 */
public final class AdmissionControl {
    /**
     * How long a list is used after it was last confirmed. An election in the group meta takes much less, and a node
     * that has missed a revocation stops serving after this time.
     */
    public static final Duration VALIDITY = Duration.ofSeconds(8);

    private static final long VALIDITY_NANOS = VALIDITY.toNanos();

    /** How long a request waits for a confirmation. It is then repeated, here or on another node. */
    private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The same for HTTP clients, many of which do not repeat a request. */
    private static final long REQUEST_WAIT_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** How long the list is kept confirmed after a request to the KMS listener. */
    private static final long IN_USE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The open gateway. */
    public interface Gateway {
        boolean hasConnections();

        /** Ends the processes that {@code list} does not admit as the same application. */
        void enforce(AllowList list);
    }

    private final BooleanSupplier needsNoConfirmation;
    private final Runnable connected;
    private final Consumer<String> refused;
    private volatile AllowList list;
    private volatile long confirmedNanos = System.nanoTime() - VALIDITY_NANOS;
    private volatile long requestedNanos = System.nanoTime() - IN_USE_NANOS;
    private volatile @Nullable Gateway gateway;

    /**
     * Starts with an unconfirmed list.
     *
     * @param needsNoConfirmation whether the node may serve from a list of any age; must not block
     * @param connected called for each new connection; must not block
     * @param refused called with the name of an application when one of its former credentials is refused
     */
    public AdmissionControl(
            AllowList list, BooleanSupplier needsNoConfirmation, Runnable connected, Consumer<String> refused) {
        this.list = list;
        this.needsNoConfirmation = needsNoConfirmation;
        this.connected = connected;
        this.refused = refused;
    }

    /** Always uses this list, for a gateway without a cluster. */
    public static AdmissionControl fixed(AllowList list) {
        return new AdmissionControl(list, () -> true, () -> {}, _ -> {});
    }

    /** Puts a list into effect. When this returns, no process that it refuses gets another reply. */
    public void replace(AllowList next) {
        list = next;
        Gateway open = gateway;
        if (open != null) {
            open.enforce(next);
        }
    }

    /** Declares that the list contains every change that was acknowledged before {@code nanos}. */
    public synchronized void confirm(long nanos) {
        confirmedNanos = nanos;
        notifyAll();
    }

    /** Whether any client is connected or has recently sent a request, so that the list must be kept confirmed. */
    public boolean isInUse() {
        Gateway open = gateway;
        return (open != null && open.hasConnections()) || System.nanoTime() - requestedNanos < IN_USE_NANOS;
    }

    public AllowList list() {
        return list;
    }

    /** Whether the list may be used. Waits briefly if it is too old. */
    public boolean awaitUsable() {
        return isUsable() || awaitConfirmation(WAIT_NANOS);
    }

    /** As {@link #awaitUsable}, for a client that has no connection to the gateway. Keeps the list {@link #isInUse}. */
    boolean awaitUsableForRequest() {
        long now = System.nanoTime();
        if (now - requestedNanos >= WAIT_NANOS) {
            requestedNanos = now;
            connected.run();
        }
        return isUsable() || awaitConfirmation(REQUEST_WAIT_NANOS);
    }

    private boolean isUsable() {
        return System.nanoTime() - confirmedNanos < VALIDITY_NANOS || needsNoConfirmation.getAsBoolean();
    }

    private synchronized boolean awaitConfirmation(long waitNanos) {
        long deadline = System.nanoTime() + waitNanos;
        try {
            while (!isUsable() && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return isUsable();
    }

    public void refused(String application) {
        refused.accept(application);
    }

    public void connected() {
        connected.run();
    }

    /** @param open null when the gateway has closed */
    public void attach(@Nullable Gateway open) {
        gateway = open;
    }
}
