package io.craton.hsm.kmip.crypto;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.keys.explicit.CipherChoice;
import io.craton.hsm.keys.explicit.ExplicitOperations;
import io.craton.hsm.keys.explicit.OperationStreams;
import io.craton.hsm.keys.explicit.OperationStreams.Step;
import io.craton.hsm.keys.explicit.Padding;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.object.KmipObject;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Encrypt and Decrypt, in one part or in several. Thread-safe. */
public record CipherOperations(OperationStreams streams) {

    public List<Ttlv> encrypt(KmipCall call, Ttlv payload) {
        if (payload.has(Tag.AUTHENTICATED_ENCRYPTION_TAG)) {
            throw CryptoParameters.bad("Encrypt takes no tag.");
        }
        return run(call, payload, Operation.ENCRYPT);
    }

    public List<Ttlv> decrypt(KmipCall call, Ttlv payload) {
        return run(call, payload, Operation.DECRYPT);
    }

    private List<Ttlv> run(KmipCall call, Ttlv payload, Operation operation) {
        DataPart part = DataPart.of(
                payload,
                Tag.UNIQUE_IDENTIFIER,
                Tag.IV_COUNTER_NONCE,
                Tag.AUTHENTICATED_ENCRYPTION_ADDITIONAL_DATA,
                Tag.AUTHENTICATED_ENCRYPTION_TAG);
        KmipObject object = KmipObject.online(call, payload);
        ExplicitOperations key =
                new ExplicitOperations(call.keys(), object.stored().key());
        Request request = new Request(call, part, object, operation);
        if (!part.isFirst()) {
            if (payload.has(Tag.AUTHENTICATED_ENCRYPTION_ADDITIONAL_DATA)) {
                throw CryptoParameters.bad("Only the first part has additional data.");
            }
            return next(request, key, part.stream(), Octets.EMPTY);
        }
        CryptoParameters parameters = CryptoParameters.of(payload, object);
        CipherChoice cipher = parameters.cipher(
                payload, operation == Operation.ENCRYPT && parameters.fields().flag(Tag.RANDOM_IV));
        if (!part.isLast()) {
            return next(request, key, streams.begin(key, operation, cipher), cipher.randomIv());
        }
        byte[] data = part.data();
        Optional<CipherChoice> generating = cipher.withModuleIv();
        if (generating.isPresent()) {
            byte[] sealed = key.encrypt(generating.get(), data);
            Octets iv = Octets.copyOf(sealed, 0, MechanismParameters.GcmNewIv.IV_BYTES);
            byte[] rest = Arrays.copyOfRange(sealed, iv.length(), sealed.length);
            return request.response(new Step(rest, cipher.tagBytes()), iv, Octets.EMPTY);
        }
        byte[] output = operation == Operation.ENCRYPT
                ? key.encrypt(cipher, data)
                : decrypted(key, parameters, cipher, CipherChoice.withTag(data, request.tag(), cipher.tagBytes()));
        return request.response(new Step(output, cipher.tagBytes()), cipher.randomIv(), Octets.EMPTY);
    }

    private List<Ttlv> next(Request request, ExplicitOperations key, Octets stream, Octets iv) {
        Step step = streams.next(
                key.keys(),
                key.key().selected(),
                request.operation,
                stream,
                request.part.data(),
                request.tag(),
                request.part.isLast());
        return request.response(step, iv, stream);
    }

    /** Without a named hash for the mask of OAEP, most clients mean that of the label, and KMIP 1.4 means SHA-1. */
    private static byte[] decrypted(
            ExplicitOperations key, CryptoParameters parameters, CipherChoice cipher, byte[] ciphertext) {
        try {
            return key.decrypt(cipher, ciphertext);
        } catch (Refusal refusal) {
            if (refusal.is(Fault.ENCRYPTED_DATA_INVALID)
                    && cipher.parameters() instanceof MechanismParameters.Oaep(Hash hash, Hash mask, Octets label)
                    && mask != Hash.SHA_1
                    && parameters.maskHash().isEmpty()) {
                MechanismParameters standard = new MechanismParameters.Oaep(hash, Hash.SHA_1, label);
                return key.decrypt(
                        new CipherChoice(Algorithm.RSA_OAEP, standard, Padding.NONE, Octets.EMPTY), ciphertext);
            }
            throw refusal;
        }
    }

    private record Request(KmipCall call, DataPart part, KmipObject object, Operation operation) {
        Octets tag() {
            return CryptoParameters.octets(part.payload(), Tag.AUTHENTICATED_ENCRYPTION_TAG);
        }

        /** Before KMIP 1.4, the tag stays at the end of the data. */
        List<Ttlv> response(Step step, Octets iv, Octets stream) {
            boolean hasTag = operation == Operation.ENCRYPT
                    && part.isLast()
                    && step.tagBytes() > 0
                    && call.version().knows(Tag.AUTHENTICATED_ENCRYPTION_TAG);
            byte[] output = step.output();
            int end = output.length - step.tagBytes();
            List<Ttlv> items = new ArrayList<>(
                    List.of(object.identifier(), Tag.DATA.of(hasTag ? Arrays.copyOf(output, end) : output)));
            if (!iv.isEmpty()) {
                items.add(Tag.IV_COUNTER_NONCE.of(iv.toByteArray()));
            }
            if (!part.isLast()) {
                items.add(DataPart.correlation(stream));
            }
            if (hasTag) {
                items.add(Tag.AUTHENTICATED_ENCRYPTION_TAG.of(Arrays.copyOfRange(output, end, output.length)));
            }
            return items;
        }
    }
}
