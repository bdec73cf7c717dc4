package io.craton.hsm.core.id;

import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A set of slots. Immutable.
 *
 * @param bits bit {@code n} is slot {@code n}
 */
public record SlotSet(BigInteger bits) {
    public static final SlotSet NONE = new SlotSet(BigInteger.ZERO);
    public static final SlotSet ALL =
            new SlotSet(BigInteger.ONE.shiftLeft(SlotId.MAX_SLOTS).subtract(BigInteger.ONE));

    /** @throws IllegalArgumentException if a number is not that of a slot */
    public static SlotSet of(Collection<Integer> slots) {
        BigInteger bits = BigInteger.ZERO;
        for (int slot : slots) {
            if (slot < 0 || slot >= SlotId.MAX_SLOTS) {
                throw new IllegalArgumentException(
                        "a slot must be from 0 to " + (SlotId.MAX_SLOTS - 1) + ", not " + slot);
            }
            bits = bits.setBit(slot);
        }
        return new SlotSet(bits);
    }

    public static SlotSet of(SlotId slot) {
        return new SlotSet(BigInteger.ZERO.setBit(slot.value()));
    }

    public boolean hasAll(SlotSet other) {
        return other.without(this).isEmpty();
    }

    public boolean has(SlotId slot) {
        return bits.testBit(slot.value());
    }

    public boolean isEmpty() {
        return bits.signum() == 0;
    }

    public boolean isAll() {
        return bits.bitCount() == SlotId.MAX_SLOTS;
    }

    /** The slots that are in both. */
    public SlotSet and(SlotSet other) {
        return new SlotSet(bits.and(other.bits));
    }

    /** The slots that are in either. */
    public SlotSet or(SlotSet other) {
        return new SlotSet(bits.or(other.bits));
    }

    public SlotSet without(SlotId slot) {
        return new SlotSet(bits.clearBit(slot.value()));
    }

    public SlotSet without(SlotSet other) {
        return new SlotSet(bits.andNot(other.bits));
    }

    /** In ascending order. */
    public List<Integer> numbers() {
        return IntStream.range(0, bits.bitLength())
                .filter(bits::testBit)
                .boxed()
                .toList();
    }
}
