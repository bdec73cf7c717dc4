package io.craton.hsm.auth.application;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.channels.SocketChannel;
import jdk.net.ExtendedSocketOptions;
import jdk.net.UnixDomainPrincipal;

/**
 * The user and group of the process at the other end of a Unix socket, as reported by the kernel (SO_PEERCRED,
 * unix(7)). The JDK returns names from getpwuid_r(3), or the numeric ID if there is no name; getpwnam_r(3) converts the
 * user name back to its ID.
 */
public record LocalUser(int uid, String name, String group) {
    /** struct passwd of glibc and musl on 64-bit Linux: two pointers, then the user id. */
    private static final long UID_OFFSET = 16;

    private static final long PASSWD_BYTES = 64;

    /** Larger than any entry that the JDK's call to getpwuid_r can return. */
    private static final long ENTRY_BYTES = 64 * 1024;

    private static final MethodHandle GETPWNAM_R = getpwnamR();

    private static MethodHandle getpwnamR() {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow("getpwnam_r"),
                FunctionDescriptor.of(
                        ValueLayout.JAVA_INT,
                        ValueLayout.ADDRESS,
                        ValueLayout.ADDRESS,
                        ValueLayout.ADDRESS,
                        ValueLayout.JAVA_LONG,
                        ValueLayout.ADDRESS));
    }

    public static LocalUser of(SocketChannel peer) throws IOException {
        UnixDomainPrincipal principal = peer.getOption(ExtendedSocketOptions.SO_PEERCRED);
        String name = principal.user().getName();
        return new LocalUser(uidOf(name), name, principal.group().getName());
    }

    /** Whether the process runs with this group, or its user belongs to the group. */
    public boolean isIn(String wanted) {
        return group.equals(wanted) || UserGroups.isMember(name, wanted);
    }

    private static int uidOf(String name) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment passwd = arena.allocate(PASSWD_BYTES, Long.BYTES);
            MemorySegment found = arena.allocate(ValueLayout.ADDRESS);
            int error = (int) GETPWNAM_R.invokeExact(
                    arena.allocateFrom(name), passwd, arena.allocate(ENTRY_BYTES), ENTRY_BYTES, found);
            if (error == 0 && found.get(ValueLayout.JAVA_LONG, 0) != 0) {
                return passwd.get(ValueLayout.JAVA_INT, UID_OFFSET);
            }
        } catch (Throwable e) {
            throw new IOException("cannot look up the user of a connection", e);
        }
        return numeric(name);
    }

    private static int numeric(String name) throws IOException {
        try {
            return Integer.parseUnsignedInt(name);
        } catch (NumberFormatException e) {
            throw new IOException("cannot determine the user ID of a connection", e);
        }
    }
}
