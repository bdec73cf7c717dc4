package io.craton.hsm.listener;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TestAuthority;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class HostCheckTest {
    @ParameterizedTest
    @CsvSource({"n1, 200", "192.0.2.7:7108, 200", "[2001:db8::7]:7108, 200", "other.example, 400"})
    void answersForAddressesAndForTheNamesInTheCertificate(String host, int status, @TempDir Path directory)
            throws IOException {
        RenewableTls tls =
                TestAuthority.foreign(TestAuthority.create(directory, "ca").issue("n1"));
        try (HttpsServer server = HttpsServer.start(
                        "test",
                        new ListenerSettings("127.0.0.1", 0, tls),
                        config -> config.routes.get("/", context -> context.result("here")));
                Socket socket = tls.context().getSocketFactory().createSocket("127.0.0.1", server.port())) {
            socket.getOutputStream().write(("GET / HTTP/1.1\r\nHost: " + host + "\r\n\r\n").getBytes(US_ASCII));

            assertThat(new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII)).readLine())
                    .startsWith("HTTP/1.1 " + status);
        }
    }
}
