package io.craton.hsm.kmip.ttlv;

import java.util.stream.Stream;

/** One bit of a mask. Masks travel as integers. */
public interface MaskBit extends Enumerated {
    static int mask(MaskBit... bits) {
        return Stream.of(bits).mapToInt(MaskBit::code).reduce(0, (a, b) -> a | b);
    }

    default boolean isIn(int mask) {
        return (mask & code()) != 0;
    }

    @Override
    default Ttlv item() {
        return TagRegistry.of(this).tag().of(code());
    }
}
