package io.craton.hsm.gateway;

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

/** Looks up the supplementary groups of a user in the system's group database (nsswitch.conf(5)). Thread-safe. */
final class UserGroups {
    /** struct group of glibc and musl on 64-bit Linux: two pointers, the group ID, and a pointer. */
    private static final long GID_OFFSET = 16;

    private static final long GROUP_BYTES = 32;

    /** An entry lists all members of the group. This holds about ten thousand. */
    private static final long ENTRY_BYTES = 256 * 1024;

    /** Further groups of a user are ignored. */
    private static final int MAX_GROUPS = 4096;

    /** getgrouplist(3) adds a group of the caller's choice to its result. No group has this ID. */
    private static final int NO_GROUP = -1;

    private static final MethodHandle GETGRNAM_R =
            function("getgrnam_r", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS));
    private static final MethodHandle GETGROUPLIST =
            function("getgrouplist", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT, ADDRESS, ADDRESS));

    private UserGroups() {}

    /** Whether the database lists {@code user} as a member of {@code group}; false if either is unknown. */
    static boolean isMember(String user, String group) {
        try (Arena arena = Arena.ofConfined()) {
            OptionalInt gid = gidOf(group, arena);
            return gid.isPresent() && groupsOf(user, arena).anyMatch(id -> id != NO_GROUP && id == gid.getAsInt());
        } catch (Throwable e) {
            throw new IllegalStateException("cannot look up the group " + group, e);
        }
    }

    private static OptionalInt gidOf(String group, Arena arena) throws Throwable {
        MemorySegment entry = arena.allocate(GROUP_BYTES, Long.BYTES);
        MemorySegment found = arena.allocate(ADDRESS);
        int error = (int) GETGRNAM_R.invokeExact(
                arena.allocateFrom(group), entry, arena.allocate(ENTRY_BYTES), ENTRY_BYTES, found);
        return error == 0 && found.get(JAVA_LONG, 0) != 0
                ? OptionalInt.of(entry.get(JAVA_INT, GID_OFFSET))
                : OptionalInt.empty();
    }

    private static IntStream groupsOf(String user, Arena arena) throws Throwable {
        // The zero of an entry that the call leaves untouched would be the group root.
        MemorySegment groups = arena.allocate(JAVA_INT, MAX_GROUPS).fill((byte) NO_GROUP);
        MemorySegment count = arena.allocateFrom(JAVA_INT, MAX_GROUPS);
        int _ = (int) GETGROUPLIST.invokeExact(arena.allocateFrom(user), NO_GROUP, groups, count);
        return IntStream.of(groups.toArray(JAVA_INT)).limit(Math.max(0, count.get(JAVA_INT, 0)));
    }

    private static MethodHandle function(String name, FunctionDescriptor descriptor) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), descriptor);
    }
}
