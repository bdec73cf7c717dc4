package io.craton.hsm.cryptoki;

import io.craton.hsm.core.Background;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.outbound.Deadline;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.core.tls.TlsMaterial;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The program {@code craton-device}, which offers a device to nodes on other machines. It supervises a helper process as a
 * node does, and passes on the requests of the configured clients.
 */
final class DeviceServer {
    /** A further handshake ends the oldest one, so that silent connections cannot keep the nodes out. */
    static final int MAX_HANDSHAKES = 128;

    private static final int MAX_CONNECTIONS = 512;
    private static final long NETWORK_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long IDLE_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(2);
    private static final long LOG_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final Set<Integer> DNS_NAME_AND_IP_ADDRESS = Set.of(2, 7);
    private static final String USAGE = """
            Usage: craton-device --config FILE
            Offers the PKCS#11 device of this machine to Craton HSM nodes, over mutual TLS.
            The settings are described in craton-device.md.""";

    private final ServerSettings settings;
    private final RenewableTls tls;
    private final DeviceTransport device;
    private final BlockingDeque<Socket> handshakes = new LinkedBlockingDeque<>(MAX_HANDSHAKES);
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);

    /** When each kind of problem was last logged. Guarded by this. */
    private final Map<String, Long> logged = new HashMap<>();

    private DeviceServer(ServerSettings settings) {
        this.settings = settings;
        this.tls = TlsConnection.renewable(settings.tls());
        this.device = settings.device().open();
    }

    public static void main(String[] arguments) {
        if (arguments.length != 2 || !arguments[0].equals("--config")) {
            System.out.println(USAGE);
            System.exit(List.of(arguments).contains("--help") ? 0 : 2);
        }
        try {
            NativeCalls.forbidDumps();
            new DeviceServer(ServerSettings.read(Path.of(arguments[1]))).listen();
        } catch (IOException | IllegalArgumentException | TlsFilesException e) {
            String reason = e instanceof FileSystemException unreadable
                    ? Objects.requireNonNullElse(unreadable.getReason(), "cannot be read")
                    : e.getMessage();
            System.err.println("craton-device: " + arguments[1] + ": " + reason);
            System.exit(e instanceof IOException ? 1 : 2);
        }
    }

    private void listen() throws IOException {
        Runtime.getRuntime().addShutdownHook(new Thread(device::close));
        try (ServerSocket listener = new ServerSocket()) {
            listener.bind(settings.address(), MAX_CONNECTIONS);
            System.out.println("Serving " + settings.device() + " on port " + listener.getLocalPort());
            while (true) {
                Socket socket = listener.accept();
                while (!handshakes.offer(socket)) {
                    Optional.ofNullable(handshakes.poll()).ifPresent(Deadline::abort);
                }
                Background.NOW.execute(() -> admit(socket));
            }
        }
    }

    private void admit(Socket socket) {
        try (socket) {
            TlsMaterial material = tls.current();
            TlsConnection connection = new TlsConnection(socket, material, null);
            X509Certificate client = connection.within(NETWORK_TIMEOUT_NANOS, connection::handshake);
            if (!isListed(client)) {
                throw new IOException("its certificate has none of the names in \"clients\"");
            }
            if (!handshakes.remove(socket) || !connections.tryAcquire()) {
                throw new IOException("too many connections");
            }
            serve(connection, client, material);
        } catch (IOException | CertificateException e) {
            handshakes.remove(socket);
            log("Refused a client", socket.getInetAddress().getHostAddress() + ": " + e.getMessage());
        }
    }

    private boolean isListed(X509Certificate client) throws CertificateException {
        Collection<List<?>> names = client.getSubjectAlternativeNames();
        return names != null
                && names.stream()
                        .anyMatch(name -> DNS_NAME_AND_IP_ADDRESS.contains(name.getFirst())
                                && settings.clients().stream().anyMatch(String.valueOf(name.get(1))::equalsIgnoreCase));
    }

    @SuppressWarnings("ReferenceEquality") // each reload makes new material
    private void serve(TlsConnection connection, X509Certificate client, TlsMaterial material)
            throws CertificateException {
        byte[] request = {};
        try {
            while (true) {
                request = connection.within(IDLE_TIMEOUT_NANOS, connection::receive);
                client.checkValidity();
                if (tls.current() != material) {
                    // The client connects again, and is checked against the new CAs and revocation lists.
                    return;
                }
                byte[] reply = answer(request);
                try {
                    var _ = connection.within(NETWORK_TIMEOUT_NANOS, () -> connection.send(reply));
                } finally {
                    MessageWriter.wipe(reply);
                }
            }
        } catch (IOException e) {
            // Every connection ends like this, when it is idle or its client stops.
        } finally {
            MessageWriter.wipe(request);
            connections.release();
        }
    }

    private byte[] answer(byte[] request) {
        try {
            return device.exchange(
                    request, DeviceRequest.limit(request, settings.device().timeout()));
        } catch (IOException e) {
            log("The device is unavailable", String.valueOf(e.getMessage()));
            return DeviceRequest.refusal(Pkcs11Exception.of(e));
        } finally {
            MessageWriter.wipe(request);
        }
    }

    private synchronized void log(String problem, String reason) {
        long now = System.nanoTime();
        if (now - logged.getOrDefault(problem, now - LOG_PAUSE_NANOS) >= LOG_PAUSE_NANOS) {
            logged.put(problem, now);
            System.err.println(problem + ": " + Printable.of(reason));
        }
    }
}
