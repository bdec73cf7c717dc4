package io.craton.hsm.kms;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.memory.MemoryBudget;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.listener.ListenerSettings;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The listener of development mode, which also answers without TLS. */
@Timeout(120)
@SuppressWarnings("NullAway.Init")
class PlainHttpTest {
    private static RenewableTls tls;

    @AutoClose
    private static KmsListener listener;

    @BeforeAll
    static void listen(@TempDir Path directory) throws IOException {
        tls = TestAuthority.foreign(TestAuthority.create(directory, "ca").issue("hsm.example.org"));
        KmsFixture fixture = new KmsFixture();
        listener = KmsListener.start(
                new ListenerSettings("127.0.0.1", 0, tls).withPlainHttp(true),
                KmsFixture.NODE,
                fixture.access(),
                fixture.adapters(),
                new MemoryBudget(() -> 64L << 20));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1:8200",
                "[::1]:8200",
                "172.17.0.2",
                "LOCALHOST:49153",
                "demo.localhost",
                "hsm:8200",
                "shop_hsm_1",
                "host.docker.internal:8200",
                "hsm.ci.svc",
                "hsm.ci.svc.cluster.local",
                "localhost.localstack.cloud:4566",
                "HSM.example.org"
            })
    void answersForAddressesLocalNamesAndTheNamesInItsCertificate(String host) throws IOException {
        assertThat(plain("Host: " + host)).startsWith("HTTP/1.1 200");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "page.example:8200",
                "localhost.example",
                "127.0.0.1.example",
                "page.notinternal",
                "page.hsm.example.org",
                "example."
            })
    void refusesANameThatAStrangerCanPointAtIt(String host) throws IOException {
        assertThat(plain("Host: " + host)).startsWith("HTTP/1.1 403").contains("--tls-name");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Origin: https://page.example",
                "Origin: http://192.0.2.1:8200",
                "Origin: http://localhost.example",
                "Origin: null",
                "Sec-Fetch-Site: cross-site"
            })
    void refusesPagesOfOtherSites(String header) throws IOException {
        assertThat(plain("Host: 127.0.0.1\r\n" + header))
                .startsWith("HTTP/1.1 403")
                .contains("Web pages");
    }

    @Test
    void answersAPageOfThisMachine() throws IOException {
        assertThat(plain("Host: 127.0.0.1\r\nOrigin: http://localhost:5173\r\nSec-Fetch-Site: cross-site"))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void answersForAnyNameOverTls() throws IOException {
        assertThat(ask(tls.context().getSocketFactory(), "Host: balancer.example"))
                .startsWith("HTTP/1.1 200");
    }

    private static String plain(String headers) throws IOException {
        return ask(SocketFactory.getDefault(), headers);
    }

    private static String ask(SocketFactory sockets, String headers) throws IOException {
        try (Socket socket = sockets.createSocket("127.0.0.1", listener.port())) {
            socket.getOutputStream()
                    .write(("GET /v1/auth/token/lookup-self HTTP/1.1\r\n" + headers + "\r\nX-Vault-Token: "
                                    + KmsFixture.OWNER + "\r\nConnection: close\r\n\r\n")
                            .getBytes(US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), US_ASCII);
        }
    }
}
