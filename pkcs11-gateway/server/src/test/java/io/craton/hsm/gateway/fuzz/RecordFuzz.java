package io.craton.hsm.gateway.fuzz;

import io.craton.hsm.core.codec.AttributesCodec;
import io.craton.hsm.core.codec.ClusterKeysCodec;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.codec.SessionEventCodec;
import io.craton.hsm.core.codec.SessionStateCodec;
import io.craton.hsm.core.codec.TokenEventCodec;
import io.craton.hsm.core.codec.TokenStateCodec;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * Corrupted records must either decode or be rejected as corrupt, and never fail otherwise. The first byte selects the
 * record type.
 */
public final class RecordFuzz {
    private static final List<Function<byte[], Object>> DECODERS = List.of(
            TokenEventCodec::decode,
            TokenStateCodec::decode,
            SessionEventCodec::decode,
            SessionStateCodec::decode,
            AttributesCodec::decode,
            ClusterKeysCodec::decode,
            ClusterKeysCodec::decodeEvent);

    private RecordFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        if (input.length == 0) {
            return;
        }
        try {
            var _ = DECODERS.get((input[0] & 0xff) % DECODERS.size()).apply(Arrays.copyOfRange(input, 1, input.length));
        } catch (CorruptRecordException e) {
            return; // expected
        }
    }
}
