package io.craton.hsm.crypto.memory;

import io.craton.hsm.core.secret.Secret;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * A secret in a slot. Readers are reference-counted while they copy it. The slot is wiped and freed on close or, if
 * readers are active, by the last reader, so no reader can see the next secret in the slot. A secret that is never
 * closed is wiped when it is garbage-collected.
 */
final class SlabSecret implements Secret {
    private static final Cleaner CLEANER = Cleaner.create();

    private final SlotState slotState;
    private final Cleaner.Cleanable cleanable;
    private final int length;

    SlabSecret(SecretMemory.Slot slot, int length) {
        this.length = length;
        this.slotState = new SlotState(slot);
        this.cleanable = CLEANER.register(this, slotState);
    }

    @Override
    public int length() {
        return length;
    }

    @Override
    public <T> T withBytes(Function<byte[], T> reader) {
        byte[] copy = copy();
        try {
            return reader.apply(copy);
        } finally {
            Secrets.wipe(copy);
        }
    }

    /** A heap copy, which the caller wipes. */
    byte[] copy() {
        byte[] copy = new byte[length];
        try {
            slotState.read(copy);
        } finally {
            // Prevents the cleaner from freeing the slot during the read.
            Reference.reachabilityFence(this);
        }
        return copy;
    }

    @Override
    public void close() {
        cleanable.clean();
    }

    /** The backing memory, for tests. */
    MemorySegment slot() {
        return slotState.slot.segment();
    }

    @Override
    public String toString() {
        return "Secret[" + length + " bytes]";
    }

    /** The slot state: twice the number of readers, plus one once closed. {@link #run} closes it. */
    private static final class SlotState implements Runnable {
        private static final int CLOSED = 1;
        private static final int READER = 2;

        private final SecretMemory.Slot slot;
        private final AtomicInteger state = new AtomicInteger();

        SlotState(SecretMemory.Slot slot) {
            this.slot = slot;
        }

        void read(byte[] target) {
            enter();
            try {
                MemorySegment.copy(slot.segment(), ValueLayout.JAVA_BYTE, 0, target, 0, target.length);
            } finally {
                if (state.addAndGet(-READER) == CLOSED) {
                    slot.release();
                }
            }
        }

        private void enter() {
            while (true) {
                int seen = state.get();
                if ((seen & CLOSED) != 0) {
                    throw new IllegalStateException("the secret is closed");
                }
                if (state.compareAndSet(seen, seen + READER)) {
                    return;
                }
            }
        }

        @Override
        public void run() {
            int seen = state.getAndUpdate(value -> value | CLOSED);
            if (seen == 0) {
                slot.release();
            }
        }
    }
}
