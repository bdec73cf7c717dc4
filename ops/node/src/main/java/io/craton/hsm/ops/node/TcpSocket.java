package io.craton.hsm.ops.node;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A TCP connection that some library of this process owns, reached through its file descriptor. The owner can close it
 * at any time, so the methods ignore errors of the kernel. Use it at once: a later connection may get the descriptor.
 * Linux only. Not thread-safe.
 */
final class TcpSocket {
    /** A socket option with an integer value. */
    record Option(int level, int name) {
        static final Option KEEP_ALIVE = new Option(SOL_SOCKET, 9);
        static final Option KEEP_IDLE_SECONDS = new Option(IPPROTO_TCP, 4);
        static final Option KEEP_INTERVAL_SECONDS = new Option(IPPROTO_TCP, 5);
        static final Option USER_TIMEOUT_MILLIS = new Option(IPPROTO_TCP, 18);
        /** Since Linux 6.15. */
        static final Option MAX_BACK_OFF_MILLIS = new Option(IPPROTO_TCP, 44);
    }

    private static final int AF_INET = 2;
    private static final int AF_INET6 = 10;
    private static final int SOL_SOCKET = 1;
    private static final int IPPROTO_TCP = 6;

    /** Unlike getpeername, this also works while the socket is connecting. */
    private static final Option PEER_NAME = new Option(SOL_SOCKET, 28);

    private static final Option TCP_INFO = new Option(IPPROTO_TCP, 11);

    /** The offsets of tcpi_retransmits and tcpi_rto in struct tcp_info. */
    private static final int RETRANSMITS_OFFSET = 2;

    private static final int RTO_OFFSET = 8;

    /** The size of struct sockaddr_in, which also covers the port of an IPv6 address and the two fields above. */
    private static final int BUFFER_BYTES = 16;

    private static final String TABLE_SIZE = "FDSize:";

    private static final MethodHandle GETSOCKNAME =
            function("getsockname", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, ADDRESS));
    private static final MethodHandle GETSOCKOPT =
            function("getsockopt", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, ADDRESS));
    private static final MethodHandle SETSOCKOPT =
            function("setsockopt", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle CONNECT =
            function("connect", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT));

    private final int descriptor;
    private final MemorySegment buffer;
    private final MemorySegment length;

    private TcpSocket(int descriptor, MemorySegment buffer, MemorySegment length) {
        this.descriptor = descriptor;
        this.buffer = buffer;
        this.length = length;
    }

    /** The connections from or to one of {@code ports}, including attempts. They are usable while the arena is open. */
    static List<TcpSocket> withPorts(Set<Integer> ports, Arena arena) throws IOException {
        MemorySegment buffer = arena.allocate(BUFFER_BYTES, Long.BYTES);
        MemorySegment length = arena.allocate(JAVA_INT);
        List<TcpSocket> found = new ArrayList<>();
        int descriptors = descriptorTableSize();
        for (int descriptor = 0; descriptor < descriptors; descriptor++) {
            TcpSocket socket = new TcpSocket(descriptor, buffer, length);
            int remote = socket.remotePort();
            if (remote != 0 && (ports.contains(remote) || ports.contains(socket.localPort()))) {
                found.add(socket);
            }
        }
        return found;
    }

    /** Trying each descriptor is cheaper than listing /proc/self/fd. */
    private static int descriptorTableSize() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/status")).stream()
                .filter(line -> line.startsWith(TABLE_SIZE))
                .map(line ->
                        Integer.parseInt(line.substring(TABLE_SIZE.length()).strip()))
                .findFirst()
                .orElseThrow(() -> new IOException("/proc/self/status has no " + TABLE_SIZE));
    }

    /** Zero for a file that is not a connection. */
    int remotePort() throws IOException {
        read(PEER_NAME);
        return portInBuffer();
    }

    private int localPort() throws IOException {
        clearBuffer();
        try {
            int _ = (int) GETSOCKNAME.invokeExact(descriptor, buffer, length);
        } catch (Throwable e) {
            throw failure(e);
        }
        return portInBuffer();
    }

    private int portInBuffer() {
        short family = buffer.get(JAVA_SHORT, 0);
        return family == AF_INET || family == AF_INET6
                ? Short.toUnsignedInt(buffer.get(JAVA_SHORT.withOrder(ByteOrder.BIG_ENDIAN), Short.BYTES))
                : 0;
    }

    /** The pause between the kernel's last retransmission and its next; zero if it is not retransmitting. */
    Duration backOff() throws IOException {
        read(TCP_INFO);
        return buffer.get(JAVA_BYTE, RETRANSMITS_OFFSET) == 0
                ? Duration.ZERO
                : Duration.of(buffer.get(JAVA_INT, RTO_OFFSET), ChronoUnit.MICROS);
    }

    int get(Option option) throws IOException {
        read(option);
        return buffer.get(JAVA_INT, 0);
    }

    void set(Option option, int value) throws IOException {
        buffer.set(JAVA_INT, 0, value);
        try {
            int _ = (int) SETSOCKOPT.invokeExact(descriptor, option.level(), option.name(), buffer, Integer.BYTES);
        } catch (Throwable e) {
            throw failure(e);
        }
    }

    /** Resets the connection, by connecting it to AF_UNSPEC. Its owner gets ECONNRESET, and closes the descriptor. */
    void reset() throws IOException {
        clearBuffer();
        try {
            int _ = (int) CONNECT.invokeExact(descriptor, buffer, BUFFER_BYTES);
        } catch (Throwable e) {
            throw failure(e);
        }
    }

    /** Leaves zeros in the buffer if the call fails. */
    private void read(Option option) throws IOException {
        clearBuffer();
        try {
            int _ = (int) GETSOCKOPT.invokeExact(descriptor, option.level(), option.name(), buffer, length);
        } catch (Throwable e) {
            throw failure(e);
        }
    }

    private void clearBuffer() {
        buffer.fill((byte) 0);
        length.set(JAVA_INT, 0, BUFFER_BYTES);
    }

    private static IOException failure(Throwable cause) {
        return new IOException("cannot call the C library: " + cause, cause);
    }

    @SuppressWarnings("restricted") // the launcher passes --enable-native-access
    private static MethodHandle function(String name, FunctionDescriptor descriptor) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), descriptor);
    }
}
