package io.craton.hsm.cryptoki;

import io.craton.hsm.core.Background;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.outbound.Deadline;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One run of a helper process, seen from its parent. It has one connection for each session. The socket is removed once
 * they are made, so no other process can reach a helper that has logged in. Thread-safe.
 */
public final class DeviceProcess implements DeviceTransport {
    /** For the start of the JVM, and again for the first login. */
    static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    static final int STOP_SECONDS = 5;

    private static final int CHECKS_PER_TIMEOUT = 40;

    /** A name, because the parent must not load the classes that load modules. */
    private static final String MAIN_CLASS = "io.craton.hsm.cryptoki.DeviceHost";

    private static final List<String> JVM_FLAGS = List.of(
            "--enable-native-access=ALL-UNNAMED",
            "-Xms8m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            // Modules expect the stack of a C program.
            "-Xss8m",
            "-XX:+ExitOnOutOfMemoryError",
            // A crash report would contain registers, the stack and the environment.
            "-XX:+SuppressFatalErrorMessage",
            "-XX:-CreateCoredumpOnCrash",
            "-XX:+DisableAttachMechanism");
    private static final int BASE_HEAP_MIB = 64;
    private static final int SESSION_HEAP_MIB = 12;
    private static final Set<String> INHERITED = Set.of("PATH", "HOME", "TMPDIR", "TZ", "LANG", "LC_ALL");
    private static final Set<String> JVM_VARIABLES = Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private final Process process;
    private final Duration timeout;
    private final List<LocalConnection> connections = new CopyOnWriteArrayList<>();
    private final BlockingDeque<LocalConnection> idle = new LinkedBlockingDeque<>();
    private final AtomicReference<@Nullable Ending> endReason = new AtomicReference<>();

    /** When each running RSA generation began. Many devices answer nothing else during one. */
    private final Map<LocalConnection, Long> slowSince = new ConcurrentHashMap<>();

    private volatile long slowEnded = System.nanoTime();

    /** The last reply to DESCRIBE. It is repeated during an RSA generation, so that a busy device does not count as down. */
    private volatile Octets description = Octets.EMPTY;

    private DeviceProcess(Process process, Duration timeout) {
        this.process = process;
        this.timeout = timeout;
    }

    /** Starts a helper with one read-only session. It is not restarted, and the caller logs in. */
    public static DeviceTransport readOnly(Path module, Map<String, String> environment, Duration timeout)
            throws IOException {
        return start(
                new DeviceSettings.Local(
                        module, "", Path.of(""), DeviceProfile.GENERIC, environment, List.of(), 1, timeout),
                false);
    }

    static DeviceProcess start(DeviceSettings.Local settings, boolean readWrite) throws IOException {
        Path directory = Files.createTempDirectory("device");
        Path socket = directory.resolve("s");
        try (ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            listener.bind(UnixDomainSocketAddress.of(socket), settings.sessions());
            DeviceProcess helper =
                    new DeviceProcess(command(settings, readWrite, socket).start(), settings.timeout());
            helper.accept(listener, settings.sessions());
            return helper;
        } finally {
            Files.deleteIfExists(socket);
            Files.deleteIfExists(directory);
        }
    }

    private static ProcessBuilder command(DeviceSettings.Local settings, boolean readWrite, Path socket) {
        List<String> command = new ArrayList<>(JVM_FLAGS);
        command.addFirst(System.getProperty("java.home") + "/bin/java");
        command.add("-Xmx" + (BASE_HEAP_MIB + SESSION_HEAP_MIB * settings.sessions()) + "m");
        command.addAll(List.of("-cp", classPath(), MAIN_CLASS));
        Stream.concat(
                        Stream.of(socket, settings.module(), settings.profile(), settings.sessions(), readWrite),
                        settings.keySlots().stream())
                .forEach(argument -> command.add(argument.toString()));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().keySet().retainAll(INHERITED);
        builder.environment().putAll(settings.profile().environment());
        builder.environment().putAll(settings.environment());
        JVM_VARIABLES.forEach(builder.environment()::remove);
        return builder;
    }

    static String classPath() {
        return jar(DeviceProcess.class) + ":" + jar(Octets.class);
    }

    static Path jar(Class<?> type) {
        return Path.of(URI.create(
                type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    private void accept(ServerSocketChannel listener, int count) throws IOException {
        var _ = process.onExit()
                .orTimeout(START_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .whenComplete((_, _) -> Deadline.abort(listener));
        try {
            while (connections.size() < count) {
                SocketChannel channel = listener.accept();
                channel.configureBlocking(false);
                connections.add(new LocalConnection(channel));
            }
            idle.addAll(connections);
        } catch (IOException e) {
            String status = process.isAlive() ? "" : " (exit status " + process.exitValue() + ")";
            throw kill(new Ending("did not start" + status, false)).failure(e);
        }
    }

    /** The helper ended by itself during a request. */
    static final class CrashException extends IOException {
        private static final long serialVersionUID = 1;

        private CrashException(String message, @Nullable IOException cause) {
            super(message, cause);
        }
    }

    /** @param words complete "the helper process" */
    private record Ending(String words, boolean isCrash) {
        static final Ending CRASHED = new Ending("ended unexpectedly", true);

        IOException failure(@Nullable IOException cause) {
            String message = "the helper process " + words;
            return isCrash ? new CrashException(message, cause) : new IOException(message, cause);
        }
    }

    @Override
    public byte[] exchange(byte[] request, Duration wait) throws IOException {
        if (request.length > MAX_MESSAGE_BYTES) {
            throw new IOException("the request is too large for a device");
        }
        boolean describes = DeviceRequest.DESCRIBE.matches(request);
        if (describes && !slowSince.isEmpty() && !description.isEmpty() && isAlive()) {
            return description.toByteArray();
        }
        long deadline = System.nanoTime() + wait.toNanos();
        LocalConnection connection = take(Math.min(wait.toNanos(), timeout.toNanos()));
        long began = System.nanoTime();
        if (DeviceRequest.isSlow(request)) {
            slowSince.put(connection, began);
        }
        long limit = (DeviceRequest.LOGIN.matches(request) ? START_TIMEOUT : DeviceRequest.limit(request, timeout))
                .toNanos();
        Optional<byte[]> reply;
        try {
            connection.send(request, began + timeout.toNanos());
            reply = await(connection, began, limit, deadline);
        } catch (IOException e) {
            throw fail(connection).failure(e);
        }
        if (reply.isEmpty()) {
            Background.NOW.execute(() -> awaitAbandoned(connection, began, limit));
            throw new IOException("the device did not answer in time");
        }
        if (describes) {
            description = Octets.copyOf(reply.get());
        }
        return reply.get();
    }

    private LocalConnection take(long nanos) throws IOException {
        try {
            LocalConnection connection = idle.pollFirst(nanos, TimeUnit.NANOSECONDS);
            if (connection == null) {
                throw new IOException("all sessions of the device are busy");
            }
            return connection;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the device");
        }
    }

    /** Waits until the deadline, and releases the connection if the reply arrives. Kills a helper that hangs. */
    private Optional<byte[]> await(LocalConnection connection, long began, long limit, long deadline)
            throws IOException {
        do {
            long now = System.nanoTime();
            Optional<byte[]> reply =
                    connection.receive(now + Math.min(deadline - now, timeout.toNanos() / CHECKS_PER_TIMEOUT));
            if (reply.isPresent()) {
                if (slowSince.containsKey(connection)) {
                    slowEnded = System.nanoTime();
                    slowSince.remove(connection);
                }
                idle.addFirst(connection);
                return reply;
            }
            if (hangs(connection, began, limit)) {
                throw kill(new Ending(
                                "was stopped because the module did not answer within "
                                        + TimeUnit.NANOSECONDS.toMillis(limit) + " ms",
                                false))
                        .failure(null);
            }
        } while (System.nanoTime() - deadline < 0 && !Thread.currentThread().isInterrupted());
        return Optional.empty();
    }

    /** Time behind an RSA generation does not count, unless that began when the request was already stuck. */
    private boolean hangs(LocalConnection connection, long began, long limit) {
        List<Long> generations = slowSince.containsKey(connection) ? List.of() : List.copyOf(slowSince.values());
        long since = began + Math.max(0, slowEnded - began);
        // Slightly early, so that the retry of a caller with the same timeout gets a new helper.
        return System.nanoTime() - since >= limit - 2 * limit / CHECKS_PER_TIMEOUT
                && generations.stream().allMatch(start -> start - since > limit / 2);
    }

    /** The caller has given up, but the session is busy until the module answers or turns out to hang. */
    private void awaitAbandoned(LocalConnection connection, long began, long limit) {
        try {
            await(connection, began, limit, began + Long.MAX_VALUE).ifPresent(MessageWriter::wipe);
        } catch (IOException e) {
            var _ = fail(connection);
        }
    }

    /** The closed connection is released, so that the callers who wait for one fail at once. */
    private Ending fail(LocalConnection connection) {
        Ending reason = kill(Ending.CRASHED);
        idle.addFirst(connection);
        return reason;
    }

    /** Returns the first reason. */
    private Ending kill(Ending reason) {
        if (endReason.compareAndSet(null, reason)) {
            process.destroyForcibly();
            connections.forEach(LocalConnection::close);
        }
        return Objects.requireNonNull(endReason.get());
    }

    boolean isAlive() {
        return endReason.get() == null && process.isAlive();
    }

    /** Lets the helper finalise the module, and waits until it has ended. */
    @Override
    public void close() {
        endReason.compareAndSet(null, new Ending("was stopped", false));
        Deadline.abort(process.getOutputStream());
        try {
            var _ = process.waitFor(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.destroyForcibly();
        connections.forEach(LocalConnection::close);
    }
}
