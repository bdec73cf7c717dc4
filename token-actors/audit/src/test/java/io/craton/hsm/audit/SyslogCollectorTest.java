package io.craton.hsm.audit;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.ChainHead;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.audit.MerkleHash;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.core.tls.TrustedTls;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the messages that a syslog collector receives. */
@Timeout(60)
class SyslogCollectorTest {
    @TempDir
    private Path temporary;

    private AuditLog log;
    private SSLServerSocket collector;
    private SSLSocketFactory trusting;
    private volatile Optional<Checkpoint.Signed> latest = Optional.empty();

    @BeforeEach
    void listen() throws Exception {
        log = AuditLog.open(temporary.resolve("audit"), "n1", Clock.systemUTC());
        TlsFiles files = TestAuthority.create(temporary, "collectors").issue("collector");
        collector = (SSLServerSocket)
                TestAuthority.tls(files).context().getServerSocketFactory().createServerSocket(0);
        trusting = TrustedTls.of(Set.copyOf(PemFiles.certificates(requireNonNull(files.authorities()))))
                .getSocketFactory();
    }

    @AfterEach
    void close() throws IOException {
        collector.close();
        log.close();
    }

    private void write(String name) {
        log.write(new AuditEntry(Instant.EPOCH, Actor.Itself.NODE, AuditAction.of(name), AuditEntry.SUCCESS, ""));
    }

    private Forwarder send() throws IOException {
        return Forwarder.start(
                log,
                temporary.resolve("audit"),
                new SyslogCollector("127.0.0.1", collector.getLocalPort(), trusting),
                () -> latest);
    }

    /** One frame of RFC 5425. */
    private static String message(DataInputStream in) throws IOException {
        int length = 0;
        for (int next = in.read(); next != ' '; next = in.read()) {
            length = 10 * length + Character.digit(next, 10);
        }
        byte[] message = new byte[length];
        in.readFully(message);
        return new String(message, StandardCharsets.UTF_8);
    }

    @Test
    void getsEveryRecordAsItIsAndTheLatestAgainAfterABreak() throws Exception {
        write("One");
        try (Forwarder _ = send()) {
            ChainHead head = ChainHead.before("n1");
            try (SSLSocket socket = (SSLSocket) collector.accept()) {
                DataInputStream in = new DataInputStream(socket.getInputStream());
                String header = "<110>1 1970-01-01T00:00:00Z n1 craton-hsm - audit - ";
                String first = message(in);
                assertThat(first).startsWith(header + "{\"node\":\"n1\",\"sequence\":1,");
                head = head.after(first.substring(header.length()).getBytes(StandardCharsets.UTF_8));
                write("Two");
                head = head.after(message(in).substring(header.length()).getBytes(StandardCharsets.UTF_8));
                assertThat(head).isEqualTo(log.head());
            }
            Thread writing = Thread.ofVirtual().start(() -> {
                while (!Thread.currentThread().isInterrupted()) {
                    write("More");
                }
            });
            try (SSLSocket socket = (SSLSocket) collector.accept()) {
                assertThat(message(new DataInputStream(socket.getInputStream())))
                        .contains("\"sequence\":1,");
            }
            writing.interrupt();
            writing.join();
        }
    }

    @Test
    void getsTheLatestCheckpointToo() throws Exception {
        latest = Optional.of(new Checkpoint.Signed(new Checkpoint("demo", 3, MerkleHash.ofNothing()), List.of()));
        try (Forwarder _ = send();
                SSLSocket socket = (SSLSocket) collector.accept()) {
            String message = message(new DataInputStream(socket.getInputStream()));
            assertThat(message)
                    .contains(" - craton-hsm - checkpoint - {\"checkpoint\":\"demo\\n3\\n")
                    .endsWith("\"}");
        }
    }
}
