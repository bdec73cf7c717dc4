package io.craton.hsm.ops.node;

import io.craton.hsm.actors.HsmNode;
import io.craton.hsm.actors.admin.NodeDescription.Counter;
import io.craton.hsm.core.application.SignInEnds;
import io.craton.hsm.core.tls.HandshakeQueue;
import io.craton.hsm.core.tls.OpenConnections;
import io.craton.hsm.core.tls.RefusedHandshakes;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.gateway.GatewayServer;
import io.craton.hsm.gateway.GatewaySettings;
import io.craton.hsm.gateway.GatewayStartException;
import io.craton.hsm.gateway.NetworkSettings;
import io.craton.hsm.kms.KmsListener;
import io.craton.hsm.listener.HttpsConnector;
import io.craton.hsm.ops.admin.NodeCertificates;
import io.craton.hsm.ops.config.Hosts;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.metrics.KmsMetrics;
import io.craton.hsm.ops.route.ServingServices;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The PKCS#11 gateway and the KMS listener, which open and close together. Thread-safe. */
final class ApplicationListeners {
    private final CryptoModule crypto;
    private final HsmNode node;
    private final ServingServices services;
    private final GatewaySettings gatewaySettings;
    private final KmsEndpoint kmsEndpoint;

    /** Null while the gateway is closed. Written while holding this object's lock. */
    private volatile @Nullable GatewayServer gateway;

    /** Null while the gateway is closed, or if it is not configured. Written while holding this object's lock. */
    private volatile @Nullable KmsListener kms;

    private boolean hasEnded;

    /** @param isCutOff whether clients that wait for an answer should move to another node */
    ApplicationListeners(
            NodeConfiguration configuration,
            NodeFoundation foundation,
            HsmNode node,
            ServingServices services,
            BooleanSupplier isCutOff,
            KmsEndpoint kmsEndpoint) {
        this.crypto = foundation.crypto();
        this.node = node;
        this.services = services;
        this.kmsEndpoint = kmsEndpoint;
        this.gatewaySettings = gateway(
                        configuration.gateway(),
                        foundation.certificates(),
                        configuration.node().name())
                .withAdmission(services.applications().admission())
                .withCutOff(isCutOff)
                .withApprovedMode(crypto.isInApprovedMode());
    }

    private static GatewaySettings gateway(
            NodeConfiguration.Gateway configured, NodeCertificates certificates, String node) {
        return GatewaySettings.of(configured.socket(), node)
                .withMaxConnections(configured.maxConnections())
                .withLimits(configured.limits())
                .withNetwork(configured
                        .network()
                        .map(network -> new NetworkSettings(
                                Hosts.SYSTEM.listenAddress(network.host()),
                                network.port(),
                                certificates.gateway().orElseThrow(),
                                configured.maxConnections())));
    }

    /** Opens both, unless they are already open or a self-test has failed. */
    synchronized void open() throws NodeStartException {
        try {
            if (gateway == null
                    && !hasEnded
                    && services.keyReplacement().isActiveKeyKnown()
                    && crypto.serveApplications(true)) {
                gateway = GatewayServer.start(
                        gatewaySettings,
                        services.hsm(),
                        new KnownGateways(services.admin()::lastKnown, System::nanoTime));
            }
            if (gateway != null && kms == null) {
                kms = kmsEndpoint
                        .open(
                                services.applications(),
                                services.hsm(),
                                services.admin().time())
                        .orElse(null);
            }
        } catch (GatewayStartException | IOException e) {
            close();
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Closes both, so that applications fail over. They wait for requests in progress. */
    synchronized void close() {
        GatewayServer open = gateway;
        KmsListener listener = kms;
        gateway = null;
        kms = null;
        try (ExecutorService together = Executors.newVirtualThreadPerTaskExecutor()) {
            if (listener != null) {
                together.execute(() -> CloseStack.close(listener));
            }
            if (open != null) {
                open.close();
            }
        }
        if (open != null) {
            crypto.serveApplications(false);
        }
    }

    /** Closes both for good. */
    synchronized void end() {
        hasEnded = true;
        close();
    }

    boolean isOpen() {
        return gateway != null;
    }

    /** The counters of the gateway and of the KMS listener. Empty while they are closed. */
    List<Counter> counts() {
        List<Counter> counts = new ArrayList<>();
        counts.add(new Counter("anonymousConnectionsClosed", OpenConnections.evicted()));
        counts.add(new Counter("handshakesWaiting", HandshakeQueue.waitingInAll()));
        counts.add(new Counter("tlsHandshakesRefused", RefusedHandshakes.total()));
        counts.add(new Counter("httpLimitsExceeded", HttpsConnector.limitsExceeded()));
        Optional.ofNullable(gateway)
                .ifPresent(open -> counts.addAll(
                        GatewayCounts.of(open.metrics(), node.dispatcher().load())));
        for (KmsListener.Count it :
                Optional.ofNullable(kms).map(KmsListener::counts).orElseGet(List::of)) {
            counts.add(new Counter(KmsMetrics.REQUESTS, List.of(it.protocol(), it.outcome()), it.requests()));
        }
        SignInEnds signIns = services.applications().admission().list().signIns();
        counts.addAll(
                KmsMetrics.counters(signIns.usageAt(services.admin().time().millis())));
        return counts;
    }
}
