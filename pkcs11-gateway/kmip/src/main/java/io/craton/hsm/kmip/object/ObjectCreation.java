package io.craton.hsm.kmip.object;

import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.managed.ManagedObject;
import io.craton.hsm.keys.managed.ManagedObjects;
import io.craton.hsm.keys.managed.ObjectSettings;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.material.KeyAlgorithms;
import io.craton.hsm.kmip.material.ObjectValue;
import io.craton.hsm.kmip.material.VerbatimObject;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.ProtectionStorageMask;
import io.craton.hsm.kmip.ttlv.value.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Creates objects together with their attributes, in one change. */
public final class ObjectCreation {
    /** Generates, stores, unwraps or derives the key. If the label is taken, it is called again with another one. */
    public interface KeySource {
        Key make(String label, KeyProperties properties);
    }

    /**
     * One object of a new key, with the client's attributes and the server's notes.
     *
     * @param spec null unless it is a key
     */
    public record Part(ObjectClass objectClass, @Nullable KeySpec spec, List<Ttlv> attributes) {
        /** An object whose value has this form. The value says what it is, whatever the attributes claim. */
        public static Part ofForm(ObjectClass kind, @Nullable KeySpec spec, List<Ttlv> attributes, Ttlv form) {
            boolean isStoredOnly = KeyAlgorithms.isStoredOnly(spec) || form.is(VerbatimObject.FORM);
            List<Ttlv> all = new ArrayList<>(attributes);
            all.removeIf(it -> kind.isKey() && OF_VALUE.contains(it.tag()));
            List<Ttlv> declared = form.all(Tag.KEY_BLOCK).stream()
                    .flatMap(it -> it.items().stream())
                    .filter(it -> isStoredOnly
                            ? OF_VALUE.contains(it.tag())
                            : kind.isKey() && it.is(Tag.CRYPTOGRAPHIC_ALGORITHM))
                    .toList();
            all.add(form);
            return new Part(kind, spec, AttributeTable.merged(declared, all));
        }

        private boolean isStoredOnly() {
            return KeyAlgorithms.isStoredOnly(spec) || find(VerbatimObject.FORM).isPresent();
        }

        public Optional<Ttlv> find(Tag tag) {
            return attributes.stream().filter(it -> it.is(tag)).findFirst();
        }
    }

    private static final String LABEL_PREFIX = "kmip-";
    private static final Set<Tag> OF_VALUE =
            Set.of(Tag.CRYPTOGRAPHIC_ALGORITHM, Tag.CRYPTOGRAPHIC_LENGTH, Tag.CRYPTOGRAPHIC_DOMAIN_PARAMETERS);

    private static final Set<Tag> STORAGE = Set.of(
            Tag.PROTECTION_STORAGE_MASKS,
            Tag.COMMON_PROTECTION_STORAGE_MASKS,
            Tag.PRIVATE_PROTECTION_STORAGE_MASKS,
            Tag.PUBLIC_PROTECTION_STORAGE_MASKS);

    private ObjectCreation() {}

    /** The common masks of a pair are compared with its private key. */
    public static void checkStorage(KmipCall call, Ttlv payload, ObjectClass kind) {
        boolean isInDevice = kind.holdsKeyMaterial() && call.keys().device().isPresent();
        for (Ttlv item : payload.items()) {
            ProtectionStorageMask actual =
                    ProtectionStorageMask.of(isInDevice && !item.is(Tag.PUBLIC_PROTECTION_STORAGE_MASKS));
            if (STORAGE.contains(item.tag()) && item.items().stream().noneMatch(it -> actual.isIn(it.integer()))) {
                throw ResultReason.PROTECTION_STORAGE_UNAVAILABLE.because(
                        "The token keeps such objects in " + KeyWording.word(actual) + ".");
            }
        }
    }

    /** Stores a value, which the caller closes. Returns its identifier. */
    public static String store(KmipCall call, ObjectValue material, List<Ttlv> attributes) {

        ManagedObjects objects = new ManagedObjects(call.keys());
        return create(
                call,
                Part.ofForm(material.kind(), material.spec(), attributes, material.form()),
                (label, properties) ->
                        objects.store(label, properties, material.kind(), material.spec(), material.value()));
    }

    /** Returns the identifier of the new object. */
    public static String create(KmipCall call, Part part, KeySource source) {
        return ManagedObject.uniqueId(create(call, List.of(part), source));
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
        RecordedAttributes recorded = new RecordedAttributes(part.objectClass());
        List<Ttlv> attributes = kept(call, part);
        attributes.forEach(recorded::put);
        // First, because this limits the number of attributes.
        ObjectSettings settings = recorded.settings(1, true);
        for (Ttlv attribute : attributes) {
            if (!RecordedAttributes.isNote(attribute)) {
                KmipObject.check(call, attribute, importedId);
            }
            if (!AttributeTable.is(attribute.tag(), AttributeTable.Trait.MULTIPLE)
                    && attributes.stream().filter(it -> it.is(attribute.tag())).count() > 1) {
                throw ResultReason.ATTRIBUTE_SINGLE_VALUED.because(attribute + " is given twice.");
            }
        }
        if (attributes.stream().noneMatch(it -> it.is(Tag.ACTIVATION_DATE))
                && !call.application().profile().has(ClientProfile.Quirk.OMITS_ACTIVATE)) {
            settings.start(KeyDates.NEVER);
        }
        part.find(Tag.CRYPTOGRAPHIC_USAGE_MASK).ifPresent(it -> settings.usages(UsageMask.operations(it.integer())));
        if (part.isStoredOnly()) {
            settings.storeOnly();
        }
        return settings;
    }

    /** Leaves out what the server works out itself. The state Active stands for an activation now. */
    private static List<Ttlv> kept(KmipCall call, Part part) {
        List<Ttlv> attributes =
                new ArrayList<>(part.attributes().stream().distinct().toList());
        attributes.removeIf(it -> AttributeTable.isDescriptive(it.tag()) || it.equals(State.PRE_ACTIVE.item()));
        return attributes.remove(State.ACTIVE.item())
                ? AttributeTable.merged(
                        attributes,
                        List.of(Tag.ACTIVATION_DATE.of(call.keys().time().instant())))
                : attributes;
    }
}
