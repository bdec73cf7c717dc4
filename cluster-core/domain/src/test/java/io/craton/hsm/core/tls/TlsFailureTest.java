package io.craton.hsm.core.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The failures come from the JDK's own TLS, so that a change of its messages is noticed. */
class TlsFailureTest {
    /** An unencrypted record with the fatal alert {@code unknown_ca} (RFC 8446, section 6). */
    private static final byte[] UNKNOWN_CA = HexFormat.of().parseHex("15030300020230");

    private static SSLContext context;

    @BeforeAll
    static void createContext(@TempDir Path directory) throws Exception {
        TlsFiles files = TestAuthority.create(directory, "ca").issue("n1");
        X509Certificate certificate = PemFiles.certificates(files.certificate()).getFirst();
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry(
                "n1", PemFiles.privateKey(files.privateKey(), certificate), new char[0], new Certificate[] {certificate
                });
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        context = SSLContext.getInstance("TLSv1.3");
        context.init(keys.getKeyManagers(), null, null);
    }

    private static SSLEngine engine(boolean isClient) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(isClient);
        return engine;
    }

    private static ByteBuffer buffer() {
        return ByteBuffer.allocate(64 * 1024);
    }

    private static String failureAfter(SSLEngine server, byte[] received) {
        return TlsFailure.describe(
                catchThrowableOfType(SSLException.class, () -> server.unwrap(ByteBuffer.wrap(received), buffer())));
    }

    @Test
    void saysThatAClientWithOpenSslDoesNotTrustTheNode() throws SSLException {
        SSLEngine server = engine(false);
        ByteBuffer hello = buffer();
        engine(true).wrap(buffer(), hello);
        server.unwrap(hello.flip(), buffer());
        server.getDelegatedTask().run();
        while (server.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
            server.wrap(ByteBuffer.allocate(0), buffer());
        }

        assertThat(failureAfter(server, UNKNOWN_CA)).contains("does not accept this node's certificate", "check that");
    }

    @Test
    void saysThatAClientDoesNotUseTls() {
        assertThat(failureAfter(engine(false), "GET / HTTP/1.1\r\n\r\n".getBytes(US_ASCII)))
                .contains("does not use TLS 1.3");
    }
}
