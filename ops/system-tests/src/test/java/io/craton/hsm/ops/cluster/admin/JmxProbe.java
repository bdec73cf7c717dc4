package io.craton.hsm.ops.cluster.admin;

import java.util.Map;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import javax.rmi.ssl.SslRMIClientSocketFactory;

/** A headless JMX client: connects like jconsole, with the JVM's TLS properties, and prints one value. */
final class JmxProbe {
    private JmxProbe() {}

    /** Looks up the connector by its URL, as the documentation instructs. */
    @SuppressWarnings("BanJNDI")
    public static void main(String[] arguments) throws Exception {
        Map<String, Object> environment = Map.of("com.sun.jndi.rmi.factory.socket", new SslRMIClientSocketFactory());
        try (JMXConnector connector = JMXConnectorFactory.connect(new JMXServiceURL(arguments[0]), environment)) {
            System.out.println("voters "
                    + connector
                            .getMBeanServerConnection()
                            .getAttribute(new ObjectName("craton:type=Cluster"), "Voters"));
        }
    }
}
