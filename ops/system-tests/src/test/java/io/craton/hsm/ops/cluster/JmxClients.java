package io.craton.hsm.ops.cluster;

import io.craton.hsm.core.tls.PemFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.rmi.NotBoundException;
import java.rmi.registry.LocateRegistry;
import java.rmi.registry.Registry;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.rmi.RMIConnector;
import javax.management.remote.rmi.RMIServer;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509TrustManager;
import javax.rmi.ssl.SslRMIClientSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * JMX connections from this process, with a different certificate (or none) for each port. RMI keeps the JVM's default
 * TLS context from its first connection, so one context serves all clusters and reads the files of the newest.
 */
public final class JmxClients {
    public static final String TRANSFER = "transferLeadership";

    private static final Map<Integer, String> OPERATORS = new ConcurrentHashMap<>();

    private static volatile Path home = Path.of("");

    static {
        try {
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(new KeyManager[] {new Keys()}, new TrustManager[] {new Trust()}, null);
            SSLContext.setDefault(context);
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    /** @param home the cluster's directory; from now on the whole JVM trusts only this cluster's CA */
    public JmxClients(Path home) {
        JmxClients.home = home;
        OPERATORS.clear();
    }

    public static ObjectName name(String properties) throws JMException {
        return new ObjectName("craton:" + properties);
    }

    /** Invokes an operation on the cluster MBean. The first argument is a name. */
    public static Object invoke(MBeanServerConnection beans, String operation, String first, Object second)
            throws JMException, IOException {
        String type = second instanceof Boolean ? "boolean" : String.class.getName();
        return beans.invoke(name("type=Cluster"), operation, new Object[] {first, second}, new String[] {
            String.class.getName(), type
        });
    }

    /** The JMX port of a node. */
    public int port(String node) {
        try {
            Matcher port = Pattern.compile("jmx \\{ port = (\\d+)")
                    .matcher(Files.readString(home.resolve(node).resolve("node.conf")));
            if (!port.find()) {
                throw new AssertionError("no JMX at " + node);
            }
            return Integer.parseInt(port.group(1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param operator the operator whose certificate is presented to {@code node}, or null for none */
    public JMXConnector connect(String node, @Nullable String operator, String... credentials)
            throws IOException, NotBoundException {
        int port = port(node);
        if (operator != null) {
            OPERATORS.put(port, operator);
        }
        Map<String, Object> environment = new HashMap<>();
        if (credentials.length > 0) {
            environment.put(JMXConnector.CREDENTIALS, credentials);
        }
        JMXConnector connector = new RMIConnector((RMIServer) registry(port).lookup("jmxrmi"), environment);
        connector.connect();
        return connector;
    }

    public Registry registry(int port) throws IOException {
        return LocateRegistry.getRegistry("127.0.0.1", port, new SslRMIClientSocketFactory());
    }

    private static final class Keys extends X509ExtendedKeyManager {
        @Override
        public @Nullable String chooseClientAlias(
                String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
            return socket == null ? null : OPERATORS.get(socket.getPort());
        }

        @Override
        public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
            return OPERATORS.values().toArray(String[]::new);
        }

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            return chain(alias).toArray(X509Certificate[]::new);
        }

        private List<X509Certificate> chain(String alias) {
            return PemFiles.certificates(home.resolve("operators").resolve(alias + ".pem"));
        }

        @Override
        public PrivateKey getPrivateKey(String alias) {
            return PemFiles.privateKey(
                    home.resolve("operators").resolve(alias + ".key"),
                    chain(alias).getFirst());
        }

        @Override
        public @Nullable String chooseServerAlias(
                String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
            return null;
        }

        @Override
        public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
            return null;
        }
    }

    private static final class Trust implements X509TrustManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            try {
                KeyStore authorities = KeyStore.getInstance("PKCS12");
                authorities.load(null, null);
                authorities.setCertificateEntry(
                        "ca", PemFiles.certificates(home.resolve("ca/ca.pem")).getFirst());
                TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
                trust.init(authorities);
                ((X509TrustManager) trust.getTrustManagers()[0]).checkServerTrusted(chain, authType);
            } catch (CertificateException e) {
                throw e;
            } catch (GeneralSecurityException | IOException e) {
                throw new CertificateException(e);
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            throw new CertificateException("this process serves nobody");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
