package io.craton.hsm.keys.explicit;

import io.craton.hsm.core.Slice;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.keys.use.MechanismChoice;
import io.craton.hsm.keys.use.Scheme.Purpose;
import io.craton.hsm.keys.use.VersionOperation;
import java.util.Arrays;

/**
 * Signs and encrypts with one object of a key, and with the mode and parameters that the caller gives, as in KMIP. The
 * limits and refusals are those of {@link KeyOperations}. Each method is one use of the key. Arrays are neither kept
 * nor wiped.
 *
 * @param wrapsData whether the plaintext is a data key, so that the constraints of wrapping apply
 */
public record ExplicitOperations(KeyService keys, Key key, boolean wrapsData) {
    /** A block of padding, or a tag. */
    private static final int MAX_EXPANSION_BYTES = 16;

    public ExplicitOperations(KeyService keys, Key key) {
        this(keys, key, false);
    }

    /** With the half of this version that performs an operation. Wrapping and unwrapping are those of a data key. */
    public static ExplicitOperations of(KeyService keys, Key key, Key.Version version, Operation operation) {
        Key selected = version.first(ObjectClass.PUBLIC_KEY)
                .filter(_ -> operation == Operation.ENCRYPT || operation == Operation.WRAP)
                .map(it -> keys.find(it.handle()))
                .orElseGet(() -> key.selecting(version));
        return new ExplicitOperations(keys, selected, operation == Operation.WRAP || operation == Operation.UNWRAP);
    }

    /** What is signed, and how. */
    public enum Signed {
        MESSAGE(Purpose.SIGNATURE),
        DIGEST(Purpose.DIGEST_SIGNATURE),
        /** An HMAC is keyed with the value of the key itself, also if that is an AES key. */
        MAC(Purpose.MAC_OF_VALUE);

        private final Purpose purpose;

        Signed(Purpose purpose) {
            this.purpose = purpose;
        }
    }

    public byte[] sign(Signed what, MechanismChoice choice, byte[] data) {
        return inUse(Operation.SIGN, what, choice).sign(data);
    }

    /** False if the signature or MAC is wrong or malformed. */
    public boolean verify(Signed what, MechanismChoice choice, byte[] data, byte[] signature) {
        return inUse(Operation.VERIFY, what, choice).verify(data, signature);
    }

    /** Returns the ciphertext and its tag. */
    public byte[] encrypt(CipherChoice cipher, byte[] plaintext) {
        KeyOperations.checkLength("plaintext", plaintext, KeyOperations.MAX_DATA_BYTES);
        VersionOperation use = inUse(Operation.ENCRYPT, cipher);
        byte[] padded = cipher.padding().added(plaintext);
        try {
            return use.ask(
                    cipher.parametersFor(padded.length),
                    (session, spec) -> new HsmRequest.Encrypt(session, spec, Slice.of(padded)));
        } finally {
            Arrays.fill(padded, (byte) 0);
        }
    }

    /** Returns the plaintext, which the caller wipes. */
    public byte[] decrypt(CipherChoice cipher, byte[] ciphertext) {
        KeyOperations.checkLength("ciphertext", ciphertext, KeyOperations.MAX_DATA_BYTES + MAX_EXPANSION_BYTES);
        byte[] padded = inUse(Operation.DECRYPT, cipher)
                .ask(
                        cipher.parametersFor(ciphertext.length - cipher.tagBytes()),
                        (session, spec) -> new HsmRequest.Decrypt(session, spec, Slice.of(ciphertext)));
        return cipher.padding().removed(padded);
    }

    VersionOperation inUse(Operation operation, Signed what, MechanismChoice choice) {
        Purpose purpose = choice.macBytes() == 0 ? what.purpose : Purpose.TRUNCATED_MAC;
        return VersionOperation.ofSelected(keys.token(), key, operation, purpose, choice);
    }

    VersionOperation inUse(Operation operation, CipherChoice cipher) {
        Purpose purpose = wrapsData ? Purpose.EXPLICIT_WRAPPING : Purpose.EXPLICIT;
        return VersionOperation.ofSelected(keys.token(), key, operation, purpose, cipher.mechanism());
    }
}
