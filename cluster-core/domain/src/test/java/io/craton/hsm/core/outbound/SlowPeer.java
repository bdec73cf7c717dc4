package io.craton.hsm.core.outbound;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/** A server on the loopback address that never completes an answer. */
public final class SlowPeer implements AutoCloseable {
    public static final String HOST = "127.0.0.1";

    /** A deadline for the caller that leaves time for a handshake, and for many bytes. */
    public static final Duration LIMIT = Duration.ofMillis(300);

    /** The start of a response whose body takes hours. */
    public static final byte[] HTTP =
            "HTTP/1.1 200 OK\r\nContent-Length: 900000\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    /** The header of a handshake record of 16 KiB. */
    private static final byte[] TLS_RECORD = {22, 3, 3, 0x40, 0};

    private static final Duration BYTE_INTERVAL = Duration.ofMillis(20);

    private static @Nullable TlsFiles files;

    public enum Stall {
        /** Accepts the connection, and sends nothing. */
        SILENT,
        /** Sends its part of the TLS handshake a byte at a time. */
        SLOW_HANDSHAKE,
        /** Completes the handshake, and then neither reads nor writes. */
        SILENT_AFTER_HANDSHAKE,
        /** Completes the handshake and begins an answer, whose rest it sends a byte at a time. */
        SLOW_BODY
    }

    private final Stall stall;
    private final byte[] beginning;
    private final SSLContext tls = TestAuthority.tls(files()).context();
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.ofLiteral(HOST));
    private final List<Socket> accepted = new CopyOnWriteArrayList<>();

    /** @param beginning the start of a long answer in the caller's protocol */
    public SlowPeer(Stall stall, byte[] beginning) throws IOException {
        this.stall = stall;
        this.beginning = beginning.clone();
        Thread.startVirtualThread(this::accept);
    }

    /** The certificate of every peer, which callers can use as well, and its CA. */
    public static synchronized TlsFiles files() throws IOException {
        if (files == null) {
            Path directory = Files.createTempDirectory("slow-peer");
            files = TestAuthority.create(directory, "ca").issue("peer");
            directory.toFile().deleteOnExit();
            try (Stream<Path> all = Files.list(directory)) {
                all.forEach(file -> file.toFile().deleteOnExit());
            }
        }
        return files;
    }

    public static Set<X509Certificate> authorities() throws IOException {
        return Set.copyOf(PemFiles.certificates(requireNonNull(files().authorities())));
    }

    /** A call that checks its own outcome. */
    public interface Call {
        void to(SlowPeer peer) throws Exception;
    }

    /** Makes the call to each kind of peer, at the same time. Fails unless every call ends, and closes its connections. */
    public static void assertGivesUp(byte[] beginning, Call call) throws Exception {
        List<FutureTask<Stall>> calls = new ArrayList<>();
        for (Stall stall : Stall.values()) {
            calls.add(new FutureTask<>(() -> {
                try (SlowPeer peer = new SlowPeer(stall, beginning)) {
                    call.to(peer);
                    peer.awaitHangUps();
                }
                return stall;
            }));
            Thread.ofPlatform().daemon().start(calls.getLast());
        }
        for (Stall stall : Stall.values()) {
            assertThat(calls.get(stall.ordinal()))
                    .as("the call to a peer that is %s", stall)
                    .succeedsWithin(Duration.ofSeconds(30));
        }
    }

    public Stall stall() {
        return stall;
    }

    /** Whether it never completes the handshake. */
    public boolean stallsHandshake() {
        return stall == Stall.SILENT || stall == Stall.SLOW_HANDSHAKE;
    }

    public int port() {
        return server.getLocalPort();
    }

    public URI url() {
        return URI.create("https://" + HOST + ":" + port());
    }

    public int connections() {
        return accepted.size();
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = server.accept();
                accepted.add(socket);
                Thread.startVirtualThread(() -> serve(socket));
            }
        } catch (IOException _) {
            // The peer was closed.
        }
    }

    private void serve(Socket socket) {
        try {
            switch (stall) {
                case SILENT -> {}
                case SLOW_HANDSHAKE -> trickle(socket, TLS_RECORD);
                case SILENT_AFTER_HANDSHAKE -> handshake(socket);
                case SLOW_BODY -> {
                    Socket secured = handshake(socket);
                    if (secured.getInputStream().read() >= 0) {
                        trickle(secured, beginning);
                    }
                }
            }
        } catch (IOException _) {
            // The caller has given up.
        }
    }

    private Socket handshake(Socket socket) throws IOException {
        SSLSocket secured = (SSLSocket) tls.getSocketFactory().createSocket(socket, null, false);
        secured.setHandshakeApplicationProtocolSelector((_, offered) -> offered.getFirst());
        secured.startHandshake();
        return secured;
    }

    private static void trickle(Socket socket, byte[] first) throws IOException {
        socket.getOutputStream().write(first);
        while (true) {
            LockSupport.parkNanos(BYTE_INTERVAL.toNanos());
            socket.getOutputStream().write(' ');
        }
    }

    private void awaitHangUps() {
        for (Socket socket : accepted) {
            try {
                socket.getInputStream().transferTo(OutputStream.nullOutputStream());
            } catch (IOException _) {
                // A reset is a hang-up too.
            }
        }
    }

    @Override
    public void close() {
        Deadline.abort(server);
        accepted.forEach(Deadline::abort);
    }
}
