package io.craton.hsm.keys.explicit;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.IndicatorMark;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.ObjectLimits;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.exchange.ReadableKey;
import io.craton.hsm.keys.exchange.SessionKeys;
import io.craton.hsm.keys.lifecycle.SuppliedKey;
import io.craton.hsm.keys.managed.ManagedObject;
import io.craton.hsm.keys.managed.ManagedObjects;
import io.craton.hsm.keys.use.KeyEstablishment;
import io.craton.hsm.keys.use.KeyEstablishment.NewKey;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.keys.use.MechanismChoice;
import io.craton.hsm.keys.use.Scheme;
import io.craton.hsm.keys.use.Scheme.Purpose;
import io.craton.hsm.keys.use.VersionOperation;
import java.util.Arrays;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Wraps, unwraps and derives keys like {@link KeyEstablishment}, with one object and parameters that the caller gives.
 *
 * <p>A result is plain only for a caller that may read the object, and so could compute it anyway. Where the token has no
 * mechanism for that with the object itself, a temporary copy does the work, and the audit log shows a read. The caller
 * wipes plain results.
 */
public record ExplicitEstablishment(KeyService keys, ManagedObject object) {
    /** Short keys are the beginning of longer ones, which could be guessed in smaller steps. */
    private static final int MIN_CONFINED_BYTES = 16;

    private static final int CONFINED_STEP_BYTES = 8;

    /**
     * A key derivation function.
     *
     * @param parameters for HMAC, the data
     */
    public record Kdf(MechanismChoice choice, MechanismParameters parameters) {}

    /** Whether {@link #deriveValue} and {@link #unwrapValue} can work. */
    public boolean isReadable() {
        return object.objectClass() == ObjectClass.DATA
                || (object.objectClass().holdsKeyMaterial() && ReadableKey.isPermitted(keys, object.attributes()));
    }

    /** Wraps a secret key, or a private key as PKCS#8, inside the token and under its key policy. */
    public byte[] wrap(CipherChoice cipher, ObjectHandle leaving) {
        return inUse(Operation.WRAP, cipher.mechanism())
                .ask(cipher.parameters(), (session, use) -> new HsmRequest.WrapKey(session, use, leaving));
    }

    /** Wraps bytes that the caller has read. More than a secret key can hold need a readable wrapping key. */
    public byte[] wrapValue(CipherChoice cipher, byte[] value) {
        if (value.length <= KeyEstablishment.MAX_SECRET_BYTES) {
            return withTemporary(
                    secret(KeyType.GENERIC_SECRET, value.clone()), AttributeType.EXTRACTABLE, it -> wrap(cipher, it));
        }
        if (!isReadable()) {
            throw Refusal.of(
                    Fault.DATA_LEN_RANGE,
                    "This key wraps at most " + KeyEstablishment.MAX_SECRET_BYTES
                            + " bytes, or a private key as plain PKCS#8.");
        }

        return withCopy(
                Operation.WRAP,
                value.length,
                AttributeType.ENCRYPT,
                cipher,
                (session, use) -> new HsmRequest.Encrypt(session, use, Slice.of(value)));
    }

    public byte[] unwrapValue(CipherChoice cipher, byte[] wrapped) {
        KeyOperations.checkLength("wrapped value", wrapped, ObjectLimits.MAX_OBJECT_BYTES);
        return withCopy(
                Operation.UNWRAP,
                wrapped.length,
                AttributeType.DECRYPT,
                cipher,
                (session, use) -> new HsmRequest.Decrypt(session, use, Slice.of(wrapped)));
    }

    /** Stores a wrapped key as a sensitive one, and a private key without its public key. */
    public Key unwrap(CipherChoice cipher, byte[] wrapped, NewKey target, KeyCreation creation) {
        KeyOperations.checkLength("wrapped key", wrapped, ObjectLimits.MAX_OBJECT_BYTES);
        boolean mayLeave = target.properties().exposure() != KeyProperties.Exposure.NONE;
        Attributes wanted = attributes(target, mayLeave ? KeyProperties.Exposure.WRAPPED : KeyProperties.Exposure.NONE);
        return inUse(Operation.UNWRAP, cipher.mechanism())
                .create(
                        target.name(),
                        creation,
                        cipher.parameters(),
                        (session, use) -> new HsmRequest.UnwrapKey(session, use, wrapped, Template.of(wanted)));
    }

    /** Derives a secret key that never leaves the token. */
    public Key deriveKey(Kdf how, NewKey target, KeyCreation creation) {
        Attributes wanted = attributes(target, KeyProperties.Exposure.NONE);
        long bytes = wanted.number(AttributeType.VALUE_LEN).orElse(0L);
        if (wanted.flag(AttributeType.EXTRACTABLE) || bytes < MIN_CONFINED_BYTES || bytes % CONFINED_STEP_BYTES != 0) {
            throw new Refusal(
                    ProblemKind.NOT_ALLOWED,
                    "A key that you cannot read derives only keys that are not extractable, with 128, 192 or a larger multiple of 64 bits.");
        }
        if (object.objectClass() == ObjectClass.SECRET_KEY
                && (object.permits(Operation.SIGN) || object.permits(Operation.ENCRYPT))) {
            throw new Refusal(
                    ProblemKind.NOT_ALLOWED,
                    "A MAC or an encryption with this key could reveal the derived key. Use a key whose only usage is to derive.");
        }
        if (!derivesItself(how)) {
            throw Refusal.of(
                    Fault.MECHANISM_INVALID, "This derivation needs another type of key, or one that you can read.");
        }
        return inUse(Operation.DERIVE, how.choice())
                .create(
                        target.name(),
                        creation,
                        how.parameters(),
                        (session, use) -> new HsmRequest.DeriveKey(session, use, Template.of(wanted)));
    }

    public byte[] deriveValue(Kdf how, int bytes) {
        if (bytes < 1 || bytes > KeyEstablishment.MAX_SECRET_BYTES) {
            throw Refusal.malformed(
                    "A derived secret must have between 1 and " + KeyEstablishment.MAX_SECRET_BYTES + " bytes.");
        }
        if (!isReadable() || !keys.token().permits(Right.DERIVE, object.attributes())) {
            throw new Refusal(
                    ProblemKind.NOT_ALLOWED,
                    "Deriving a readable value needs a readable object, and the rights derive and export on it.");
        }
        Template wanted = KeyEstablishment.readable(bytes);
        if (derivesItself(how)) {
            return taken(inUse(Operation.DERIVE, how.choice())
                    .ask(how.parameters(), (session, use) -> new HsmRequest.DeriveKey(session, use, wanted)));
        }
        Scheme scheme = Scheme.of(Purpose.EXPLICIT, wanted.attributes(), how.choice())
                .filter(_ -> object.objectClass() != ObjectClass.PRIVATE_KEY)
                .orElseThrow(() -> Refusal.of(Fault.MECHANISM_INVALID, "This derivation needs another type of key."));
        announceUse(Operation.DERIVE, scheme.mechanism(), bytes);
        if (how.parameters() instanceof MechanismParameters.Password password) {
            return taken(keys.token()
                    .inSession(session -> new HsmRequest.DerivePasswordKey(
                            session, password, keys.secretMemory().take(value()), wanted)));
        }
        SuppliedKey copy = secret(KeyType.GENERIC_SECRET, value());
        if (how.parameters() instanceof MechanismParameters.Data(Octets data)) {
            return withTemporary(copy, AttributeType.SIGN, it -> hmac(scheme.mechanism(), it, data, bytes));
        }
        return withTemporary(
                copy,
                AttributeType.DERIVE,
                it -> taken(keys.token()
                        .inSession(session -> new HsmRequest.DeriveKey(
                                session, new OperationSpec(scheme.mechanism(), how.parameters(), it), wanted))));
    }

    private byte[] hmac(Mechanism mechanism, ObjectHandle key, Octets data, int bytes) {
        if (bytes > mechanism.macBytes()) {
            throw Refusal.of(Fault.KEY_SIZE_RANGE, "This HMAC gives at most " + mechanism.macBytes() + " bytes.");
        }
        // HMAC is approved as a MAC, but not as a key derivation function.
        IndicatorMark.noteUnapprovedPart();
        OperationSpec use = new OperationSpec(mechanism, MechanismParameters.None.NONE, key);
        byte[] mac = keys.token().inSession(session -> new HsmRequest.Sign(session, use, Slice.of(data.toByteArray())));
        byte[] start = Arrays.copyOf(mac, bytes);
        Arrays.fill(mac, (byte) 0);
        return start;
    }

    private boolean derivesItself(Kdf how) {
        return Scheme.of(Purpose.EXPLICIT, object.attributes(), how.choice())
                .filter(it -> it.mechanism().does(Operation.DERIVE))
                .isPresent();
    }

    private static Attributes attributes(NewKey target, KeyProperties.Exposure exposure) {
        KeyType type = target.spec().type();
        ObjectClass part = type.isSecret() ? ObjectClass.SECRET_KEY : ObjectClass.PRIVATE_KEY;
        return target.spec().template(target.name(), target.properties().withExposure(exposure), part).toBuilder()
                .put(part)
                .put(type)
                .build();
    }

    private VersionOperation inUse(Operation operation, MechanismChoice choice) {
        return VersionOperation.ofSelected(keys.token(), object.key(), operation, Purpose.EXPLICIT, choice);
    }

    private byte[] withCopy(
            Operation operation,
            int bytes,
            AttributeType usage,
            CipherChoice cipher,
            BiFunction<SessionHandle, OperationSpec, HsmRequest<byte[]>> request) {
        VersionOperation original = inUse(operation, cipher.mechanism());
        announceUse(operation, original.mechanism(), bytes);
        KeyType type = object.attributes().keyType().orElseThrow();
        byte[] value = value();
        try {
            return withTemporary(
                    type.isSecret() ? secret(type, value) : SuppliedKey.ofPkcs8(value, keys.secretMemory()),
                    usage,
                    copy -> original.ask(
                            cipher.parameters(),
                            (session, use) -> request.apply(
                                    session, new OperationSpec(use.mechanism(), use.parameters(), copy))));
        } finally {
            Arrays.fill(value, (byte) 0);
        }
    }

    /** A temporary copy needs no grant and has no restrictions, so the token first applies those of the object. */
    private void announceUse(Operation operation, Mechanism mechanism, int bytes) {
        if (KeyLimits.areOn(object.attributes())) {
            // Makes the nodes return the uses that they have reserved.
            keys.limits().status(object.object());
        }
        keys.token()
                .ask(new KeyRequest.Change(
                        keys.token().scope(), object.handle(), new KeyChange.UseCopy(operation, mechanism, bytes)));
    }

    private byte[] value() {
        return new ManagedObjects(keys).read(object);
    }

    /** Wipes the array. */
    private SuppliedKey secret(KeyType type, byte[] value) {
        return SuppliedKey.ofSecretKey(type, keys.secretMemory().take(value));
    }

    /** Makes a readable session object with one more flag, and closes {@code key}. */
    private byte[] withTemporary(SuppliedKey key, AttributeType flag, Function<ObjectHandle, byte[]> work) {
        try (key) {
            Attributes wanted = KeyEstablishment.readable(0).attributes().toBuilder()
                    .putAll(key.template().attributes())
                    .put(flag, true)
                    .build();
            ObjectHandle handle = keys.token()
                    .inSession(session -> new HsmRequest.CreateObject(
                            session, Template.of(wanted, key.template().keyMaterial())));
            return new SessionKeys(keys).withKey(handle, work);
        }
    }

    private byte[] taken(ObjectHandle secret) {
        return keys.operations().establishment().taken(secret);
    }
}
