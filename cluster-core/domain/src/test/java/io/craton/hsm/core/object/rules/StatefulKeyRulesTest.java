package io.craton.hsm.core.object.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.stateful.StatefulPublicKey;
import io.craton.hsm.core.object.stateful.StatefulScheme;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatefulKeyRulesTest {

    private static final Octets HSS_KEY = Octets.ofHex("000000020000000500000004" + "11".repeat(48));

    private static Attributes flag(AttributeType type, boolean value) {
        return Attributes.builder().put(type, value).build();
    }

    private static Outcome<KeyPairAttributes> hss(String name, Attributes more) {
        Attributes template = StatefulScheme.named(KeyType.HSS, name).orElseThrow().attributes().toBuilder()
                .put(AttributeType.TOKEN, true)
                .putAll(more)
                .build();
        return ObjectRules.generatedKeyPair(
                Mechanism.HSS_KEY_PAIR_GEN, Template.of(Attributes.NONE), Template.of(template));
    }

    @ParameterizedTest
    @CsvSource({"TOKEN,false", "SENSITIVE,false", "EXTRACTABLE,true", "COPYABLE,true"})
    void refusesAPrivateKeyThatCouldExistTwice(AttributeType type, boolean value) {
        assertThat(hss("H5/W8", flag(type, value))).isEqualTo(Outcome.refused(Fault.TEMPLATE_INCONSISTENT));
        assertThat(hss("H5/W8", Attributes.NONE)
                        .flatMap(pair -> ObjectRules.changed(pair.privateKey(), flag(type, value))))
                .isEqualTo(Outcome.refused(Fault.ATTRIBUTE_READ_ONLY));
    }

    @Test
    void neitherCopiesNorUnwrapsAPrivateKey() {
        Attributes kind = Attributes.builder()
                .put(ObjectClass.PRIVATE_KEY)
                .put(KeyType.HSS)
                .build();

        assertThat(hss("H5/W8", Attributes.NONE)
                        .flatMap(pair -> ObjectRules.copied(pair.privateKey(), Attributes.NONE)))
                .isEqualTo(Outcome.refused(Fault.ACTION_PROHIBITED));
        assertThat(ReceivedKeyRules.unwrapped(Attributes.NONE, Template.of(kind)))
                .isEqualTo(Outcome.refused(Fault.TEMPLATE_INCONSISTENT));
        assertThat(StatefulKeyRules.refusal(KeyType.HSS, kind)).contains(Fault.TEMPLATE_INCONSISTENT);
    }

    @ParameterizedTest
    @CsvSource({
        "HSS, H5/W8, 1296, true",
        "HSS, H10/W8+H10/W8, 2964, true",
        "HSS, H15/W4, 2672, true",
        "HSS, H15/W8, 1616, false",
        "HSS, H10/W8+H10/W8+H10/W8, 4472, true",
        "HSS, H10/W8+H10/W8+H10/W8+H10/W8, 5980, false",
        "XMSSMT, XMSSMT-SHA2_40/4_256, 9893, true",
        "XMSSMT, XMSSMT-SHA2_60/6_256, 14824, false",
        "HSS, H25/W1+H25/W1+H25/W1+H25/W1+H25/W1+H25/W1+H25/W1+H25/W1, 74988, false",
        "HSS, H5/W1+H5/W1+H5/W1+H5/W1+H5/W1+H5/W1+H5/W1+H5/W1, 69868, false",
        "HSS, SHA256_192:H5/W8, 784, true",
        "XMSS, XMSS-SHA2_10_256, 2500, true",
        "XMSS, XMSS-SHA2_16_256, 2692, false",
        "XMSSMT, XMSSMT-SHA2_20/2_256, 4963, true",
        "XMSSMT, XMSSMT-SHA2_60/12_256, 27688, true"
    })
    void knowsTheSignatureLengthAndTheCostOfAScheme(KeyType type, String name, int bytes, boolean isSupported) {
        StatefulScheme scheme = StatefulScheme.named(type, name).orElseThrow();

        assertThat(scheme.name()).isEqualTo(name);
        assertThat(scheme.signatureBytes()).isEqualTo(bytes);
        assertThat(scheme.isSupported()).isEqualTo(isSupported);
        assertThat(StatefulScheme.of(scheme.attributes().toBuilder().put(type).build()))
                .contains(scheme);
    }

    @Test
    void refusesUnsupportedParameters() {
        Outcome<KeyPairAttributes> unsupported = Outcome.refused(Fault.PARAMETER_SET_NOT_SUPPORTED);
        Attributes otherHash = Attributes.builder()
                .put(AttributeType.HSS_LMOTS_TYPES, Octets.ofHex("0800000000000000"))
                .build();

        assertThat(hss("H20/W8", Attributes.NONE)).isEqualTo(unsupported);
        assertThat(hss("H5/W8", otherHash)).isEqualTo(unsupported);
        assertThat(hss(
                        "H5/W8",
                        Attributes.builder().put(AttributeType.HSS_LEVELS, 2).build()))
                .isEqualTo(unsupported);
    }

    @Test
    void createsOnlyWellFormedPublicKeys() {
        StatefulPublicKey key = StatefulPublicKey.parse(KeyType.HSS, HSS_KEY).orElseThrow();
        Attributes longer = key.template().toBuilder()
                .put(AttributeType.VALUE, Octets.ofHex(HSS_KEY.toHex() + "00"))
                .build();
        Attributes otherSet =
                StatefulPublicKey.parse(KeyType.XMSS, Octets.ofHex("00000001" + "11".repeat(64)))
                        .orElseThrow()
                        .template()
                        .toBuilder()
                        .put(AttributeType.PARAMETER_SET, 2)
                        .build();

        assertThat(ObjectCreation.created(Template.of(key.template())).isDone()).isTrue();
        assertThat(StatefulPublicKey.ofInfo(key.info()).map(StatefulPublicKey::value))
                .contains(HSS_KEY);
        assertThat(ObjectCreation.created(Template.of(longer)))
                .isEqualTo(Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID));
        assertThat(ObjectCreation.created(Template.of(otherSet)))
                .isEqualTo(Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID));
    }
}
