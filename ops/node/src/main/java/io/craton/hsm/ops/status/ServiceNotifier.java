package io.craton.hsm.ops.status;

import io.craton.hsm.ops.api.status.NodeReport;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports a node's state to systemd whenever it changes (sd_notify(3)). The node is ready once its components run. It
 * does not wait for a majority, because the first node of a cluster would then never start. Thread-safe.
 */
public final class ServiceNotifier implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceNotifier.class);
    private static final long POLL_MILLIS = 500;

    /** systemd drops datagrams over 4096 bytes, and a character has up to three. */
    static final int MAX_STATUS_CHARACTERS = 1000;

    private final Optional<NotifySocket> socket;
    private final Supplier<NodeReport> report;
    private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-notify").factory());

    /** The last message that was delivered. Guarded by this, like the next field. */
    private String sent = "";

    private boolean warned;

    private ServiceNotifier(Optional<NotifySocket> socket, Supplier<NodeReport> report) {
        this.socket = socket;
        this.report = report;
    }

    /** @param socketName the value of {@code NOTIFY_SOCKET}; if empty, nothing is reported */
    public static ServiceNotifier start(Optional<String> socketName, Supplier<NodeReport> report) {
        ServiceNotifier notifier =
                new ServiceNotifier(socketName.filter(name -> !name.isEmpty()).map(NotifySocket::new), report);
        if (notifier.socket.isPresent()) {
            var _ = notifier.poller.scheduleWithFixedDelay(notifier::update, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
        }
        return notifier;
    }

    /** Reports the current state unless systemd already has it. A failure is logged once, and retried. */
    public synchronized void update() {
        if (socket.isEmpty()) {
            return;
        }
        try {
            String message = message(report.get());
            if (!message.equals(sent)) {
                socket.get().send(message);
                sent = message;
            }
        } catch (IOException | RuntimeException e) {
            if (!warned) {
                warned = true;
                LOG.warn("cannot notify the service manager: {}", e.toString());
            }
        }
    }

    static String message(NodeReport report) {
        String phase = switch (report.state()) {
            case "starting" -> "";
            case "stopping" -> "STOPPING=1\n";
            default -> "READY=1\n";
        };
        String status = (report.state() + (report.reason() == null ? "" : ": " + report.reason()))
                .replaceAll("\\p{Cntrl}", " ");
        return phase + "STATUS=" + status.substring(0, Math.min(status.length(), MAX_STATUS_CHARACTERS)) + "\n";
    }

    @Override
    public void close() {
        poller.shutdownNow();
    }
}
