package io.craton.hsm.gateway;

import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A listening Unix socket and its file. A file left by a dead process is replaced; one that is in use is not.
 * Closing removes the file unless another process has replaced it.
 */
final class ListeningSocket implements Listener {
    /** Connections that the kernel queues while the acceptor is busy. A refused client retries. */
    private static final int BACKLOG = 128;

    private final ServerSocketChannel channel;
    private final Path path;
    private final @Nullable Object fileKey;

    /** Set before the mode is changed, and never reset: connections of any user may wait in the queue. */
    private volatile boolean forAllUsers;

    private ListeningSocket(ServerSocketChannel channel, Path path, PosixFileAttributes file) {
        this.channel = channel;
        this.path = path;
        this.fileKey = file.fileKey();
    }

    /** Opens the socket for its owner and group (mode 0660). */
    static ListeningSocket open(Path path) throws GatewayStartException {
        Path directory = Objects.requireNonNullElse(path.toAbsolutePath().getParent(), Path.of("/"));
        if (!Files.isDirectory(directory)) {
            throw refusal(path, "the directory " + directory + " does not exist", null);
        }
        removeStale(path);
        ServerSocketChannel channel = null;
        try {
            channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
            channel.bind(UnixDomainSocketAddress.of(path), BACKLOG);
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-rw----"));
            return new ListeningSocket(
                    channel, path, Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS));
        } catch (IOException e) {
            closeAfter(e, channel);
            throw refusal(path, "cannot listen (" + e.getMessage() + ")", e);
        }
    }

    /** Lets every user connect (mode 0666). */
    synchronized void openToAllUsers() throws IOException {
        if (!forAllUsers) {
            forAllUsers = true;
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-rw-rw-"));
        }
    }

    boolean isOpenToAllUsers() {
        return forAllUsers;
    }

    private static void removeStale(Path path) throws GatewayStartException {
        if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        try {
            BasicFileAttributes attributes =
                    Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (!attributes.isOther()) {
                throw refusal(path, "the file exists and is not a socket", null);
            }
            if (answers(path)) {
                throw refusal(path, "in use by another process", null);
            }
            Files.delete(path);
        } catch (IOException e) {
            throw refusal(path, "cannot replace the existing file (" + e.getMessage() + ")", e);
        }
    }

    /** Non-blocking, because a blocking connect to a stopped process with a full queue would hang. */
    private static boolean answers(Path path) throws IOException {
        try (SocketChannel probe = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            probe.configureBlocking(false);
            // Connected or still connecting (the queue is full): either way a process is listening.
            boolean connected = probe.connect(UnixDomainSocketAddress.of(path));
            return connected || probe.isConnectionPending();
        } catch (ConnectException refused) {
            return false;
        }
    }

    private static @Nullable Object fileKey(Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                .fileKey();
    }

    private static void closeAfter(IOException failure, @Nullable ServerSocketChannel channel) {
        if (channel != null) {
            try {
                channel.close();
            } catch (IOException e) {
                failure.addSuppressed(e);
            }
        }
    }

    private static GatewayStartException refusal(Path path, String reason, @Nullable Throwable cause) {
        return new GatewayStartException("gateway socket " + path + ": " + reason, cause);
    }

    @Override
    public SocketChannel accept() throws IOException {
        return channel.accept();
    }

    @Override
    public boolean isOpen() {
        return channel.isOpen();
    }

    @Override
    public void close() throws IOException {
        channel.close();
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS) && Objects.equals(fileKey(path), fileKey)) {
            Files.delete(path);
        }
    }
}
