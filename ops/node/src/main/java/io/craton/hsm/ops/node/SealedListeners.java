package io.craton.hsm.ops.node;

import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.ops.admin.NodeCertificates;
import io.craton.hsm.ops.config.Hosts;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.console.UnsealPage;
import io.craton.hsm.ops.http.ApiListener;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.keyring.unseal.SealedNode;
import io.craton.hsm.ops.keyring.unseal.SealedPeers;
import io.craton.hsm.ops.keyring.unseal.UnsealListener;
import io.craton.hsm.ops.keyring.unseal.UnsealService;
import io.craton.hsm.ops.rest.SealedApi;
import io.craton.hsm.ops.route.Route;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Supplier;

/** The listeners of a sealed node: the actor port, the API, the health checks and the console. */
final class SealedListeners {
    private SealedListeners() {}

    /** Adds each listener to {@code started}. */
    static void start(
            NodeConfiguration configuration,
            NodeCertificates certificates,
            SealedNode node,
            SealedPeers peers,
            OperatorTrail trail,
            CloseStack started)
            throws IOException {
        started.add(UnsealListener.start(
                new InetSocketAddress(
                        Hosts.SYSTEM.listenAddress(configuration.peerHost()),
                        configuration.self().actorPort()),
                peers,
                node));
        if (configuration.admin().isPresent()) {
            UnsealService service = UnsealService.ofSealed(node, peers, trail);
            startForOperators(configuration, certificates.admin().orElseThrow(), node, service, trail, started);
        }
    }

    private static void startForOperators(
            NodeConfiguration configuration,
            RenewableTls tls,
            SealedNode node,
            UnsealService service,
            OperatorTrail trail,
            CloseStack started)
            throws IOException {
        NodeConfiguration.Admin admin = configuration.admin().orElseThrow();
        // Enrolled certificates are unknown while sealed. No route looks at a certificate, so none must fail a
        // handshake.
        tls.alsoTrust(_ -> true);
        List<Route<?, ?>> routes = SealedApi.routes(service, node::waitingFor);
        Supplier<String> refusal =
                () -> "Node " + configuration.node().name() + " is sealed: " + node.waitingFor() + ".";
        started.add(ApiListener.startSealed(
                "admin", AdminEndpoint.listenOn(admin.host(), admin.port(), tls), trail, routes, refusal));
        if (admin.health().isPresent()) {
            NodeConfiguration.Health address = admin.health().get();
            started.add(ApiListener.startSealed(
                    "health",
                    AdminEndpoint.listenOn(address.host(), address.port(), tls),
                    trail,
                    SealedApi.healthRoutes(node::waitingFor),
                    refusal));
        }
        if (admin.console().isPresent()) {
            NodeConfiguration.Console address = admin.console().get();
            started.add(UnsealPage.startSealed(
                    AdminEndpoint.listenOn(address.host(), address.port(), tls),
                    new RouteCaller(routes, trail),
                    configuration.cluster().name(),
                    configuration.node().name(),
                    node::waitingFor));
        }
    }
}
