package io.craton.hsm.gateway;

import io.craton.hsm.auth.application.Admission;
import io.craton.hsm.auth.application.AllowList;
import io.craton.hsm.auth.application.Quota;
import io.craton.hsm.auth.application.Quotas;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.tls.RefusedHandshakes;
import io.craton.hsm.gateway.request.RequestDispatcher;
import io.craton.hsm.gateway.request.WireResult;
import io.craton.hsm.gateway.wire.Ckr;
import io.craton.hsm.gateway.wire.MalformedFrameException;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.ReplyHeader;
import io.craton.hsm.gateway.wire.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state shared by a gateway's connections: the HSM service, the connected applications and their quotas.
 * Thread-safe.
 */
final class GatewayService {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayService.class);

    /** Tells the client to retry, here or on another node, until its timeout. */
    static final WireResult RETRY = new WireResult(Ckr.DEVICE_ERROR, ReplyHeader.RETRY, 0, null);

    private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(5);

    private final HsmService hsm;
    private final GatewaySettings settings;
    private final GatewayCounters counters = new GatewayCounters();
    private final Applications applications;
    private final RequestDispatcher dispatcher;
    private final HandshakeHandler handshakes;
    private final Quotas quotas;
    private final GatewayDirectory gateways;

    private final RefusalLog refusals = new RefusalLog();
    private final RefusedHandshakes refusedHandshakes = new RefusedHandshakes(LOG::warn);
    private final RefusalLog exhaustedKeys = new RefusalLog();
    private final Map<KeyRule, RefusalLog> ruleRefusals = new ConcurrentHashMap<>();
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private volatile boolean closing;

    /** Used only by {@link #sweep}. */
    private long renewedNanos = System.nanoTime();

    GatewayService(HsmService hsm, GatewaySettings settings, GatewayDirectory gateways) {
        this.hsm = hsm;
        this.settings = settings;
        this.applications = new Applications(settings.goneGrace());
        this.dispatcher = new RequestDispatcher(hsm, counters.deadlinesMissed, counters.requestsFailed);
        this.handshakes = new HandshakeHandler(hsm, settings);
        this.quotas = new Quotas(settings.limits(), hsm.requestMemory());
        this.gateways = gateways;
    }

    GatewaySettings settings() {
        return settings;
    }

    GatewayCounters counters() {
        return counters;
    }

    Applications applications() {
        return applications;
    }

    Quotas quotas() {
        return quotas;
    }

    GatewayDirectory gateways() {
        return gateways;
    }

    boolean isClosing() {
        return closing;
    }

    /**
     * Turns a CKR_DEVICE_ERROR into a retry if this node has failed or is stopping. The client then sends the same
     * request to another node, and it is executed only once.
     */
    WireResult forClient(WireResult answer) {
        boolean isDeviceError = answer.code() == Ckr.DEVICE_ERROR && answer.flags() == 0;
        return isDeviceError && (closing || !hsm.isOperational()) ? RETRY : answer;
    }

    /** No request begins after this call. */
    void beginClosing() {
        closing = true;
    }

    void joined(Connection connection) {
        connections.add(connection);
        counters.connectionsAccepted.increment();
        settings.admission().connected();
    }

    /** Called when the connection's thread is finished. */
    void left(Connection connection, @Nullable ApplicationId application) {
        if (application != null && applications.disconnected(application, System.nanoTime())) {
            // A call that was still running at the goodbye may have opened or restored a session.
            report(application, hsm::applicationGone);
        }
        connections.remove(connection);
        connection.permit().release();
    }

    Set<Connection> connections() {
        return Collections.unmodifiableSet(connections);
    }

    RefusalLog refusals() {
        return refusals;
    }

    RefusedHandshakes refusedHandshakes() {
        return refusedHandshakes;
    }

    RefusalLog exhaustedKeys() {
        return exhaustedKeys;
    }

    /** Each rule has its own rate limit, so that a flood of one kind of refusal does not hide the others. */
    RefusalLog refusals(KeyRule rule) {
        return ruleRefusals.computeIfAbsent(rule, _ -> new RefusalLog());
    }

    HandshakeHandler.Result handshake(Request.Handshake handshake, Admission admission) throws MalformedFrameException {
        try {
            return handshakes.handle(handshake, admission);
        } catch (RuntimeException e) {
            counters.requestsFailed.increment();
            LOG.error("a handshake failed", e);
            return new HandshakeHandler.Result.Refusal(Ckr.DEVICE_ERROR);
        }
    }

    RequestDispatcher dispatcher() {
        return dispatcher;
    }

    /** Whether the list of applications is recent enough to serve a client. Waits briefly if it is not. */
    boolean isListUsable(ClientConnection client) throws IOException {
        boolean isUsable = settings.admission().awaitUsable();
        if (!isUsable) {
            refusals.log(client.description(), "this node cannot confirm its list of applications");
        }
        return isUsable;
    }

    /** Opens a session unless the application has reached its session limit. */
    WireResult openSession(Quota quota, RequestId request, Supplier<WireResult> open) {
        Set<RequestId> opening = quota.opens(request);
        try {
            return quota.mayOpen(hsm.sessions(applications.of(quota.owner()), opening) + opening.size())
                    ? open.get()
                    : refused(quota, Ckr.SESSION_COUNT, "sessions");
        } finally {
            quota.opened(request);
        }
    }

    /** @param limit what is limited */
    WireResult refused(Quota quota, long code, String limit) {
        counters.requestsRefused.increment();
        refusals.log("a request from " + quota.name(), "its limit of " + limit + " is reached");
        return new WireResult(code, 0, null);
    }

    /** Ends the processes that {@code list} no longer admits as the same application, and closes their connections. */
    void enforce(AllowList list) {
        Set<ApplicationId> refused = new HashSet<>();
        applications.byHolder().forEach((holder, processes) -> {
            if (!(list.admit(holder.identity(), ApplicationInterface.PKCS11) instanceof Admission it
                    && it.continues(holder.owner()))) {
                refused.addAll(processes);
            }
        });
        connections.stream().filter(it -> it.belongsTo(refused)).forEach(Connection::close);
        refused.forEach(this::end);
    }

    WireResult goodbye(ApplicationId application) {
        end(application);
        return new WireResult(Ckr.OK, 0, new Reply.Goodbye());
    }

    /** Closes the sessions of a process on all nodes. */
    void end(ApplicationId application) {
        applications.saidGoodbye(application);
        counters.applicationsGone.increment();
        report(application, hsm::applicationEnded);
    }

    /**
     * Called periodically. Refreshes the gateway list, closes stalled connections and reports applications that are
     * gone.
     */
    void sweep(long nowNanos) {
        gateways.refresh();
        renewCertificates(nowNanos);
        for (Connection connection : connections) {
            Progress progress = connection.progress();
            long stalled = progress.stalledNanos(nowNanos);
            switch (progress.phase()) {
                case HANDSHAKE -> {
                    if (exceeds(stalled, settings.handshakeTimeout())) {
                        counters.handshakesTimedOut.increment();
                        connection.close();
                    }
                }
                case READING, WRITING -> {
                    if (exceeds(stalled, settings.stallTimeout())) {
                        counters.framesStalled.increment();
                        connection.close();
                    }
                }
                case IDLE, WORKING -> {}
            }
        }
        applications.takeGone(nowNanos).forEach(application -> {
            counters.applicationsGone.increment();
            report(application, hsm::applicationGone);
        });
    }

    /** A process can stay connected for longer than its certificate is valid, and must then still be able to move. */
    private void renewCertificates(long nowNanos) {
        if (exceeds(nowNanos - renewedNanos, RENEWAL_INTERVAL)) {
            renewedNanos = nowNanos;
            applications.byHolder().keySet().forEach(it -> settings.admission().inUse(it.identity(), TimeOfDay.CLOCK));
        }
    }

    private static boolean exceeds(long nanos, Duration limit) {
        return nanos > limit.toNanos();
    }

    private static void report(ApplicationId application, Consumer<ApplicationId> end) {
        try {
            end.accept(application);
        } catch (RuntimeException e) {
            LOG.error("the sessions of application {} could not be closed", application, e);
        }
    }

    GatewayMetrics metrics() {
        return counters.snapshot(connections.size(), applications.count());
    }

    /**
     * Whether a certificate must be checked again with the cluster time.
     *
     * @param isProvisional it was checked with this node's own clock, which is enough only without a majority
     */
    boolean mustCheckAgain(boolean isProvisional) {
        return isProvisional && !settings().admission().isWithoutMajority();
    }
}
