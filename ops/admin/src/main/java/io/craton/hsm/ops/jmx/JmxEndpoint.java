package io.craton.hsm.ops.jmx;

import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.listener.ListenerSettings;
import io.craton.hsm.ops.alerts.AlertBoard;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.http.CallerGate;
import io.craton.hsm.ops.metrics.Readings;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.ServingServices;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.PlatformManagedObject;
import java.util.ArrayList;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The JMX interface of this node. It has its own MBean server, because the platform's server contains MBeans that dump
 * the heap, load agents or set log levels.
 */
public final class JmxEndpoint implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JmxEndpoint.class);

    private final JmxServer server;
    private final AlertBoard alerts;
    private final Notifier notifier;

    private JmxEndpoint(JmxServer server, AlertBoard alerts, Notifier notifier) {
        this.server = server;
        this.alerts = alerts;
        this.notifier = notifier;
        alerts.subscribe(notifier);
    }

    /**
     * Starts listening.
     *
     * @param gate identifies operators by their certificates
     * @param routes of the administration API, which execute the operations
     * @throws IOException with a one-line message if the address cannot be bound
     */
    public static JmxEndpoint start(
            NodeConfiguration configuration,
            ListenerSettings listener,
            Readings readings,
            CallerGate gate,
            OperatorTrail trail,
            List<Route<?, ?>> routes)
            throws IOException {
        MBeanServer server = MBeanServerFactory.newMBeanServer(Names.DOMAIN);
        ClusterOperations operations = new ClusterOperations(routes, trail);
        List<String> nodes = configuration.cluster().nodes().stream()
                .map(NodeConfiguration.Member::name)
                .toList();
        BeanSet beans = new BeanSet(server, readings, operations, nodes);
        registerPlatformBeans(server);
        boolean passwords =
                configuration.jmx().map(NodeConfiguration.Jmx::passwords).orElse(false);
        JmxAuthenticator authenticator =
                new JmxAuthenticator(gate, () -> readings.node().ifServing(ServingServices::signIn), passwords);
        String advertisedHost = configuration.advertisedHost(
                configuration.jmx().map(NodeConfiguration.Jmx::host).orElse(listener.host()));
        JmxServer remote = JmxServer.start(
                listener,
                advertisedHost,
                passwords,
                CallGuard.before(server, authenticator::caller, trail, operations),
                authenticator);
        LOG.info("JMX listens on {}:{}", listener.host(), remote.port());
        return new JmxEndpoint(remote, readings.node().local().alerts(), new Notifier(readings, beans));
    }

    private static void registerPlatformBeans(MBeanServer server) {
        try {
            for (PlatformManagedObject platform : platformBeans()) {
                server.registerMBean(platform, platform.getObjectName());
            }
        } catch (JMException e) {
            throw new IllegalStateException("cannot register a platform MBean", e);
        }
    }

    /** The platform MBeans that are safe to expose: memory, threads, classes and garbage collectors. */
    private static List<PlatformManagedObject> platformBeans() {
        List<PlatformManagedObject> found = new ArrayList<>();
        found.add(ManagementFactory.getMemoryMXBean());
        found.add(ManagementFactory.getThreadMXBean());
        found.add(ManagementFactory.getClassLoadingMXBean());
        found.addAll(ManagementFactory.getGarbageCollectorMXBeans());
        return found;
    }

    @Override
    public void close() {
        alerts.unsubscribe(notifier);
        server.close();
    }
}
