package io.craton.hsm.keys.use;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.KeyDerivation;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.TokenKeyAccess;
import io.craton.hsm.keys.use.Scheme.Purpose;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Signs, encrypts and computes MACs with the current or a chosen version of a named key, and verifies and decrypts with
 * the version that the caller gives. docs/internals/key-model.md lists the mechanisms and formats.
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

    /** The most random bytes of one call. */
    public static final int MAX_RANDOM_BYTES = 1 << 20;

    /** In place of the number of a version: the one that is current. */
    public static final int CURRENT = 0;

    /** Each attempt of {@link #candidates} counts against the rates and limits. */
    public static final int MAX_CANDIDATES = 8;

    /** Data keys are between 128 and 8,192 bits long. */
    private static final int MIN_DATA_KEY_BYTES = 16;

    private static final int MAX_DATA_KEY_BYTES = 1_024;

    /** The most random bytes of one request to a token. */
    private static final int RANDOM_PART_BYTES = 64 * 1024;

    /** The IV and the tag of AES-GCM. */
    private static final int MAX_EXPANSION_BYTES = 28;

    /**
     * A signature, ciphertext or MAC.
     *
     * @param version of the key; the caller keeps it with the value, to verify or decrypt that after a rotation
     */
    public record Result(int version, Mechanism mechanism, Octets value) {}

    /**
     * A new key for the caller's own use.
     *
     * @param plaintext the caller wipes it
     * @param encrypted {@link #decrypt} gives the plaintext again
     */
    @SuppressWarnings("ArrayRecordComponent") // The plaintext must be wipeable.
    public record DataKey(byte[] plaintext, Result encrypted) {}

    private final TokenKeyAccess keys;
    private final MechanismChoice choice;
    private final int chosenVersion;
    private final Octets context;

    /** The key that every name stands for; null to look names up. */
    private final @Nullable Key bound;

    public KeyOperations(TokenKeyAccess keys) {
        this(keys, MechanismChoice.DEFAULT, CURRENT, Octets.EMPTY, null);
    }

    private KeyOperations(
            TokenKeyAccess keys, MechanismChoice choice, int chosenVersion, Octets context, @Nullable Key bound) {
        this.bound = bound;
        this.keys = keys;
        this.choice = choice;
        this.chosenVersion = chosenVersion;
        this.context = context;
    }

    /** The same operations with another algorithm or hash. Verification and decryption need the same choice again. */
    public KeyOperations using(MechanismChoice chosen) {
        return new KeyOperations(keys, chosen, chosenVersion, context, bound);
    }

    /** Uses this version in place of the current one. Its state must permit the operation. */
    public KeyOperations withVersion(int number) {
        return new KeyOperations(keys, choice, number, context, bound);
    }

    /** Uses this key, even if it is renamed and another one takes its name. The name then only appears in messages. */
    public KeyOperations on(Key key) {
        return new KeyOperations(keys, choice, chosenVersion, context, key.selecting(key.current()));
    }

    /**
     * Uses the subkey of a derived key ({@link KeyDerivation}). A signature is then followed by the subkey's public key,
     * which is no part of it in a verification.
     *
     * @param chosen empty for other keys
     */
    public KeyOperations withContext(byte[] chosen) {
        checkLength("context", chosen, MechanismParameters.Derived.MAX_CONTEXT_BYTES);
        return new KeyOperations(keys, choice, chosenVersion, Octets.copyOf(chosen), bound);
    }

    public KeyEstablishment establishment() {
        return new KeyEstablishment(keys, this);
    }

    /**
     * Finds a key like {@code KeyService.find}, usually without a request. It includes every acknowledged change.
     * Only its counts, and whether it has copies or backups, can be out of date.
     */
    public Key key(String name) {
        Optional<Key> found = bound == null ? lookUp(keys.token().named(NameKind.KEY, name)) : Optional.of(bound);
        return found.filter(it -> !it.isVacant())
                .orElseThrow(() -> Refusal.of(
                        Fault.OBJECT_HANDLE_INVALID,
                        "Token " + keys.token().name() + " has no key named " + Wording.quote(Printable.shortened(name))
                                + ", or the application has no grant for it."));
    }

    /** As {@link #key}, with any selector. It can also find a {@linkplain Key#isVacant vacant} one. */
    public Optional<Key> lookUp(KeySelector selector) {
        return keys.lookUpForUse(selector);
    }

    /**
     * The versions to try for a signature or ciphertext that names none: the current one, and then the newest previous
     * ones. The caller cannot tell which has verified, so suspended and compromised previous versions do not.
     */
    public static List<Integer> candidates(Key key, Operation operation) {

        Stream<Key.Version> previous = key.versions().reversed().stream()
                .filter(it -> it.stage() == Key.Stage.PREVIOUS
                        && it.number() != key.current().number())
                .filter(it -> operation == Operation.VERIFY
                        ? it.state() == KeyState.ACTIVE
                                || it.state() == KeyState.RESTRICTED
                                || it.state() == KeyState.DEACTIVATED
                        : it.state().permits(operation));
        return Stream.concat(Stream.of(key.current()), previous)
                .limit(MAX_CANDIDATES)
                .map(Key.Version::number)
                .toList();
    }

    /** Unless the caller chooses DER, the signature has the format of PKCS#11, which is {@code r || s} for ECDSA. */
    public Result sign(String name, byte[] message) {
        return sign(Purpose.SIGNATURE, name, message);
    }

    /** Signs the digest of a message with an RSA or EC key. The result is also a signature of that message. */
    public Result signDigest(String name, byte[] digest) {
        return sign(Purpose.DIGEST_SIGNATURE, name, digest);
    }

    /** Signs the data as it is: a DigestInfo with an RSA key (PKCS#1 v1.5), or a digest of any length with an EC key. */
    public Result signUnhashed(String name, byte[] data) {
        return sign(Purpose.UNHASHED_SIGNATURE, name, data);
    }

    /** This needs the right to sign. A choice of HMAC also works with other types of key. */
    public Result mac(String name, byte[] message) {
        return sign(macPurpose(), name, message);
    }

    /** False if the signature is wrong or malformed. */
    public boolean verify(String name, int version, byte[] message, byte[] signature) {
        return verify(Purpose.SIGNATURE, name, version, message, signature);
    }

    /** As {@link #verify}, with the digest of the message. */
    public boolean verifyDigest(String name, int version, byte[] digest, byte[] signature) {
        return verify(Purpose.DIGEST_SIGNATURE, name, version, digest, signature);
    }

    /** The reverse of {@link #signUnhashed}. */
    public boolean verifyUnhashed(String name, int version, byte[] data, byte[] signature) {
        return verify(Purpose.UNHASHED_SIGNATURE, name, version, data, signature);
    }

    /** False if the MAC is wrong, or does not have the chosen length. */
    public boolean verifyMac(String name, int version, byte[] message, byte[] mac) {
        return verify(macPurpose(), name, version, message, mac);
    }

    private Purpose macPurpose() {
        return choice.macBytes() == 0 ? Purpose.MAC : Purpose.TRUNCATED_MAC;
    }

    /**
     * The result of AES-GCM and ChaCha20-Poly1305 is a random IV of 12 bytes, the ciphertext, and a tag of 16 bytes.
     *
     * @param associatedData is not encrypted, but decryption fails without it; may be empty
     */
    public Result encrypt(String name, byte[] plaintext, byte[] associatedData) {
        checkLength("associated data", associatedData, MAX_ASSOCIATED_BYTES);
        return encrypt(name, plaintext, _ -> associatedData);
    }

    /** The same for formats whose associated data contains the number of the version. */
    public Result encrypt(String name, byte[] plaintext, IntFunction<byte[]> associatedDataOfVersion) {
        checkLength("plaintext", plaintext, MAX_DATA_BYTES);
        return withChosen(name, version -> {
            byte[] associatedData = associatedDataOfVersion.apply(version.number());
            VersionOperation key = inUse(name, version, Operation.ENCRYPT, Purpose.ENCRYPTION);
            boolean isConvergent = KeyDerivation.of(key.attributes()) == KeyDerivation.CONVERGENT;
            if (isConvergent && associatedData.length > 0) {
                throw Refusal.malformed("Convergent encryption takes no associated data, because a repeated plaintext"
                        + " would then allow forgeries. Make it part of the context.");
            }
            // The token chooses the IV and returns it first. A convergent key ignores the one in the parameters.
            Octets aad = Octets.copyOf(associatedData);
            byte[] ciphertext = key.ask(
                    !isConvergent && key.scheme().mechanism().takesTokenIv()
                            ? new MechanismParameters.GcmNewIv(aad, Scheme.GCM_TAG_BITS)
                            : key.scheme()
                                    .parameters(
                                            Octets.wrap(new byte[key.scheme().ivBytes()]), aad),
                    (session, use) -> new HsmRequest.Encrypt(session, use, Slice.of(plaintext)));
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
        VersionOperation key = inUse(name, version(name, version), Operation.DECRYPT, Purpose.ENCRYPTION);
        int ivBytes = key.scheme().ivBytes();
        if (ciphertext.length < ivBytes) {
            throw VersionOperation.undecryptable();
        }
        Slice encrypted = Slice.of(ciphertext, ivBytes, ciphertext.length - ivBytes);
        return key.ask(
                key.scheme().parameters(Octets.copyOf(ciphertext, 0, ivBytes), Octets.copyOf(associatedData)),
                (session, use) -> new HsmRequest.Decrypt(session, use, encrypted));
    }

    /** Generates a random key and encrypts it, which counts as one encryption. */
    public DataKey dataKey(String name, int bytes, byte[] associatedData) {
        if (bytes < MIN_DATA_KEY_BYTES || bytes > MAX_DATA_KEY_BYTES) {
            throw Refusal.malformed(
                    "A data key must have between " + MIN_DATA_KEY_BYTES + " and " + MAX_DATA_KEY_BYTES + " bytes.");
        }
        byte[] plaintext = new byte[bytes];
        ModuleRandom.fill(plaintext);
        try {
            return new DataKey(plaintext, encrypt(name, plaintext, associatedData));
        } catch (RuntimeException e) {
            Arrays.fill(plaintext, (byte) 0);
            throw e;
        }
    }

    public byte[] digest(Hash hash, byte[] data) {
        checkLength("message", data, MAX_DATA_BYTES);
        Mechanism mechanism = Scheme.digestWith(hash);
        return keys.token().inSession(session -> new HsmRequest.Digest(session, mechanism, Slice.of(data)));
    }

    /** Every 64 KiB count as one operation against the caller's rate. */
    public byte[] random(int bytes) {
        if (bytes < 1 || bytes > MAX_RANDOM_BYTES) {
            throw Refusal.malformed("The number of random bytes must be between 1 and " + MAX_RANDOM_BYTES + ".");
        }
        byte[] random = new byte[bytes];
        for (int at = 0; at < bytes; at += RANDOM_PART_BYTES) {
            int length = Math.min(RANDOM_PART_BYTES, bytes - at);
            byte[] part = keys.token().inSession(session -> new HsmRequest.GenerateRandom(session, length));
            System.arraycopy(part, 0, random, at, length);
            Arrays.fill(part, (byte) 0);
        }
        return random;
    }

    private Result sign(Purpose purpose, String name, byte[] data) {
        return withChosen(name, version -> {
            VersionOperation key = inUse(name, version, Operation.SIGN, purpose);
            return new Result(version.number(), key.scheme().mechanism(), Octets.wrap(key.sign(data)));
        });
    }

    private boolean verify(Purpose purpose, String name, int version, byte[] data, byte[] signature) {
        return inUse(name, version(name, version), Operation.VERIFY, purpose).verify(data, signature);
    }

    /** A rotation without an overlap can deactivate the version after the lookup. Its successor then does the work. */
    <T> T withChosen(String name, Function<Key.Version, T> work) {
        if (chosenVersion != CURRENT) {

            return work.apply(version(name, chosenVersion));
        }
        Key.Version seen = current(name);
        try {
            return work.apply(seen);
        } catch (Refusal refusal) {
            Key.Version now =
                    refusal.is(Fault.KEY_FUNCTION_NOT_PERMITTED) ? refreshed().current(name) : seen;
            if (now.number() == seen.number()) {
                throw refusal;
            }
            return work.apply(now);
        }
    }

    private KeyOperations refreshed() {
        return bound == null
                ? this
                : on(lookUp(new KeySelector.WithHandle(bound.selected())).orElse(bound));
    }

    private Key.Version current(String name) {
        Key key = key(name);
        if (key.selectedVersion().stage() != Key.Stage.CURRENT) {
            throw Refusal.conflict(KeyWording.capitalized(keys.inWords(key))
                    + " is not a current version. Give the name of the key without a version.");
        }
        return key.selectedVersion();
    }

    /** @param number may be {@link #CURRENT} */
    public Key.Version version(String name, int number) {
        if (number == CURRENT) {
            return current(name);
        }
        Key key = key(name);
        // A trimmed version is reported like the others below the minimum.
        if (key.version(number).isEmpty() && number < key.constraints().minDecryptionVersion()) {
            throw VersionOperation.tooOld(
                    number, "decryption", key.constraints().minDecryptionVersion());
        }
        return keys.version(key, number);
    }

    VersionOperation inUse(String name, Key.Version version, Operation operation, Purpose purpose) {
        // A new object revokes nothing, so a cached version can lack a public key that was added later.
        boolean mayLackPart = version.main().is(ObjectClass.PRIVATE_KEY)
                && LimitedOperation.of(operation).orElseThrow().halfOfPair() == ObjectClass.PUBLIC_KEY
                && version.first(ObjectClass.PUBLIC_KEY).isEmpty();
        Key.Version whole = mayLackPart ? keys.find(version.handle()).selectedVersion() : version;
        return new VersionOperation(keys.token(), name, whole, operation, purpose, choice, context);
    }

    public static void checkLength(String what, byte[] data, int maxBytes) {
        if (data.length > maxBytes) {
            throw new Refusal(
                    ProblemKind.TOO_LARGE, "The " + what + " must not be longer than " + maxBytes + " bytes.");
        }
    }
}
