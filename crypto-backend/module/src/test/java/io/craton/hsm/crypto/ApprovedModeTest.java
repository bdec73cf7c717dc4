package io.craton.hsm.crypto;

import static io.craton.hsm.crypto.Modules.done;
import static io.craton.hsm.crypto.engine.CipherConformanceTest.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.mechanism.ServedMechanism;
import io.craton.hsm.core.mechanism.ServiceIndicator;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.backend.CryptoStartException;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.key.GeneratedKeyPair;
import io.craton.hsm.crypto.key.KeyPairFactory;
import io.craton.hsm.crypto.key.KeyPairParameters;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.crypto.selftest.KnownAnswers;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks what approved mode refuses, and with which fault. Compares the operations that it serves with the other
 * backends.
 */
public class ApprovedModeTest {
    private static final MechanismParameters NONE = MechanismParameters.None.NONE;
    private static final CryptoModule MODULE = Modules.approved();
    private static final CryptoModule OTHERS = Modules.all();
    private static final byte[] DATA = KnownAnswers.ascii("Thirty-two bytes of data, or so.");
    private static final Octets F4 = Octets.ofHex("010001");

    private static final GeneratedKeyPair RSA =
            done(MODULE.generateKeyPair(Mechanism.RSA_PKCS_KEY_PAIR_GEN, new KeyPairParameters.Rsa(2048, F4)));
    private static final GeneratedKeyPair EC = done(
            MODULE.generateKeyPair(Mechanism.EC_KEY_PAIR_GEN, new KeyPairParameters.Ec(NamedCurve.P_256.ecParams())));

    private static Outcome<?> use(Operation operation, Mechanism mechanism, UsableKey key) {
        int length = DATA.length;
        try (Secret secret = MODULE.secrets().take(DATA.clone())) {
            return switch (operation) {
                case ENCRYPT -> MODULE.encrypt(key, mechanism, NONE, DATA, 0, length);
                case DECRYPT -> MODULE.decrypt(key, mechanism, NONE, DATA, 0, length);
                case DIGEST -> MODULE.digest(mechanism, DATA, 0, length);
                case SIGN -> MODULE.sign(key, mechanism, NONE, DATA, 0, length);
                case VERIFY -> MODULE.verify(key, mechanism, NONE, DATA, 0, length, DATA);
                case SIGN_RECOVER -> MODULE.signRecoverably(key, mechanism, NONE, DATA, 0, length);
                case VERIFY_RECOVER -> MODULE.recover(key, mechanism, NONE, DATA, 0, length);
                case WRAP -> MODULE.wrap(key, mechanism, NONE, secret);
                case UNWRAP -> MODULE.unwrap(key, mechanism, NONE, DATA);
                case DERIVE -> MODULE.derive(key, mechanism, NONE, 16);
                case ENCAPSULATE -> MODULE.encapsulate(key, mechanism, NONE, 16);
                case DECAPSULATE -> MODULE.decapsulate(key, mechanism, NONE, DATA, 16);
                case GENERATE ->
                    mechanism == Mechanism.PKCS5_PBKD2
                            ? MODULE.derive(
                                    secret,
                                    new MechanismParameters.Password(Hash.SHA_256, Octets.wrap(DATA), 1000),
                                    32,
                                    () -> true)
                            : MODULE.generateSecretKey(mechanism.keyType().orElseThrow(), 32);
                case GENERATE_KEY_PAIR ->
                    MODULE.generateKeyPair(mechanism, new KeyPairParameters.Octet(set(mechanism)));
            };
        }
    }

    private static ParameterSet set(Mechanism mechanism) {
        return Arrays.stream(ParameterSet.values())
                .filter(set -> mechanism.accepts(set.keyType()))
                .findFirst()
                .orElse(ParameterSet.ED25519);
    }

    @ParameterizedTest
    @EnumSource
    void refusesEachUseThatTheTableBlocksBeforeItLooksAtTheKey(Mechanism mechanism) {
        UsableKey closed = key(MODULE, KeyType.AES, new byte[16]);
        closed.close();
        for (Operation operation : mechanism.operations()) {
            boolean served = MODULE.mechanisms().stream()
                    .anyMatch(
                            it -> it.mechanism() == mechanism && it.operations().contains(operation));
            assertThat(MechanismPolicy.blockedInApprovedMode(mechanism, operation)
                            .isEmpty())
                    .isEqualTo(served)
                    .isEqualTo(MODULE.serves(mechanism, operation));
            if (!served) {
                assertThat(use(operation, mechanism, closed))
                        .as("%s %s", operation, mechanism)
                        .isEqualTo(Outcome.refused(Fault.MECHANISM_INVALID));
                if (mechanism.isMultiPart()) {
                    assertThat(MODULE.begin(operation, mechanism, NONE, closed))
                            .isEqualTo(Outcome.refused(Fault.MECHANISM_INVALID));
                }
            }
        }
    }

    private static UsableKey load(CryptoModule module, Mechanism mechanism, boolean isPublic) {
        return switch (mechanism.keyType().orElseThrow()) {
            case RSA -> load(module, KeyType.RSA, RSA, isPublic);
            case EC -> load(module, KeyType.EC, EC, isPublic);
            case AES -> key(module, KeyType.AES, Arrays.copyOf(DATA, 32));
            default -> key(module, KeyType.GENERIC_SECRET, DATA.clone());
        };
    }

    private static UsableKey load(CryptoModule module, KeyType type, GeneratedKeyPair pair, boolean isPublic) {
        return done(module.load(
                isPublic ? ObjectClass.PUBLIC_KEY : ObjectClass.PRIVATE_KEY,
                type,
                pair.publicFacts(),
                isPublic ? Optional.empty() : Optional.of(pair.privateMaterial())));
    }

    private static MechanismParameters parameters(Mechanism mechanism) {
        MechanismParameters.Oaep oaep = new MechanismParameters.Oaep(Hash.SHA_256, Hash.SHA_256, Octets.wrap(DATA));
        return switch (mechanism.parameters()) {
            case NONE, ICV_4, ICV_8 -> NONE;
            case IV_12 -> new MechanismParameters.Iv(Octets.copyOf(DATA, 0, 12));
            case CCM -> new MechanismParameters.Ccm(DATA.length, Octets.copyOf(DATA, 0, 7), Octets.wrap(DATA), 8);
            case ECDH -> new MechanismParameters.Ecdh(Hash.SHA_256, Octets.wrap(DATA), Octets.EMPTY);
            case IV_16 -> new MechanismParameters.Iv(Octets.copyOf(DATA, 0, 16));
            case COUNTER -> new MechanismParameters.Counter(32, Octets.copyOf(DATA, 0, 16));
            case GCM -> new MechanismParameters.Gcm(Octets.copyOf(DATA, 0, 12), Octets.wrap(DATA), 128);
            case MAC_LENGTH -> new MechanismParameters.MacLength(10);
            case PSS -> {
                Hash hash = mechanism.hash().orElseThrow();
                yield new MechanismParameters.Pss(hash, hash, hash.bytes());
            }
            case OAEP -> oaep;
            case RSA_AES -> new MechanismParameters.RsaAes(256, oaep);
            default -> throw new AssertionError(mechanism + " has parameters that this test has not");
        };
    }

    /** HSS is only verified, which {@code StatefulConformanceTest} covers. */
    @ParameterizedTest
    @EnumSource(names = "HSS", mode = EnumSource.Mode.EXCLUDE)
    void servesTheRestWithAnswersThatOtherBackendsTake(Mechanism mechanism) {
        for (ServedMechanism served : MODULE.mechanisms()) {
            if (served.mechanism() == mechanism) {
                served.operations().forEach(operation -> {
                    agree(operation, mechanism, MODULE, OTHERS);
                    agree(operation, mechanism, OTHERS, MODULE);
                });
            }
        }
    }

    /**
     * Checks that one module accepts the output of the other. Called for both operations of a pair, such as sign and
     * verify.
     */
    public static void agree(Operation operation, Mechanism mechanism, CryptoModule maker, CryptoModule taker) {
        switch (operation) {
            case DIGEST ->
                assertThat(done(maker.digest(mechanism, DATA, 0, DATA.length)))
                        .isEqualTo(done(taker.digest(mechanism, DATA, 0, DATA.length)));
            case SIGN, VERIFY -> signed(mechanism, maker, taker);
            case ENCRYPT, DECRYPT -> encrypted(mechanism, maker, taker);
            case WRAP, UNWRAP, ENCAPSULATE, DECAPSULATE -> transported(operation, mechanism, maker, taker);
            case GENERATE -> {
                try (Secret made =
                        done(maker.generateSecretKey(mechanism.keyType().orElseThrow(), 32))) {
                    assertThat(made.length()).isEqualTo(32);
                }
            }
            case GENERATE_KEY_PAIR ->
                signed(
                        mechanism == Mechanism.EC_KEY_PAIR_GEN ? Mechanism.ECDSA_SHA256 : Mechanism.SHA256_RSA_PKCS,
                        maker,
                        taker);
            case DERIVE -> {
                // ApprovedServicesTest compares these with every hash.
            }
            default -> throw new AssertionError(operation + " is served and not tested");
        }
    }

    private static void signed(Mechanism mechanism, CryptoModule maker, CryptoModule taker) {
        MechanismParameters parameters = parameters(mechanism);
        try (UsableKey own = load(maker, mechanism, false);
                UsableKey open = load(taker, mechanism, true)) {
            byte[] signature = done(maker.sign(own, mechanism, parameters, DATA, 0, DATA.length));
            assertThat(taker.verify(open, mechanism, parameters, DATA, 0, DATA.length, signature))
                    .isEqualTo(Outcome.OK);
            signature[signature.length / 2] ^= 1;
            assertThat(taker.verify(open, mechanism, parameters, DATA, 0, DATA.length, signature))
                    .isEqualTo(Outcome.refused(Fault.SIGNATURE_INVALID));
        }
    }

    private static void encrypted(Mechanism mechanism, CryptoModule maker, CryptoModule taker) {
        MechanismParameters parameters = parameters(mechanism);
        try (UsableKey own = load(maker, mechanism, true);
                UsableKey other = load(taker, mechanism, false)) {
            byte[] cipher = done(maker.encrypt(own, mechanism, parameters, DATA, 0, DATA.length));
            assertThat(cipher).isNotEqualTo(DATA);
            assertThat(done(taker.decrypt(other, mechanism, parameters, cipher, 0, cipher.length)))
                    .isEqualTo(DATA);
        }
    }

    private static void transported(Operation operation, Mechanism mechanism, CryptoModule maker, CryptoModule taker) {
        MechanismParameters parameters = parameters(mechanism);
        boolean wraps = operation == Operation.WRAP || operation == Operation.UNWRAP;
        try (UsableKey own = load(maker, mechanism, true);
                UsableKey other = load(taker, mechanism, false);
                Secret value = maker.secrets().take(DATA.clone())) {
            Encapsulation sent = wraps
                    ? new Encapsulation(value, done(maker.wrap(own, mechanism, parameters, value)))
                    : done(maker.encapsulate(own, mechanism, parameters, 32));
            try (Secret secret = sent.secret();
                    Secret received = wraps
                            ? done(taker.unwrap(other, mechanism, parameters, sent.ciphertext()))
                            : done(taker.decapsulate(other, mechanism, parameters, sent.ciphertext(), 32))) {
                assertThat(received.<byte[]>withBytes(byte[]::clone))
                        .isEqualTo(secret.<byte[]>withBytes(byte[]::clone));
            }
        }
    }

    @Test
    void createsKeysOfTheTablesSizesOnly() {
        assertThat(MODULE.generateKeyPair(
                        Mechanism.EC_KEY_PAIR_GEN, new KeyPairParameters.Ec(NamedCurve.P_521.ecParams())))
                .isEqualTo(Outcome.refused(Fault.CURVE_NOT_SUPPORTED));
        assertThat(MODULE.generateKeyPair(
                        Mechanism.EC_KEY_PAIR_GEN, new KeyPairParameters.Ec(NamedCurve.SECP256K1.ecParams())))
                .isEqualTo(Outcome.refused(Fault.CURVE_NOT_SUPPORTED));
        assertThat(MODULE.generateSecretKey(KeyType.GENERIC_SECRET, 13))
                .isEqualTo(Outcome.refused(Fault.KEY_SIZE_RANGE));
    }

    @Test
    void usesNoKeyOfAnotherSizeOrCurveThatIsThereAlready() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024);
        KeyPair weak = generator.generateKeyPair();
        RSAPublicKey numbers = (RSAPublicKey) weak.getPublic();
        Attributes facts = KeyPairFactory.rsaAttributes(numbers.getModulus(), numbers.getPublicExponent());
        try (UsableKey key = done(MODULE.load(ObjectClass.PUBLIC_KEY, KeyType.RSA, facts, Optional.empty()))) {
            assertThat(MODULE.verify(key, Mechanism.SHA256_RSA_PKCS, NONE, DATA, 0, DATA.length, new byte[128]))
                    .isEqualTo(Outcome.refused(Fault.KEY_SIZE_RANGE));
        }
        GeneratedKeyPair pair = ecPair(OTHERS, NamedCurve.P_521);
        try (Secret _ = pair.privateMaterial();
                UsableKey key = load(MODULE, KeyType.EC, pair, false)) {
            assertThat(MODULE.sign(key, Mechanism.ECDSA_SHA256, NONE, DATA, 0, DATA.length))
                    .isEqualTo(Outcome.refused(Fault.CURVE_NOT_SUPPORTED));
        }
    }

    private static GeneratedKeyPair ecPair(CryptoModule module, NamedCurve curve) {
        return done(module.generateKeyPair(Mechanism.EC_KEY_PAIR_GEN, new KeyPairParameters.Ec(curve.ecParams())));
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"P_256", "P_384", "P_521"})
    void hasNoOtherCurves(NamedCurve curve) {
        Outcome<GeneratedKeyPair> made =
                MODULE.generateKeyPair(Mechanism.EC_KEY_PAIR_GEN, new KeyPairParameters.Ec(curve.ecParams()));
        assertThat(made).isEqualTo(Outcome.refused(Fault.CURVE_NOT_SUPPORTED));
        GeneratedKeyPair pair = ecPair(OTHERS, curve);
        try (Secret material = pair.privateMaterial()) {
            assertThat(MODULE.load(ObjectClass.PRIVATE_KEY, KeyType.EC, pair.publicFacts(), Optional.of(material)))
                    .isEqualTo(Outcome.refused(Fault.CURVE_NOT_SUPPORTED));
            assertThat(MODULE.load(ObjectClass.PUBLIC_KEY, KeyType.EC, pair.publicFacts(), Optional.empty()))
                    .isEqualTo(Outcome.refused(Fault.CURVE_NOT_SUPPORTED));
        }
    }

    @Test
    void acceptsNoParametersThatTheModuleWouldIgnoreOrMustNotUse() {
        MechanismParameters sha1 = new MechanismParameters.Oaep(Hash.SHA_256, Hash.SHA_1, Octets.EMPTY);
        MechanismParameters salted = new MechanismParameters.Pss(Hash.SHA_256, Hash.SHA_256, 33);
        try (UsableKey aes = key(MODULE, KeyType.AES, new byte[32]);
                UsableKey open = load(MODULE, KeyType.RSA, RSA, true);
                UsableKey own = load(MODULE, KeyType.RSA, RSA, false);
                Secret value = MODULE.secrets().take(DATA.clone())) {
            Outcome<byte[]> refused = Outcome.refused(Fault.MECHANISM_PARAM_INVALID);
            assertThat(MODULE.wrap(
                            aes, Mechanism.AES_KEY_WRAP, new MechanismParameters.Iv(Octets.copyOf(DATA, 0, 8)), value))
                    .isEqualTo(refused);
            assertThat(MODULE.wrap(open, Mechanism.RSA_PKCS_OAEP, sha1, value)).isEqualTo(refused);
            assertThat(MODULE.sign(own, Mechanism.SHA256_RSA_PKCS_PSS, salted, DATA, 0, DATA.length))
                    .isEqualTo(refused);
        }
    }

    /** By default, the FIPS module would refuse to sign with this key for the life of the process. */
    @Test
    void signsWithAKeyThatHasUnwrappedAnother() {
        transported(Operation.UNWRAP, Mechanism.RSA_PKCS_OAEP, OTHERS, MODULE);
        signed(Mechanism.SHA256_RSA_PKCS, MODULE, OTHERS);
    }

    @Test
    void reportsWhetherAUseWasApproved() {
        assertThat(MODULE.indicator(Mechanism.SHA256_RSA_PKCS, Operation.SIGN, NONE))
                .isEqualTo(ServiceIndicator.APPROVED);
        assertThat(MODULE.indicator(Mechanism.AES_GCM, Operation.ENCRYPT, NONE))
                .isEqualTo(ServiceIndicator.EXTERNAL_IV);
        assertThat(MODULE.indicator(Mechanism.AES_GCM, Operation.DECRYPT, NONE)).isEqualTo(ServiceIndicator.APPROVED);
        assertThat(OTHERS.indicator(Mechanism.SHA256_RSA_PKCS, Operation.SIGN, NONE))
                .isEqualTo(ServiceIndicator.NOT_IN_APPROVED_MODE);
    }

    @Test
    void reportsAUseAfterTheEndOfItsAlgorithmAsNotApproved() {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2030-12-31T23:59:59Z"));
        CryptoModule module = BreakableModule.open(
                        BreakableModule.jdk(), ModuleRandom.generators(), MechanismPolicy.APPROVED, now::get)
                .module();
        assertThat(module.indicator(Mechanism.SHA_1, Operation.DIGEST, NONE)).isEqualTo(ServiceIndicator.APPROVED);

        now.set(Instant.parse("2031-01-01T00:00:00Z"));

        assertThat(module.indicator(Mechanism.SHA_1, Operation.DIGEST, NONE)).isEqualTo(ServiceIndicator.ENDED);
        assertThat(module.indicator(Mechanism.SHA256, Operation.DIGEST, NONE)).isEqualTo(ServiceIndicator.APPROVED);
        assertThat(ServiceIndicator.ENDED.isApproved()).isFalse();
    }

    private static void startsNot(Path directory, BackendChoice backend, String reason) {
        CryptoSettings settings = new CryptoSettings(Optional.of(directory), false, backend, MechanismPolicy.APPROVED);
        assertThatThrownBy(() -> CryptoModule.open(settings))
                .isInstanceOf(CryptoStartException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void startsOnNoBackendThatIsNotValidatedOrNotThere(@TempDir Path empty) {
        Path backends = Modules.SETTINGS.backendsDirectory().orElseThrow();
        startsNot(backends, BackendChoice.AWSLC, "approved mode requires a validated module");
        startsNot(empty, BackendChoice.AUTO, "bcfips: not loaded: cannot read");
    }

    @Test
    void startsOnNoProviderWhoseJarWasTouched(@TempDir Path directory) throws Exception {
        Path jar = Files.createDirectories(directory.resolve("bcfips")).resolve("provider.jar");
        Files.copy(Modules.SETTINGS.backendsDirectory().orElseThrow().resolve("bcfips/provider.jar"), jar);
        try (FileSystem content = FileSystems.newFileSystem(jar)) {
            Files.writeString(content.getPath("added.txt"), "one file more");
        }
        startsNot(directory, BackendChoice.BCFIPS, "not loaded");
    }
}
