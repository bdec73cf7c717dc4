package io.craton.hsm.core.limit;

import io.craton.hsm.core.Octets;
import java.util.Collection;
import java.util.Set;

/**
 * A block of AES-GCM encryptions that one node may perform with <em>each</em> key of a token, because the encryption
 * ledger has charged it to all keys. It serves any number of short-lived keys without a reservation for each.
 *
 * <p>Keys share a fixed number of counters, chosen by fingerprint. A counter includes all encryptions of its keys and
 * never exceeds the size of the block, so no key does, however often its value is imported again. Not thread-safe.
 */
public final class SharedBlock {
    /** One for each value of the first two bytes of a fingerprint. */
    static final int COUNTERS = 1 << 16;

    /** The result of an attempt to take an encryption. */
    public enum Grant {
        GRANTED,
        /** Granted, but the key has used three quarters of its share and should get a block of its own. */
        RUNNING_LOW,
        DENIED
    }

    private final int size;
    private final Set<Octets> exhausted;
    private final short[] used = new short[COUNTERS];
    private long total;

    /** @param exhausted the keys that this block would take over their limit */
    public SharedBlock(long size, Collection<Octets> exhausted) {
        this.size = Math.clamp(size, 0, Short.MAX_VALUE);
        this.exhausted = Set.copyOf(exhausted);
    }

    /** Takes one encryption for the key with this fingerprint. */
    public Grant take(Octets key) {
        int counter = Byte.toUnsignedInt(key.at(0)) << Byte.SIZE | Byte.toUnsignedInt(key.at(1));
        if (used[counter] >= size || exhausted.contains(key)) {
            return Grant.DENIED;
        }
        total++;
        used[counter]++;
        return used[counter] > size - size / 4 ? Grant.RUNNING_LOW : Grant.GRANTED;
    }

    /** Whether the counters are a quarter full on average. Until then, a new key rarely finds its counter used up. */
    public boolean needsReplacement() {
        return total >= (long) COUNTERS * size / 4;
    }
}
