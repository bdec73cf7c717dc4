package io.craton.hsm.kmip.management;

import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.object.ObjectMetadata;
import io.craton.hsm.kmip.KmipAttributes;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.material.ObjectValue;
import io.craton.hsm.kmip.object.AttributeTable;
import io.craton.hsm.kmip.object.KmipObject;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.TtlvCodec;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import java.util.List;
import java.util.Optional;

/** Template objects, which are stored lists of attributes for new objects (KMIP 1.2, sections 2.1.8 and 2.2.6). */
public final class Templates {
    /** Each one is a search and a read. */
    static final int MAX_NAMED = 16;

    private Templates() {}

    /** The payload with the attributes of templates in place of their names. */
    public static Ttlv expanded(KmipCall call, Ttlv payload) {
        return payload.withItems(payload.items().stream()
                .map(it -> KmipAttributes.isTemplateAttribute(it) && it.has(Tag.NAME) ? withoutNames(call, it) : it)
                .toList());
    }

    /** A later template overrides an earlier one, and the attributes of the request override all. */
    private static Ttlv withoutNames(KmipCall call, Ttlv given) {
        if (given.all(Tag.NAME).size() > MAX_NAMED) {
            throw ResultReason.INVALID_FIELD.because("A request can name at most " + MAX_NAMED + " templates.");
        }
        List<Ttlv> attributes = List.of();
        for (Ttlv name : given.all(Tag.NAME)) {
            attributes =
                    AttributeTable.merged(read(call, name.get(Tag.NAME_VALUE).text()), attributes);
        }
        return given.withItems(KmipAttributes.write(
                ProtocolVersion.V1_0, AttributeTable.merged(KmipAttributes.read(given), attributes)));
    }

    private static List<Ttlv> read(KmipCall call, String name) {
        KmipObject template = Locate.named(call, name, it -> it.type() == ObjectType.TEMPLATE && it.hasName(name))
                .reduce((_, preferred) -> preferred)
                .orElseThrow(() -> ResultReason.ITEM_NOT_FOUND.because(
                        "There is no template with the name " + Wording.quote(Printable.shortened(name)) + "."));
        try (ObjectValue value = template.material()) {
            return attributes(value.write(Optional.empty())).stream()
                    .filter(it -> !it.is(Tag.NAME))
                    .toList();
        }
    }

    /** The names in a template are its own, and are not passed on. */
    static List<Ttlv> namesOf(Ttlv template) {
        return attributes(template).stream().filter(it -> it.is(Tag.NAME)).toList();
    }

    private static List<Ttlv> attributes(Ttlv template) {
        if (TtlvCodec.size(template) > ObjectMetadata.MAX_BYTES) {
            throw ResultReason.SERVER_LIMIT_EXCEEDED.because(
                    "A template can have " + ObjectMetadata.MAX_BYTES + " bytes of attributes.");
        }
        return KmipAttributes.read(template);
    }
}
