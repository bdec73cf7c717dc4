package io.craton.hsm.gateway.request;

import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeType.Kind;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.gateway.wire.MalformedFrameException;
import io.craton.hsm.gateway.wire.Wire;
import io.craton.hsm.gateway.wire.WireReader;
import io.craton.hsm.gateway.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The wire format of attributes whose value is a template (PKCS#11 3.2, section 4.11). */
final class NestedTemplates {
    private static final Outcome<AttributeValue> INVALID = Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID);

    private NestedTemplates() {}

    /** Rejects key material without reading it, and further templates, so that nesting is at most one level deep. */
    static Outcome<AttributeValue> read(Slice value) {
        List<Wire.Attribute> template = decoded(value);
        if (template == null) {
            return INVALID;
        }
        Attributes.Builder attributes = Attributes.builder();
        for (Wire.Attribute attribute : template) {
            @Nullable AttributeType type = ObjectNumbers.attribute(attribute.type());
            if (type == null) {
                return Outcome.refused(Fault.ATTRIBUTE_TYPE_INVALID);
            }
            if (type.kind() == Kind.TEMPLATE || type.isKeyMaterial()) {
                return INVALID;
            }
            switch (AttributeValues.read(type, attribute)) {
                case Outcome.Done<AttributeValue>(AttributeValue read) -> attributes.put(type, read);
                case Outcome.Refused<AttributeValue> refused -> {
                    return refused;
                }
            }
        }
        Attributes read = attributes.build();
        return read.size() == template.size()
                ? Outcome.done(AttributeValue.of(read))
                : Outcome.refused(Fault.TEMPLATE_INCONSISTENT);
    }

    private static @Nullable List<Wire.Attribute> decoded(Slice value) {
        WireReader in = new WireReader(value.array(), value.offset(), value.length());
        try {
            List<Wire.Attribute> template = Wire.NestedTemplate.decode(in).attributes();
            return in.remaining() == 0 ? template : null;
        } catch (MalformedFrameException e) {
            return null;
        }
    }

    static byte[] write(Attributes template) {
        List<Wire.Attribute> attributes = new ArrayList<>(template.size());
        template.forEach((type, value) -> attributes.add(
                new Wire.Attribute(ObjectNumbers.numberOf(type), Slice.of(AttributeValues.write(value)))));
        WireWriter out = new WireWriter();
        new Wire.NestedTemplate(attributes).encode(out);
        return out.copy();
    }
}
