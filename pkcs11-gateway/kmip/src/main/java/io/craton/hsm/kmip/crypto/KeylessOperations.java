package io.craton.hsm.kmip.crypto;

import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import java.util.List;

/** Hash, RNG Retrieve and RNG Seed. */
public final class KeylessOperations {
    private KeylessOperations() {}

    public static List<Ttlv> hash(KmipCall call, Ttlv payload) {
        SignatureOperations.allowOnly(payload);
        Hash hash = CryptoParameters.hashIn(
                payload.get(Tag.CRYPTOGRAPHIC_PARAMETERS).get(Tag.HASHING_ALGORITHM));
        return List.of(Tag.DATA.of(
                call.keys().operations().digest(hash, payload.get(Tag.DATA).bytes())));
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
