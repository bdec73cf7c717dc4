package io.craton.hsm.keys.explicit;

import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.Input;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.keys.KeyOperations;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.KeyWords;
import io.craton.hsm.keys.MechanismChoice;
import io.craton.hsm.keys.Scheme.Purpose;
import io.craton.hsm.keys.VersionDetails;
import io.craton.hsm.keys.VersionInUse;
import io.craton.hsm.keys.exchange.ReadableKey;
import java.util.Arrays;
import java.util.Collections;

/**
 * Like {@link KeyOperations}, with its limits and refusals, for the selected part of a key and a cipher that the caller
 * describes. Each method is one use of the key. Arrays are neither kept nor wiped.
 */
public record PartOperations(KeyService keys, Key key) {
    /** A block of padding, or a tag. */
    private static final int MAX_EXPANSION_BYTES = 16;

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
        return VersionInUse.ofSelected(keys, key, Operation.SIGN, what.purpose, choice)
                .sign(data);
    }

    /** False if the signature or MAC is wrong or malformed. */
    public boolean verify(Signed what, MechanismChoice choice, byte[] data, byte[] signature) {
        return VersionInUse.ofSelected(keys, key, Operation.VERIFY, what.purpose, choice)
                .verify(data, signature);
    }

    /** Returns the ciphertext and its tag. With ECB or a chosen IV, this also needs the right to decrypt. */
    public byte[] encrypt(CipherChoice cipher, byte[] plaintext) {
        KeyOperations.checkLength("plaintext", plaintext, KeyOperations.MAX_DATA_BYTES);
        VersionInUse use = inUse(Operation.ENCRYPT, cipher);
        byte[] padded = cipher.padding().added(plaintext);
        try {
            return use.ask(
                    cipher.parametersFor(padded.length),
                    (session, spec) -> new HsmRequest.Encrypt(session, spec, Input.of(padded)));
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
                        (session, spec) -> new HsmRequest.Decrypt(session, spec, Input.of(ciphertext)));
        return cipher.padding().removed(padded);
    }

    /** Whether the caller may read the value of the version, and so could compute everything without the token. */
    public boolean isReadable() {
        return ReadableKey.isPermitted(
                keys, VersionDetails.of(keys, key.selectedVersion()).attributes());
    }

    /** The other interfaces of the key service separate operations that these modes would join again. */
    VersionInUse inUse(Operation operation, CipherChoice cipher) {
        boolean isGuarded = !isReadable();
        Purpose purpose = isGuarded && cipher.isKeyWrap() ? Purpose.DATA_WRAPPING : Purpose.EXPLICIT;
        VersionInUse use = VersionInUse.ofSelected(keys, key, operation, purpose, cipher.mechanism());
        if (isGuarded
                && operation == Operation.DECRYPT
                && cipher.algorithm() == Algorithm.RSA_PKCS1
                && use.attributes().flag(AttributeType.SIGN)) {
            // Its refusals are a padding oracle (Bleichenbacher, Crypto 1998).
            use.require(Right.SIGN, "decrypt PKCS#1 v1.5, which can also sign,");
        }
        boolean revealsKeyStream = operation == Operation.ENCRYPT && cipher.revealsKeyStream();
        if (!isGuarded || !(revealsKeyStream || cipher.isUnauthenticated())) {
            return use;
        }
        if (revealsKeyStream) {
            use.require(Right.DECRYPT, "use ECB or its own IV, which can also decrypt,");
        }
        VersionDetails details = VersionDetails.of(keys, key.selectedVersion());
        if (!Collections.disjoint(details.terms().forbidden(), details.usages())) {
            throw refused("has restricted operations (key_ops). Use GCM with a random IV.");
        }
        // Encryption is refused too, so that nobody makes a ciphertext that cannot be decrypted.
        if (cipher.isUnauthenticated() && details.wrapsKeys()) {
            throw refused("can wrap keys, which this mode could unwrap. Use GCM, or a key that does not wrap.");
        }
        return use;
    }

    private Refusal refused(String reason) {
        return Refusal.of(Fault.KEY_FUNCTION_NOT_PERMITTED, KeyWords.capitalized(keys.inWords(key)) + " " + reason);
    }
}
