package io.craton.hsm.kmip.management;

import io.craton.hsm.kmip.AttributeName;
import io.craton.hsm.kmip.KmipAttributes;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.crypto.KeyWrapping;
import io.craton.hsm.kmip.material.VerbatimObject;
import io.craton.hsm.kmip.object.AttributeTable;
import io.craton.hsm.kmip.object.KmipObject;
import io.craton.hsm.kmip.object.ObjectCreation;
import io.craton.hsm.kmip.object.RecordedAttributes;
import io.craton.hsm.kmip.object.UsageLimit;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The operations that move values to and from clients: Register, Import, Get and Export. */
public final class ImportExportOperations {

    private ImportExportOperations() {}

    public static List<Ttlv> register(KmipCall call, Ttlv payload) {
        return List.of(Tag.UNIQUE_IDENTIFIER.of(
                store(call, payload, PyKmipQuirks.withoutDefaultName(call, KmipAttributes.read(payload)))));
    }

    private static String store(KmipCall call, Ttlv payload, List<Ttlv> attributes) {

        // Import of 1.4 has the type among the attributes.
        Ttlv type = payload.find(Tag.OBJECT_TYPE)
                .orElseGet(() -> Tag.ATTRIBUTES.of(KmipAttributes.read(payload)).get(Tag.OBJECT_TYPE));

        Ttlv value = payload.get(VerbatimObject.tagOf(type.as(ObjectType.class)));
        List<Ttlv> names = value.is(Tag.TEMPLATE) ? Templates.namesOf(value) : List.of();
        return KeyWrapping.store(call, payload, value, AttributeTable.merged(attributes, names));
    }

    public static List<Ttlv> importObject(KmipCall call, Ttlv payload) {
        Ttlv id = payload.get(Tag.UNIQUE_IDENTIFIER);
        if (id.text().isEmpty()) {
            throw ResultReason.INVALID_FIELD.because("The Unique Identifier is empty.");
        }
        Ttlv given = Tag.ATTRIBUTES.of(KmipAttributes.read(payload));
        List<Ttlv> attributes = imported(id, given, call.keys().time().instant());
        if (payload.flag(Tag.REPLACE_EXISTING)) {
            attributes.add(ObjectCreation.REPLACING);
        }
        if (given.items().contains(State.COMPROMISED.item())) {
            attributes.add(ObjectCreation.COMPROMISED);
        }
        var _ = store(call, payload, attributes);
        return List.of(id);
    }

    /** Of the attributes that the other server has set, only the state, the count and the deletion protection are kept. */
    private static List<Ttlv> imported(Ttlv id, Ttlv given, Instant now) {
        List<Ttlv> attributes = new ArrayList<>(given.items());
        attributes.removeIf(it -> !AttributeTable.isOfClients(it.tag())
                || AttributeName.of(it).vendor().equals("y"));
        if (given.items().contains(RecordedAttributes.DELETION_PROTECTED)) {
            attributes.add(RecordedAttributes.PROTECTION);
        }
        attributes.add(id.under(RecordedAttributes.IMPORTED_ID));
        List<Tag> passed = switch (given.find(State.class).orElse(State.PRE_ACTIVE)) {
            case PRE_ACTIVE -> List.of();
            case ACTIVE -> List.of(Tag.ACTIVATION_DATE);
            default -> List.of(Tag.ACTIVATION_DATE, Tag.DEACTIVATION_DATE);
        };
        attributes.removeIf(it -> passed.contains(it.tag()));
        passed.forEach(date -> attributes.add(
                given.find(date).filter(it -> it.time().isBefore(now)).orElseGet(() -> date.of(now))));
        // The note must be there when the limit is worked out.
        given.find(Tag.USAGE_LIMITS).map(UsageLimit::usedOf).ifPresent(attributes::addFirst);
        return attributes;
    }

    public static List<Ttlv> get(KmipCall call, Ttlv payload) {
        KmipObject object = KmipObject.of(call, payload);
        return List.of(object.type().item(), object.identifier(), served(call, object, payload));
    }

    public static List<Ttlv> export(KmipCall call, Ttlv payload) {
        KmipObject object = KmipObject.of(call, payload);
        List<Ttlv> items = new ArrayList<>(List.of(object.type().item(), object.identifier()));
        items.addAll(
                KmipAttributes.write(call.version(), object.withExactFresh().exported(), object::index));
        items.add(served(call, object, payload));
        return items;
    }

    private static Ttlv served(KmipCall call, KmipObject object, Ttlv payload) {
        Ttlv value = KeyWrapping.read(call, object, payload);
        object.markFetched();
        return value;
    }
}
