package io.craton.hsm.core.mechanism;

import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.List;

/** The smallest and largest key of a mechanism, both inclusive, in the unit PKCS#11 gives for that mechanism. */
public record KeySizes(int min, int max, Unit unit) {
    static final KeySizes NONE = bits(0, 0);
    static final KeySizes RSA = bits(2048, 8192);

    /** Keys below 2048 bits may only verify signatures (SP 800-131A, section 3). */
    static final KeySizes RSA_VERIFICATION = bits(1024, RSA.max);

    /** The unit of a size. */
    public enum Unit {
        BITS,
        BYTES
    }

    static KeySizes bits(int min, int max) {
        return new KeySizes(min, max, Unit.BITS);
    }

    static KeySizes bytes(int min, int max) {
        return new KeySizes(min, max, Unit.BYTES);
    }

    /** The sizes that keys of a type can have. */
    static KeySizes of(KeyType type) {
        return switch (type.form()) {
            case RSA -> RSA;
            case EC -> bits(256, 521);
            case SECRET ->
                switch (type) {
                    case AES -> bytes(16, 32);
                    case CHACHA20 -> bytes(32, 32);
                    default -> bytes(1, 512);
                };
            case STATEFUL -> NONE;
            case OCTETS -> {
                List<ParameterSet> sets = Arrays.stream(ParameterSet.values())
                        .filter(set -> set.keyType() == type)
                        .toList();
                IntSummaryStatistics sizes =
                        sets.stream().mapToInt(ParameterSet::size).summaryStatistics();
                yield new KeySizes(
                        sizes.getMin(), sizes.getMax(), sets.getFirst().isCurve() ? Unit.BITS : Unit.BYTES);
            }
        };
    }

    public boolean allows(int size) {
        return size >= min && size <= max;
    }
}
