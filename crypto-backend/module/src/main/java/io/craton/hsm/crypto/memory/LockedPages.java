package io.craton.hsm.crypto.memory;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A memory mapping between two guard pages. It is locked in RAM, excluded from core dumps, and zeroed or absent in a
 * forked child (Linux mmap(2), mlock(2), madvise(2)). Any failure is fatal, except a failure to lock if unlocked memory
 * is allowed. If the kernel supports memfd_secret(2), the pages are also removed from the kernel's own mapping, so that
 * neither a debugger nor root can read them through /proc/PID/mem.
 */
final class LockedPages implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LockedPages.class);

    private static final int PROT_NONE = 0;
    private static final int PROT_READ_WRITE = 3;
    private static final int MAP_SHARED_FIXED = 0x11;
    private static final int MAP_PRIVATE_FIXED_ANONYMOUS = 0x32;
    private static final int MAP_PRIVATE_ANONYMOUS = 0x22;
    private static final int MADV_DONTFORK = 10;
    private static final int MADV_DONTDUMP = 16;
    private static final int MADV_WIPEONFORK = 18;
    private static final int RLIMIT_MEMLOCK = 8;

    /** The system call number, which is the same on x86-64 and arm64. The C library has no wrapper. */
    private static final long MEMFD_SECRET = 447;

    private static final long CLOSE_ON_EXEC = 0x80000;

    private static final Linker LINKER = Linker.nativeLinker();
    private static final StructLayout ERRNO_LAYOUT = Linker.Option.captureStateLayout();
    private static final VarHandle ERRNO = ERRNO_LAYOUT.varHandle(MemoryLayout.PathElement.groupElement("errno"));
    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG;
    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;

    private static final MethodHandle MMAP =
            function("mmap", FunctionDescriptor.of(LONG, LONG, LONG, INT, INT, INT, LONG));
    private static final MethodHandle MUNMAP = function("munmap", FunctionDescriptor.of(INT, LONG, LONG));
    private static final MethodHandle MLOCK = function("mlock", FunctionDescriptor.of(INT, LONG, LONG));
    private static final MethodHandle MADVISE = function("madvise", FunctionDescriptor.of(INT, LONG, LONG, INT));
    private static final MethodHandle GETRLIMIT =
            function("getrlimit", FunctionDescriptor.of(INT, INT, ValueLayout.ADDRESS));
    private static final MethodHandle SETRLIMIT =
            function("setrlimit", FunctionDescriptor.of(INT, INT, ValueLayout.ADDRESS));
    private static final MethodHandle GETPAGESIZE = function("getpagesize", FunctionDescriptor.of(INT));
    private static final MethodHandle SYSCALL = LINKER.downcallHandle(
            LINKER.defaultLookup().findOrThrow("syscall"),
            FunctionDescriptor.of(LONG, LONG, LONG),
            Linker.Option.firstVariadicArg(1),
            Linker.Option.captureCallState("errno"));
    private static final MethodHandle FTRUNCATE = function("ftruncate", FunctionDescriptor.of(INT, INT, LONG));
    private static final MethodHandle CLOSE = function("close", FunctionDescriptor.of(INT, INT));

    private final Arena arena = Arena.ofShared();
    private final MemorySegment segment;
    private final long mapping;
    private final long mappingBytes;

    private LockedPages(long mapping, long mappingBytes, long usable, long bytes) {
        this.mapping = mapping;
        this.mappingBytes = mappingBytes;
        this.segment = MemorySegment.ofAddress(usable).reinterpret(bytes, arena, null);
    }

    private static MethodHandle function(String name, FunctionDescriptor descriptor) {
        return LINKER.downcallHandle(
                LINKER.defaultLookup().findOrThrow(name), descriptor, Linker.Option.captureCallState("errno"));
    }

    /**
     * Maps {@code bytes}, a multiple of the page size.
     *
     * @param mayBeUnlocked whether to continue with a warning if the pages cannot be locked
     */
    static LockedPages map(long bytes, boolean mayBeUnlocked) {
        try (Arena scratch = Arena.ofConfined()) {
            MemorySegment state = scratch.allocate(ERRNO_LAYOUT);
            long page = (int) GETPAGESIZE.invokeExact(state);
            long total = bytes + 2 * page;
            long base = (long) MMAP.invokeExact(state, 0L, total, PROT_NONE, MAP_PRIVATE_ANONYMOUS, -1, 0L);
            if (base == -1) {
                throw failure("mmap", total, state);
            }
            long usable = base + page;
            try {
                if (mapSecret(usable, bytes, state) && populateSecret(usable, bytes, page, state)) {
                    advise(usable, bytes, MADV_DONTFORK, state);
                } else {
                    mapOrdinary(usable, bytes, state);
                    lock(usable, bytes, mayBeUnlocked, state);
                }
                advise(usable, bytes, MADV_DONTDUMP, state);
                LockedPages pages = new LockedPages(base, total, usable, bytes);
                // Touch every page, so that a lack of memory shows now and not when a secret is stored.
                pages.segment.fill((byte) 0);
                return pages;
            } catch (SecretMemoryException e) {
                unmap(base, total, state);
                throw e;
            }
        } catch (Throwable e) {
            throw rethrown(e);
        }
    }

    /** Returns false if the kernel does not support memfd_secret or refuses the request. */
    private static boolean mapSecret(long usable, long bytes, MemorySegment state) throws Throwable {
        int descriptor = (int) (long) SYSCALL.invokeExact(state, MEMFD_SECRET, CLOSE_ON_EXEC);
        if (descriptor < 0) {
            return false;
        }
        boolean isMapped = (int) FTRUNCATE.invokeExact(state, descriptor, bytes) == 0
                && (long) MMAP.invokeExact(state, usable, bytes, PROT_READ_WRITE, MAP_SHARED_FIXED, descriptor, 0L)
                        == usable;
        require("close", (int) CLOSE.invokeExact(state, descriptor), bytes, state);
        return isMapped;
    }

    /**
     * Allocates the pages of a memfd_secret mapping, and returns false if the kernel refuses. Recent kernels charge each page when it is first
     * touched, against one RLIMIT_MEMLOCK for all processes of the user, root included. Touching a page beyond that limit raises SIGBUS, whereas
     * a system call that writes to the page fails with EFAULT.
     */
    private static boolean populateSecret(long usable, long bytes, long page, MemorySegment state) throws Throwable {
        for (long address = usable; address < usable + bytes; address += page) {
            if ((int) GETRLIMIT.invokeExact(state, RLIMIT_MEMLOCK, MemorySegment.ofAddress(address)) != 0) {
                LOG.warn(
                        "using ordinary locked memory, which root can read, because the processes of this user have"
                                + " used up RLIMIT_MEMLOCK ({} bytes) for memfd_secret; raise the limit (ulimit -l, or"
                                + " LimitMEMLOCK of the service)",
                        Long.toUnsignedString(lockLimit()));
                return false;
            }
        }
        return true;
    }

    private static void mapOrdinary(long usable, long bytes, MemorySegment state) throws Throwable {
        long mapped =
                (long) MMAP.invokeExact(state, usable, bytes, PROT_READ_WRITE, MAP_PRIVATE_FIXED_ANONYMOUS, -1, 0L);
        if (mapped != usable) {
            throw failure("mmap", bytes, state);
        }
        advise(usable, bytes, MADV_WIPEONFORK, state);
    }

    private static void advise(long usable, long bytes, int advice, MemorySegment state) throws Throwable {
        require("madvise", (int) MADVISE.invokeExact(state, usable, bytes, advice), bytes, state);
    }

    private static void lock(long usable, long bytes, boolean mayBeUnlocked, MemorySegment state) throws Throwable {
        if ((int) MLOCK.invokeExact(state, usable, bytes) == 0) {
            return;
        }
        String reason = "mlock of " + bytes + " bytes failed (errno " + (int) ERRNO.get(state, 0L)
                + "): RLIMIT_MEMLOCK is " + Long.toUnsignedString(lockLimit())
                + " bytes; raise it for this process (ulimit -l, or LimitMEMLOCK of the service)";
        if (!mayBeUnlocked) {
            throw new SecretMemoryException(reason);
        }
        LOG.warn("continuing with unlocked memory, so secrets may be written to swap: {}", reason);
    }

    private static long lockLimit() throws Throwable {
        try (Arena scratch = Arena.ofConfined()) {
            MemorySegment state = scratch.allocate(ERRNO_LAYOUT);
            MemorySegment limits = scratch.allocate(LONG, 2);
            require("getrlimit", (int) GETRLIMIT.invokeExact(state, RLIMIT_MEMLOCK, limits), 0, state);
            return limits.getAtIndex(LONG, 0);
        }
    }

    /** Raises the soft RLIMIT_MEMLOCK to the hard limit. If that is too low, the first lock that exceeds it fails. */
    static void raiseLockLimit() {
        try (Arena scratch = Arena.ofConfined()) {
            MemorySegment state = scratch.allocate(ERRNO_LAYOUT);
            MemorySegment limits = scratch.allocate(LONG, 2);
            require("getrlimit", (int) GETRLIMIT.invokeExact(state, RLIMIT_MEMLOCK, limits), 0, state);
            if (limits.getAtIndex(LONG, 0) != limits.getAtIndex(LONG, 1)) {
                limits.setAtIndex(LONG, 0, limits.getAtIndex(LONG, 1));
                require("setrlimit", (int) SETRLIMIT.invokeExact(state, RLIMIT_MEMLOCK, limits), 0, state);
            }
        } catch (Throwable e) {
            throw rethrown(e);
        }
    }

    private static void require(String call, int result, long bytes, MemorySegment state) {
        if (result != 0) {
            throw failure(call, bytes, state);
        }
    }

    private static SecretMemoryException failure(String call, long bytes, MemorySegment state) {
        return new SecretMemoryException(
                call + " for " + bytes + " bytes of secret memory failed (errno " + (int) ERRNO.get(state, 0L) + ")");
    }

    private static RuntimeException rethrown(Throwable thrown) {
        return switch (thrown) {
            case RuntimeException e -> e;
            case Error e -> throw e;
            default -> new IllegalStateException(thrown);
        };
    }

    private static void unmap(long base, long bytes, MemorySegment state) throws Throwable {
        require("munmap", (int) MUNMAP.invokeExact(state, base, bytes), bytes, state);
    }

    /** The usable bytes; access after {@link #close} throws. */
    MemorySegment segment() {
        return segment;
    }

    /** Wipes and unmaps. */
    @Override
    public void close() {
        segment.fill((byte) 0);
        arena.close();
        try (Arena scratch = Arena.ofConfined()) {
            unmap(mapping, mappingBytes, scratch.allocate(ERRNO_LAYOUT));
        } catch (Throwable e) {
            throw rethrown(e);
        }
    }
}
