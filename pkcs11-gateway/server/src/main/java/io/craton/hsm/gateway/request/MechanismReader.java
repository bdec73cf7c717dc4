package io.craton.hsm.gateway.request;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.gateway.wire.Ckd;
import io.craton.hsm.gateway.wire.MalformedFrameException;
import io.craton.hsm.gateway.wire.Wire;
import io.craton.hsm.gateway.wire.WireReader;
import org.jspecify.annotations.Nullable;

/**
 * Reads a mechanism and its parameters from a request, with the standard's errors for CK_MECHANISM (PKCS#11 3.2,
 * section 5.1.6).
 */
final class MechanismReader {
    /** A mechanism with valid parameters. */
    record Use(Mechanism mechanism, MechanismParameters parameters) {}

    /** Reads one structure. Returns null if it names something unsupported. */
    @FunctionalInterface
    private interface Decoder {
        @Nullable
        MechanismParameters read(WireReader in) throws MalformedFrameException;
    }

    private MechanismReader() {}

    static Outcome<Use> read(Wire.MechanismUse use) {
        Mechanism mechanism = MechanismNumbers.mechanism(use.type());
        if (mechanism == null) {
            return Outcome.refused(Fault.MECHANISM_INVALID);
        }
        MechanismParameters parameters = parameters(mechanism.parameters(), use.parameters());
        return parameters != null && mechanism.takes(parameters)
                ? Outcome.done(new Use(mechanism, parameters))
                : Outcome.refused(Fault.MECHANISM_PARAM_INVALID);
    }

    private static @Nullable MechanismParameters parameters(MechanismParameters.Kind kind, Slice encoded) {
        if (encoded.isEmpty()) {
            return MechanismParameters.None.NONE;
        }
        return switch (kind) {
            // The mechanism rejects bytes that it does not expect.
            case NONE, IV_16, IV_12, ICV_8, ICV_4 -> new MechanismParameters.Iv(octets(encoded));
            case COUNTER -> decoded(encoded, MechanismReader::counter);
            case GCM, POLY1305 -> decoded(encoded, MechanismReader::gcm);
            case CCM -> decoded(encoded, MechanismReader::ccm);
            case MAC_LENGTH ->
                decoded(
                        encoded,
                        in -> new MechanismParameters.MacLength(
                                Wire.MacParameters.decode(in).bytes()));
            case PSS -> decoded(encoded, MechanismReader::pss);
            case OAEP -> decoded(encoded, MechanismReader::oaep);
            case ECDH -> decoded(encoded, MechanismReader::ecdh);
            case HKDF -> decoded(encoded, MechanismReader::hkdf);
            case EDDSA -> decoded(encoded, SignatureContexts::eddsa);
            case SIGNING_CONTEXT -> decoded(encoded, SignatureContexts::ofMessage);
            case DIGEST_CONTEXT -> decoded(encoded, SignatureContexts::ofDigest);
            case DATA, BLOCKS -> new MechanismParameters.Data(octets(encoded));
            case IV_AND_BLOCKS -> DerivationReader.ivAndData(octets(encoded));
            case OTHER_KEY -> decoded(encoded, DerivationReader::otherKey);
            case FIRST_BIT -> decoded(encoded, DerivationReader::firstBit);
            case RSA_AES -> decoded(encoded, DerivationReader::rsaAes);
            case COUNTER_KDF -> decoded(encoded, DerivationReader::counterKdf);
            case TLS_MASTER -> decoded(encoded, TlsReader::master);
            case TLS_EXTENDED_MASTER -> decoded(encoded, TlsReader::extendedMaster);
            case TLS_KEYS -> decoded(encoded, TlsReader::keys);
            case TLS_EXPORT -> decoded(encoded, TlsReader::export);
            case TLS_FINISHED -> decoded(encoded, TlsReader::finished);
            // PBKDF2 has its own message, which carries the password.
            case PASSWORD -> null;
        };
    }

    private static @Nullable MechanismParameters decoded(Slice encoded, Decoder decoder) {
        WireReader in = new WireReader(encoded.array(), encoded.offset(), encoded.length());
        try {
            MechanismParameters parameters = decoder.read(in);
            return in.remaining() == 0 ? parameters : null;
        } catch (MalformedFrameException e) {
            return null;
        }
    }

    private static MechanismParameters counter(WireReader in) throws MalformedFrameException {
        Wire.CounterParameters counter = Wire.CounterParameters.decode(in);
        return new MechanismParameters.Counter(counter.counterBits(), octets(counter.block()));
    }

    private static MechanismParameters gcm(WireReader in) throws MalformedFrameException {
        Wire.GcmParameters gcm = Wire.GcmParameters.decode(in);
        return gcm.iv().isEmpty()
                ? new MechanismParameters.GcmNewIv(octets(gcm.aad()), gcm.tagBits())
                : new MechanismParameters.Gcm(octets(gcm.iv()), octets(gcm.aad()), gcm.tagBits());
    }

    private static MechanismParameters ccm(WireReader in) throws MalformedFrameException {
        Wire.CcmParameters ccm = Wire.CcmParameters.decode(in);
        return new MechanismParameters.Ccm(ccm.dataBytes(), octets(ccm.nonce()), octets(ccm.aad()), ccm.tagBytes());
    }

    private static @Nullable MechanismParameters pss(WireReader in) throws MalformedFrameException {
        Wire.PssParameters pss = Wire.PssParameters.decode(in);
        Hash hash = HashNumbers.ofMechanism(pss.hash());
        Hash mask = HashNumbers.ofMask(pss.mask());
        return hash == null || mask == null ? null : new MechanismParameters.Pss(hash, mask, pss.saltBytes());
    }

    private static @Nullable MechanismParameters oaep(WireReader in) throws MalformedFrameException {
        Wire.OaepParameters oaep = Wire.OaepParameters.decode(in);
        Hash hash = HashNumbers.ofMechanism(oaep.hash());
        Hash mask = HashNumbers.ofMask(oaep.mask());
        return hash == null || mask == null ? null : new MechanismParameters.Oaep(hash, mask, octets(oaep.label()));
    }

    private static @Nullable MechanismParameters ecdh(WireReader in) throws MalformedFrameException {
        Wire.EcdhParameters ecdh = Wire.EcdhParameters.decode(in);
        Hash oneStep = HashNumbers.ofOneStep(ecdh.kdf());
        Hash kdf = oneStep == null ? HashNumbers.ofDerivation(ecdh.kdf()) : oneStep;
        return kdf == null && ecdh.kdf() != Ckd.NULL
                ? null
                : new MechanismParameters.Ecdh(
                        kdf, oneStep != null, octets(ecdh.sharedData()), octets(ecdh.publicData()));
    }

    private static @Nullable MechanismParameters hkdf(WireReader in) throws MalformedFrameException {
        Wire.HkdfParameters hkdf = Wire.HkdfParameters.decode(in);
        // SunPKCS11 passes the HMAC mechanism where the standard specifies the hash.
        Hash named = HashNumbers.ofMechanism(hkdf.hash());
        Hash hash = named == null ? HashNumbers.ofHmac(hkdf.hash()) : named;
        return hash == null
                ? null
                : new MechanismParameters.Hkdf(
                        hkdf.extract(),
                        hkdf.expand(),
                        hash,
                        octets(hkdf.salt()),
                        hkdf.saltKey() == 0 ? null : new ObjectHandle(hkdf.saltKey()),
                        octets(hkdf.info()));
    }

    static Octets octets(Slice slice) {
        return Octets.copyOf(slice.array(), slice.offset(), slice.length());
    }
}
