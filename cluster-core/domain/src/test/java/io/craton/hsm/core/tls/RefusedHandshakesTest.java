package io.craton.hsm.core.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

class RefusedHandshakesTest {
    private final List<String> log = new ArrayList<>();
    private final RefusedHandshakes refused = new RefusedHandshakes(log::add);

    @Test
    void countsEveryRefusalButLogsNoFlood() {
        long before = RefusedHandshakes.total();

        for (int i = 0; i < 1_000; i++) {
            refused.note("port 5696", "192.0.2.1", new SSLHandshakeException("Empty client certificate chain"));
        }

        assertThat(RefusedHandshakes.total() - before).isGreaterThanOrEqualTo(1_000);
        assertThat(log).hasSizeLessThan(10).first().asString().contains("192.0.2.1", "port 5696", "no certificate");
    }

    @Test
    void findsTheReasonThatJettyHasWrapped() {
        Throwable alert = new SSLException("Unexpected exception", new SSLException("Received alert: unknown_ca"));

        refused.note("port 7103", "192.0.2.1", new SSLException("Unexpected exception", alert));

        assertThat(log).singleElement().asString().contains("does not accept this node's certificate");
    }

    @Test
    void ignoresAClientThatOnlyLeaves() {
        refused.note(
                "port 5696", "192.0.2.1", new SSLException("Remote host terminated the handshake", new EOFException()));
        refused.note("port 5696", "192.0.2.1", new ClosedChannelException());
        refused.note("port 5696", "192.0.2.1", null);

        assertThat(log).isEmpty();
    }

    @Test
    void logsNeitherTheBytesNorTheLineBreaksOfAClient() {
        refused.note("port 7104", "", new SSLException("not an SSL/TLS record:\n" + "c0ffee".repeat(20)));

        assertThat(log).singleElement().asString().doesNotContain("c0ffee", "\n");
    }
}
