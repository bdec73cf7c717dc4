package io.craton.hsm.audit;

import io.craton.hsm.core.audit.ChainLink;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.outbound.Deadline;
import io.craton.hsm.core.time.TimeOfDay;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Duration;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * A syslog collector over TLS (RFC 5425). The protocol has no acknowledgements.
 *
 * @param timeout for connecting with TLS, and for each write
 */
public record SyslogCollector(String host, int port, SSLSocketFactory sockets, Duration timeout)
        implements Destination {
    /** More records than the connection's buffers can hold. */
    static final int REPEATED = 10_000;

    private static final Duration DEADLINE = Duration.ofSeconds(10);

    public SyslogCollector(String host, int port, SSLSocketFactory sockets) {
        this(host, port, sockets, DEADLINE);
    }

    @Override
    public String name() {
        return "syslog";
    }

    @Override
    public String address() {
        return host + ":" + port;
    }

    @Override
    public int repeated() {
        return REPEATED;
    }

    @Override
    public Destination.Connection connect() throws IOException {

        return Deadline.within(timeout, deadline -> {
            Socket plain = deadline.connect(host, port);
            try {
                SSLSocket socket = (SSLSocket) sockets.createSocket(plain, host, port, true);
                SSLParameters parameters = socket.getSSLParameters();
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                socket.setSSLParameters(parameters);
                socket.startHandshake();
                return new Open(new BufferedOutputStream(new TimedOutput(plain, socket.getOutputStream(), timeout)));
            } catch (IOException | RuntimeException e) {
                plain.close();
                throw e;
            }
        });
    }

    /** A collector that stops reading would block a write for good. */
    private static final class TimedOutput extends OutputStream {
        private final Socket plain;
        private final OutputStream tls;
        private final Duration timeout;

        TimedOutput(Socket plain, OutputStream tls, Duration timeout) {
            this.plain = plain;
            this.tls = tls;
            this.timeout = timeout;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            var _ = Deadline.within(timeout, plain, () -> {
                tls.write(bytes, offset, length);
                return length;
            });
        }

        @Override
        public void close() throws IOException {
            try (plain;
                    Deadline deadline = Deadline.after(timeout)) {
                var _ = deadline.guard(plain);
                tls.close();
            }
        }
    }

    private record Open(OutputStream out) implements Destination.Connection {
        @Override
        public void send(ChainLink link, byte[] line) throws IOException {
            out.write(SyslogMessage.ofRecord(link.node(), line));
        }

        @Override
        public void send(Checkpoint.Signed checkpoint) throws IOException {
            out.write(SyslogMessage.ofCheckpoint(checkpoint, TimeOfDay.CLOCK.instant()));
        }

        @Override
        public void flush() throws IOException {
            out.flush();
        }

        @Override
        public void close() throws IOException {
            out.close();
        }
    }
}
