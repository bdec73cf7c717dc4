package io.craton.hsm.keys.use;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.EncapsulatedKey;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.token.TokenAccess;
import io.craton.hsm.keys.token.TokenKeyAccess;
import io.craton.hsm.keys.use.KeyOperations.Result;
import io.craton.hsm.keys.use.Scheme.Purpose;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Wraps, unwraps, derives and encapsulates keys with a named key. Versions, choices and refusals are those of {@link
 * KeyOperations}, and the key policy applies as it does to PKCS#11. Not thread-safe.
 */
public final class KeyEstablishment {
    /** The longest secret key that a token holds. */
    public static final int MAX_SECRET_BYTES = 512;

    /** More than any wrapped key, ciphertext, public key, salt or context needs. */
    public static final int MAX_INPUT_BYTES = 64 * 1024;

    /** The longest input of {@link #wrapData}. It has room for a private key. */
    public static final int MAX_DATA_KEY_BYTES = 8 * 1024;

    private static final int TEMPORARY_AES_BITS = 256;

    /** A key to be created. The size of an unwrapped key follows from its value, whatever the size of {@code spec}. */
    public record NewKey(String name, KeySpec spec, KeyProperties properties) {
        public KeyRequest.Unwrap unwrapped(SessionHandle session, OperationSpec use, Octets wrapped, String kind) {
            KeyType type = spec.type();
            ObjectClass main = type.isSecret() ? ObjectClass.SECRET_KEY : ObjectClass.PRIVATE_KEY;
            return new KeyRequest.Unwrap(
                    session,
                    use,
                    wrapped,
                    properties.attributes(name, main, type).toBuilder()
                            .put(main)
                            .put(type)
                            .build(),
                    type.isSecret() ? Attributes.NONE : properties.attributes(name, ObjectClass.PUBLIC_KEY, type),
                    kind,
                    Optional.empty());
        }
    }

    /**
     * The input of ECDH or HKDF. ECDH gives the shared secret itself, unless there is {@code info} or a chosen hash for
     * the key derivation function of ANSI X9.63.
     *
     * @param peerPublicKey a SubjectPublicKeyInfo for ECDH; empty for HKDF
     * @param salt empty for ECDH
     */
    public record Derivation(Octets peerPublicKey, Octets salt, Octets info) {}

    /**
     * @param secret the caller wipes it
     * @param ciphertext of an encapsulation; otherwise empty
     */
    @SuppressWarnings("ArrayRecordComponent") // The secret must be wipeable.
    public record SharedSecret(int version, Mechanism mechanism, byte[] secret, Octets ciphertext) {}

    private final TokenAccess token;
    private final KeyOperations operations;

    KeyEstablishment(TokenKeyAccess keys, KeyOperations operations) {
        this.token = keys.token();
        this.operations = operations;
    }

    /**
     * Wraps an extractable secret key, or a private key as PKCS#8. This needs the right to export it.
     *
     * @param keyToWrap its name, or the label of one of its versions
     */
    public Result wrap(String name, String keyToWrap) {
        ObjectHandle leaving = operations.key(keyToWrap).selectedVersion().handle();
        return operations.withChosen(name, version -> {
            VersionOperation key = operations.inUse(name, version, Operation.WRAP, Purpose.WRAPPING);
            byte[] wrapped = key.ask(wrapping(key), (session, use) -> new HsmRequest.WrapKey(session, use, leaving));
            return new Result(key.number(), key.scheme().mechanism(), Octets.wrap(wrapped));
        });
    }

    /**
     * Stores a wrapped key. A private key gets its public key in the same change.
     *
     * @throws Refusal NAME_TAKEN if another key has the name or the ID
     */
    public Key unwrap(String name, int version, byte[] wrapped, NewKey target) {
        KeyOperations.checkLength("wrapped key", wrapped, MAX_INPUT_BYTES);
        VersionOperation key =
                operations.inUse(name, operations.version(name, version), Operation.UNWRAP, Purpose.WRAPPING);
        return key.create(
                target.name(),
                target.properties().creation(),
                wrapping(key),
                (session, use) -> target.unwrapped(session, use, Octets.copyOf(wrapped), ""));
    }

    /**
     * Wraps a key that the caller holds, with AES-KWP, AES-KW or RSA-OAEP. To the token this is an encryption, with that
     * usage, right and limit.
     */
    public Result wrapData(String name, byte[] value) {
        KeyOperations.checkLength("key to wrap", value, MAX_DATA_KEY_BYTES);
        return operations.withChosen(name, version -> {
            VersionOperation key = operations.inUse(name, version, Operation.ENCRYPT, Purpose.DATA_WRAPPING);
            byte[] wrapped =
                    key.ask(wrapping(key), (session, use) -> new HsmRequest.Encrypt(session, use, Slice.of(value)));
            return new Result(key.number(), key.scheme().mechanism(), Octets.wrap(wrapped));
        });
    }

    /** The reverse of {@link #wrapData}, which is a decryption to the token. The caller wipes the result. */
    public byte[] unwrapData(String name, int version, byte[] wrapped) {
        KeyOperations.checkLength("wrapped key", wrapped, MAX_DATA_KEY_BYTES + Long.BYTES);
        VersionOperation key =
                operations.inUse(name, operations.version(name, version), Operation.DECRYPT, Purpose.DATA_WRAPPING);
        return key.ask(wrapping(key), (session, use) -> new HsmRequest.Decrypt(session, use, Slice.of(wrapped)));
    }

    /**
     * For protocols without versions: tries them from the newest to the oldest, each as one use.
     *
     * @throws Refusal that of the newest version that could not be tried, if there is one
     */
    public byte[] unwrapData(String name, byte[] wrapped) {
        Refusal untried = null;
        for (Key.Version version : operations.key(name).versions().reversed()) {
            try {
                return unwrapData(name, version.number(), wrapped);
            } catch (Refusal refusal) {
                if (refusal.kind() == ProblemKind.KEY_DISABLED || refusal.kind() == ProblemKind.CONFLICT) {
                    untried = untried == null ? refusal : untried;
                } else if (!refusal.is(Fault.ENCRYPTED_DATA_INVALID)) {
                    throw refusal;
                }
            }
        }
        throw untried == null ? VersionOperation.undecryptable() : untried;
    }

    private static MechanismParameters wrapping(VersionOperation key) {
        Optional<MechanismParameters.Oaep> oaep =
                key.scheme().hash().map(it -> new MechanismParameters.Oaep(it, it, Octets.EMPTY));
        if (oaep.isEmpty()) {
            return MechanismParameters.None.NONE;
        }
        return key.scheme().mechanism().algorithm() == Algorithm.RSA_AES_KW
                ? new MechanismParameters.RsaAes(TEMPORARY_AES_BITS, oaep.get())
                : oaep.get();
    }

    /** @param bytes 0 for the length of the shared secret of ECDH, or of the hash */
    public SharedSecret derive(String name, Derivation how, int bytes) {
        if (bytes < 0 || bytes > MAX_SECRET_BYTES) {
            throw Refusal.malformed("A derived secret can have at most " + MAX_SECRET_BYTES + " bytes.");
        }
        return operations.withChosen(name, version -> {
            VersionOperation key = operations.inUse(name, version, Operation.DERIVE, Purpose.DERIVATION);
            int length = bytes > 0 ? bytes : hash(key, how).map(Hash::bytes).orElse(0);
            ObjectHandle secret = key.ask(
                    deriving(key, how), (session, use) -> new HsmRequest.DeriveKey(session, use, readable(length)));
            return taken(key, secret, Octets.EMPTY);
        });
    }

    /**
     * Derives a secret key that stays in the token.
     *
     * @throws Refusal NAME_TAKEN if another key has the name or the ID
     */
    public Key deriveKey(String name, Derivation how, NewKey target) {
        KeyType type = target.spec().type();
        if (!type.isSecret()) {
            throw Refusal.malformed("Only a secret key can be derived, such as one of the type aes.");
        }
        Attributes wanted =
                target.spec().template(target.name(), target.properties(), ObjectClass.SECRET_KEY).toBuilder()
                        .put(type)
                        .build();
        return operations.withChosen(name, version -> {
            VersionOperation key = operations.inUse(name, version, Operation.DERIVE, Purpose.DERIVATION);
            return key.create(
                    target.name(),
                    target.properties().creation(),
                    deriving(key, how),
                    (session, use) -> new HsmRequest.DeriveKey(session, use, Template.of(wanted)));
        });
    }

    private static MechanismParameters deriving(VersionOperation key, Derivation how) {
        if (Math.max(
                        how.peerPublicKey().length(),
                        Math.max(how.salt().length(), how.info().length()))
                > MAX_INPUT_BYTES) {
            throw Refusal.malformed(
                    "A public key, salt or info must not be longer than " + MAX_INPUT_BYTES + " bytes.");
        }
        if (key.scheme().mechanism().algorithm() == Algorithm.HKDF) {
            if (!how.peerPublicKey().isEmpty()) {
                throw Refusal.malformed("A secret key derives with HKDF, which takes no public key.");
            }
            return new MechanismParameters.Hkdf(true, true, hash(key, how).orElseThrow(), how.salt(), null, how.info());
        }
        if (how.peerPublicKey().isEmpty() || !how.salt().isEmpty()) {
            throw Refusal.malformed(
                    "A key pair derives with ECDH, which takes the public key of the peer and no salt.");
        }
        Octets peer = KeyTemplates.canonical(how.peerPublicKey());
        if (!KeySpec.describe(ObjectCreator.publicKey(peer)).equals(KeySpec.describe(key.attributes()))) {
            throw Refusal.malformed(
                    "The public key of the peer must be of the type " + KeySpec.describe(key.attributes()) + ".");
        }
        return new MechanismParameters.Ecdh(hash(key, how).orElse(null), how.info(), PublicKeyVersion.valueOf(peer));
    }

    private static Optional<Hash> hash(VersionOperation key, Derivation how) {
        return key.scheme()
                .hash()
                .or(() -> Optional.of(Hash.SHA_256).filter(_ -> !how.info().isEmpty()));
    }

    /** Makes a new secret, and the ciphertext from which the private key recovers it. This needs the right to wrap. */
    public SharedSecret encapsulate(String name) {
        return operations.withChosen(name, version -> {
            VersionOperation key = operations.inUse(name, version, Operation.ENCAPSULATE, Purpose.ENCAPSULATION);
            EncapsulatedKey made = key.ask(
                    MechanismParameters.None.NONE,
                    (session, use) -> new HsmRequest.EncapsulateKey(session, use, readable(0)));
            return taken(key, made.key(), Octets.wrap(made.ciphertext()));
        });
    }

    /** A wrong ciphertext of the right length gives another secret, and no refusal (FIPS 203, section 6.3). */
    public SharedSecret decapsulate(String name, int version, byte[] ciphertext) {
        KeyOperations.checkLength("ciphertext", ciphertext, MAX_INPUT_BYTES);
        VersionOperation key =
                operations.inUse(name, operations.version(name, version), Operation.DECAPSULATE, Purpose.ENCAPSULATION);
        ObjectHandle secret = key.ask(
                MechanismParameters.None.NONE,
                (session, use) -> new HsmRequest.DecapsulateKey(session, use, ciphertext, readable(0)));
        return taken(key, secret, Octets.EMPTY);
    }

    /**
     * A readable session key, for the packages of this module.
     *
     * @param bytes 0 for all that the mechanism gives
     */
    public static Template readable(int bytes) {
        Attributes.Builder secret = Attributes.builder()
                .put(ObjectClass.SECRET_KEY)
                .put(KeyType.GENERIC_SECRET)
                .put(AttributeType.TOKEN, false)
                .put(AttributeType.PRIVATE, true)
                .put(AttributeType.SENSITIVE, false)
                .put(AttributeType.EXTRACTABLE, true);
        return Template.of((bytes == 0 ? secret : secret.put(AttributeType.VALUE_LEN, bytes)).build());
    }

    private SharedSecret taken(VersionOperation key, ObjectHandle secret, Octets ciphertext) {
        return new SharedSecret(key.number(), key.scheme().mechanism(), taken(secret), ciphertext);
    }

    /** Reads and destroys a session object. If the token does not answer, the object ends with the session. */
    public byte[] taken(ObjectHandle secret) {
        byte[] value = new byte[0];
        try {
            try {
                value = read(secret);
            } finally {
                token.inSession(session -> new HsmRequest.DestroyObject(session, secret));
            }
            return value;
        } catch (RuntimeException e) {
            Arrays.fill(value, (byte) 0);
            throw e;
        }
    }

    private byte[] read(ObjectHandle secret) {
        AttributeAnswer answer = token.inSession(
                        session -> new HsmRequest.GetAttributes(session, secret, List.of(AttributeType.VALUE)))
                .getFirst();
        if (answer instanceof AttributeAnswer.Material(Secret value)) {
            try (value) {
                return value.withBytes(byte[]::clone);
            }
        }
        throw Refusal.of(Fault.ATTRIBUTE_SENSITIVE, "The token does not reveal the secrets of this key.");
    }
}
