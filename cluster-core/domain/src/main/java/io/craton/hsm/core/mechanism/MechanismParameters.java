package io.craton.hsm.core.mechanism;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The parameters of an operation. {@link Mechanism#takes} checks their limits. */
public sealed interface MechanismParameters {
    /** No parameters. */
    enum None implements MechanismParameters {
        NONE
    }

    /** An initialisation vector. */
    record Iv(Octets iv) implements MechanismParameters {}

    /** CK_AES_CTR_PARAMS: the last {@code counterBits} bits of {@code block} are the counter. */
    record Counter(int counterBits, Octets block) implements MechanismParameters {}

    /** CK_GCM_PARAMS, or CK_SALSA20_CHACHA20_POLY1305_PARAMS with a tag of 128 bits. */
    record Gcm(Octets iv, Octets aad, int tagBits) implements MechanismParameters {}

    /**
     * A single-part encryption with AES-GCM or ChaCha20-Poly1305 for which the module generates the IV (SP 800-38D,
     * section 8.2.2). The output is the IV, the ciphertext and the tag.
     */
    record GcmNewIv(Octets aad, int tagBits) implements MechanismParameters {
        public static final int IV_BYTES = 12;
    }

    /**
     * CK_CCM_PARAMS. {@code dataBytes} is the length of the plaintext; wrapping and unwrapping use the length of the
     * key instead.
     */
    record Ccm(int dataBytes, Octets nonce, Octets aad, int tagBytes) implements MechanismParameters {}

    /** CK_MAC_GENERAL_PARAMS: the length of the truncated MAC. */
    record MacLength(int bytes) implements MechanismParameters {}

    /** CK_RSA_PKCS_PSS_PARAMS; {@code mask} is the hash of MGF1. */
    record Pss(Hash hash, Hash mask, int saltBytes) implements MechanismParameters {}

    /** CK_RSA_PKCS_OAEP_PARAMS; {@code mask} is the hash of MGF1. */
    record Oaep(Hash hash, Hash mask, Octets label) implements MechanismParameters {}

    /**
     * CK_ECDH1_DERIVE_PARAMS.
     *
     * @param kdf the hash of the key derivation function, or null for none
     * @param oneStep whether that function is the one of SP 800-56C, section 4.1, instead of ANSI X9.63
     * @param peer the peer's public point, as CKA_EC_POINT or uncompressed; empty for an encapsulation, where the point
     *     is the ciphertext
     */
    record Ecdh(@Nullable Hash kdf, boolean oneStep, Octets sharedData, Octets peer) implements MechanismParameters {
        public Ecdh(@Nullable Hash kdf, Octets sharedData, Octets peer) {
            this(kdf, false, sharedData, peer);
        }
    }

    /**
     * CK_HKDF_PARAMS.
     *
     * @param saltKey the key whose value is the salt, or null to use {@code salt}
     */
    record Hkdf(
            boolean extracts,
            boolean expands,
            Hash hash,
            Octets salt,
            @Nullable ObjectHandle saltKey,
            Octets info) implements MechanismParameters {
        @Override
        public List<ObjectHandle> otherKeys() {
            return saltKey == null ? List.of() : List.of(saltKey);
        }
    }

    /** CK_RSA_AES_KEY_WRAP_PARAMS. */
    record RsaAes(int aesBits, Oaep oaep) implements MechanismParameters {}

    /** CK_KEY_DERIVATION_STRING_DATA. */
    record Data(Octets data) implements MechanismParameters {}

    /** CK_AES_CBC_ENCRYPT_DATA_PARAMS. */
    record IvAndData(Octets iv, Octets data) implements MechanismParameters {}

    /** CK_OBJECT_HANDLE: the key to append to the base key. */
    record OtherKey(ObjectHandle key) implements MechanismParameters {
        @Override
        public List<ObjectHandle> otherKeys() {
            return List.of(key);
        }
    }

    /** CK_EXTRACT_PARAMS: the position in the base key of the first bit of the new key. */
    record FirstBit(int bit) implements MechanismParameters {}

    /**
     * CK_SP800_108_KDF_PARAMS.
     *
     * @param hash the hash of the HMAC, or null for AES-CMAC
     * @param fields the input of the MAC for each block, in order
     */
    record CounterKdf(@Nullable Hash hash, List<KdfField> fields) implements MechanismParameters {
        public CounterKdf {
            fields = List.copyOf(fields);
        }

        @Override
        public List<ObjectHandle> otherKeys() {
            return fields.stream()
                    .flatMap(field -> field instanceof KdfField.Key(ObjectHandle key) ? Stream.of(key) : Stream.empty())
                    .toList();
        }
    }

    /** CK_PKCS5_PBKD2_PARAMS2 without the password, which is passed separately as a secret. */
    record Password(Hash hash, Octets salt, int iterations) implements MechanismParameters {}

    /** Parameters of TLS 1.2; {@code hash} is that of its pseudorandom function. */
    sealed interface Tls extends MechanismParameters {
        Hash hash();
    }

    /** CK_TLS12_MASTER_KEY_DERIVE_PARAMS; {@code randoms} are the client's and then the server's. */
    record TlsMaster(Hash hash, Octets randoms) implements Tls {}

    /** CK_TLS12_EXTENDED_MASTER_KEY_DERIVE_PARAMS. */
    record TlsExtendedMaster(Hash hash, Octets sessionHash) implements Tls {}

    /** CK_TLS12_KEY_MAT_PARAMS, with lengths in bytes. {@code randoms} are the client's and then the server's. */
    record TlsKeys(Hash hash, Octets randoms, int macBytes, int keyBytes, int ivBytes) implements Tls {}

    /**
     * CK_TLS_KDF_PARAMS. {@code randoms} are the client's and then the server's. A null {@code context} differs from an
     * empty one (RFC 5705, section 4).
     */
    record TlsExport(
            Hash hash,
            Octets label,
            Octets randoms,
            @Nullable Octets context) implements Tls {}

    /** CK_TLS_MAC_PARAMS. */
    record TlsFinished(Hash hash, int bytes, boolean byServer) implements Tls {}

    /** The keys other than the base key whose values are input to a derivation, in order. */
    default List<ObjectHandle> otherKeys() {
        return List.of();
    }

    /** The size of the additional data or label. The other parameters of multi-part operations are short. */
    default int additionalBytes() {
        return switch (this) {
            case Gcm it -> it.aad().length();
            case Ccm it -> it.aad().length();
            case Oaep it -> it.label().length();
            case MechanismParameters other -> 0;
        };
    }

    /**
     * CK_EDDSA_PARAMS. Ed25519 with an empty context differs from Ed25519 without parameters (RFC 8032, section 5.1).
     */
    record Eddsa(boolean prehash, Octets context) implements MechanismParameters {}

    /** CK_SIGN_ADDITIONAL_CONTEXT. */
    record SigningContext(Hedge hedge, Octets context) implements MechanismParameters {}

    /** CK_HASH_SIGN_ADDITIONAL_CONTEXT: the input is a digest that was computed with {@code hash}. */
    record DigestContext(Hedge hedge, Octets context, Hash hash) implements MechanismParameters {}

    /**
     * The one-time key with which a stateful key signs. Applications cannot pass it: the node takes it from the
     * counter of the key. Signing two messages with the same index lets anyone forge signatures.
     */
    record Leaf(long index) implements MechanismParameters {}

    /**
     * Runs a single-part operation with a key that is computed from the named key, and that exists only for this
     * operation. Grants, states, limits and the audit log see one use of the named key. PKCS#11 cannot pass it.
     */
    sealed interface Subkey extends MechanismParameters {
        /** The parameters of the mechanism. */
        MechanismParameters inner();
    }

    /**
     * The key of a context; see {@code KeyDerivation}. A convergent encryption ignores the given IV, and returns its own
     * before the ciphertext. A signature is followed by the public key of the context. Verification names the private
     * key.
     */
    record Derived(Octets context, MechanismParameters inner) implements Subkey {
        public static final int MAX_CONTEXT_BYTES = 64 * 1024;
    }

    /** The CKA_VENDOR_HMAC_KEY of a secret or private key whose own value is not for HMAC. */
    record HmacKey() implements Subkey {
        public static final int BYTES = 32;

        @Override
        public MechanismParameters inner() {
            return None.NONE;
        }
    }

    /** The value of an AES key as the key of an HMAC, as KMIP uses it. The key must be permitted to sign or verify. */
    record ValueAsHmacKey() implements Subkey {
        @Override
        public MechanismParameters inner() {
            return None.NONE;
        }
    }

    /** CK_HEDGE_TYPE: whether a signature uses fresh random bytes. PREFERRED is treated as REQUIRED. */
    enum Hedge {
        PREFERRED,
        REQUIRED,
        /** The same signature each time. */
        DETERMINISTIC
    }

    /** The formats of parameters. */
    enum Kind {
        NONE,
        IV_16,
        /** The IV of GMAC. */
        IV_12,
        /** Optional: eight bytes that replace the integrity check value of SP 800-38F. */
        ICV_8,
        /** Optional: the four-byte integrity check value of KWP. */
        ICV_4,
        COUNTER,
        GCM,
        CCM,
        /** A nonce of 12 bytes and additional data, as {@link Gcm}. */
        POLY1305,
        MAC_LENGTH,
        PSS,
        OAEP,
        ECDH,
        HKDF,
        /** Optional, as is SIGNING_CONTEXT. */
        EDDSA,
        SIGNING_CONTEXT,
        DIGEST_CONTEXT,
        RSA_AES,
        DATA,
        /** Data whose length is a multiple of the block size. */
        BLOCKS,
        IV_AND_BLOCKS,
        OTHER_KEY,
        FIRST_BIT,
        COUNTER_KDF,
        PASSWORD,
        TLS_MASTER,
        TLS_EXTENDED_MASTER,
        TLS_KEYS,
        TLS_EXPORT,
        TLS_FINISHED
    }
}
