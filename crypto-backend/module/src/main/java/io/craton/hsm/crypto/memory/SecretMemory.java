package io.craton.hsm.crypto.memory;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.secret.SecretStore;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores secrets in locked memory. Slabs are divided into slots of a few fixed sizes. A new slab is mapped only when
 * the others are full, and only up to a limit, because every byte counts against RLIMIT_MEMLOCK. Only secrets in use
 * are stored here, not sealed ones. Thread-safe.
 */
public final class SecretMemory implements SecretStore, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SecretMemory.class);

    /** The largest secret, equal to one chunk. More than twenty times the size of a 4096-bit key. */
    public static final int MAX_SECRET_BYTES = 64 * 1024;

    /** The unit that locked memory grows by. */
    static final int SLAB_BYTES = 1024 * 1024;

    /** The locked memory limit of a process: enough for 50,000 loaded RSA-2048 keys. RLIMIT_MEMLOCK may be lower. */
    static final int LIMIT_BYTES = 64 * 1024 * 1024;

    /** A chunk is divided into slots of one size. */
    static final int CHUNK_BYTES = MAX_SECRET_BYTES;

    /**
     * Sized for AES keys and PINs, EC keys, PKCS#8 of RSA-2048, 3072 and 4096 (with little waste), and larger values.
     */
    private static final int[] SLOT_BYTES = {
        32, 64, 128, 256, 512, 1024, 1248, 1856, 2432, 4096, 8192, 16_384, 32_768, CHUNK_BYTES
    };

    private static final AtomicReference<@Nullable SecretMemory> OF_PROCESS = new AtomicReference<>();

    /** Guarded by {@link #OF_PROCESS}. */
    private static boolean processMayBeUnlocked;

    private final int limitBytes;
    private final boolean mayBeUnlocked;
    private final ReentrantLock lock = new ReentrantLock();
    private final List<LockedPages> slabs = new ArrayList<>();
    private final Deque<MemorySegment> freeChunks = new ArrayDeque<>();
    /** The chunks that have a free slot, per slot size. */
    private final List<Deque<Chunk>> chunksWithFreeSlots = new ArrayList<>();

    private boolean closed;

    private SecretMemory(int limitBytes, boolean mayBeUnlocked) {
        this.limitBytes = limitBytes;
        this.mayBeUnlocked = mayBeUnlocked;
        for (int i = 0; i < SLOT_BYTES.length; i++) {
            chunksWithFreeSlots.add(new ArrayDeque<>());
        }
    }

    /**
     * The process-wide instance, mapped on first use and never unmapped. It is shared because the limit applies per
     * process.
     */
    public static SecretMemory ofProcess() {
        SecretMemory memory = OF_PROCESS.get();
        return memory == null ? openForProcess() : memory;
    }

    private static SecretMemory openForProcess() {
        synchronized (OF_PROCESS) {
            SecretMemory memory = OF_PROCESS.get();
            if (memory == null) {
                memory = open(LIMIT_BYTES, processMayBeUnlocked);
                OF_PROCESS.set(memory);
            }
            return memory;
        }
    }

    /**
     * Lets this process continue with a warning if memory cannot be locked. Has no effect once the process-wide
     * instance exists.
     */
    public static void allowUnlocked() {
        synchronized (OF_PROCESS) {
            processMayBeUnlocked = true;
        }
    }

    /**
     * Maps and locks the first slab.
     *
     * @throws SecretMemoryException if locking is required and fails
     */
    static SecretMemory open(int limitBytes, boolean mayBeUnlocked) {
        LockedPages.raiseLockLimit();
        SecretMemory memory = new SecretMemory(limitBytes, mayBeUnlocked);
        memory.addSlab();
        return memory;
    }

    /**
     * Copies {@code source} into locked memory and wipes the array, even on failure.
     *
     * @throws SecretMemoryException if the locked memory limit is reached
     * @throws IllegalArgumentException if the secret is larger than {@link #MAX_SECRET_BYTES}
     */
    @Override
    public Secret take(byte[] source) {
        try {
            if (source.length > MAX_SECRET_BYTES) {
                throw new IllegalArgumentException(
                        "the secret has " + source.length + " bytes; the limit is " + MAX_SECRET_BYTES);
            }
            Slot slot = allocate(source.length);
            MemorySegment.copy(source, 0, slot.segment(), ValueLayout.JAVA_BYTE, 0, source.length);
            return new SlabSecret(slot, source.length);
        } finally {
            Secrets.wipe(source);
        }
    }

    /** Like {@link #take}, but returns {@code DEVICE_MEMORY} if the limit is reached. */
    public Outcome<Secret> hold(byte[] source) {
        try {
            return Outcome.done(take(source));
        } catch (SecretMemoryException e) {
            LOG.error("cannot store a secret in locked memory: {}", e.getMessage());
            return Outcome.refused(Fault.DEVICE_MEMORY);
        }
    }

    private Slot allocate(int bytes) {
        int size = sizeFor(bytes);
        lock.lock();
        try {
            if (closed) {
                throw new IllegalStateException("secret memory is closed");
            }
            Deque<Chunk> chunks = chunksWithFreeSlots.get(size);
            Chunk chunk = chunks.peek();
            if (chunk == null) {
                chunk = new Chunk(this, size, takeChunk(), SLOT_BYTES[size]);
                chunks.push(chunk);
            }
            Slot slot = chunk.takeSlot();
            if (!chunk.hasFree()) {
                chunks.remove(chunk);
            }
            return slot;
        } finally {
            lock.unlock();
        }
    }

    private static int sizeFor(int bytes) {
        int size = 0;
        while (SLOT_BYTES[size] < bytes) {
            size++;
        }
        return size;
    }

    private MemorySegment takeChunk() {
        MemorySegment chunk = freeChunks.poll();
        if (chunk == null) {
            addSlab();
            chunk = freeChunks.remove();
        }
        return chunk;
    }

    private void addSlab() {
        if ((long) (slabs.size() + 1) * SLAB_BYTES > limitBytes) {
            throw new SecretMemoryException("secret memory has reached its limit of " + limitBytes + " bytes");
        }
        LockedPages pages = LockedPages.map(SLAB_BYTES, mayBeUnlocked);
        slabs.add(pages);
        for (int offset = 0; offset < SLAB_BYTES; offset += CHUNK_BYTES) {
            freeChunks.add(pages.segment().asSlice(offset, CHUNK_BYTES));
        }
    }

    /** Returns a wiped slot to its chunk. */
    private void release(Chunk chunk, Slot slot) {
        lock.lock();
        try {
            if (closed) {
                return;
            }
            Deque<Chunk> chunks = chunksWithFreeSlots.get(chunk.size);
            if (!chunk.hasFree()) {
                chunks.push(chunk);
            }
            chunk.putSlot(slot.index());
            if (chunk.isEmpty()) {
                chunks.remove(chunk);
                freeChunks.push(chunk.memory);
            }
        } finally {
            lock.unlock();
        }
    }

    /** The total of locked bytes, used or free. */
    public long lockedBytes() {
        lock.lock();
        try {
            return (long) slabs.size() * SLAB_BYTES;
        } finally {
            lock.unlock();
        }
    }

    /** Wipes and unmaps all memory. Reading a secret that is still open then throws. */
    @Override
    public void close() {
        lock.lock();
        try {
            if (!closed) {
                closed = true;
                slabs.forEach(LockedPages::close);
                slabs.clear();
            }
        } finally {
            lock.unlock();
        }
    }

    /** A run of slots of one size. Guarded by the owner's lock. */
    static final class Chunk {
        private final SecretMemory owner;
        private final int size;
        private final MemorySegment memory;
        private final int slotBytes;
        private final int[] free;
        private int freeCount;

        Chunk(SecretMemory owner, int size, MemorySegment memory, int slotBytes) {
            this.owner = owner;
            this.size = size;
            this.memory = memory;
            this.slotBytes = slotBytes;
            this.free = new int[CHUNK_BYTES / slotBytes];
            for (int i = 0; i < free.length; i++) {
                free[i] = free.length - 1 - i;
            }
            this.freeCount = free.length;
        }

        boolean hasFree() {
            return freeCount > 0;
        }

        boolean isEmpty() {
            return freeCount == free.length;
        }

        Slot takeSlot() {
            int index = free[--freeCount];
            return new Slot(this, index, memory.asSlice((long) index * slotBytes, slotBytes));
        }

        void putSlot(int index) {
            free[freeCount++] = index;
        }
    }

    /** The storage of one secret. */
    record Slot(Chunk chunk, int index, MemorySegment segment) {
        /** Wipes and frees the slot. */
        void release() {
            if (segment.scope().isAlive()) {
                segment.fill((byte) 0);
                chunk.owner.release(chunk, this);
            }
        }
    }
}
