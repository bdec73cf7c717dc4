package io.craton.hsm.kmip.object;

import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.managed.ManagedObject;
import io.craton.hsm.keys.managed.ManagedObjects;
import io.craton.hsm.keys.managed.ObjectSettings;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.material.ObjectValue;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Creates objects together with their attributes, in one change. */
public final class ObjectCreation {
    /** Generates, stores, unwraps or derives the key. If the label is taken, it is called again with another one. */
    public interface KeySource {
        Key make(String label, KeyProperties properties);
    }

    /** One object of a new key, with the client's attributes and the server's notes. */
    public record Part(ObjectClass objectClass, List<Ttlv> attributes) {
        public Optional<Ttlv> find(Tag tag) {
            return attributes.stream().filter(it -> it.is(tag)).findFirst();
        }
    }

    private static final String LABEL_PREFIX = "kmip-";

    private ObjectCreation() {}

    /** Stores a value, which the caller closes. Returns its identifier. */
    public static String store(KmipCall call, ObjectValue material, List<Ttlv> attributes) {
        List<Ttlv> all = withForm(attributes, material.kind(), material.form());
        ManagedObjects objects = new ManagedObjects(call.keys());
        return create(
                call,
                material.kind(),
                all,
                (label, properties) ->
                        objects.store(label, properties, material.kind(), material.spec(), material.value()));
    }

    /** The attributes of an object whose value has this form. */
    public static List<Ttlv> withForm(List<Ttlv> attributes, ObjectClass kind, Ttlv form) {
        // The value says what it is, whatever the attributes claim.
        Set<Tag> ofValue = !kind.isKey()
                ? Set.of()
                : Set.of(Tag.CRYPTOGRAPHIC_ALGORITHM, Tag.CRYPTOGRAPHIC_LENGTH, Tag.CRYPTOGRAPHIC_DOMAIN_PARAMETERS);
        List<Ttlv> all = new ArrayList<>(attributes);
        all.removeIf(it -> ofValue.contains(it.tag()));
        form.find(Tag.KEY_BLOCK)
                .flatMap(it -> it.find(Tag.CRYPTOGRAPHIC_ALGORITHM))
                .filter(it -> ofValue.contains(it.tag()))
                .ifPresent(all::add);
        all.add(form);
        return all;
    }

    /** Returns the identifier of the new object. */
    public static String create(KmipCall call, ObjectClass objectClass, List<Ttlv> attributes, KeySource source) {
        return ManagedObject.uniqueId(create(call, List.of(new Part(objectClass, attributes)), source));
    }

    /** The first name becomes the label, unless that is no valid label or belongs to an object without this name. */
    public static Key create(KmipCall call, List<Part> parts, KeySource source) {
        Optional<String> name = parts.stream()
                .flatMap(it -> it.find(Tag.NAME).stream())
                .findFirst()
                .flatMap(AttributeTable::term)
                .filter(NameRules::isValid);
        if (name.isPresent()) {
            try {
                return create(call, name.get(), parts, source);
            } catch (Refusal refusal) {
                // The label of an object outside the grants is not allowed.
                if (refusal.kind() != ProblemKind.NAME_TAKEN && refusal.kind() != ProblemKind.NOT_ALLOWED) {
                    throw refusal;
                }
            }
        }
        // This checks the names again, so that one of two concurrent creations fails.
        return create(call, LABEL_PREFIX + ObjectCreator.randomId().toHex(), parts, source);
    }

    private static Key create(KmipCall call, String label, List<Part> parts, KeySource source) {
        List<ObjectSettings> settings =
                parts.stream().map(it -> settings(call, it)).toList();
        return source.make(label, new ManagedObjects(call.keys()).properties(label, settings));
    }

    private static ObjectSettings settings(KmipCall call, Part part) {
        String importedId =
                part.find(RecordedAttributes.IMPORTED_ID).map(Ttlv::text).orElse("");
        RecordedAttributes recorded = new RecordedAttributes(part.objectClass(), KeyLimits.NONE, List.of());
        List<Ttlv> attributes = part.attributes().stream().distinct().toList();
        attributes.forEach(recorded::put);
        // First, because this limits the number of attributes.
        ObjectSettings settings = recorded.settings(1, true);
        for (Ttlv attribute : attributes) {
            if (!RecordedAttributes.isNote(attribute)) {
                KmipObject.check(call, attribute, importedId);
            }
            if (!AttributeTable.is(attribute.tag(), AttributeTable.Trait.MULTIPLE)
                    && !part.find(attribute.tag()).equals(Optional.of(attribute))) {
                throw ResultReason.ATTRIBUTE_SINGLE_VALUED.because(attribute + " is given twice.");
            }
        }
        if (part.find(Tag.ACTIVATION_DATE).isEmpty()
                && !call.application().profile().has(ClientProfile.Quirk.OMITS_ACTIVATE)) {
            settings.start(KeyDates.NEVER);
        }
        part.find(Tag.CRYPTOGRAPHIC_USAGE_MASK).ifPresent(it -> settings.usages(UsageMask.operations(it.integer())));

        return settings;
    }
}
