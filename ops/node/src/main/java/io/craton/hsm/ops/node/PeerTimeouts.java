package io.craton.hsm.ops.node;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteOrder;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/**
 * Makes the kernel close connections between nodes whose other end has disappeared. If a machine fails and its node
 * returns at another address, as a pod does, nothing resets the old connections. Linux would retransmit for a quarter
 * of an hour, and neither Ratis nor Pekko would look the name up again before that. They offer no way to set socket
 * options, so this class finds their sockets among the open files of the process.
 */
final class PeerTimeouts {
    /** Only a peer's kernel has to answer, so a pause of its process is not a timeout until its buffers are full. */
    static final int SILENCE_SECONDS = 15;

    private static final int PROBE_SECONDS = 5;

    private static final int AF_INET = 2;
    private static final int AF_INET6 = 10;
    private static final int SOL_SOCKET = 1;
    private static final int SO_KEEPALIVE = 9;
    private static final int IPPROTO_TCP = 6;
    private static final int TCP_KEEPIDLE = 4;
    private static final int TCP_KEEPINTVL = 5;
    private static final int TCP_USER_TIMEOUT = 18;

    /** The size of struct sockaddr_storage. */
    private static final int ADDRESS_BYTES = 128;

    private static final FunctionDescriptor GET_NAME = FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, ADDRESS);
    private static final MethodHandle GETPEERNAME = function("getpeername", GET_NAME);
    private static final MethodHandle GETSOCKNAME = function("getsockname", GET_NAME);
    private static final MethodHandle SETSOCKOPT =
            function("setsockopt", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT));

    private PeerTimeouts() {}

    /**
     * Sets the timeouts of all current connections from or to one of {@code ports}. Call periodically. If a descriptor
     * is reused meanwhile, another connection gets the timeouts, which does no harm.
     */
    static void apply(Set<Integer> ports) throws IOException {
        try (Arena arena = Arena.ofConfined();
                DirectoryStream<Path> files = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            MemorySegment address = arena.allocate(ADDRESS_BYTES, Long.BYTES);
            MemorySegment number = arena.allocate(JAVA_INT);
            for (Path file : files) {
                int socket = Integer.parseInt(String.valueOf(file.getFileName()));
                int remote = port(GETPEERNAME, socket, address, number);
                if (remote != 0
                        && (ports.contains(remote) || ports.contains(port(GETSOCKNAME, socket, address, number)))) {
                    set(socket, IPPROTO_TCP, TCP_USER_TIMEOUT, SILENCE_SECONDS * 1000, number);
                    set(socket, IPPROTO_TCP, TCP_KEEPIDLE, PROBE_SECONDS, number);
                    set(socket, IPPROTO_TCP, TCP_KEEPINTVL, PROBE_SECONDS, number);
                    set(socket, SOL_SOCKET, SO_KEEPALIVE, 1, number);
                }
            }
        }
    }

    /** The port at one end of a socket; 0 for other files. It has the same offset in both address families. */
    private static int port(MethodHandle getName, int socket, MemorySegment address, MemorySegment length)
            throws IOException {
        length.set(JAVA_INT, 0, ADDRESS_BYTES);
        try {
            if ((int) getName.invokeExact(socket, address, length) != 0) {
                return 0;
            }
        } catch (Throwable e) {
            throw new IOException("cannot call the C library: " + e, e);
        }
        short family = address.get(JAVA_SHORT, 0);
        return family == AF_INET || family == AF_INET6
                ? Short.toUnsignedInt(address.get(JAVA_SHORT.withOrder(ByteOrder.BIG_ENDIAN), Short.BYTES))
                : 0;
    }

    /** Ignores the result, because the socket may have been closed. */
    private static void set(int socket, int level, int option, int value, MemorySegment buffer) throws IOException {
        buffer.set(JAVA_INT, 0, value);
        try {
            int _ = (int) SETSOCKOPT.invokeExact(socket, level, option, buffer, Integer.BYTES);
        } catch (Throwable e) {
            throw new IOException("cannot call the C library: " + e, e);
        }
    }

    @SuppressWarnings("restricted") // the launcher passes --enable-native-access
    private static MethodHandle function(String name, FunctionDescriptor descriptor) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), descriptor);
    }
}
