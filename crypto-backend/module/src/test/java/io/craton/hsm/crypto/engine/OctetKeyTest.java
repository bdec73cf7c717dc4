package io.craton.hsm.crypto.engine;

import static io.craton.hsm.crypto.Modules.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismParameters.Hedge;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.Encapsulation;
import io.craton.hsm.crypto.Modules;
import io.craton.hsm.crypto.key.GeneratedKeyPair;
import io.craton.hsm.crypto.key.KeyImport;
import io.craton.hsm.crypto.key.KeyPairParameters;
import io.craton.hsm.crypto.memory.Secrets;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests generation, import, export and use of byte-string keys. */
class OctetKeyTest {
    private static final CryptoModule MODULE = Modules.all();
    private static final byte[] DATA = "some message".getBytes(StandardCharsets.US_ASCII);
    private static final MechanismParameters NONE = MechanismParameters.None.NONE;

    /** One small, fast parameter set per key type. */
    private static final Map<KeyType, ParameterSet> SAMPLES = Map.of(
            KeyType.EC_EDWARDS, ParameterSet.ED448,
            KeyType.ML_DSA, ParameterSet.ML_DSA_44,
            KeyType.SLH_DSA, ParameterSet.SLH_DSA_SHA2_128F);

    private record Pair(ParameterSet set, Attributes open, Secret material) {
        UsableKey publicKey() {
            return done(MODULE.load(ObjectClass.PUBLIC_KEY, set.keyType(), open, Optional.empty()));
        }

        UsableKey privateKey() {
            return done(MODULE.load(ObjectClass.PRIVATE_KEY, set.keyType(), open, Optional.of(material)));
        }
    }

    private static Pair generated(ParameterSet set) {
        Mechanism mechanism = Mechanism.valueOf(set.keyType() + "_KEY_PAIR_GEN");
        GeneratedKeyPair pair = done(MODULE.generateKeyPair(mechanism, new KeyPairParameters.Octet(set)));
        return new Pair(set, named(set, pair.publicFacts()), pair.privateMaterial());
    }

    private static Attributes named(ParameterSet set, Attributes facts) {
        return new KeyImport(facts, Optional.empty()).with(set).facts();
    }

    private static Map<AttributeType, Secret> exported(Pair pair) {
        Map<AttributeType, Secret> material = new EnumMap<>(AttributeType.class);
        for (AttributeType type : new AttributeType[] {AttributeType.VALUE, AttributeType.SEED}) {
            if (MODULE.exportAttribute(pair.set().keyType(), pair.material(), type)
                    instanceof Outcome.Done<Secret>(Secret value)) {
                material.put(type, value);
            }
        }
        return material;
    }

    /** Skips the slow SLH-DSA parameter sets, which take seconds to sign. The conformance vectors cover their keys. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "SLH_DSA_.*S")
    void everyParameterSetRoundTripsThroughAttributesAndPkcs8(ParameterSet set) {
        Pair pair = generated(set);
        Map<AttributeType, Secret> material = exported(pair);
        assertThat(material).containsKey(AttributeType.VALUE);
        assertThat(material.containsKey(AttributeType.SEED)).isEqualTo(set.seedBytes() > 0);
        assertThat(Objects.requireNonNull(material.get(AttributeType.VALUE)).length())
                .isEqualTo(set.privateBytes());

        Attributes parameters = named(set, Attributes.NONE);
        KeyImport imported = done(MODULE.importKey(ObjectClass.PRIVATE_KEY, set.keyType(), parameters, material));
        assertThat(Secrets.equal(imported.material().orElseThrow(), pair.material()))
                .isTrue();
        KeyImport unwrapped = done(MODULE.importPkcs8(set.keyType(), pair.material()));
        assertThat(Secrets.equal(unwrapped.material().orElseThrow(), pair.material()))
                .isTrue();
        assertThat(unwrapped.facts().parameterSet(set.keyType())).contains(set);
        assertThat(unwrapped.facts().has(AttributeType.VALUE)).isFalse();
        KeyImport open = done(MODULE.importKey(ObjectClass.PUBLIC_KEY, set.keyType(), pair.open(), Map.of()));
        assertThat(pair.open().matches(open.facts())).isTrue();
    }

    @Test
    void aValueThatDoesNotFollowFromItsSeedIsRefused() {
        Map<AttributeType, Secret> material = exported(generated(ParameterSet.ML_DSA_44));
        material.put(AttributeType.SEED, MODULE.secrets().take(new byte[32]));
        assertThat(MODULE.importKey(
                        ObjectClass.PRIVATE_KEY,
                        KeyType.ML_DSA,
                        named(ParameterSet.ML_DSA_44, Attributes.NONE),
                        material))
                .isEqualTo(Outcome.refused(Fault.TEMPLATE_INCONSISTENT));
    }

    @Test
    void anExpandedKeyIsTakenWithoutItsSeedAndHasNone() {
        for (ParameterSet set : new ParameterSet[] {ParameterSet.ML_DSA_65, ParameterSet.ML_KEM_768}) {
            Map<AttributeType, Secret> material = exported(generated(set));
            material.remove(AttributeType.SEED);
            KeyImport imported = done(
                    MODULE.importKey(ObjectClass.PRIVATE_KEY, set.keyType(), named(set, Attributes.NONE), material));
            Secret held = imported.material().orElseThrow();
            assertThat(MODULE.exportAttribute(set.keyType(), held, AttributeType.SEED)
                            .isDone())
                    .isFalse();
            assertThat(Secrets.equal(
                            done(MODULE.exportAttribute(set.keyType(), held, AttributeType.VALUE)),
                            Objects.requireNonNull(material.get(AttributeType.VALUE))))
                    .isTrue();
        }
    }

    @Test
    void aCorruptedHashBasedKeyIsRefused() {
        Pair pair = generated(ParameterSet.SLH_DSA_SHA2_128F);
        byte[] value =
                Objects.requireNonNull(exported(pair).get(AttributeType.VALUE)).withBytes(byte[]::clone);
        value[value.length - 1] ^= 1;
        assertThat(MODULE.importKey(
                        ObjectClass.PRIVATE_KEY,
                        KeyType.SLH_DSA,
                        named(pair.set(), Attributes.NONE),
                        Map.of(AttributeType.VALUE, MODULE.secrets().take(value))))
                .isEqualTo(Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID));
    }

    private static byte[] sign(Pair pair, Mechanism mechanism, MechanismParameters parameters, byte[] data) {
        return done(MODULE.sign(pair.privateKey(), mechanism, parameters, data, 0, data.length));
    }

    private static Outcome<Outcome.Unit> verify(
            Pair pair, Mechanism mechanism, MechanismParameters parameters, byte[] data, byte[] signature) {
        return MODULE.verify(pair.publicKey(), mechanism, parameters, data, 0, data.length, signature);
    }

    private static MechanismParameters context(Mechanism mechanism, String context) {
        Octets octets = Octets.copyOf(context.getBytes(StandardCharsets.US_ASCII));
        return switch (mechanism.parameters()) {
            case EDDSA -> new MechanismParameters.Eddsa(true, octets);
            case SIGNING_CONTEXT -> new MechanismParameters.SigningContext(Hedge.REQUIRED, octets);
            case DIGEST_CONTEXT -> new MechanismParameters.DigestContext(Hedge.PREFERRED, octets, Hash.SHA_256);
            default -> throw new AssertionError(mechanism);
        };
    }

    @ParameterizedTest
    @EnumSource(
            value = Mechanism.class,
            names = {"EDDSA", "ML_DSA", "HASH_ML_DSA", "HASH_ML_DSA_SHAKE256", "SLH_DSA", "HASH_SLH_DSA_SHA384"})
    void aSignatureIsBoundToItsContextInMultiPartMode(Mechanism mechanism) throws Exception {
        Pair pair =
                generated(Objects.requireNonNull(SAMPLES.get(mechanism.keyType().orElseThrow())));
        byte[] data = mechanism.isMultiPart()
                ? DATA
                : MessageDigest.getInstance("SHA-256").digest(DATA);
        MechanismParameters own = context(mechanism, "own");
        byte[] signature = sign(pair, mechanism, own, data);
        assertThat(signature).hasSize(pair.set().outputBytes());
        assertThat(verify(pair, mechanism, own, data, signature)).isEqualTo(Outcome.OK);
        assertThat(verify(pair, mechanism, context(mechanism, "other"), data, signature))
                .isEqualTo(Outcome.refused(Fault.SIGNATURE_INVALID));
        assertThat(verify(pair, mechanism, own, data, Arrays.copyOf(signature, 5)))
                .isEqualTo(Outcome.refused(Fault.SIGNATURE_LEN_RANGE));
        if (mechanism.isMultiPart()) {
            try (PartialOperation operation = done(MODULE.begin(Operation.VERIFY, mechanism, own, pair.publicKey()))) {
                done(operation.update(data, 0, 3));
                done(operation.update(data, 3, data.length - 3));
                assertThat(operation.finishVerify(signature)).isEqualTo(Outcome.OK);
            }
        }
    }

    /** CKM_HASH_ML_DSA over a digest equals CKM_HASH_ML_DSA_SHA512 over the message. */
    @Test
    void hashingHereAndHashingOutsideMakeTheSameSignature() throws Exception {
        Pair pair = generated(ParameterSet.ML_DSA_44);
        byte[] digest = MessageDigest.getInstance("SHA-512").digest(DATA);
        byte[] outside = sign(
                pair,
                Mechanism.HASH_ML_DSA,
                new MechanismParameters.DigestContext(Hedge.DETERMINISTIC, Octets.EMPTY, Hash.SHA_512),
                digest);
        byte[] here = sign(
                pair,
                Mechanism.HASH_ML_DSA_SHA512,
                new MechanismParameters.SigningContext(Hedge.DETERMINISTIC, Octets.EMPTY),
                DATA);
        assertThat(here).isEqualTo(outside);
        assertThat(MODULE.sign(
                        pair.privateKey(),
                        Mechanism.HASH_ML_DSA,
                        new MechanismParameters.DigestContext(Hedge.PREFERRED, Octets.EMPTY, Hash.SHA_256),
                        digest,
                        0,
                        digest.length))
                .isEqualTo(Outcome.refused(Fault.DATA_LEN_RANGE));
    }

    @Test
    void hedgedSignaturesDifferAndDeterministicOnesDoNot() {
        for (Mechanism mechanism : new Mechanism[] {Mechanism.ML_DSA, Mechanism.SLH_DSA}) {
            Pair pair = generated(
                    Objects.requireNonNull(SAMPLES.get(mechanism.keyType().orElseThrow())));
            MechanismParameters deterministic =
                    new MechanismParameters.SigningContext(Hedge.DETERMINISTIC, Octets.EMPTY);
            assertThat(sign(pair, mechanism, deterministic, DATA))
                    .isEqualTo(sign(pair, mechanism, deterministic, DATA));
            assertThat(sign(pair, mechanism, NONE, DATA)).isNotEqualTo(sign(pair, mechanism, NONE, DATA));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ML_KEM_512", "ML_KEM_768", "ML_KEM_1024", "XWING"})
    void theOwnerOfThePrivateKeyGetsTheSecretAndNobodyLearnsThatACiphertextIsWrong(ParameterSet set) {
        Pair pair = generated(set);
        Mechanism mechanism = Mechanism.valueOf(set.keyType().name());
        Encapsulation sent = done(MODULE.encapsulate(pair.publicKey(), mechanism, NONE, 0));
        assertThat(sent.ciphertext()).hasSize(set.outputBytes());
        Secret received = done(MODULE.decapsulate(pair.privateKey(), mechanism, NONE, sent.ciphertext(), 0));
        assertThat(Secrets.equal(received, sent.secret())).isTrue();
        byte[] wrong = sent.ciphertext().clone();
        wrong[wrong.length - 7] ^= 1;
        Secret other = done(MODULE.decapsulate(pair.privateKey(), mechanism, NONE, wrong, 0));
        assertThat(Secrets.equal(other, sent.secret())).isFalse();
        assertThat(MODULE.decapsulate(pair.privateKey(), mechanism, NONE, new byte[5], 0))
                .isEqualTo(Outcome.refused(Fault.ENCRYPTED_DATA_LEN_RANGE));
    }

    @Test
    void bothSidesDeriveTheSameSecretAndInvalidPublicValuesAreRefused() {
        Pair own = generated(ParameterSet.X25519);
        Pair other = generated(ParameterSet.X25519);
        Secret here = done(MODULE.derive(own.privateKey(), Mechanism.ECDH1_DERIVE, toward(other), 20));
        Secret there = done(MODULE.derive(other.privateKey(), Mechanism.ECDH1_DERIVE, toward(own), 20));
        assertThat(Secrets.equal(here, there)).isTrue();
        for (int bytes : new int[] {31, 32}) {
            assertThat(MODULE.derive(
                            own.privateKey(),
                            Mechanism.ECDH1_DERIVE,
                            new MechanismParameters.Ecdh(null, Octets.EMPTY, Octets.wrap(new byte[bytes])),
                            0))
                    .isEqualTo(Outcome.refused(Fault.MECHANISM_PARAM_INVALID));
        }
    }

    private static MechanismParameters toward(Pair peer) {
        return new MechanismParameters.Ecdh(
                Hash.SHA_256,
                Octets.EMPTY,
                peer.open().bytes(AttributeType.EC_POINT).orElseThrow());
    }
}
