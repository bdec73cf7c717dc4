package io.craton.hsm.crypto;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ServedMechanism;
import io.craton.hsm.core.mechanism.ServiceIndicator;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.secret.SecretStore;
import io.craton.hsm.crypto.backend.CryptoStartException;
import io.craton.hsm.crypto.engine.Backends;
import io.craton.hsm.crypto.engine.ExternalKey;
import io.craton.hsm.crypto.engine.KeyLoader;
import io.craton.hsm.crypto.engine.Operations;
import io.craton.hsm.crypto.engine.PartialOperation;
import io.craton.hsm.crypto.engine.PasswordKeys;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.key.GeneratedKeyPair;
import io.craton.hsm.crypto.key.KeyImport;
import io.craton.hsm.crypto.key.KeyImporter;
import io.craton.hsm.crypto.key.KeyPairFactory;
import io.craton.hsm.crypto.key.KeyPairParameters;
import io.craton.hsm.crypto.key.OctetKeyImport;
import io.craton.hsm.crypto.key.PairwiseCheck;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.crypto.random.RandomFailureException;
import io.craton.hsm.crypto.seal.PinWrap;
import io.craton.hsm.crypto.selftest.BackendStatus;
import io.craton.hsm.crypto.selftest.BackendTests;
import io.craton.hsm.crypto.selftest.FirstUseTests;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The single entry point for cryptography. Expected refusals are {@link Outcome}s with the matching PKCS#11 fault; an
 * exception means a bug or a broken environment. Every service passes the same gate: after a self-test failure, all
 * services return DEVICE_ERROR until the process restarts.
 *
 * <p>Thread-safe; operations on a key take no lock. The caller owns output arrays. Input arrays are neither retained
 * nor modified.
 */
public final class CryptoModule implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CryptoModule.class);
    private static final int CHECK_VALUE_BYTES = 3;
    private static final MechanismParameters ZERO_IV = new MechanismParameters.Iv(Octets.wrap(new byte[16]));

    private final ModuleGate gate;
    private final Backends backends;
    private final MechanismPolicy policy;

    private final List<ServedMechanism> mechanisms;
    private final FirstUseTests tests;
    private final SecretMemory secrets;
    private final KeyLoader keys;
    private final Operations operations;
    private final KeyPairFactory generator;
    private final KeyImporter importer;
    private final PasswordKeys passwords;
    private final PinWrap pinWrap;
    private final InstantSource clock;

    /** @param clock used to decide whether an algorithm is still approved */
    CryptoModule(
            ModuleGate gate,
            Backends backends,
            MechanismPolicy policy,
            FirstUseTests tests,
            SecretMemory secrets,
            int maxBufferedBytes,
            InstantSource clock) {
        this.gate = gate;
        this.backends = backends;
        this.policy = policy;

        this.mechanisms = policy.served().stream()
                .filter(served -> backends.have(served.mechanism()))
                .toList();
        this.tests = tests;
        this.secrets = secrets;
        this.keys = new KeyLoader(backends, secrets);
        this.operations = new Operations(backends, policy, maxBufferedBytes);
        // The pairwise consistency test must run regardless of what the policy allows the keys to do.
        Operations checking = new Operations(backends, MechanismPolicy.STANDARD, maxBufferedBytes);
        PairwiseCheck pairCheck = new PairwiseCheck(backends, keys, checking, gate::fail);
        OctetKeyImport octetKeys = new OctetKeyImport(backends, secrets, pairCheck);
        this.generator = new KeyPairFactory(backends, secrets, pairCheck, octetKeys, keys.trees());
        this.importer = new KeyImporter(backends, policy, secrets, pairCheck, octetKeys);
        this.passwords = new PasswordKeys(backends, policy);
        this.pinWrap = new PinWrap(passwords::pinHmac);
        this.clock = clock;
    }

    /**
     * Loads the backends and runs the known-answer tests on each. The module then serves only the node itself until
     * {@link #serveApplications} is called.
     *
     * @throws CryptoStartException if memory cannot be locked, no backend can be loaded, or a loaded backend fails a
     *     known-answer test
     */
    public static CryptoModule open(CryptoSettings settings) {
        return CryptoStart.open(settings, CryptoStart.Choices.standard(settings));
    }

    /**
     * As {@link #open}, but tests the algorithms with key pairs before their first use instead of now. For development
     * mode, where the time to start matters more than finding a damaged backend early.
     */
    public static CryptoModule openQuickly(CryptoSettings settings) {
        return CryptoStart.open(settings, CryptoStart.Choices.standard(settings).postponingKeyPairs());
    }

    /** The store that holds the secrets of this process. */
    public SecretStore secrets() {
        return secrets;
    }

    public ModuleState state() {
        return gate.state();
    }

    /** The result of checking the program's files at the start, such as "OK (90 files)". */
    public String integrity() {
        return gate.integrity();
    }

    /** Tests the entropy source by drawing and discarding random bytes. Returns the resulting module state. */
    public ModuleState examineEntropy() {
        try {
            ModuleRandom.generators().examine();
        } catch (RandomFailureException e) {
            LOG.debug("random generation failed: {}", e.getMessage());
        }
        return state();
    }

    /** Completes with the reason when the module enters the error state, which is permanent. */
    public CompletionStage<String> failure() {
        return gate.failure();
    }

    /** Starts or stops serving applications. Returns false if the current state does not allow the change. */
    public boolean serveApplications(boolean wanted) {
        ModuleState state = wanted ? ModuleState.USER : ModuleState.CRYPTO_OFFICER;
        return gate.enter(state) || gate.state() == state;
    }

    /**
     * Fills {@code target} from the process-wide random generators.
     *
     * @throws IllegalStateException if the module is in the error state
     */
    public void random(byte[] target) {
        pass(() -> {
            ModuleRandom.fill(target);
            return target;
        });
    }

    /** Wraps keys under PINs. Use it inside {@link #pass}. */
    public PinWrap pinWrap() {
        return pinWrap;
    }

    /**
     * Runs a service that is computed outside the module, such as unwrapping a key with a PIN, through the gate.
     *
     * @throws IllegalStateException if the module is in the error state before or after the service
     */
    public <T> T pass(Supplier<T> service) {
        return gate.passOrThrow(service);
    }

    /**
     * Repeats all known-answer tests on every backend, concurrently with other operations. May take seconds. A failure
     * puts the module into the error state.
     *
     * @return whether all tests passed
     */
    public boolean repeatSelfTests() {
        List<BackendStatus> statuses = tests.repeat();
        LOG.info("self-tests repeated: {}", BackendTests.summary(statuses));
        return statuses.stream().noneMatch(BackendStatus::hasFailed);
    }

    /** The mechanisms that the policy allows and a backend implements, in catalogue order. */
    public List<ServedMechanism> mechanisms() {
        return mechanisms;
    }

    /** Whether the module is in approved mode, in which it refuses non-approved services. */
    public boolean isInApprovedMode() {
        return policy.approvedOnly();
    }

    /** Whether the policy allows this operation with the mechanism. If not, the operation returns MECHANISM_INVALID. */
    public boolean serves(Mechanism mechanism, Operation operation) {
        return policy.serves(mechanism, operation);
    }

    /** Whether a successful operation with this mechanism was an approved service. */
    public ServiceIndicator indicator(Mechanism mechanism, Operation operation, MechanismParameters parameters) {
        ServiceIndicator indicator = policy.indicator(
                mechanism, operation, parameters, LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC));
        return indicator.isApproved() && !backends.approve(mechanism) ? ServiceIndicator.OUTSIDE_MODULE : indicator;
    }

    /** The load and self-test status of each backend. In the error state, no backend is usable. */
    public List<BackendStatus> backends() {
        return gate.failed()
                .map(reason -> tests.statuses().stream()
                        .map(status -> status.failed(reason))
                        .toList())
                .orElseGet(tests::statuses);
    }

    /**
     * Generates a key pair and runs the pairwise consistency test. The caller must close the private key material.
     *
     * @return KEY_SIZE_RANGE for RSA other than 2048, 3072, 4096 and, outside approved mode, 6144 and 8192 bits; ATTRIBUTE_VALUE_INVALID unless the public
     *     exponent is odd, above 2^16 and below 2^256; CURVE_NOT_SUPPORTED; MECHANISM_INVALID if the parameters do not
     *     match the mechanism
     */
    public Outcome<GeneratedKeyPair> generateKeyPair(Mechanism mechanism, KeyPairParameters parameters) {
        return tested(mechanism, () -> {
            Fault refusal = KeyPairFactory.refusal(policy, mechanism, parameters);
            return refusal == null ? generator.generate(mechanism, parameters) : Outcome.refused(refusal);
        });
    }

    /**
     * Generates an AES key of 16, 24 or 32 bytes, or a generic secret of 1 to 512 bytes (at least 14 in approved mode).
     * Returns KEY_SIZE_RANGE for other lengths.
     */
    public Outcome<Secret> generateSecretKey(KeyType type, int bytes) {
        return gate.pass(() -> {
            Fault refusal = KeyPairFactory.refusal(policy, type, bytes);
            return refusal == null
                    ? generator.generateSecret(type, bytes, ModuleRandom::fill)
                    : Outcome.refused(refusal);
        });
    }

    /**
     * Validates the attributes of an imported key and converts them to canonical form. The caller keeps ownership of
     * {@code material}, and must also close the material of the result.
     *
     * @return TEMPLATE_INCOMPLETE, TEMPLATE_INCONSISTENT, ATTRIBUTE_VALUE_INVALID (inconsistent components, or a point
     *     that is not on the curve), KEY_SIZE_RANGE or CURVE_NOT_SUPPORTED
     */
    public Outcome<KeyImport> importKey(
            ObjectClass objectClass, KeyType type, Attributes attributes, Map<AttributeType, Secret> material) {
        return gate.pass(() -> importer.importKey(objectClass, type, attributes, material));
    }

    /**
     * Extracts one attribute from key material: VALUE, SEED, or a private RSA component. The caller must have checked
     * that the key is extractable and not sensitive. Returns ATTRIBUTE_TYPE_INVALID if the key has no such attribute.
     */
    public Outcome<Secret> exportAttribute(KeyType type, Secret material, AttributeType which) {
        return gate.pass(() -> importer.export(type, material, which));
    }

    /**
     * The check value of a secret key (PKCS#11 3.2, section 4.11): the first three bytes of an encrypted zero block for
     * AES (section 6.10), or of the SHA-1 hash of a generic secret (section 6.8). For a generic secret, returns
     * MECHANISM_INVALID if no backend has SHA-1.
     */
    public Outcome<Octets> checkValue(KeyType type, Secret value) {
        if (!type.isSecret()) {
            throw new IllegalArgumentException(type + " is not a secret key type");
        }
        if (type != KeyType.AES) {
            return value.withBytes(this::checkValue);
        }
        return load(ObjectClass.SECRET_KEY, type, Attributes.NONE, Optional.of(value))
                .flatMap(key -> {
                    try (key) {
                        // For a single block, CBC with a zero IV equals ECB, which not every backend has.
                        return encrypt(key, Mechanism.AES_CBC, ZERO_IV, new byte[16], 0, 16)
                                .map(CryptoModule::start);
                    }
                });
    }

    /** The check value of a certificate (PKCS#11 3.2, section 4.6.3): the first three bytes of its SHA-1 hash. */
    public Outcome<Octets> checkValue(byte[] certificate) {
        return digest(Mechanism.SHA_1, certificate, 0, certificate.length).map(CryptoModule::start);
    }

    private static Octets start(byte[] bytes) {
        return Octets.copyOf(bytes, 0, CHECK_VALUE_BYTES);
    }

    /**
     * Parses a key for use. The caller keeps ownership of {@code material}. A public key needs only {@code facts};
     * other keys need their material.
     */
    public Outcome<UsableKey> load(ObjectClass objectClass, KeyType type, Attributes facts, Optional<Secret> material) {
        return gate.pass(() -> keys.load(objectClass, type, facts, material));
    }

    /** Prepares a private or secret key that stays in a device. */
    public Outcome<UsableKey> attach(KeyType type, int bits, ExternalKey key) {
        return gate.pass(() -> Outcome.done(keys.attach(type, bits, key)));
    }

    /** Runs the checks of an operation, for one that a device performs as a whole. */
    public Outcome<Outcome.Unit> admit(
            UsableKey key, Mechanism mechanism, Operation operation, MechanismParameters parameters) {
        return gate.pass(() -> {
            Fault refusal = operations.refusal(key, mechanism, operation, parameters);
            return refusal == null ? Outcome.OK : Outcome.refused(refusal);
        });
    }

    public MechanismPolicy policy() {
        return policy;
    }

    /**
     * Runs an operation only if the known-answer test of its mechanism has passed. Every operation goes through here.
     */
    private <T> Outcome<T> tested(Mechanism mechanism, Supplier<Outcome<T>> operation) {
        return gate.pass(() -> {
            Fault refusal = tests.refusal(mechanism);
            return refusal == null ? operation.get() : Outcome.refused(refusal);
        });
    }

    /**
     * Computes a signature or MAC over {@code length} bytes from {@code offset}. ECDSA returns fixed-width {@code r ||
     * s}. A stateful key needs a {@link MechanismParameters.Leaf} that was never used before.
     */
    public Outcome<byte[]> sign(
            UsableKey key, Mechanism mechanism, MechanismParameters parameters, byte[] data, int offset, int length) {
        return tested(mechanism, () -> operations.sign(key, mechanism, parameters, data, offset, length));
    }

    /** Signs so that {@link #recover} can recover the data from the signature. */
    public Outcome<byte[]> signRecoverably(
            UsableKey key, Mechanism mechanism, MechanismParameters parameters, byte[] data, int offset, int length) {
        return tested(
                mechanism,
                () -> operations.sign(Operation.SIGN_RECOVER, key, mechanism, parameters, data, offset, length));
    }

    /** Recovers the signed data. Returns SIGNATURE_LEN_RANGE or SIGNATURE_INVALID for an invalid signature. */
    public Outcome<byte[]> recover(
            UsableKey key,
            Mechanism mechanism,
            MechanismParameters parameters,
            byte[] signature,
            int offset,
            int length) {
        return tested(mechanism, () -> operations.recover(key, mechanism, parameters, signature, offset, length));
    }

    /** Verifies a signature or MAC. Returns SIGNATURE_LEN_RANGE or SIGNATURE_INVALID if it is invalid. */
    public Outcome<Outcome.Unit> verify(
            UsableKey key,
            Mechanism mechanism,
            MechanismParameters parameters,
            byte[] data,
            int offset,
            int length,
            byte[] signature) {
        return tested(mechanism, () -> operations.verify(key, mechanism, parameters, data, offset, length, signature));
    }

    /**
     * Encrypts. AES-GCM returns the ciphertext followed by the tag. The module does not count the encryptions with a key
     * (SP 800-38D, section 8.3), because only the key's token knows those of all nodes.
     */
    public Outcome<byte[]> encrypt(
            UsableKey key, Mechanism mechanism, MechanismParameters parameters, byte[] data, int offset, int length) {
        return tested(
                mechanism,
                () -> operations.cipher(Operation.ENCRYPT, key, mechanism, parameters, data, offset, length));
    }

    /**
     * Decrypts. Returns ENCRYPTED_DATA_LEN_RANGE or ENCRYPTED_DATA_INVALID if the ciphertext is invalid for this key.
     */
    public Outcome<byte[]> decrypt(
            UsableKey key, Mechanism mechanism, MechanismParameters parameters, byte[] data, int offset, int length) {
        return tested(
                mechanism,
                () -> operations.cipher(Operation.DECRYPT, key, mechanism, parameters, data, offset, length));
    }

    /** Wraps the value of {@code key}: the raw bytes of a secret key, or the PKCS#8 encoding of a private key. */
    public Outcome<byte[]> wrap(
            UsableKey wrappingKey, Mechanism mechanism, MechanismParameters parameters, Secret key) {
        return tested(
                mechanism,
                () -> key.withBytes(value ->
                        operations.cipher(Operation.WRAP, wrappingKey, mechanism, parameters, value, 0, value.length)));
    }

    /** Reverses {@link #wrap}. Pass the result to {@link #importKey} or {@link #importPkcs8} to get a key. */
    public Outcome<Secret> unwrap(
            UsableKey unwrappingKey, Mechanism mechanism, MechanismParameters parameters, byte[] wrapped) {
        return tested(
                mechanism,
                () -> operations
                        .cipher(Operation.UNWRAP, unwrappingKey, mechanism, parameters, wrapped, 0, wrapped.length)
                        .flatMap(secrets::hold));
    }

    /** Imports a PKCS#8 private key in canonical form. Returns WRAPPED_KEY_INVALID if it is not a key of this type. */
    public Outcome<KeyImport> importPkcs8(KeyType type, Secret pkcs8) {
        return gate.pass(() -> importer.importPkcs8(type, pkcs8));
    }

    /** Derives a secret from a single key; see the next overload. */
    public Outcome<Secret> derive(UsableKey key, Mechanism mechanism, MechanismParameters parameters, int bytes) {
        return derive(key, mechanism, parameters, List.of(), bytes);
    }

    /**
     * Derives a secret from a key.
     *
     * @param others the values of {@link MechanismParameters#otherKeys}; the caller keeps ownership
     * @param bytes the output length, or 0 for the mechanism's own length; KEY_SIZE_RANGE if the mechanism cannot
     *     produce it
     */
    public Outcome<Secret> derive(
            UsableKey key, Mechanism mechanism, MechanismParameters parameters, List<Secret> others, int bytes) {
        return tested(
                mechanism,
                () -> operations
                        .derive(key, mechanism, parameters, others, bytes)
                        .flatMap(secrets::hold));
    }

    /**
     * Derives a secret from a password with PBKDF2. May take seconds, and returns DEVICE_ERROR soon after {@code
     * keepRunning} returns false. The caller keeps ownership of the password.
     */
    public Outcome<Secret> derive(
            Secret password, MechanismParameters.Password parameters, int bytes, BooleanSupplier keepRunning) {
        if (!serves(Mechanism.PKCS5_PBKD2, Operation.GENERATE)) {
            return Outcome.refused(Fault.MECHANISM_INVALID);
        }
        return tested(
                Mechanism.PKCS5_PBKD2,
                () -> passwords.derive(password, parameters, bytes, keepRunning).flatMap(secrets::hold));
    }

    /**
     * Generates a secret and encapsulates it for the owner of the public key.
     *
     * @param bytes the secret length, or 0 for the mechanism's own length; KEY_SIZE_RANGE if the mechanism cannot
     *     produce it or needs an explicit length
     */
    public Outcome<Encapsulation> encapsulate(
            UsableKey key, Mechanism mechanism, MechanismParameters parameters, int bytes) {
        return tested(
                mechanism,
                () -> operations
                        .encapsulate(key, mechanism, parameters, bytes)
                        .flatMap(result -> secrets.hold(result.secret())
                                .map(secret -> new Encapsulation(secret, result.ciphertext()))));
    }

    /**
     * Recovers the secret of {@link #encapsulate}. Returns ENCRYPTED_DATA_LEN_RANGE for a ciphertext of the wrong
     * length.
     */
    public Outcome<Secret> decapsulate(
            UsableKey key, Mechanism mechanism, MechanismParameters parameters, byte[] ciphertext, int bytes) {
        return tested(
                mechanism,
                () -> operations
                        .decapsulate(key, mechanism, parameters, ciphertext, bytes)
                        .flatMap(secrets::hold));
    }

    public Outcome<byte[]> digest(Mechanism mechanism, byte[] data, int offset, int length) {
        return tested(mechanism, () -> operations.digest(mechanism, data, offset, length));
    }

    /**
     * Starts a multi-part operation. {@code key} is null only for a digest. Returns FUNCTION_NOT_SUPPORTED if the
     * mechanism is single-part.
     */
    public Outcome<PartialOperation> begin(
            Operation operation, Mechanism mechanism, MechanismParameters parameters, @Nullable UsableKey key) {
        return tested(
                mechanism,
                () -> operations
                        .begin(operation, mechanism, parameters, key)
                        .map(begun -> new GatedOperation(gate, begun)));
    }

    /** Starts an AES-GCM decryption that takes its input of {@code passBytes} twice, and holds none of it. */
    public Outcome<PartialOperation> beginTwoPasses(
            Mechanism mechanism, MechanismParameters parameters, UsableKey key, long passBytes) {
        return tested(
                mechanism,
                () -> operations
                        .beginTwoPasses(mechanism, parameters, key, passBytes)
                        .map(begun -> new GatedOperation(gate, begun)));
    }

    /**
     * Closes all open keys. The process-wide secret memory stays open, because other components may hold secrets in it.
     */
    @Override
    public void close() {
        gate.enter(ModuleState.ZEROIZATION);
        keys.close();
        gate.enter(ModuleState.POWER_OFF);
    }
}
