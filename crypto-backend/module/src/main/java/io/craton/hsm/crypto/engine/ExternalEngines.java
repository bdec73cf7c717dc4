package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.Output;
import io.craton.hsm.crypto.memory.Secrets;
import io.craton.hsm.crypto.random.ModuleRandom;
import java.security.GeneralSecurityException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates the engines of an {@link ExternalKey}. They refuse what the module's own engines refuse, with the same faults. */
record ExternalEngines(Backends backends, UsableKey key, ExternalKey device, Mechanism mechanism, Mechanism primitive) {

    static Engine create(Backends backends, UsableKey key, ExternalKey device, Mechanism mechanism, Operation operation)
            throws GeneralSecurityException {
        ExternalEngines engines =
                new ExternalEngines(backends, key, device, mechanism, device.primitive(mechanism, operation));
        return switch (operation) {
            case SIGN, SIGN_RECOVER -> engines.signing();
            case VERIFY ->
                (Engine.Verifying) (parameters, data, offset, length, mac) ->
                        engines.sign(parameters, data, offset, length).flatMap(expected -> Macs.compare(expected, mac));
            case ENCRYPT, DECRYPT -> engines.ciphering(operation);
            case DERIVE ->
                new Ecdh(
                        backends,
                        peer -> Optional.of(device.run(
                                operation, engines.primitive, MechanismParameters.None.NONE, peer.toByteArray())));
            default ->
                throw new ExternalKey.Failure(Fault.MECHANISM_INVALID, "the result would be a key in plain form");
        };
    }

    private Engine.Signing signing() throws GeneralSecurityException {
        return mechanism.hash().equals(primitive.hash())
                ? this::sign
                : new Hashed.Signer(
                        backends.digest(mechanism.hash().orElseThrow()), Hashed.prefix(mechanism), this::sign);
    }

    private Outcome<byte[]> sign(MechanismParameters parameters, byte[] data, int offset, int length) {
        return apply(Operation.SIGN, parameters, data, offset, length).map(it -> Macs.truncate(it, parameters));
    }

    /** With raw RSA, the module removes the padding, so that no device reveals what was wrong with it. */
    private Engine.Ciphering ciphering(Operation operation) throws GeneralSecurityException {
        if (primitive != mechanism) {
            return mechanism == Mechanism.RSA_PKCS
                    ? new RsaPkcs.Decrypter(backends, key)
                    : RsaOaep.on(backends, key, false);
        }
        return (parameters, data, offset, length) -> {
            if (!(parameters instanceof MechanismParameters.GcmNewIv(Octets aad, int tagBits))) {
                return apply(operation, parameters, data, offset, length);
            }
            byte[] iv = new byte[MechanismParameters.GcmNewIv.IV_BYTES];
            ModuleRandom.fill(iv);
            return apply(operation, new MechanismParameters.Gcm(Octets.wrap(iv), aad, tagBits), data, offset, length)
                    .map(ciphertext -> Secrets.concatenation(iv, ciphertext));
        };
    }

    private Outcome<byte[]> apply(
            Operation operation, MechanismParameters parameters, byte[] data, int offset, int length) {
        Fault refusal = refusal(operation != Operation.DECRYPT, parameters, length);
        if (refusal != null) {
            return Outcome.refused(refusal);
        }
        if (length == 0 && primitive.output() == Output.SAME) {
            return Outcome.done(MultiPartEngine.NOTHING);
        }
        int width = switch (primitive) {
            case ECDSA -> Math.min(key.bytes(), Ecdsa.MAX_HASH_BYTES);
            case RSA_X_509 -> key.bytes();
            default -> length;
        };
        byte[] input = new byte[width];
        System.arraycopy(data, offset, input, Math.max(0, width - length), Math.min(width, length));
        try {
            return Outcome.done(device.run(operation, primitive, parameters, input));
        } finally {
            Secrets.wipe(input);
        }
    }

    private @Nullable Fault refusal(boolean isPlain, MechanismParameters parameters, int length) {
        // Whatever is encrypted must still fit with its padding or tag.
        int room = ExternalKey.MAX_INPUT_BYTES - parameters.additionalBytes() - (isPlain ? AesBlocks.BLOCK_BYTES : 0);
        boolean fits = length <= room
                && switch (primitive) {
                    case RSA_PKCS -> length <= key.bytes() - RsaPkcs.MIN_PADDING_BYTES;
                    case RSA_X_509, RSA_PKCS_OAEP -> isPlain ? length <= key.bytes() : length == key.bytes();
                    case ECDSA -> Ecdsa.isLength(length, key.bytes());
                    case AES_GCM -> isPlain || length >= ((MechanismParameters.Gcm) parameters).tagBits() / Byte.SIZE;
                    case AES_KEY_WRAP, AES_KEY_WRAP_KWP ->
                        AesKeyWrap.isLength(primitive == Mechanism.AES_KEY_WRAP_KWP, isPlain, length);
                    default -> true;
                };
        if (!fits) {
            return isPlain ? Fault.DATA_LEN_RANGE : Fault.ENCRYPTED_DATA_LEN_RANGE;
        }
        return switch (primitive) {
            case RSA_PKCS_PSS -> RsaPss.refusal((MechanismParameters.Pss) parameters, length, (key.bits() + 6) / 8);
            case AES_ECB, AES_CBC, AES_CBC_PAD, AES_CTR ->
                AesBlocks.refusal(primitive.algorithm(), isPlain, parameters, length, true);
            default -> null;
        };
    }
}
