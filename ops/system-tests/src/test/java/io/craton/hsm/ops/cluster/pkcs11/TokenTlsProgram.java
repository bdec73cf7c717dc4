package io.craton.hsm.ops.cluster.pkcs11;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Provider;
import java.security.Security;
import java.security.cert.Certificate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/**
 * A TLS 1.2 client and server whose secrets never leave the token, from key agreement to connection keys. The token's
 * provider comes first and is configured to create unreadable secrets. Tests run this on every available JDK, so it
 * uses only Java 17 and no project classes. Arguments: provider configuration, PIN file, alias of a key with a
 * certificate chain, cipher suites.
 */
final class TokenTlsProgram {
    private static final int TIMEOUT_MILLIS = 30_000;

    private TokenTlsProgram() {}

    public static void main(String[] arguments) throws GeneralSecurityException, IOException {
        // Java's provider cannot derive the extended master secret on the token, and supports key agreement on the
        // token only for Weierstrass curves.
        System.setProperty("jdk.tls.useExtendedMasterSecret", "false");
        System.setProperty("jdk.tls.namedGroups", "secp256r1");
        Provider provider = Security.getProvider("SunPKCS11").configure(arguments[0]);
        KeyStore keyStore = KeyStore.getInstance("PKCS11", provider);
        keyStore.load(null, Files.readString(Path.of(arguments[1])).toCharArray());
        Security.insertProviderAt(provider, 1);
        SSLContext server = server(keyStore);
        SSLContext client = client(keyStore.getCertificateChain(arguments[2]));
        for (int i = 3; i < arguments.length; i++) {
            talk(server, client, arguments[i]);
        }
    }

    private static SSLContext server(KeyStore keyStore) throws GeneralSecurityException {
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(keyStore, null);
        SSLContext context = SSLContext.getInstance("TLSv1.2");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    private static SSLContext client(Certificate[] chain) throws GeneralSecurityException, IOException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("authority", chain[chain.length - 1]);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLSv1.2");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    private static void talk(SSLContext server, SSLContext client, String suite) throws IOException {
        try (SSLServerSocket listener = (SSLServerSocket)
                        server.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress());
                SSLSocket socket = (SSLSocket) client.getSocketFactory()
                        .createSocket(InetAddress.getLoopbackAddress(), listener.getLocalPort())) {
            Thread serving = new Thread(() -> echoOnce(listener), "tls-server");
            serving.setDaemon(true);
            serving.start();
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.setEnabledCipherSuites(new String[] {suite});
            socket.getOutputStream().write(41);
            int heard = socket.getInputStream().read();
            System.out.println("heard " + heard + " over " + socket.getSession().getProtocol() + " with "
                    + socket.getSession().getCipherSuite());
        }
    }

    private static void echoOnce(SSLServerSocket listener) {
        try (SSLSocket socket = (SSLSocket) listener.accept()) {
            socket.getOutputStream().write(socket.getInputStream().read() + 1);
        } catch (IOException e) {
            System.out.println("the TLS server failed: " + e);
        }
    }
}
