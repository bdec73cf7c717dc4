package io.craton.hsm.auth.application;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Looks up the groups of a user in the system's databases (nsswitch.conf(5)). Thread-safe. */
final class UserGroups {
    /** struct group of glibc and musl on 64-bit Linux: two pointers, the group ID, and a pointer. */
    private static final long GID_OFFSET = 16;

    private static final long GROUP_BYTES = 32;

    /** struct passwd there: two pointers, the user ID, the group ID, and three pointers. */
    private static final long PRIMARY_GID_OFFSET = 20;

    private static final long PASSWD_BYTES = 48;

    /** An entry lists all members of the group. This holds about ten thousand. */
    private static final long ENTRY_BYTES = 256 * 1024;

    /** Further groups of a user are ignored. */
    private static final int MAX_GROUPS = 4096;

    /** getgrouplist(3) adds a group of the caller's choice to its result. No group has this ID. */
    private static final int NO_GROUP = -1;

    private static final FunctionDescriptor LOOKUP =
            FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS);
    private static final MethodHandle GETGRNAM_R = function("getgrnam_r", LOOKUP);
    private static final MethodHandle GETPWNAM_R = function("getpwnam_r", LOOKUP);
    private static final MethodHandle GETGROUPLIST =
            function("getgrouplist", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT, ADDRESS, ADDRESS));

    private UserGroups() {}

    /**
     * Whether {@code group} is the primary group of {@code user}, or lists it as a member; false if either is unknown. A
     * process need not have its user's primary group: with sg(1), the user can choose any of its groups.
     */
    static boolean isMember(String user, String group) {
        try (Arena arena = Arena.ofConfined()) {
            OptionalInt gid = gidOf(GETGRNAM_R, group, GROUP_BYTES, GID_OFFSET, arena);
            return gid.isPresent() && groupsOf(user, arena).anyMatch(id -> id != NO_GROUP && id == gid.getAsInt());
        } catch (Throwable e) {
            throw new IllegalStateException("cannot look up the group " + group, e);
        }
    }

    private static OptionalInt gidOf(MethodHandle lookup, String name, long structBytes, long gidOffset, Arena arena)
            throws Throwable {
        MemorySegment entry = arena.allocate(structBytes, Long.BYTES);
        MemorySegment found = arena.allocate(ADDRESS);
        int error = (int)
                lookup.invokeExact(arena.allocateFrom(name), entry, arena.allocate(ENTRY_BYTES), ENTRY_BYTES, found);
        return error == 0 && found.get(JAVA_LONG, 0) != 0
                ? OptionalInt.of(entry.get(JAVA_INT, gidOffset))
                : OptionalInt.empty();
    }

    private static IntStream groupsOf(String user, Arena arena) throws Throwable {
        // The zero of an entry that the call leaves untouched would be the group root.
        MemorySegment groups = arena.allocate(JAVA_INT, MAX_GROUPS).fill((byte) NO_GROUP);
        MemorySegment count = arena.allocateFrom(JAVA_INT, MAX_GROUPS);
        int primary =
                gidOf(GETPWNAM_R, user, PASSWD_BYTES, PRIMARY_GID_OFFSET, arena).orElse(NO_GROUP);
        int _ = (int) GETGROUPLIST.invokeExact(arena.allocateFrom(user), primary, groups, count);
        return IntStream.of(groups.toArray(JAVA_INT)).limit(Math.max(0, count.get(JAVA_INT, 0)));
    }

    private static MethodHandle function(String name, FunctionDescriptor descriptor) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), descriptor);
    }
}
