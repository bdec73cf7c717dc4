package io.craton.hsm.kmip.object;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.managed.ManagedObject;
import io.craton.hsm.keys.managed.ManagedObjects;
import io.craton.hsm.keys.managed.ObjectChange;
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
import io.craton.hsm.kmip.ttlv.value.LinkType;
import io.craton.hsm.kmip.ttlv.value.ProtectionStorageMask;
import io.craton.hsm.kmip.ttlv.value.RevocationReasonCode;
import io.craton.hsm.kmip.ttlv.value.State;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates objects together with their attributes and all that their creation causes, in one change. Not thread-safe. */
public final class ObjectCreation {
    /** Generates, stores, unwraps or derives the key. If the label is taken, it is called again with another one. */
    public interface KeySource {
        Key make(String label, KeyProperties properties, KeyCreation creation);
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

    /** The note that lets an Import destroy the objects that have its identifier. It is not stored. */
    public static final Ttlv REPLACING = Tag.REPLACE_EXISTING.of(true);

    /** The note for the Import of a compromised object. It is not stored. */
    public static final Ttlv COMPROMISED = RevocationReasonCode.KEY_COMPROMISE.item();

    private static final String LABEL_PREFIX = "kmip-";

    /** Links to further derived keys would use up the room for the attributes of a source. */
    private static final int MAX_LINKS = 16;

    private static final Set<Tag> OF_VALUE =
            Set.of(Tag.CRYPTOGRAPHIC_ALGORITHM, Tag.CRYPTOGRAPHIC_LENGTH, Tag.CRYPTOGRAPHIC_DOMAIN_PARAMETERS);

    private static final Set<Tag> STORAGE = Set.of(
            Tag.PROTECTION_STORAGE_MASKS,
            Tag.COMMON_PROTECTION_STORAGE_MASKS,
            Tag.PRIVATE_PROTECTION_STORAGE_MASKS,
            Tag.PUBLIC_PROTECTION_STORAGE_MASKS);

    private final KmipCall call;
    private final List<KmipObject> sources;

    public ObjectCreation(KmipCall call) {
        this(call, List.of());
    }

    /** @param sources of a derivation, which get a link to the new object */
    public ObjectCreation(KmipCall call, List<KmipObject> sources) {
        this.call = call;
        this.sources = sources;
    }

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
    public String store(ObjectValue material, List<Ttlv> attributes) {
        ManagedObjects objects = new ManagedObjects(call.keys());
        return create(
                Part.ofForm(material.kind(), material.spec(), attributes, material.form()),
                (label, properties, creation) ->
                        objects.store(label, properties, creation, material.kind(), material.spec(), material.value()));
    }

    /** Returns the identifier of the new object. */
    public String create(Part part, KeySource source) {
        return ManagedObject.uniqueId(create(List.of(part), source));
    }

    public Key create(List<Part> parts, KeySource source) {
        List<ObjectSettings> settings = parts.stream().map(this::settings).toList();
        Key key = Attempts.untilCurrent(isRepeated -> attempt(parts, settings, source, isRepeated));
        // A single public key or certificate may have joined an older key.
        call.undoLog()
                .ifPresent(log -> log.created(key.selectedVersion().parts().stream()
                        .filter(it -> parts.size() > 1 || it.handle().equals(key.selected()))
                        .toList()));
        return key;
    }

    /** An object takes the label of the one that it replaces, or else its first name, if that is valid and free. */
    private Key attempt(List<Part> parts, List<ObjectSettings> settings, KeySource source, boolean isRepeated) {
        List<Ttlv> attributes =
                parts.stream().flatMap(it -> it.attributes().stream()).toList();
        List<ManagedObject> replaced = new ArrayList<>();
        KeyCreation creation = linked(conditions(attributes, replaced, isRepeated), isRepeated)
                .followedBy(
                        attributes.contains(COMPROMISED)
                                ? List.of(ObjectChange.stateOfPart(KeyState.COMPROMISED, "Imported as compromised"))
                                : List.of());
        Function<String, Key> make = label -> {
            KeyProperties properties = properties(label, parts, settings);
            return source.make(label, properties, creation.with(properties.edits()));
        };

        Stream<String> firstName = attributes.stream()
                .filter(it -> it.is(Tag.NAME))
                .limit(1)
                .flatMap(it -> AttributeTable.term(it).stream());
        List<String> labels = Stream.concat(
                        replaced.stream().limit(1).map(it -> it.object().label()), firstName)
                .filter(NameRules::isValid)
                .distinct()
                .toList();
        for (String label : labels) {
            try {
                return make.apply(label);
            } catch (Refusal refusal) {
                // The label of an object outside the grants is not allowed.
                if (refusal.kind() != ProblemKind.NAME_TAKEN && refusal.kind() != ProblemKind.NOT_ALLOWED) {
                    throw refusal;
                }
            }
        }
        return make.apply(LABEL_PREFIX + ObjectCreator.randomId().toHex());
    }

    /** @param replaced gets the objects that an Import destroys */
    private KeyCreation conditions(List<Ttlv> attributes, List<ManagedObject> replaced, boolean isRepeated) {
        Optional<String> importedId = attributes.stream()
                .filter(it -> it.is(RecordedAttributes.IMPORTED_ID))
                .map(Ttlv::text)
                .findFirst();
        boolean replaces = attributes.contains(REPLACING);
        List<KeyChange.Independent> before = new ArrayList<>();
        importedId.ifPresent(id -> before.add(new NameClaims(call, isRepeated || replaces).ofIdentifier(id, holder -> {
            if (!replaces) {
                throw ResultReason.OBJECT_ALREADY_EXISTS.because("An object already has this identifier.");
            }
            replaced.add(holder.stored());
        })));
        replaced.forEach(
                it -> before.add(new KeyChange.OfOther(KeyTarget.of(it.handle()), new KeyChange.DestroyObject())));
        before.addAll(new NameClaims(call, isRepeated).ofNames(attributes, importedId.orElse("")));
        return KeyCreation.DEFAULT.after(before);
    }

    /** The links need the identifier before the object exists. */
    private KeyCreation linked(KeyCreation creation, boolean isRepeated) {
        if (sources.isEmpty()) {
            return creation;
        }
        Octets uid = ObjectCreator.randomId();
        List<Ttlv> link = List.of(KmipObject.linkTo(LinkType.DERIVED_KEY_LINK, uid.toHex()));
        Set<ObjectHandle> seen = new HashSet<>();
        Stream<KeyChange.Independent> notes = sources.stream()
                .filter(it -> seen.add(it.stored().handle()))
                .map(it -> isRepeated ? it.readAgain() : it)
                .filter(it -> it.attributes(Tag.LINK).size() < MAX_LINKS)
                .flatMap(it -> it.note(link).stream())
                .map(ObjectChange.Note::change);
        return creation.withUid(uid)
                .after(Stream.concat(creation.before().stream(), notes).toList());
    }

    private KeyProperties properties(String label, List<Part> parts, List<ObjectSettings> settings) {
        ManagedObjects objects = new ManagedObjects(call.keys());
        KeyProperties properties = objects.properties(label, settings);
        if (call.undoLog().isPresent()
                && !parts.stream().allMatch(it -> objects.mayDestroy(properties, it.objectClass()))) {
            throw new Refusal(
                    ProblemKind.NOT_ALLOWED,
                    "Undo needs the right destroy on the objects that the batch creates before its last operation.");
        }
        return properties;
    }

    private ObjectSettings settings(Part part) {
        RecordedAttributes recorded = new RecordedAttributes(part.objectClass());
        List<Ttlv> attributes = kept(part);
        attributes.forEach(recorded::put);
        // First, because this limits the number of attributes.
        ObjectSettings settings = recorded.settings(1, true);
        for (Ttlv attribute : attributes) {
            if (!RecordedAttributes.isNote(attribute)) {
                AttributeTable.check(attribute);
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
    private List<Ttlv> kept(Part part) {
        List<Ttlv> attributes =
                new ArrayList<>(part.attributes().stream().distinct().toList());
        attributes.removeIf(it -> AttributeTable.isDescriptive(it.tag()) || it.equals(State.PRE_ACTIVE.item()));
        attributes.removeAll(List.of(REPLACING, COMPROMISED));
        return attributes.remove(State.ACTIVE.item())
                ? AttributeTable.merged(
                        attributes,
                        List.of(Tag.ACTIVATION_DATE.of(call.keys().time().instant())))
                : attributes;
    }
}
