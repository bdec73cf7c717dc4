package io.craton.hsm.kmip.crypto;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.keys.explicit.OperationStreams;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import java.util.List;

/** Hash, RNG Retrieve and RNG Seed. */
public final class KeylessOperations {
    private KeylessOperations() {}

    public static List<Ttlv> hash(KmipCall call, Ttlv payload, OperationStreams streams) {
        DataPart part = DataPart.of(payload);
        if (part.isWhole()) {
            return List.of(Tag.DATA.of(call.keys().operations().digest(hashOf(payload), part.data())));
        }
        Octets stream = part.isFirst() ? streams.begin(call.keys(), hashOf(payload)) : part.stream();
        byte[] digest = streams.next(
                        call.keys(),
                        OperationSpec.NO_KEY,
                        Operation.DIGEST,
                        stream,
                        part.data(),
                        Octets.EMPTY,
                        part.isLast())
                .output();
        return List.of(part.isLast() ? Tag.DATA.of(digest) : DataPart.correlation(stream));
    }

    private static Hash hashOf(Ttlv payload) {
        return CryptoParameters.hashIn(payload.get(Tag.CRYPTOGRAPHIC_PARAMETERS).get(Tag.HASHING_ALGORITHM));
    }

    public static List<Ttlv> random(KmipCall call, Ttlv payload) {
        payload.allowOnly(Tag.DATA_LENGTH);
        return List.of(Tag.DATA.of(
                call.keys().operations().random(payload.get(Tag.DATA_LENGTH).integer())));
    }

    /** The generator seeds itself, so no byte of the seed is used. KMIP 1.4, section 4.36, permits that. */
    public static List<Ttlv> seed(Ttlv payload) {
        payload.allowOnly(Tag.DATA);
        return List.of(Tag.DATA_LENGTH.of(0));
    }
}
