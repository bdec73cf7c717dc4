package io.craton.hsm.keys;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.Input;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.keys.Scheme.Purpose;
import java.util.Arrays;
import java.util.function.Function;

/**
 * Signs, encrypts and computes MACs with the current version of a named key, and verifies and decrypts with the version
 * that the caller gives. docs/internals/key-model.md lists the mechanisms and formats.
 *
 * <p>Methods block at most until the caller's deadline, and throw a {@link Refusal}: NOT_FOUND for a key or version that
 * the caller cannot see, NOT_ALLOWED without the right, CONFLICT if the key's usage, state or limits forbid the
 * operation, TOO_MANY_REQUESTS above the caller's rate, and REFUSED for unsuitable data or mechanisms. A repeated
 * operation counts against the limits again. Arrays are neither kept nor wiped. Not thread-safe.
 */
public final class KeyOperations {
    /** The longest message or plaintext. It is held in memory, and processed with one crypto permit. */
    public static final int MAX_DATA_BYTES = 1 << 20;

    /** The most associated data that a token accepts. */
    public static final int MAX_ASSOCIATED_BYTES = 64 * 1024;

    /** The IV and the tag of AES-GCM. */
    private static final int MAX_EXPANSION_BYTES = 28;

    /**
     * A signature, ciphertext or MAC.
     *
     * @param version of the key; the caller keeps it with the value, to verify or decrypt that after a rotation
     */
    public record Result(int version, Mechanism mechanism, Octets value) {}

    private final KeyService keys;
    private final MechanismChoice choice;

    KeyOperations(KeyService keys, MechanismChoice choice) {
        this.keys = keys;
        this.choice = choice;
    }

    /** The same operations with another algorithm or hash. Verification and decryption need the same choice again. */
    public KeyOperations using(MechanismChoice chosen) {
        return new KeyOperations(keys, chosen);
    }

    /** The signature has the format of PKCS#11, which is {@code r || s} for ECDSA. */
    public Result sign(String name, byte[] message) {
        return sign(Purpose.SIGNATURE, name, message);
    }

    /** Signs the digest of a message with an RSA or EC key. The result is also a signature of that message. */
    public Result signDigest(String name, byte[] digest) {
        return sign(Purpose.DIGEST_SIGNATURE, name, digest);
    }

    /** The MAC has its full length. This needs the right to sign. */
    public Result mac(String name, byte[] message) {
        return sign(Purpose.MAC, name, message);
    }

    /** False if the signature is wrong or malformed. */
    public boolean verify(String name, int version, byte[] message, byte[] signature) {
        return verify(Purpose.SIGNATURE, name, version, message, signature);
    }

    /** As {@link #verify}, with the digest of the message. */
    public boolean verifyDigest(String name, int version, byte[] digest, byte[] signature) {
        return verify(Purpose.DIGEST_SIGNATURE, name, version, digest, signature);
    }

    /** False if the MAC is wrong or truncated. */
    public boolean verifyMac(String name, int version, byte[] message, byte[] mac) {
        return verify(Purpose.MAC, name, version, message, mac);
    }

    /**
     * The result of AES-GCM is a random IV of 12 bytes, the ciphertext, and a tag of 16 bytes.
     *
     * @param associatedData is not encrypted, but decryption fails without it; may be empty
     */
    public Result encrypt(String name, byte[] plaintext, byte[] associatedData) {
        checkLength("plaintext", plaintext, MAX_DATA_BYTES);
        checkLength("associated data", associatedData, MAX_ASSOCIATED_BYTES);
        return withCurrent(name, version -> {
            VersionInUse key = inUse(name, version, Operation.ENCRYPT, Purpose.ENCRYPTION);
            byte[] iv = new byte[key.scheme().ivBytes()];
            ModuleRandom.fill(iv);
            byte[] encrypted = key.ask(
                    key.scheme().parameters(Octets.wrap(iv), Octets.copyOf(associatedData)),
                    (session, use) -> new HsmRequest.Encrypt(session, use, Input.of(plaintext)));
            byte[] ciphertext = Arrays.copyOf(iv, iv.length + encrypted.length);
            System.arraycopy(encrypted, 0, ciphertext, iv.length, encrypted.length);
            return new Result(version.number(), key.scheme().mechanism(), Octets.wrap(ciphertext));
        });
    }

    /**
     * Returns the plaintext, which the caller wipes.
     *
     * @throws Refusal with ENCRYPTED_DATA_INVALID, whatever is wrong with the ciphertext or the associated data
     */
    public byte[] decrypt(String name, int version, byte[] ciphertext, byte[] associatedData) {
        checkLength("ciphertext", ciphertext, MAX_DATA_BYTES + MAX_EXPANSION_BYTES);
        checkLength("associated data", associatedData, MAX_ASSOCIATED_BYTES);
        VersionInUse key = inUse(name, version(name, version), Operation.DECRYPT, Purpose.ENCRYPTION);
        int ivBytes = key.scheme().ivBytes();
        if (ciphertext.length < ivBytes) {
            throw VersionInUse.undecryptable();
        }
        Input encrypted = Input.of(ciphertext, ivBytes, ciphertext.length - ivBytes);
        return key.ask(
                key.scheme().parameters(Octets.copyOf(ciphertext, 0, ivBytes), Octets.copyOf(associatedData)),
                (session, use) -> new HsmRequest.Decrypt(session, use, encrypted));
    }

    private Result sign(Purpose purpose, String name, byte[] data) {
        checkLength("message", data, MAX_DATA_BYTES);
        return withCurrent(name, version -> {
            VersionInUse key = inUse(name, version, Operation.SIGN, purpose);
            Input input = key.scheme().toBeSigned(data);
            byte[] signature =
                    key.ask(key.scheme().parameters(), (session, use) -> new HsmRequest.Sign(session, use, input));
            return new Result(version.number(), key.scheme().mechanism(), Octets.wrap(signature));
        });
    }

    private boolean verify(Purpose purpose, String name, int version, byte[] data, byte[] signature) {
        checkLength("message", data, MAX_DATA_BYTES);
        checkLength("signature", signature, MAX_DATA_BYTES);
        VersionInUse key = inUse(name, version(name, version), Operation.VERIFY, purpose);
        Input input = key.scheme().toBeSigned(data);
        try {
            key.ask(key.scheme().parameters(), (session, use) -> new HsmRequest.Verify(session, use, input, signature));
            return true;
        } catch (Refusal refusal) {
            if (refusal.is(Fault.SIGNATURE_INVALID) || refusal.is(Fault.SIGNATURE_LEN_RANGE)) {
                return false;
            }
            throw refusal;
        }
    }

    /** A rotation without an overlap can deactivate the version after the lookup. Its successor then does the work. */
    private Result withCurrent(String name, Function<Key.Version, Result> work) {
        Key.Version seen = current(name);
        try {
            return work.apply(seen);
        } catch (Refusal refusal) {
            Key.Version now = refusal.is(Fault.KEY_FUNCTION_NOT_PERMITTED) ? current(name) : seen;
            if (now.number() == seen.number()) {
                throw refusal;
            }
            return work.apply(now);
        }
    }

    private Key.Version current(String name) {
        Key key = keys.find(KeySelector.name(name));
        if (key.selectedVersion().stage() != Key.Stage.CURRENT) {
            throw Refusal.conflict(KeyWords.capitalized(keys.inWords(key))
                    + " is not a current version. Give the name of the key without a version.");
        }
        return key.selectedVersion();
    }

    private Key.Version version(String name, int number) {
        Key key = keys.find(KeySelector.name(name));
        return key.version(number)
                .orElseThrow(() -> new Refusal(
                        ProblemKind.NOT_FOUND,
                        KeyWords.capitalized(keys.inWords(key)) + " has no version " + number + "."));
    }

    private VersionInUse inUse(String name, Key.Version version, Operation operation, Purpose purpose) {
        return new VersionInUse(keys.token(), name, version, operation, purpose, choice);
    }

    private static void checkLength(String what, byte[] data, int maxBytes) {
        if (data.length > maxBytes) {
            throw new Refusal(
                    ProblemKind.TOO_LARGE, "The " + what + " must not be longer than " + maxBytes + " bytes.");
        }
    }
}
