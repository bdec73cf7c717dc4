package io.craton.hsm.kmip.crypto;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.keys.explicit.ExplicitOperations;
import io.craton.hsm.keys.explicit.ExplicitOperations.Signed;
import io.craton.hsm.keys.explicit.OperationStreams;
import io.craton.hsm.keys.use.MechanismChoice;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.object.KmipObject;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.ValidityIndicator;
import java.util.List;
import java.util.function.Supplier;

/** Sign, Signature Verify, MAC and MAC Verify, in one part or in several. Thread-safe. */
public record SignatureOperations(OperationStreams streams) {
    public List<Ttlv> sign(KmipCall call, Ttlv payload) {
        DataPart part = DataPart.of(payload, Tag.UNIQUE_IDENTIFIER, Tag.DIGESTED_DATA);
        return sign(call, part, signed(part), Tag.SIGNATURE_DATA);
    }

    public List<Ttlv> mac(KmipCall call, Ttlv payload) {
        return sign(call, DataPart.of(payload, Tag.UNIQUE_IDENTIFIER), Signed.MAC, Tag.MAC_DATA);
    }

    public List<Ttlv> verify(KmipCall call, Ttlv payload) {
        DataPart part = DataPart.of(payload, Tag.UNIQUE_IDENTIFIER, Tag.DIGESTED_DATA, Tag.SIGNATURE_DATA);
        return verify(call, part, signed(part), Tag.SIGNATURE_DATA);
    }

    public List<Ttlv> verifyMac(KmipCall call, Ttlv payload) {
        return verify(call, DataPart.of(payload, Tag.UNIQUE_IDENTIFIER, Tag.MAC_DATA), Signed.MAC, Tag.MAC_DATA);
    }

    private List<Ttlv> sign(KmipCall call, DataPart part, Signed what, Tag result) {
        KmipObject object = KmipObject.online(call, part.payload());
        ExplicitOperations key =
                new ExplicitOperations(call.keys(), object.stored().key());
        Supplier<MechanismChoice> choice = () -> choice(part, object, what, MechanismChoice.SALT_OF_HASH);
        if (part.isWhole()) {
            return List.of(object.identifier(), result.of(key.sign(what, choice.get(), data(part, what))));
        }
        Octets stream =
                part.isFirst() ? streams.begin(key, Operation.SIGN, what, choice.get(), Octets.EMPTY) : part.stream();
        byte[] output = next(key, Operation.SIGN, stream, part, Octets.EMPTY);
        return List.of(object.identifier(), part.isLast() ? result.of(output) : DataPart.correlation(stream));
    }

    private List<Ttlv> verify(KmipCall call, DataPart part, Signed what, Tag signature) {
        KmipObject object = KmipObject.online(call, part.payload());
        ExplicitOperations key =
                new ExplicitOperations(call.keys(), object.stored().key());
        Supplier<MechanismChoice> choice = () -> choice(part, object, what, MechanismChoice.SALT_ANY);
        if (part.isWhole()) {
            return validity(
                    object,
                    key.verify(
                            what,
                            choice.get(),
                            data(part, what),
                            part.payload().get(signature).bytes()));
        }
        Octets given = CryptoParameters.octets(part.payload(), signature);
        Octets stream =
                part.isFirst() ? streams.begin(key, Operation.VERIFY, what, choice.get(), given) : part.stream();
        if (part.isLast()) {
            return validity(object, streams.verifies(key, stream, part.data(), given));
        }
        next(key, Operation.VERIFY, stream, part, given);
        return List.of(object.identifier(), DataPart.correlation(stream));
    }

    private byte[] next(ExplicitOperations key, Operation operation, Octets stream, DataPart part, Octets signature) {
        return streams.next(key.keys(), key.key().selected(), operation, stream, part.data(), signature, part.isLast())
                .output();
    }

    private static List<Ttlv> validity(KmipObject object, boolean isValid) {
        return List.of(object.identifier(), (isValid ? ValidityIndicator.VALID : ValidityIndicator.INVALID).item());
    }

    private static MechanismChoice choice(DataPart part, KmipObject object, Signed what, int usualSalt) {
        CryptoParameters parameters = CryptoParameters.of(part.payload(), object);
        return what == Signed.MAC ? parameters.mac() : parameters.signature(usualSalt);
    }

    private static Signed signed(DataPart part) {
        boolean isDigest = part.payload().has(Tag.DIGESTED_DATA);
        if (isDigest && (part.payload().has(Tag.DATA) || !part.isWhole())) {
            throw ResultReason.INVALID_FIELD.because("Give either Data, or Digested Data in one part.");
        }
        return isDigest ? Signed.DIGEST : Signed.MESSAGE;
    }

    private static byte[] data(DataPart part, Signed what) {
        return what == Signed.DIGEST ? part.payload().get(Tag.DIGESTED_DATA).bytes() : part.data();
    }
}
