package io.craton.hsm.gateway.request;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KdfField;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.gateway.wire.Ck;
import io.craton.hsm.gateway.wire.Ckm;
import io.craton.hsm.gateway.wire.MalformedFrameException;
import io.craton.hsm.gateway.wire.Wire;
import io.craton.hsm.gateway.wire.WireReader;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the parameters of key derivations and RSA-AES key wrap. Returns null if they name something unsupported. */
final class DerivationReader {
    private static final int IV_BYTES = 16;

    private DerivationReader() {}

    static @Nullable MechanismParameters ivAndData(Octets both) {
        byte[] bytes = both.toByteArray();
        return bytes.length < IV_BYTES
                ? null
                : new MechanismParameters.IvAndData(
                        Octets.copyOf(bytes, 0, IV_BYTES), Octets.copyOf(bytes, IV_BYTES, bytes.length - IV_BYTES));
    }

    static MechanismParameters otherKey(WireReader in) throws MalformedFrameException {
        return new MechanismParameters.OtherKey(
                new ObjectHandle(Wire.OtherKeyParameters.decode(in).key()));
    }

    static MechanismParameters firstBit(WireReader in) throws MalformedFrameException {
        return new MechanismParameters.FirstBit(
                Wire.FirstBitParameters.decode(in).bit());
    }

    static @Nullable MechanismParameters rsaAes(WireReader in) throws MalformedFrameException {
        Wire.RsaAesParameters both = Wire.RsaAesParameters.decode(in);
        Hash hash = HashNumbers.ofMechanism(both.hash());
        Hash mask = HashNumbers.ofMask(both.mask());
        return hash == null || mask == null
                ? null
                : new MechanismParameters.RsaAes(
                        both.aesBits(), new MechanismParameters.Oaep(hash, mask, MechanismReader.octets(both.label())));
    }

    static @Nullable MechanismParameters counterKdf(WireReader in) throws MalformedFrameException {
        long prf = Wire.CounterKdfParameters.decode(in).prf();
        Hash hash = HashNumbers.ofHmac(prf);
        List<KdfField> fields = new ArrayList<>();
        while (in.remaining() > 0) {
            KdfField field = field(Wire.KdfField.decode(in));
            if (field == null) {
                return null;
            }
            fields.add(field);
        }
        return hash == null && prf != Ckm.AES_CMAC ? null : new MechanismParameters.CounterKdf(hash, fields);
    }

    private static @Nullable KdfField field(Wire.KdfField field) {
        return switch (field.kind()) {
            case (int) Ck.SP800_108_ITERATION_VARIABLE -> new KdfField.Counter(field.littleEndian(), field.bits());
            case (int) Ck.SP800_108_DKM_LENGTH ->
                new KdfField.Length(field.ofBlocks(), field.littleEndian(), field.bits());
            case (int) Ck.SP800_108_BYTE_ARRAY -> new KdfField.Bytes(MechanismReader.octets(field.value()));
            case (int) Ck.SP800_108_KEY_HANDLE -> new KdfField.Key(new ObjectHandle(field.key()));
            default -> null;
        };
    }
}
