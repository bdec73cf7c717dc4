package io.craton.hsm.kmip.crypto;

import io.craton.hsm.keys.explicit.ExplicitOperations;
import io.craton.hsm.keys.explicit.ExplicitOperations.Signed;
import io.craton.hsm.keys.use.MechanismChoice;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.object.KmipObject;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.ValidityIndicator;
import java.util.List;
import java.util.stream.Stream;

/** Sign, Signature Verify, MAC and MAC Verify, each in one part. */
public final class SignatureOperations {
    private SignatureOperations() {}

    public static List<Ttlv> sign(KmipCall call, Ttlv payload) {
        allowOnly(payload, Tag.UNIQUE_IDENTIFIER, Tag.DIGESTED_DATA);
        return sign(call, payload, signed(payload), Tag.SIGNATURE_DATA);
    }

    public static List<Ttlv> mac(KmipCall call, Ttlv payload) {
        allowOnly(payload, Tag.UNIQUE_IDENTIFIER);
        return sign(call, payload, Signed.MAC, Tag.MAC_DATA);
    }

    public static List<Ttlv> verify(KmipCall call, Ttlv payload) {
        allowOnly(payload, Tag.UNIQUE_IDENTIFIER, Tag.DIGESTED_DATA, Tag.SIGNATURE_DATA);
        return verify(call, payload, signed(payload), Tag.SIGNATURE_DATA);
    }

    public static List<Ttlv> verifyMac(KmipCall call, Ttlv payload) {
        allowOnly(payload, Tag.UNIQUE_IDENTIFIER, Tag.MAC_DATA);
        return verify(call, payload, Signed.MAC, Tag.MAC_DATA);
    }

    private static List<Ttlv> sign(KmipCall call, Ttlv payload, Signed what, Tag result) {
        KmipObject object = KmipObject.online(call, payload);
        MechanismChoice choice = choice(CryptoParameters.of(payload, object), what, MechanismChoice.SALT_OF_HASH);
        byte[] data = data(payload, what);
        return List.of(
                object.identifier(),
                result.of(new ExplicitOperations(call.keys(), object.stored().key()).sign(what, choice, data)));
    }

    private static List<Ttlv> verify(KmipCall call, Ttlv payload, Signed what, Tag signature) {
        KmipObject object = KmipObject.online(call, payload);
        MechanismChoice choice = choice(CryptoParameters.of(payload, object), what, MechanismChoice.SALT_ANY);
        byte[] data = data(payload, what);
        boolean isValid = new ExplicitOperations(call.keys(), object.stored().key())
                .verify(what, choice, data, payload.get(signature).bytes());
        return List.of(object.identifier(), (isValid ? ValidityIndicator.VALID : ValidityIndicator.INVALID).item());
    }

    private static MechanismChoice choice(CryptoParameters parameters, Signed what, int usualSalt) {
        return what == Signed.MAC ? parameters.mac() : parameters.signature(usualSalt);
    }

    private static Signed signed(Ttlv payload) {
        if (payload.has(Tag.DATA) && payload.has(Tag.DIGESTED_DATA)) {
            throw ResultReason.INVALID_FIELD.because("Give either Data or Digested Data.");
        }
        return payload.has(Tag.DIGESTED_DATA) ? Signed.DIGEST : Signed.MESSAGE;
    }

    private static byte[] data(Ttlv payload, Signed what) {
        return payload.get(what == Signed.DIGEST ? Tag.DIGESTED_DATA : Tag.DATA).bytes();
    }

    /** Allows the parameters, the data of a single part, and these items. */
    static void allowOnly(Ttlv payload, Tag... more) {
        if (payload.flag(Tag.INIT_INDICATOR) && !payload.flag(Tag.FINAL_INDICATOR)) {
            throw ResultReason.FEATURE_NOT_SUPPORTED.because("Only Encrypt and Decrypt work in several parts.");
        }
        payload.allowOnly(Stream.concat(
                        Stream.of(Tag.CRYPTOGRAPHIC_PARAMETERS, Tag.DATA, Tag.INIT_INDICATOR, Tag.FINAL_INDICATOR),
                        Stream.of(more))
                .toArray(Tag[]::new));
    }
}
