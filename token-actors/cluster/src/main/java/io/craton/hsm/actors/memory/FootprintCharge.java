package io.craton.hsm.actors.memory;

import io.craton.hsm.core.memory.Footprint;
import io.craton.hsm.core.memory.MemoryBudget;
import io.craton.hsm.core.memory.MemoryBudget.Share;

/** Charges both parts of a {@link Footprint}, or neither. Any thread may close it; one at a time may resize it. */
public final class FootprintCharge implements AutoCloseable {
    private final MemoryBudget.Charge heap;
    private final MemoryBudget.Charge locked;

    FootprintCharge(MemoryBudget.Charge heap, MemoryBudget.Charge locked) {
        this.heap = heap;
        this.locked = locked;
    }

    /** See {@link MemoryBudget.Charge#tryResize(long)}. */
    public boolean tryResize(Footprint wanted) {
        return tryResize(wanted, Share.USUAL);
    }

    public boolean tryResize(Footprint wanted, Share share) {
        long before = heap.bytes();
        if (!heap.tryResize(wanted.heapBytes(), share)) {
            return false;
        }
        boolean fits = locked.tryResize(wanted.lockedBytes(), share);
        if (!fits) {
            heap.resize(before);
        }
        return fits;
    }

    /** See {@link MemoryBudget.Charge#resize}. */
    public void resize(Footprint used) {
        heap.resize(used.heapBytes());
        locked.resize(used.lockedBytes());
    }

    @Override
    public void close() {
        heap.close();
        locked.close();
    }
}
