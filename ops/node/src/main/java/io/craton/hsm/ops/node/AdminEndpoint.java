package io.craton.hsm.ops.node;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.listener.ListenerSettings;
import io.craton.hsm.ops.admin.TrafficRecorder;
import io.craton.hsm.ops.config.Hosts;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.config.NodeConfiguration.Admin;
import io.craton.hsm.ops.console.Console;
import io.craton.hsm.ops.http.ApiListener;
import io.craton.hsm.ops.http.CertificateGate;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.http.SessionGate;
import io.craton.hsm.ops.jmx.JmxEndpoint;
import io.craton.hsm.ops.metrics.PrometheusExporter;
import io.craton.hsm.ops.metrics.Readings;
import io.craton.hsm.ops.metrics.SlotReadings;
import io.craton.hsm.ops.operators.CertificateProvider;
import io.craton.hsm.ops.operators.HandshakeTrust;
import io.craton.hsm.ops.operators.OperatorSettingsService;
import io.craton.hsm.ops.operators.SignInCount;
import io.craton.hsm.ops.program.ProgramVersion;
import io.craton.hsm.ops.rest.Api;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.ServingServices;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Wires and starts this node's administration interfaces: REST API, health checks, console and JMX. */
final class AdminEndpoint implements AutoCloseable {
    private final ApiListener listener;
    private final Optional<ApiListener> health;

    private final PrometheusExporter metrics;
    private final TrafficRecorder traffic;
    private final Optional<Console> console;
    private final Optional<JmxEndpoint> jmx;

    private AdminEndpoint(
            ApiListener listener,
            Optional<ApiListener> health,
            PrometheusExporter metrics,
            TrafficRecorder traffic,
            Optional<Console> console,
            Optional<JmxEndpoint> jmx) {
        this.listener = listener;
        this.health = health;

        this.metrics = metrics;
        this.traffic = traffic;
        this.console = console;
        this.jmx = jmx;
    }

    static AdminEndpoint start(NodeConfiguration configuration, RenewableTls tls, NodeAccess node, OperatorTrail trail)
            throws NodeStartException {
        Admin admin = configuration.admin().orElseThrow();
        try (CloseStack started = new CloseStack()) {
            OperatorSettingsService settings = node.local().operatorSettings();
            CertificateProvider provider = CertificateProvider.of(admin, settings);
            tls.alsoTrust(new HandshakeTrust(settings.certificates(), System::nanoTime));
            CertificateGate certificates = new CertificateGate(
                    () -> provider.under(settings.current()), () -> node.ifServing(ServingServices::signIn));
            SessionGate gate = new SessionGate(() -> node.ifServing(ServingServices::signIn), certificates);
            Readings readings = new Readings(
                    node,
                    configuration.cluster().name(),
                    new SlotReadings(node),
                    () -> signIns(node, certificates),
                    TimeOfDay.CLOCK);

            PrometheusExporter metrics = started.add(new PrometheusExporter(readings));
            TrafficRecorder traffic = started.add(TrafficRecorder.start(
                    configuration.node().dataDirectory(),
                    () -> node.ifServing(ServingServices::admin)
                            .map(AdminService::lastKnown)
                            .orElse(List.of())));
            List<Route<?, ?>> routes =
                    Api.routes(configuration, node, metrics::scrape, ProgramVersion.number(), traffic.history());
            ApiListener listener = started.add(
                    ApiListener.start("admin", listenOn(admin.host(), admin.port(), tls), gate, trail, routes));
            Optional<ApiListener> health = Optional.empty();
            if (admin.health().isPresent()) {
                NodeConfiguration.Health address = admin.health().get();
                health = Optional.of(started.add(ApiListener.start(
                        "health",
                        listenOn(address.host(), address.port(), tls),
                        gate,
                        trail,
                        routes.stream()
                                .filter(route -> route.path().startsWith(Api.HEALTH))
                                .toList())));
            }
            Optional<Console> console = Optional.empty();
            if (admin.console().isPresent()) {
                NodeConfiguration.Console address = admin.console().get();
                console = Optional.of(started.add(Console.start(
                        listenOn(address.host(), address.port(), tls),
                        gate,
                        new RouteCaller(routes, trail),
                        node,
                        configuration.cluster().name())));
            }
            Optional<JmxEndpoint> jmx = Optional.empty();
            if (configuration.jmx().isPresent()) {
                NodeConfiguration.Jmx address = configuration.jmx().get();
                jmx = Optional.of(started.add(JmxEndpoint.start(
                        configuration, listenOn(address.host(), address.port(), tls), readings, gate, trail, routes)));
            }
            started.keep();
            return new AdminEndpoint(listener, health, metrics, traffic, console, jmx);
        } catch (IllegalArgumentException | TlsFilesException e) {
            throw new NodeStartException("admin.operators: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        }
    }

    static ListenerSettings listenOn(String host, int port, RenewableTls tls) {
        return new ListenerSettings(Hosts.SYSTEM.listenAddress(host), port, tls);
    }

    private static List<SignInCount> signIns(NodeAccess node, CertificateGate certificates) {
        return Stream.concat(
                        Stream.of(certificates.count()),
                        node.ifServing(ServingServices::signIn).stream().flatMap(signIn -> signIn.counts().stream()))
                .toList();
    }

    @Override
    public void close() {
        console.ifPresent(Console::close);
        jmx.ifPresent(JmxEndpoint::close);
        health.ifPresent(ApiListener::close);
        listener.close();
        metrics.close();
        traffic.close();
    }
}
