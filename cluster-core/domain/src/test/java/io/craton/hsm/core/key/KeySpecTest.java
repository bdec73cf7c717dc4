package io.craton.hsm.core.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeySpecTest {
    @Test
    void coversEveryKeyTypeCurveAndParameterSetOfTheCatalogue() {
        List<KeySpec> all = KeySpec.common();

        assertThat(all).extracting(KeySpec::type).contains(KeyType.values());
        assertThat(all.stream().flatMap(it -> it.parameters().parameterSet(it.type()).stream()))
                .containsExactlyInAnyOrder(ParameterSet.values());
        assertThat(all.stream()
                        .flatMap(it -> it.parameters().bytes(AttributeType.EC_PARAMS).flatMap(NamedCurve::of).stream()))
                .containsExactlyInAnyOrder(NamedCurve.values());
        assertThat(all)
                .extracting(KeySpec::mechanism)
                .containsAll(Stream.of(Mechanism.values())
                        .filter(it -> it.does(Operation.GENERATE) || it.does(Operation.GENERATE_KEY_PAIR))
                        .filter(it -> it.parameters() == MechanismParameters.Kind.NONE)
                        .toList());
    }

    @Test
    void theTokenAcceptsTheTemplatesOfEveryTypeAndPurpose() {
        for (KeySpec spec : KeySpec.common()) {
            for (KeyPurpose purpose : spec.family().purposes()) {
                KeyProperties properties =
                        KeyProperties.DEFAULT.withPurposes(Set.of(purpose)).withDates("2030-01-01", "2030-01-01");
                Successor templates = spec.type().isSecret()
                        ? new Successor(
                                spec.mechanism(),
                                spec.template("k", properties, ObjectClass.SECRET_KEY),
                                Attributes.NONE)
                        : new Successor(
                                spec.mechanism(),
                                spec.template("k", properties, ObjectClass.PRIVATE_KEY),
                                spec.template("k", properties, ObjectClass.PUBLIC_KEY));

                assertThat(templates.isValid()).as("%s to %s", spec, purpose).isTrue();
            }
        }
    }

    @Test
    void readsItsOwnNamesInAnyCase() {
        for (KeySpec spec : KeySpec.common()) {
            assertThat(KeySpec.named(spec.name().toUpperCase(Locale.ROOT))).isEqualTo(spec);
        }
        assertThat(KeySpec.named("ml-dsa")).hasToString("ML-DSA-65");
        assertThat(KeySpec.named("ml-dsa").family().spec("ML-DSA-87").name()).isEqualTo("ml-dsa-87");
        assertThat(KeySpec.named("rsa")).hasToString("RSA 3072");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"dsa", "", "rsa-", "aes-129", "ec-p-522", "ml-dsa-768", "ed25519-ed448", "hss-h25/w8", "xmss-1"})
    void refusesUnknownTypesAndSizes(String name) {
        assertThatThrownBy(() -> KeySpec.named(name)).isInstanceOf(Refusal.class);
    }

    @Test
    void refusesAPurposeThatTheTypeLacksAndAnEmptyPeriod() {
        KeyProperties wraps = KeyProperties.DEFAULT.withPurposes(Set.of(KeyPurpose.WRAP));

        assertThatThrownBy(() -> KeySpec.named("ec").template("k", wraps, ObjectClass.PRIVATE_KEY))
                .hasMessageContaining("sign, derive");
        assertThatThrownBy(() -> wraps.withDates("2030-01-02", "2030-01-01"))
                .hasMessageContaining("must not be before");
    }
}
