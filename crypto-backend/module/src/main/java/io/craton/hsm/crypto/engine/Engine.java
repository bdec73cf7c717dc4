package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.backend.OctetKey;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import javax.crypto.Cipher;
import org.jspecify.annotations.Nullable;

/**
 * An initialised provider object with PKCS#11 semantics, for one key, mechanism and operation. Not thread-safe. The input
 * is {@code length} bytes of {@code data} from {@code offset}. Callers have already checked the bounds and validated
 * the parameters.
 */
sealed interface Engine {
    /** Signs, or computes a MAC. */
    non-sealed interface Signing extends Engine {
        Outcome<byte[]> sign(MechanismParameters parameters, byte[] data, int offset, int length)
                throws GeneralSecurityException;
    }

    /** Verifies a signature or a MAC. */
    non-sealed interface Verifying extends Engine {
        Outcome<Outcome.Unit> verify(
                MechanismParameters parameters, byte[] data, int offset, int length, byte[] signature)
                throws GeneralSecurityException;
    }

    /** Recovers the data from a signature with message recovery. */
    non-sealed interface Recovering extends Engine {
        Outcome<byte[]> recover(byte[] signature, int offset, int length) throws GeneralSecurityException;
    }

    /** Accepts input in parts. Every use begins with {@link #start}, regardless of how the previous use ended. */
    interface MultiPart {
        void start(MechanismParameters parameters) throws GeneralSecurityException;

        void update(byte[] data, int offset, int length) throws GeneralSecurityException;
    }

    /** Signing in parts. */
    interface MultiPartSigning extends Signing, MultiPart {
        Outcome<byte[]> finish() throws GeneralSecurityException;

        @Override
        default Outcome<byte[]> sign(MechanismParameters parameters, byte[] data, int offset, int length)
                throws GeneralSecurityException {
            start(parameters);
            update(data, offset, length);
            return finish();
        }
    }

    /** Verifying in parts. */
    interface MultiPartVerifying extends Verifying, MultiPart {
        Outcome<Outcome.Unit> finish(byte[] signature) throws GeneralSecurityException;

        @Override
        default Outcome<Outcome.Unit> verify(
                MechanismParameters parameters, byte[] data, int offset, int length, byte[] signature)
                throws GeneralSecurityException {
            start(parameters);
            update(data, offset, length);
            return finish(signature);
        }
    }

    /** Encrypts or decrypts. */
    non-sealed interface Ciphering extends Engine {
        Outcome<byte[]> run(MechanismParameters parameters, byte[] data, int offset, int length)
                throws GeneralSecurityException;
    }

    /** A cipher that can produce output before all input has arrived. */
    interface Streaming extends Ciphering {
        /** Returns a new, initialised cipher. */
        Cipher start(MechanismParameters parameters) throws GeneralSecurityException;

        /**
         * The fault for an input of this length, or null if the length is acceptable.
         *
         * @param complete true if no more input follows
         */
        @Nullable
        Fault refusal(MechanismParameters parameters, long length, boolean complete);
    }

    /** Derives a secret from the key. */
    non-sealed interface Deriving extends Engine {
        /** @param bytes the output length, or 0 for the mechanism's own length */
        Outcome<byte[]> derive(MechanismParameters parameters, int bytes) throws GeneralSecurityException;
    }

    /** Generates a secret and encapsulates it for the owner of the public key. */
    non-sealed interface Encapsulating extends Engine {
        /** @param bytes the secret length, or 0 for the mechanism's own length */
        Outcome<OctetKey.Encapsulated> encapsulate(MechanismParameters parameters, int bytes)
                throws GeneralSecurityException;
    }

    /** Recovers an encapsulated secret. */
    non-sealed interface Decapsulating extends Engine {
        Outcome<byte[]> decapsulate(MechanismParameters parameters, byte[] ciphertext, int bytes)
                throws GeneralSecurityException;
    }

    /** Derives a secret from the key and additional keys. */
    interface Combining extends Deriving {
        /** @param others the values of {@link MechanismParameters#otherKeys}; the caller keeps ownership */
        Outcome<byte[]> derive(MechanismParameters parameters, List<Secret> others, int bytes)
                throws GeneralSecurityException;

        @Override
        default Outcome<byte[]> derive(MechanismParameters parameters, int bytes) throws GeneralSecurityException {
            return derive(parameters, List.of(), bytes);
        }
    }

    /** Creates and initialises an engine. {@link Admission} has already checked the combination. */
    static Engine create(Backends backends, UsableKey key, Mechanism mechanism, Operation operation)
            throws GeneralSecurityException {
        if (key.key() instanceof ExternalKey device) {
            return ExternalEngines.create(backends, key, device, mechanism, operation);
        }
        return switch (operation) {
            case SIGN, SIGN_RECOVER -> signing(backends, key, mechanism);
            case VERIFY -> verifying(backends, key, mechanism);
            case VERIFY_RECOVER -> recovering(key, mechanism);
            case ENCRYPT -> ciphering(backends, key, mechanism, true);
            case DECRYPT -> ciphering(backends, key, mechanism, false);
            case WRAP -> wrapping(backends, key, mechanism, true);
            case UNWRAP -> wrapping(backends, key, mechanism, false);
            case DERIVE -> deriving(backends, key, mechanism);
            case ENCAPSULATE -> encapsulating(backends, key, mechanism);
            case DECAPSULATE -> decapsulating(backends, key, mechanism);
            case DIGEST, GENERATE, GENERATE_KEY_PAIR ->
                throw new IllegalArgumentException(operation + " is not an operation on a key");
        };
    }

    private static Deriving deriving(Backends backends, UsableKey key, Mechanism mechanism)
            throws GeneralSecurityException {
        return switch (mechanism.algorithm()) {
            case ECDH -> new Ecdh(backends, Agreement.of(key));
            case HKDF -> new Hkdf(backends, key);
            case TLS_PRF -> new TlsPrf.Deriver(backends, key);
            case COUNTER_KDF -> new CounterKdf(backends, key);
            case HASHED_KEY -> new HashedKey(backends.digest(mechanism.hash().orElseThrow()), key);
            case SHAKE_128_KEY -> new HashedKey(backends.first(mechanism).digest("SHAKE128-256"), key);
            case SHAKE_256_KEY -> new HashedKey(backends.first(mechanism).digest("SHAKE256-512"), key);
            case CONCATENATED_KEY, XORED_KEY, EXTRACTED_KEY -> new CombinedKey(mechanism, key);
            case AES_ECB_DATA, AES_CBC_DATA -> new EncryptedData(backends.first(mechanism), key);
            default -> throw new IllegalArgumentException(mechanism + " does not support key derivation");
        };
    }

    private static Encapsulating encapsulating(Backends backends, UsableKey key, Mechanism mechanism)
            throws GeneralSecurityException {
        return switch (mechanism.algorithm()) {
            case ML_KEM, XWING -> new OctetKeyEncapsulation.Sender(key);
            case ECDH -> new EcdhEncapsulation.Sender(backends, key);
            case RSA_OAEP -> new OaepEncapsulation.Sender(RsaOaep.on(backends, key, true));
            default -> throw new IllegalArgumentException(mechanism + " does not support encapsulation");
        };
    }

    private static Decapsulating decapsulating(Backends backends, UsableKey key, Mechanism mechanism)
            throws GeneralSecurityException {
        return switch (mechanism.algorithm()) {
            case ML_KEM, XWING -> new OctetKeyEncapsulation.Receiver(key);
            case ECDH -> new EcdhEncapsulation.Receiver(backends, key);
            case RSA_OAEP -> new OaepEncapsulation.Receiver(RsaOaep.on(backends, key, false));
            default -> throw new IllegalArgumentException(mechanism + " does not support decapsulation");
        };
    }

    private static Signing signing(Backends backends, UsableKey key, Mechanism mechanism)
            throws GeneralSecurityException {
        if (MessageSignature.isIn(key.backend(), mechanism)) {
            return new MessageSignature.Signer(key, mechanism);
        }
        Signing primitive = switch (mechanism.algorithm()) {
            case RSA_PKCS1 -> new RsaSignature.Signer(key, RsaPkcs.SIGNATURE);
            case RSA_PSS -> new RsaSignature.Signer(key, new RsaPss(backends));
            case RSA_RAW -> new RsaSignature.Signer(key, RsaSignature.UNPADDED);
            case ECDSA -> new Ecdsa.Signer(key);
            case EDDSA -> new EdDsa.Signer(key);
            case ML_DSA, SLH_DSA -> new ContextSignature.Signer(key, mechanism.hash());
            case HSS, XMSS -> new StatefulSignature.Signer(key);
            case AES_GMAC -> new AesGmac(backends.first(mechanism), key)::sign;
            case HMAC, AES_CMAC -> new Macs.Signer(Macs.on(backends, key, mechanism));
            case TLS_PRF -> new TlsPrf.Signer(backends, key);
            default -> throw new IllegalArgumentException(mechanism + " does not sign");
        };
        Optional<Hash> hash = mechanism.hash();
        return hash.isEmpty() || primitive instanceof MultiPartSigning
                ? primitive
                : new Hashed.Signer(backends.digest(hash.get()), Hashed.prefix(mechanism), primitive);
    }

    private static Verifying verifying(Backends backends, UsableKey key, Mechanism mechanism)
            throws GeneralSecurityException {
        if (MessageSignature.isIn(key.backend(), mechanism)) {
            return new MessageSignature.Verifier(key, mechanism);
        }
        Verifying primitive = switch (mechanism.algorithm()) {
            case RSA_PKCS1 -> new RsaSignature.Verifier(key, RsaPkcs.SIGNATURE);
            case RSA_PSS -> new RsaSignature.Verifier(key, new RsaPss(backends));
            case RSA_RAW -> new RsaSignature.Verifier(key, RsaSignature.UNPADDED);
            case ECDSA -> new Ecdsa.Verifier(key);
            case EDDSA -> new EdDsa.Verifier(key);
            case ML_DSA, SLH_DSA -> new ContextSignature.Verifier(key, mechanism.hash());
            case HSS, XMSS -> new StatefulSignature.Verifier(key);
            case AES_GMAC -> new AesGmac(backends.first(mechanism), key)::verify;
            case HMAC, AES_CMAC -> new Macs.Verifier(Macs.on(backends, key, mechanism));
            case TLS_PRF -> new TlsPrf.Verifier(backends, key);
            default -> throw new IllegalArgumentException(mechanism + " does not verify");
        };
        Optional<Hash> hash = mechanism.hash();
        return hash.isEmpty() || primitive instanceof MultiPartVerifying
                ? primitive
                : new Hashed.Verifier(backends.digest(hash.get()), Hashed.prefix(mechanism), primitive);
    }

    private static Recovering recovering(UsableKey key, Mechanism mechanism) throws GeneralSecurityException {
        return switch (mechanism.algorithm()) {
            case RSA_PKCS1 -> new RsaSignature.Recoverer(key, RsaPkcs::signedInput);
            case RSA_RAW -> new RsaSignature.Recoverer(key, Optional::of);
            default -> throw new IllegalArgumentException(mechanism + " does not support message recovery");
        };
    }

    /** Wrapping is ordinary encryption, except in mechanisms that treat the length of a key specially. */
    private static Ciphering wrapping(Backends backends, UsableKey key, Mechanism mechanism, boolean encrypting)
            throws GeneralSecurityException {
        return switch (mechanism.algorithm()) {
            case AES_CCM -> new AesCcm.KeyWrapping(new AesCcm(backends.first(mechanism), key, encrypting));
            case AES_CBC -> PaddedWrapping.withZeros(ciphering(backends, key, mechanism, encrypting), encrypting);
            case AES_KW_PKCS7 ->
                PaddedWrapping.withPkcs7(
                        new AesKeyWrap(backends.first(mechanism), key, Algorithm.AES_KW, encrypting), encrypting);
            case RSA_AES_KW ->
                encrypting ? new RsaAesKeyWrap.Wrapper(backends, key) : new RsaAesKeyWrap.Unwrapper(backends, key);
            default -> ciphering(backends, key, mechanism, encrypting);
        };
    }

    private static Ciphering ciphering(Backends backends, UsableKey key, Mechanism mechanism, boolean encrypting)
            throws GeneralSecurityException {
        return switch (mechanism.algorithm()) {
            case AES_ECB, AES_CBC, AES_CBC_PAD, AES_CTR ->
                new AesBlocks(backends.first(mechanism), key, mechanism.algorithm(), encrypting);
            case AES_CTS -> new AesStealing(backends.first(mechanism), key, encrypting);
            case AES_GCM -> encrypting ? new AesGcm.Sealer(key) : new AesGcm.Opener(key);
            case CHACHA20_POLY1305 -> new ChaCha20Poly1305(backends.first(mechanism), key, encrypting);
            case AES_CCM -> new AesCcm(backends.first(mechanism), key, encrypting);
            case AES_KW, AES_KWP -> new AesKeyWrap(backends.first(mechanism), key, mechanism.algorithm(), encrypting);
            case RSA_PKCS1 -> encrypting ? new RsaPkcs.Encrypter(key) : new RsaPkcs.Decrypter(backends, key);
            case RSA_OAEP -> RsaOaep.on(backends, key, encrypting);
            case RSA_RAW -> new RsaUnpadded(key, encrypting);
            default -> throw new IllegalArgumentException(mechanism + " does not encrypt");
        };
    }
}
