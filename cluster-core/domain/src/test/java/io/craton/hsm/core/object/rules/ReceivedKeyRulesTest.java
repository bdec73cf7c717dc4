package io.craton.hsm.core.object.rules;

import static io.craton.hsm.core.object.rules.Samples.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReceivedKeyRulesTest {
    private static Attributes.Builder aes() {
        return Attributes.builder().put(ObjectClass.SECRET_KEY).put(KeyType.AES);
    }

    @Test
    void anUnwrappedKeyIsNotLocal() {
        Attributes key = done(ObjectRules.unwrapped(Attributes.NONE, Template.of(aes().build())));
        assertThat(key.flag(AttributeType.LOCAL)).isFalse();
        assertThat(key.flag(AttributeType.ALWAYS_SENSITIVE)).isFalse();
        assertThat(key.flag(AttributeType.NEVER_EXTRACTABLE)).isFalse();
        assertThat(key.flag(AttributeType.SENSITIVE)).isTrue();
        assertThat(key.flag(AttributeType.EXTRACTABLE)).isFalse();
        assertThat(key.get(AttributeType.KEY_GEN_MECHANISM)).contains(AttributeValue.NO_MECHANISM);
    }

    @Test
    void refusesToUnwrapInvalidKeyWithAValue() {
        assertThat(ObjectRules.unwrapped(
                        Attributes.NONE,
                        Template.of(
                                Attributes.builder().put(ObjectClass.SECRET_KEY).build())))
                .isEqualTo(Outcome.refused(Fault.TEMPLATE_INCOMPLETE));
        assertThat(ObjectRules.unwrapped(
                        Attributes.NONE,
                        Template.of(Attributes.builder()
                                .put(ObjectClass.PUBLIC_KEY)
                                .put(KeyType.RSA)
                                .build())))
                .isEqualTo(Outcome.refused(Fault.TEMPLATE_INCONSISTENT));
        assertThat(ObjectRules.unwrapped(
                        Attributes.NONE,
                        Template.of(aes().put(AttributeType.LOCAL, true).build())))
                .isEqualTo(Outcome.refused(Fault.ATTRIBUTE_READ_ONLY));
        assertThat(ObjectRules.unwrapped(
                        Attributes.NONE, Template.of(aes().build(), Map.of(AttributeType.VALUE, new HeapSecret(16)))))
                .isEqualTo(Outcome.refused(Fault.ATTRIBUTE_READ_ONLY));
    }

    @ParameterizedTest
    @CsvSource({"true, true, true, true", "true, false, false, true", "false, true, false, false"})
    void aDerivedKeyIsAsGoodAsItsBaseAndItsTemplate(
            boolean baseIsGood, boolean sensitive, boolean alwaysSensitive, boolean neverExtractable) {
        Attributes base = Attributes.builder()
                .put(AttributeType.ALWAYS_SENSITIVE, baseIsGood)
                .put(AttributeType.NEVER_EXTRACTABLE, baseIsGood)
                .build();
        Attributes key = done(ObjectRules.derived(
                Mechanism.HKDF_DERIVE,
                base,
                Template.of(Attributes.builder()
                        .put(AttributeType.SENSITIVE, sensitive)
                        .build())));
        assertThat(key.keyType()).contains(KeyType.GENERIC_SECRET);
        assertThat(key.flag(AttributeType.ALWAYS_SENSITIVE)).isEqualTo(alwaysSensitive);
        assertThat(key.flag(AttributeType.NEVER_EXTRACTABLE)).isEqualTo(neverExtractable);
    }

    @Test
    void appliesTheUnwrapTemplateToUnwrappedKeys() {
        Attributes added = Attributes.builder()
                .put(AttributeType.SENSITIVE, true)
                .put(AttributeType.DECRYPT, false)
                .build();
        Attributes source = Attributes.builder()
                .put(AttributeType.UNWRAP_TEMPLATE, AttributeValue.of(added))
                .put(AttributeType.DERIVE_TEMPLATE, AttributeValue.of(added))
                .build();
        Template silent = Template.of(aes().build());
        Template agrees = Template.of(aes().put(AttributeType.DECRYPT, false).build());
        Template contradicts =
                Template.of(aes().put(AttributeType.SENSITIVE, false).build());
        for (Template template : List.of(silent, agrees)) {
            assertThat(done(ObjectRules.unwrapped(source, template)).matches(added))
                    .isTrue();
            assertThat(done(ObjectRules.derived(Mechanism.HKDF_DERIVE, source, template))
                            .matches(added))
                    .isTrue();
        }
        assertThat(ObjectRules.unwrapped(source, contradicts)).isEqualTo(Outcome.refused(Fault.TEMPLATE_INCONSISTENT));
        assertThat(ObjectRules.derived(Mechanism.HKDF_DERIVE, source, contradicts))
                .isEqualTo(Outcome.refused(Fault.TEMPLATE_INCONSISTENT));
    }

    @Test
    void derivesSecretKeysOnly() {
        Template pair = Template.of(Attributes.builder()
                .put(ObjectClass.PRIVATE_KEY)
                .put(KeyType.EC)
                .put(AttributeType.EC_PARAMS, Octets.EMPTY)
                .build());
        assertThat(ObjectRules.derived(Mechanism.HKDF_DERIVE, Attributes.NONE, pair))
                .isEqualTo(Outcome.refused(Fault.TEMPLATE_INCONSISTENT));
    }

    @Test
    void aKeyThatContainsAnotherNeedsATrustedWrappingKeyLikeIt() {
        Attributes untrusted = Attributes.builder()
                .put(AttributeType.SENSITIVE, true)
                .put(AttributeType.EXTRACTABLE, true)
                .build();
        Attributes guarded =
                untrusted.toBuilder().put(AttributeType.WRAP_WITH_TRUSTED, true).build();

        assertThat(ObjectRules.checkDerive(Mechanism.XOR_BASE_AND_DATA, List.of(guarded), untrusted))
                .contains(KeyRule.DERIVED_KEY_LESS_PROTECTED);
        assertThat(ObjectRules.checkDerive(Mechanism.XOR_BASE_AND_DATA, List.of(guarded), guarded))
                .isEmpty();
    }
}
