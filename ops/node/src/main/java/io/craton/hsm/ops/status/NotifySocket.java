package io.craton.hsm.ops.status;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout.PathElement;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/**
 * The Unix datagram socket on which systemd receives notifications (sd_notify(3)). The JDK has only stream sockets in
 * this family, so this class calls the C library. Thread-safe.
 *
 * @param name an absolute path, or {@code @} followed by a name in the abstract namespace (unix(7))
 */
record NotifySocket(String name) {
    private static final short AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int SOCK_CLOEXEC = 0x80000;
    private static final int MSG_DONTWAIT = 0x40;
    private static final int SUN_PATH_BYTES = 108;

    private static final VarHandle ERRNO =
            Linker.Option.captureStateLayout().varHandle(PathElement.groupElement("errno"));
    private static final MethodHandle SOCKET =
            function("socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
    private static final MethodHandle SENDTO = function(
            "sendto", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle CLOSE = function("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

    /** Sends one datagram. Fails instead of blocking if the receiver's queue is full. */
    void send(String message) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment address = address(arena);
            MemorySegment bytes = arena.allocateFrom(JAVA_BYTE, message.getBytes(StandardCharsets.UTF_8));
            int socket = call(arena, SOCKET, (int) AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
            try {
                call(arena, SENDTO, socket, bytes, bytes.byteSize(), MSG_DONTWAIT, address, (int) address.byteSize());
            } finally {
                call(arena, CLOSE, socket);
            }
        }
    }

    /** A {@code struct sockaddr_un} without padding, which would become part of an abstract name. */
    private MemorySegment address(Arena arena) throws IOException {
        byte[] path = name.getBytes(StandardCharsets.UTF_8);
        if (!(name.startsWith("/") || name.startsWith("@")) || path.length > SUN_PATH_BYTES) {
            throw new IOException(name + " is not the name of a Unix socket");
        }
        if (name.startsWith("@")) {
            path[0] = 0;
        }
        MemorySegment address = arena.allocate((long) Short.BYTES + path.length, Short.BYTES);
        address.set(JAVA_SHORT, 0, AF_UNIX);
        MemorySegment.copy(path, 0, address, JAVA_BYTE, Short.BYTES, path.length);
        return address;
    }

    private int call(Arena arena, MethodHandle function, Object... arguments) throws IOException {
        MemorySegment state = arena.allocate(Linker.Option.captureStateLayout());
        Number result;
        try {
            result = (Number) function.invokeWithArguments(
                    Stream.concat(Stream.of(state), Stream.of(arguments)).toList());
        } catch (Throwable e) {
            throw new IOException("cannot call the C library: " + e, e);
        }
        if (result.longValue() < 0) {
            throw new IOException("sending to " + name + " failed with errno " + (int) ERRNO.get(state, 0L));
        }
        return result.intValue();
    }

    @SuppressWarnings("restricted") // the launcher passes --enable-native-access
    private static MethodHandle function(String name, FunctionDescriptor descriptor) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), descriptor, Linker.Option.captureCallState("errno"));
    }
}
