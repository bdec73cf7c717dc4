package io.craton.hsm.core.object.rules;

import static io.craton.hsm.core.object.rules.Samples.object;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.Samples.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CheckValueTest {
    private static final Octets COMPUTED = Octets.ofHex("dc95c0");

    private static Attributes with(Kind kind, Octets given) {
        return object(kind).toBuilder().put(AttributeType.CHECK_VALUE, given).build();
    }

    @Test
    void aTemplateMayRepeatTheCheckValueAndMustNotGiveAnother() {
        assertThat(ObjectRules.withCheckValue(object(Kind.AES), COMPUTED))
                .isEqualTo(Outcome.done(with(Kind.AES, COMPUTED)));
        assertThat(ObjectRules.withCheckValue(with(Kind.AES, COMPUTED), COMPUTED))
                .isEqualTo(Outcome.done(with(Kind.AES, COMPUTED)));
        assertThat(ObjectRules.withCheckValue(with(Kind.AES, Octets.ofHex("dc95c1")), COMPUTED))
                .isEqualTo(Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID));
    }

    @Test
    void secretKeysAndCertificatesHaveOneUnlessTheirTemplateDeclinesIt() {
        for (Kind kind : Kind.values()) {
            boolean has =
                    kind == Kind.AES || kind == Kind.GENERIC_SECRET || kind.objectClass() == ObjectClass.CERTIFICATE;
            assertThat(ObjectRules.wantsCheckValue(object(kind)))
                    .as(kind.name())
                    .isEqualTo(has);
        }
        assertThat(ObjectRules.wantsCheckValue(with(Kind.AES, Octets.EMPTY))).isFalse();
        Attributes elsewhere = object(Kind.X_509).toBuilder()
                .put(AttributeType.VALUE, Octets.EMPTY)
                .build();
        assertThat(ObjectRules.wantsCheckValue(elsewhere)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"15, true, false", "15, false, true", "16, true, true"})
    void aShortSensitiveValueHasNoCheckValue(int bytes, boolean sensitive, boolean has) {
        Attributes key = object(Kind.GENERIC_SECRET).toBuilder()
                .put(AttributeType.VALUE_LEN, bytes)
                .put(AttributeType.SENSITIVE, sensitive)
                .put(AttributeType.EXTRACTABLE, true)
                .build();
        assertThat(Samples.done(ObjectRules.withCheckValue(key, COMPUTED)).has(AttributeType.CHECK_VALUE))
                .isEqualTo(has);
    }
}
