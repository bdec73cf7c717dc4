package io.craton.hsm.auth.application;

import io.craton.hsm.core.time.ClusterTime;
import java.time.Duration;
import java.util.Optional;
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

    /**
     * A request to the KMS listener sees every change that was acknowledged this long before it arrived. An election
     * can take longer, and then delays requests.
     */
    public static final Duration REQUEST_VALIDITY = Duration.ofSeconds(1);

    private static final long VALIDITY_NANOS = VALIDITY.toNanos();
    private static final long REQUEST_VALIDITY_NANOS = REQUEST_VALIDITY.toNanos();

    /** The list is confirmed this often within its validity. The rest is for elections and overloaded machines. */
    private static final int CONFIRMATIONS = 4;

    /** How long a request waits for a confirmation. It is then repeated, here or on another node. */
    private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The same for HTTP clients, many of which do not repeat a request. */
    private static final long REQUEST_WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** How long the list is kept confirmed after a request to the KMS listener. */
    private static final long IN_USE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The open gateway. */
    public interface Gateway {
        boolean hasConnections();

        /** Ends the processes that {@code list} does not admit as the same application. */
        void enforce(AllowList list);
    }

    private final BooleanSupplier isWithoutMajority;
    private final Runnable connected;
    private final Consumer<String> refused;
    private volatile AllowList list;
    private volatile long confirmedNanos = System.nanoTime() - VALIDITY_NANOS;
    private volatile long requestedNanos = System.nanoTime() - IN_USE_NANOS;
    private volatile @Nullable Gateway gateway;
    private volatile @Nullable RenewalStore renewals;

    private volatile Consumer<RefusedClient> rejections = _ -> {};

    /**
     * Starts with an unconfirmed list.
     *
     * @param isWithoutMajority see {@link #isWithoutMajority}; must not block
     * @param connected called when a client may need a confirmation; must not block
     * @param refused called with the name of an application when one of its former credentials is refused
     */
    public AdmissionControl(
            AllowList list, BooleanSupplier isWithoutMajority, Runnable connected, Consumer<String> refused) {
        this.list = list;
        this.isWithoutMajority = isWithoutMajority;
        this.connected = connected;
        this.refused = refused;
    }

    /** Always uses this list, for a listener without a cluster. */
    public static AdmissionControl fixed(AllowList list) {
        AdmissionControl admission = new AdmissionControl(list, () -> false, () -> {}, _ -> {});
        admission.confirm(System.nanoTime() + Long.MAX_VALUE / 2);
        return admission;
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

    /** How often the list must be confirmed. Empty if no client is connected or has recently sent a request. */
    public Optional<Duration> confirmationInterval() {
        if (System.nanoTime() - requestedNanos < IN_USE_NANOS) {
            return Optional.of(REQUEST_VALIDITY.dividedBy(CONFIRMATIONS));
        }
        Gateway open = gateway;
        return open != null && open.hasConnections()
                ? Optional.of(VALIDITY.dividedBy(CONFIRMATIONS))
                : Optional.empty();
    }

    public AllowList list() {
        return list;
    }

    /**
     * Whether the node has lost the majority, and with it all private and secret keys. The gateway then serves from a list
     * of any age, and the KMS listener does not wait for a newer one.
     */
    public boolean isWithoutMajority() {
        return isWithoutMajority.getAsBoolean();
    }

    /** Whether the list may be used. Waits briefly if it is too old. */
    public boolean awaitUsable() {
        return isUsable() || await(this::isUsable, WAIT_NANOS);
    }

    /**
     * Whether the list may be used for a request to the KMS listener. The age of the list counts up to the arrival of the
     * request, so that a slow confirmation only delays it.
     */
    boolean awaitUsableForRequest() {
        long now = System.nanoTime();
        if (now - requestedNanos >= WAIT_NANOS) {
            requestedNanos = now;
            connected.run();
        }
        if (!isConfirmedFor(now)) {
            var _ = await(() -> isConfirmedFor(now) || isWithoutMajority(), REQUEST_WAIT_NANOS);
        }
        return isConfirmedFor(now);
    }

    private boolean isConfirmedFor(long arrivalNanos) {
        return arrivalNanos - confirmedNanos < REQUEST_VALIDITY_NANOS;
    }

    private boolean isUsable() {
        return System.nanoTime() - confirmedNanos < VALIDITY_NANOS || isWithoutMajority();
    }

    private synchronized boolean await(BooleanSupplier condition, long waitNanos) {
        long deadline = System.nanoTime() + waitNanos;
        try {
            while (!condition.getAsBoolean() && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return condition.getAsBoolean();
    }

    /** @param audit gets each rejected client, on the thread of its request; must not block */
    public void recordRejectionsWith(Consumer<RefusedClient> audit) {
        rejections = audit;
    }

    /** Counts and audits a client whose credential a listener has refused. */
    public void rejected(RefusedClient client) {
        refused.accept(client.application().orElse(AllowList.UNKNOWN_APPLICATION));
        rejections.accept(client);
    }

    /** Without this, no credential is renewed. */
    public void renewIn(RenewalStore store) {
        renewals = store;
    }

    Optional<RenewalStore> renewals() {
        return Optional.ofNullable(renewals);
    }

    /**
     * Renews a self-signed certificate if that is due. Does not block. Call it only after the handshake, because anyone
     * can show a certificate, and only the end of the handshake proves that the client has its key.
     */
    public void inUse(ClientIdentity client, ClusterTime time) {
        RenewalStore store = renewals;
        if (store != null && client instanceof ClientIdentity.Enrolled enrolled && time.isAgreed()) {
            list.dueRenewal(enrolled, time.millis()).ifPresent(store::renewSoon);
        }
    }

    public void connected() {
        connected.run();
    }

    /** @param open null when the gateway has closed */
    public void attach(@Nullable Gateway open) {
        gateway = open;
    }
}
