package io.craton.hsm.gateway.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.gateway.wire.Cka;
import io.craton.hsm.gateway.wire.Wire;
import io.craton.hsm.gateway.wire.WireWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NestedTemplatesTest {
    private static final Attributes TEMPLATE = Attributes.builder()
            .put(KeyType.AES)
            .put(AttributeType.SENSITIVE, true)
            .put(AttributeType.ALLOWED_MECHANISMS, AttributeValue.of(List.of(Mechanism.AES_GCM, Mechanism.AES_ECB)))
            .build();

    private static Slice encoded(Wire.Attribute... attributes) {
        WireWriter out = new WireWriter();
        new Wire.NestedTemplate(List.of(attributes)).encode(out);
        return Slice.of(out.copy());
    }

    private static Wire.Attribute attribute(long type, int... value) {
        byte[] bytes = new byte[value.length];
        for (int i = 0; i < value.length; i++) {
            bytes[i] = (byte) value[i];
        }
        return new Wire.Attribute(type, Slice.of(bytes));
    }

    @Test
    void readsBackWhatItWrites() {
        assertThat(NestedTemplates.read(Slice.of(NestedTemplates.write(TEMPLATE))))
                .isEqualTo(Outcome.done(AttributeValue.of(TEMPLATE)));
        assertThat(NestedTemplates.read(Slice.of(NestedTemplates.write(Attributes.NONE))))
                .isEqualTo(Outcome.done(AttributeValue.of(Attributes.NONE)));
    }

    @Test
    void refusesKeyMaterialTemplatesAndInvalidTemplate() {
        Outcome<AttributeValue> invalid = Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID);
        assertThat(NestedTemplates.read(encoded(attribute(Cka.VALUE, 1)))).isEqualTo(invalid);
        assertThat(NestedTemplates.read(encoded(attribute(Cka.UNWRAP_TEMPLATE))))
                .isEqualTo(invalid);
        assertThat(NestedTemplates.read(encoded(attribute(Cka.SENSITIVE, 2)))).isEqualTo(invalid);
        assertThat(NestedTemplates.read(Slice.of(new byte[] {1, 2, 3}))).isEqualTo(invalid);
        assertThat(NestedTemplates.read(Slice.EMPTY)).isEqualTo(invalid);
        assertThat(NestedTemplates.read(encoded(attribute(0x7fffffff, 1))))
                .isEqualTo(Outcome.refused(Fault.ATTRIBUTE_TYPE_INVALID));
        assertThat(NestedTemplates.read(encoded(attribute(Cka.SENSITIVE, 1), attribute(Cka.SENSITIVE, 0))))
                .isEqualTo(Outcome.refused(Fault.TEMPLATE_INCONSISTENT));
    }
}
