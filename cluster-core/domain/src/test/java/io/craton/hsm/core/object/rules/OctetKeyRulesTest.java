package io.craton.hsm.core.object.rules;

import static io.craton.hsm.core.object.rules.Samples.done;
import static io.craton.hsm.core.object.rules.Samples.octets;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeySizes;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismParameters.Hedge;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.KeyPairAttributes.Wanted;
import io.craton.hsm.core.secret.Secret;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Keys that are strings of bytes: Edwards and Montgomery curves, ML-KEM, ML-DSA and SLH-DSA. */
final class OctetKeyRulesTest {
    /** The names of the standard's own examples: PrintableString "edwards25519" and "curve448". */
    private static final Octets EDWARDS25519 = Octets.ofHex("130c656477617264733235353139");

    private static final Octets CURVE448 = Octets.ofHex("13086375727665343438");

    static Attributes.Builder parameters(ParameterSet set) {
        return set.isCurve()
                ? Attributes.builder().put(AttributeType.EC_PARAMS, set.identifier())
                : Attributes.builder().put(AttributeType.PARAMETER_SET, set.number());
    }

    private static Mechanism generating(ParameterSet set) {
        return Mechanism.valueOf(set.keyType() + "_KEY_PAIR_GEN");
    }

    private static Outcome<KeyPairAttributes> generated(Mechanism mechanism, Attributes.Builder publicKey) {
        return ObjectRules.generatedKeyPair(mechanism, Template.of(publicKey.build()), Template.of(Attributes.NONE));
    }

    @ParameterizedTest
    @EnumSource
    void generatesAPairOfEverySetWithItsParametersOnBothKeys(ParameterSet set) {
        KeyPairAttributes pair = done(generated(generating(set), parameters(set)));
        assertThat(pair.wanted()).isEqualTo(new Wanted.Octet(set));
        assertThat(pair.publicKey().parameterSet(set.keyType())).contains(set);
        assertThat(pair.privateKey().parameterSet(set.keyType())).contains(set);
    }

    @Test
    void aCurveNamedByItsNameKeepsIt() {
        KeyPairAttributes pair = done(generated(
                Mechanism.EC_EDWARDS_KEY_PAIR_GEN, Attributes.builder().put(AttributeType.EC_PARAMS, EDWARDS25519)));
        assertThat(pair.wanted()).isEqualTo(new Wanted.Octet(ParameterSet.ED25519));
        assertThat(pair.privateKey().bytes(AttributeType.EC_PARAMS)).contains(EDWARDS25519);
        assertThat(generated(
                                Mechanism.EC_MONTGOMERY_KEY_PAIR_GEN,
                                Attributes.builder().put(AttributeType.EC_PARAMS, CURVE448))
                        .map(KeyPairAttributes::wanted))
                .isEqualTo(Outcome.done(new Wanted.Octet(ParameterSet.X448)));
    }

    @Test
    void refusesCurvesOfAnotherFormAndSetsThatThereAreNot() {
        assertThat(generated(Mechanism.EC_KEY_PAIR_GEN, parameters(ParameterSet.ED25519)))
                .isEqualTo(Outcome.refused(Fault.CURVE_NOT_SUPPORTED));
        assertThat(generated(Mechanism.EC_EDWARDS_KEY_PAIR_GEN, parameters(ParameterSet.X25519)))
                .isEqualTo(Outcome.refused(Fault.CURVE_NOT_SUPPORTED));
        for (long number : new long[] {0, 4, -1}) {
            assertThat(generated(
                            Mechanism.ML_DSA_KEY_PAIR_GEN,
                            Attributes.builder().put(AttributeType.PARAMETER_SET, number)))
                    .isEqualTo(Outcome.refused(Fault.PARAMETER_SET_NOT_SUPPORTED));
        }
        assertThat(generated(Mechanism.ML_KEM_KEY_PAIR_GEN, Attributes.builder()))
                .isEqualTo(Outcome.refused(Fault.TEMPLATE_INCOMPLETE));
    }

    private static Template privateKey(ParameterSet set, int valueBytes, int seedBytes) {
        Map<AttributeType, Secret> material = new EnumMap<>(AttributeType.class);
        if (valueBytes > 0) {
            material.put(AttributeType.VALUE, new HeapSecret(valueBytes));
        }
        if (seedBytes > 0) {
            material.put(AttributeType.SEED, new HeapSecret(seedBytes));
        }
        return Template.of(
                parameters(set).put(ObjectClass.PRIVATE_KEY).put(set.keyType()).build(), material);
    }

    @ParameterizedTest
    @CsvSource({
        "ED25519, 32, 0, ok",
        "ED25519, 31, 0, ATTRIBUTE_VALUE_INVALID",
        "ED25519, 0, 0, TEMPLATE_INCOMPLETE",
        "X448, 56, 0, ok",
        "ML_DSA_65, 0, 32, ok",
        "ML_DSA_65, 4032, 32, ok",
        "ML_DSA_65, 4032, 0, ok",
        "ML_DSA_65, 4032, 33, ATTRIBUTE_VALUE_INVALID",
        "ML_DSA_65, 2560, 0, ATTRIBUTE_VALUE_INVALID",
        "ML_DSA_65, 0, 0, TEMPLATE_INCOMPLETE",
        "ML_KEM_768, 0, 64, ok",
        "SLH_DSA_SHAKE_192F, 96, 0, ok",
        "SLH_DSA_SHAKE_192F, 96, 96, ATTRIBUTE_TYPE_INVALID"
    })
    void acceptsPrivateKeysOfTheirLengthOnly(ParameterSet set, int valueBytes, int seedBytes, String expected) {
        Outcome<Attributes> created = ObjectRules.created(privateKey(set, valueBytes, seedBytes));
        assertThat(created instanceof Outcome.Refused<Attributes>(Fault fault, var _) ? fault.name() : "ok")
                .isEqualTo(expected);
    }

    private static Outcome<Attributes> publicKey(ParameterSet set, int bytes) {
        Attributes.Builder key = parameters(set).put(ObjectClass.PUBLIC_KEY).put(set.keyType());
        key.put(set.isCurve() ? AttributeType.EC_POINT : AttributeType.VALUE, octets(bytes));
        return ObjectRules.created(Template.of(key.build()));
    }

    @ParameterizedTest
    @EnumSource
    void acceptsPublicKeysOfTheirLengthOnly(ParameterSet set) {
        assertThat(publicKey(set, set.publicBytes()).isDone()).isTrue();
        assertThat(publicKey(set, set.publicBytes() + 2).isDone()).isEqualTo(set.isCurve());
        assertThat(publicKey(set, set.publicBytes() - 1)).isEqualTo(Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID));
    }

    @Test
    void aPrivateKeyNeverHasThePublicValueAttribute() {
        KeyPairAttributes pair = done(generated(Mechanism.ML_KEM_KEY_PAIR_GEN, parameters(ParameterSet.ML_KEM_768)));
        Attributes facts =
                Attributes.builder().put(AttributeType.VALUE, octets(1184)).build();
        assertThat(ObjectRules.withFacts(pair.publicKey(), facts).has(AttributeType.VALUE))
                .isTrue();
        assertThat(ObjectRules.withFacts(pair.privateKey(), facts).has(AttributeType.VALUE))
                .isFalse();
    }

    @Test
    void keysAreUsedForWhatTheirTypeIsFor() {
        KeyPairAttributes kem = done(generated(Mechanism.ML_KEM_KEY_PAIR_GEN, parameters(ParameterSet.ML_KEM_512)));
        assertThat(ObjectRules.usable(kem.publicKey(), Operation.ENCAPSULATE, Mechanism.ML_KEM))
                .isEqualTo(Outcome.OK);
        assertThat(ObjectRules.usable(kem.privateKey(), Operation.DECAPSULATE, Mechanism.ML_KEM))
                .isEqualTo(Outcome.OK);
        assertThat(ObjectRules.usable(kem.privateKey(), Operation.ENCAPSULATE, Mechanism.ML_KEM))
                .isEqualTo(Outcome.refused(Fault.KEY_FUNCTION_NOT_PERMITTED));
        KeyPairAttributes agreement =
                done(generated(Mechanism.EC_MONTGOMERY_KEY_PAIR_GEN, parameters(ParameterSet.X25519)));
        assertThat(ObjectRules.usable(agreement.privateKey(), Operation.DERIVE, Mechanism.ECDH1_DERIVE))
                .isEqualTo(Outcome.OK);
        KeyPairAttributes edwards = done(generated(Mechanism.EC_EDWARDS_KEY_PAIR_GEN, parameters(ParameterSet.ED448)));
        assertThat(ObjectRules.usable(edwards.privateKey(), Operation.SIGN, Mechanism.EDDSA))
                .isEqualTo(Outcome.OK);
        assertThat(ObjectRules.usable(edwards.privateKey(), Operation.DERIVE, Mechanism.ECDH1_DERIVE))
                .isEqualTo(Outcome.refused(Fault.KEY_TYPE_INCONSISTENT));
    }

    /** PKCS#11 3.2: bits of the field for curves, bytes of the public key for the others. */
    @Test
    void sizesAreThoseThatTheStandardHasForTheMechanism() {
        assertThat(Mechanism.EDDSA.keySizes()).isEqualTo(new KeySizes(255, 448, KeySizes.Unit.BITS));
        assertThat(Mechanism.ML_KEM.keySizes()).isEqualTo(new KeySizes(800, 1568, KeySizes.Unit.BYTES));
        assertThat(Mechanism.HASH_ML_DSA_SHA512.keySizes()).isEqualTo(new KeySizes(1312, 2592, KeySizes.Unit.BYTES));
        assertThat(Mechanism.SLH_DSA.keySizes()).isEqualTo(new KeySizes(32, 64, KeySizes.Unit.BYTES));
    }

    @Test
    void anEncapsulatedKeyIsNotAlwaysSensitive() {
        Attributes key = done(ObjectRules.encapsulated(Attributes.NONE, Template.of(Attributes.NONE)));
        assertThat(key.keyType()).contains(KeyType.GENERIC_SECRET);
        assertThat(key.flag(AttributeType.SENSITIVE)).isTrue();
        assertThat(key.flag(AttributeType.ALWAYS_SENSITIVE)).isFalse();
        assertThat(key.flag(AttributeType.NEVER_EXTRACTABLE)).isFalse();
        assertThat(ObjectRules.encapsulated(
                        Attributes.NONE,
                        Template.of(
                                Attributes.builder().put(ObjectClass.PUBLIC_KEY).build())))
                .isEqualTo(Outcome.refused(Fault.TEMPLATE_INCONSISTENT));
    }

    @Test
    void anEncapsulatedKeyHasWhatTheTemplateOfTheKeyPairAdds() {
        AttributeValue added =
                AttributeValue.of(Attributes.builder().put(KeyType.AES).build());
        Attributes publicKey = Attributes.builder()
                .put(ObjectClass.PUBLIC_KEY)
                .put(AttributeType.ENCAPSULATE_TEMPLATE, added)
                .build();
        Attributes privateKey = Attributes.builder()
                .put(ObjectClass.PRIVATE_KEY)
                .put(AttributeType.DECAPSULATE_TEMPLATE, added)
                .build();
        Template generic =
                Template.of(Attributes.builder().put(KeyType.GENERIC_SECRET).build());
        for (Attributes key : List.of(publicKey, privateKey)) {
            assertThat(done(ObjectRules.encapsulated(key, Template.of(Attributes.NONE)))
                            .keyType())
                    .contains(KeyType.AES);
            assertThat(ObjectRules.encapsulated(key, generic)).isEqualTo(Outcome.refused(Fault.TEMPLATE_INCONSISTENT));
        }
    }

    @Test
    void aContextIsAtMost255Bytes() {
        assertThat(Mechanism.EDDSA.takes(new MechanismParameters.Eddsa(false, octets(256))))
                .isFalse();
        assertThat(Mechanism.ML_DSA.takes(new MechanismParameters.SigningContext(Hedge.PREFERRED, octets(256))))
                .isFalse();
        assertThat(Mechanism.ML_DSA.takes(MechanismParameters.None.NONE)).isTrue();
        assertThat(Mechanism.HASH_SLH_DSA.takes(MechanismParameters.None.NONE)).isFalse();
    }
}
