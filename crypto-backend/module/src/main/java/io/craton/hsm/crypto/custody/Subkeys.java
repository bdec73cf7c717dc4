package io.craton.hsm.crypto.custody;

import static io.craton.hsm.crypto.memory.Secrets.concatenation;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismParameters.Derived;
import io.craton.hsm.core.mechanism.MechanismParameters.HmacKey;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.KeyDerivation;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.encoding.OctetKeyEncoding;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.memory.SecretMemoryException;
import io.craton.hsm.crypto.memory.Secrets;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Computes the keys of {@link MechanismParameters.Subkey} with the services of the module. Thread-safe. */
final class Subkeys {
    /** Persisted in effect: another text changes every HMAC key. */
    private static final byte[] HMAC_KEY_LABEL =
            Arrays.copyOf("Craton HSM HMAC key".getBytes(StandardCharsets.US_ASCII), Hash.SHA_512.blockBytes());

    private static final Octets NO_OFFSET = Octets.wrap(new byte[HmacKey.BYTES]);
    private static final ParameterSet ED25519 = ParameterSet.ED25519;
    private static final int SEED_BYTES = 32;
    private static final int IV_KEY_BYTES = 32;
    private static final int IV_BYTES = 12;

    private final CryptoModule module;

    Subkeys(CryptoModule module) {
        this.module = module;
    }

    Outcome<OpenKey> open(Attributes key, Secret material, Operation operation, MechanismParameters.Subkey which) {
        // Only the keys of contexts come from an approved KDF.
        if (module.isInApprovedMode() && !(which instanceof Derived)) {
            return Outcome.refused(Fault.MECHANISM_INVALID);
        }
        return switch (which) {
            case HmacKey _ ->
                closing(hmacKey(key, material), value -> load(KeyType.GENERIC_SECRET, value))
                        .map(loaded -> new SoftwareKey(module, loaded));
            case MechanismParameters.ValueAsHmacKey _ ->
                load(KeyType.GENERIC_SECRET, material).map(loaded -> new SoftwareKey(module, loaded));
            case Derived(Octets context, var _) ->
                key.keyType().orElseThrow().isSecret()
                        ? cipher(key, material, operation, context)
                        : edwards(key, material, operation, context);
        };
    }

    /**
     * The first half of the SHA-512 of a fixed block and the key's value, exclusive or its CKA_VENDOR_HMAC_KEY_OFFSET.
     * PKCS#11 can compute any HMAC or HKDF with a key that may derive, but no digest of more than one block that includes
     * an unreadable key. HMAC-SHA512 with a long key uses that digest internally, but whole, so the half differs from it.
     */
    Outcome<Secret> hmacKey(Attributes key, Secret material) {
        KeyType type = key.keyType().orElseThrow();
        AttributeType part = type == KeyType.RSA ? AttributeType.PRIVATE_EXPONENT : AttributeType.VALUE;
        Outcome<Secret> input = closing(
                module.exportAttribute(type, material, part),
                value -> hold(value.withBytes(it -> concatenation(HMAC_KEY_LABEL, it))));
        Outcome<Secret> digest = closing(
                        input, whole -> whole.withBytes(it -> module.digest(Mechanism.SHA512, it, 0, it.length)))
                .flatMap(this::hold);
        byte[] offset = key.bytes(AttributeType.VENDOR_HMAC_KEY_OFFSET)
                .orElse(NO_OFFSET)
                .toByteArray();
        return closing(digest, whole -> hold(whole.withBytes(it -> xor(Arrays.copyOf(it, HmacKey.BYTES), offset))));
    }

    /** Adds the offset that gives an imported key the supplied HMAC key. A refusal closes the key. */
    Outcome<CheckedKey> withHmacKey(Attributes key, CheckedKey imported, @Nullable Secret supplied) {
        if (supplied == null) {
            return Outcome.done(imported);
        }
        Outcome<CheckedKey> complete = offset(key, imported, supplied)
                .map(offset -> new CheckedKey(
                        imported.facts().toBuilder()
                                .put(AttributeType.VENDOR_HMAC_KEY_OFFSET, offset)
                                .build(),
                        imported.material()));
        if (!complete.isDone()) {
            imported.close();
        }
        return complete;
    }

    private Outcome<Octets> offset(Attributes key, CheckedKey imported, Secret supplied) {
        if (module.isInApprovedMode()) {
            return Outcome.refused(Fault.MECHANISM_INVALID);
        }
        if (supplied.length() != HmacKey.BYTES || key.has(AttributeType.VENDOR_HMAC_KEY_OFFSET)) {
            return Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID);
        }
        return closing(
                hmacKey(key, imported.material().orElseThrow().content()),
                own -> Outcome.done(Octets.wrap(supplied.withBytes(it -> xor(own.withBytes(byte[]::clone), it)))));
    }

    private Outcome<OpenKey> cipher(Attributes key, Secret value, Operation operation, Octets context) {
        KeyType type = key.keyType().orElseThrow();
        int keyBytes = value.length();
        if (operation == Operation.DECRYPT || KeyDerivation.of(key) != KeyDerivation.CONVERGENT) {
            return closing(hkdf(value, context, keyBytes), derived -> load(type, derived))
                    .map(loaded -> new SoftwareKey(module, loaded));
        }
        return closing(
                hkdf(value, context, keyBytes + IV_KEY_BYTES),
                both -> slice(both, keyBytes, IV_KEY_BYTES).flatMap(ivKey -> {
                    Outcome<OpenKey> convergent = closing(slice(both, 0, keyBytes), derived -> load(type, derived))
                            .map(loaded -> new ConvergentKey(loaded, ivKey));
                    if (!convergent.isDone()) {
                        ivKey.close();
                    }
                    return convergent;
                }));
    }

    /** The input of HKDF is the private key followed by the public key, and its output is the new private key. */
    private Outcome<OpenKey> edwards(Attributes key, Secret material, Operation operation, Octets context) {
        if (!key.parameterSet(KeyType.EC_EDWARDS).equals(Optional.of(ED25519))) {
            return Outcome.refused(Fault.KEY_TYPE_INCONSISTENT);
        }
        byte[] info = key.bytes(AttributeType.PUBLIC_KEY_INFO).orElseThrow().toByteArray();
        byte[] point = Arrays.copyOfRange(info, info.length - ED25519.publicBytes(), info.length);
        Outcome<Secret> pair = closing(
                module.exportAttribute(KeyType.EC_EDWARDS, material, AttributeType.VALUE),
                seed -> hold(seed.withBytes(it -> concatenation(it, point))));
        Outcome<Secret> encoded = closing(
                closing(pair, it -> hkdf(it, context, SEED_BYTES)),
                seed -> hold(OctetKeyEncoding.pkcs8(ED25519, seed.withBytes(byte[]::clone))));
        return closing(encoded, it -> module.load(ObjectClass.PRIVATE_KEY, KeyType.EC_EDWARDS, key, Optional.of(it)))
                .flatMap(loaded ->
                        operation == Operation.SIGN ? Outcome.done(new SigningKey(loaded)) : publicKey(loaded));
    }

    /** Closes the private key. */
    private Outcome<OpenKey> publicKey(UsableKey privateKey) {
        try (privateKey) {
            Attributes facts = OctetKeyEncoding.facts(ED25519, privateKey.publicValue()).toBuilder()
                    .put(AttributeType.EC_PARAMS, ED25519.identifier())
                    .build();
            return module.load(ObjectClass.PUBLIC_KEY, KeyType.EC_EDWARDS, facts, Optional.empty())
                    .map(loaded -> new SoftwareKey(module, loaded));
        }
    }

    private final class SigningKey extends SoftwareKey {
        private final byte[] publicValue;

        SigningKey(UsableKey key) {
            super(module, key);
            this.publicValue = key.publicValue();
        }

        @Override
        public Outcome<byte[]> sign(
                Mechanism mechanism, MechanismParameters parameters, byte[] data, int offset, int length) {
            return super.sign(mechanism, parameters, data, offset, length).map(it -> concatenation(it, publicValue));
        }
    }

    private final class ConvergentKey extends SoftwareKey {
        private final Secret ivKey;

        ConvergentKey(UsableKey key, Secret ivKey) {
            super(module, key);
            this.ivKey = ivKey;
        }

        @Override
        public Outcome<byte[]> encrypt(
                Mechanism mechanism, MechanismParameters parameters, byte[] data, int offset, int length) {

            // The IV does not depend on additional data. Two tags under one IV would reveal the authentication key.
            if (!(parameters instanceof MechanismParameters.Gcm given)
                    || !given.aad().isEmpty()) {
                return Outcome.refused(Fault.MECHANISM_PARAM_INVALID);
            }
            return hmac(ivKey, data, offset, length).flatMap(mac -> {
                Octets iv = Octets.copyOf(mac, 0, IV_BYTES);
                MechanismParameters own = new MechanismParameters.Gcm(iv, Octets.EMPTY, given.tagBits());
                return super.encrypt(mechanism, own, data, offset, length)
                        .map(encrypted -> concatenation(iv.toByteArray(), encrypted));
            });
        }

        @Override
        public void close() {
            ivKey.close();
            super.close();
        }
    }

    private Outcome<Secret> hkdf(Secret value, Octets context, int bytes) {
        MechanismParameters hkdf = new MechanismParameters.Hkdf(true, true, Hash.SHA_256, Octets.EMPTY, null, context);
        return withSecretKey(value, key -> module.derive(key, Mechanism.HKDF_DERIVE, hkdf, bytes));
    }

    private Outcome<byte[]> hmac(Secret value, byte[] data, int offset, int length) {
        return withSecretKey(
                value,
                key -> module.sign(key, Mechanism.SHA256_HMAC, MechanismParameters.None.NONE, data, offset, length));
    }

    private <T> Outcome<T> withSecretKey(Secret value, Function<UsableKey, Outcome<T>> work) {
        return load(KeyType.GENERIC_SECRET, value).flatMap(key -> {
            try (key) {
                return work.apply(key);
            }
        });
    }

    private Outcome<UsableKey> load(KeyType type, Secret value) {
        return module.load(ObjectClass.SECRET_KEY, type, Attributes.NONE, Optional.of(value));
    }

    private Outcome<Secret> slice(Secret whole, int from, int bytes) {
        return hold(whole.withBytes(it -> Arrays.copyOfRange(it, from, from + bytes)));
    }

    /** Wipes the bytes. */
    private Outcome<Secret> hold(byte[] bytes) {
        try {
            return Outcome.done(module.secrets().take(bytes));
        } catch (SecretMemoryException e) {
            Secrets.wipe(bytes);
            return Outcome.refused(Fault.DEVICE_MEMORY);
        }
    }

    private static <T> Outcome<T> closing(Outcome<Secret> secret, Function<Secret, Outcome<T>> work) {
        return secret.flatMap(value -> {
            try (value) {
                return work.apply(value);
            }
        });
    }

    /** Changes and returns {@code target}. */
    private static byte[] xor(byte[] target, byte[] other) {
        for (int i = 0; i < target.length; i++) {
            target[i] ^= other[i];
        }
        return target;
    }
}
