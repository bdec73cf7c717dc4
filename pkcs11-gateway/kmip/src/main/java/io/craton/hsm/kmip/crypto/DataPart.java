package io.craton.hsm.kmip.crypto;

import io.craton.hsm.core.Octets;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import java.util.stream.Stream;

/** The data of one request of a cryptographic operation: all of it, or one of several parts (KMIP 1.4, section 4.29). */
record DataPart(Ttlv payload) {
    /** Allows the parameters, the items of a part, and these. */
    static DataPart of(Ttlv payload, Tag... more) {
        Stream<Tag> usual = Stream.of(
                Tag.CRYPTOGRAPHIC_PARAMETERS, Tag.DATA, Tag.CORRELATION_VALUE, Tag.INIT_INDICATOR, Tag.FINAL_INDICATOR);
        payload.allowOnly(Stream.concat(usual, Stream.of(more)).toArray(Tag[]::new));
        if (payload.flag(Tag.INIT_INDICATOR) && payload.has(Tag.CORRELATION_VALUE)) {
            throw CryptoParameters.bad("Only the first part has the Init Indicator.");
        }
        return new DataPart(payload);
    }

    boolean isFirst() {
        return !payload.has(Tag.CORRELATION_VALUE);
    }

    boolean isLast() {
        return payload.flag(Tag.FINAL_INDICATOR) || (isFirst() && !payload.flag(Tag.INIT_INDICATOR));
    }

    boolean isWhole() {
        return isFirst() && isLast();
    }

    /** Empty for the first part. */
    Octets stream() {
        return CryptoParameters.octets(payload, Tag.CORRELATION_VALUE);
    }

    /** Only one of several parts can do without Data. */
    byte[] data() {
        return isWhole() || payload.has(Tag.DATA) ? payload.get(Tag.DATA).bytes() : new byte[0];
    }

    static Ttlv correlation(Octets stream) {
        return Tag.CORRELATION_VALUE.of(stream.toByteArray());
    }
}
