package io.craton.hsm.kubernetes;

import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.unix.DomainSocketAddress;
import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Serves gRPC on a Unix socket that only its owner and root can use. */
final class SocketServer implements AutoCloseable {
    static final int MAX_REQUEST_BYTES = KmsPlugin.MAX_PLAINTEXT_BYTES + 64 * 1024;

    /** Calls that are carried out at the same time. The others wait. */
    private static final int THREADS = 16;

    private static final int MAX_CALLS_PER_CONNECTION = 128;
    private static final int STOP_SECONDS = 3;

    /** S_IFMT and S_IFSOCK of inode(7). */
    private static final int FILE_TYPE_BITS = 0170000;

    private static final int SOCKET_TYPE = 0140000;

    private final ExecutorService workers = Executors.newFixedThreadPool(THREADS);
    private final EventLoopGroup events;
    private final Server server;

    /** The launchers set the umask, which protects the socket from the moment it exists. */
    SocketServer(Path socket, BindableService service) throws IOException {
        if (!Epoll.isAvailable()) {
            throw new IOException("cannot load the library for Unix sockets; " + System.getProperty("java.io.tmpdir")
                    + " must be writable and allow programs to run");
        }
        Files.createDirectories(socket.toAbsolutePath().resolveSibling(""));
        removeStale(socket);
        events = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
        server = NettyServerBuilder.forAddress(new DomainSocketAddress(socket.toString()))
                .channelType(EpollServerDomainSocketChannel.class)
                .bossEventLoopGroup(events)
                .workerEventLoopGroup(events)
                .withChildOption(ChannelOption.SO_KEEPALIVE, null)
                .executor(workers)
                .maxInboundMessageSize(MAX_REQUEST_BYTES)
                .maxConcurrentCallsPerConnection(MAX_CALLS_PER_CONNECTION)
                .addService(service)
                .intercept(new IndicatorRelay())
                .build();
        try {
            server.start();
            Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-------"));
        } catch (IOException e) {
            close();
            throw new IOException(
                    "cannot listen on " + socket + ": "
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage(),
                    e);
        }
    }

    /** Netty would replace any file, even the socket of a running process. */
    private static void removeStale(Path socket) throws IOException {
        if (!Files.exists(socket, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        if (((int) Files.getAttribute(socket, "unix:mode", LinkOption.NOFOLLOW_LINKS) & FILE_TYPE_BITS)
                != SOCKET_TYPE) {
            throw new IOException(socket + " exists, and is not a socket");
        }
        try (SocketChannel probe = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            probe.configureBlocking(false);
            probe.connect(UnixDomainSocketAddress.of(socket));
            throw new IOException("another process is listening on " + socket);
        } catch (ConnectException _) {
            Files.delete(socket);
        }
    }

    void awaitClosed() throws InterruptedException {
        server.awaitTermination();
    }

    /** Removes the socket, and lets calls in progress finish. */
    @Override
    public void close() {
        try {
            server.shutdown().awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        server.shutdownNow();
        events.shutdownGracefully(0, STOP_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(STOP_SECONDS, TimeUnit.SECONDS);
        workers.shutdownNow();
    }
}
