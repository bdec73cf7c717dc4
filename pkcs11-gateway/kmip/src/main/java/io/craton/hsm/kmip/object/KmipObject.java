package io.craton.hsm.kmip.object;

import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.AvailabilityRules;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.Obstacle;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.managed.ManagedObject;
import io.craton.hsm.keys.managed.ManagedObjects;
import io.craton.hsm.keys.managed.ObjectChange;
import io.craton.hsm.keys.managed.ObjectSettings;
import io.craton.hsm.kmip.AttributeName;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.material.KeyAlgorithms;
import io.craton.hsm.kmip.material.ObjectValue;
import io.craton.hsm.kmip.material.VerbatimObject;
import io.craton.hsm.kmip.ttlv.KmipError;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.CryptographicUsageMask;
import io.craton.hsm.kmip.ttlv.value.KeyFormatType;
import io.craton.hsm.kmip.ttlv.value.LinkType;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A snapshot of a managed object for one KMIP operation. Methods throw a KmipError or a Refusal. Not thread-safe. */
public final class KmipObject {
    private static final Logger LOG = LoggerFactory.getLogger(KmipObject.class);

    private static final Pattern UUID_FORM = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    private static final Set<Tag> FORMS = Set.of(
            Tag.SYMMETRIC_KEY,
            Tag.PRIVATE_KEY,
            Tag.PUBLIC_KEY,
            Tag.CERTIFICATE,
            Tag.SECRET_DATA,
            Tag.OPAQUE_OBJECT,
            VerbatimObject.FORM);

    private final KmipCall call;
    private final ManagedObjects objects;
    private final ManagedObject stored;
    private final List<Ttlv> recorded;
    private @Nullable List<Ttlv> all;

    KmipObject(KmipCall call, ManagedObject stored) {
        this.call = call;
        this.objects = new ManagedObjects(call.keys());
        this.stored = stored;
        this.recorded = RecordedAttributes.read(stored);
    }

    /** The object of a payload, or of the ID placeholder. */
    public static KmipObject of(KmipCall call, Ttlv payload) {
        return withId(call, call.identifier(payload));
    }

    /** As {@link #of}. The token refuses to use an archived object like any disabled one, but KMIP has its own reason. */
    public static KmipObject online(KmipCall call, Ttlv payload) {
        KmipObject object = of(call, payload);
        object.requireOnline();
        return object;
    }

    public static KmipObject withId(KmipCall call, String id) {
        return lookUp(call, id).orElseThrow(KmipObject::notFound);
    }

    public static KmipError notFound() {
        return ResultReason.OBJECT_NOT_FOUND.because(
                "There is no object with this identifier, or the application has no grant for it.");
    }

    /** The identifier that the token gave wins, and then the oldest import, so no object can take the place of another. */
    public static Optional<KmipObject> lookUp(KmipCall call, String id) {
        if (id.isEmpty()) {
            return Optional.empty();
        }
        // ScyllaDB stores the 32 digits of the token's identifiers as a UUID, and sends them back with hyphens.
        Optional<KmipObject> found = Optional.of(id)
                .filter(it -> UUID_FORM.matcher(it).matches())
                .map(it -> it.replace("-", ""))
                .flatMap(digits -> lookUp(
                                call, digits, it -> it.stored.uniqueId().equals(digits))
                        .findFirst())
                .or(() -> lookUp(call, id, it -> it.hasId(id))
                        .sorted(Comparator.comparing(it -> !it.stored.uniqueId().equals(id)))
                        .findFirst());
        RequestTrace.noteKey(found.map(it -> it.stored.key().name()).orElse(id), found.isPresent());
        return found;
    }

    /** See {@link ManagedObjects#lookUp}. */
    public static Stream<KmipObject> lookUp(KmipCall call, String term, Predicate<KmipObject> isWanted) {
        return new ManagedObjects(call.keys()).lookUp(term, it -> new KmipObject(call, it), isWanted).stream();
    }

    /** See {@link ManagedObjects#search}. */
    public static Stream<KmipObject> search(KmipCall call, String term) {
        return new ManagedObjects(call.keys()).search(term).map(it -> new KmipObject(call, it));
    }

    /** The object as the token has it now. */
    KmipObject readAgain() {
        return new KmipObject(call, objects.readAgain(stored).orElseThrow(KmipObject::notFound));
    }

    public String id() {
        return recorded(RecordedAttributes.IMPORTED_ID).map(Ttlv::text).orElseGet(stored::uniqueId);
    }

    /** Links to an imported object have the identifier that the token gave it. */
    public boolean hasId(String id) {
        return id().equals(id) || stored.uniqueId().equals(id);
    }

    public boolean hasName(String name) {
        return recorded.stream()
                .anyMatch(it -> it.is(Tag.NAME) && AttributeTable.term(it).equals(Optional.of(name)));
    }

    public Ttlv identifier() {
        return Tag.UNIQUE_IDENTIFIER.of(id());
    }

    public ManagedObject stored() {
        return stored;
    }

    public ObjectType type() {
        return switch (stored.objectClass()) {
            case SECRET_KEY -> ObjectType.SYMMETRIC_KEY;
            case PRIVATE_KEY -> ObjectType.PRIVATE_KEY;
            case PUBLIC_KEY -> ObjectType.PUBLIC_KEY;
            case CERTIFICATE -> ObjectType.CERTIFICATE;
            default ->
                recorded(VerbatimObject.FORM)
                        .map(it -> it.get(ObjectType.class))
                        .orElseGet(() -> recorded(Tag.OPAQUE_OBJECT).isPresent()
                                ? ObjectType.OPAQUE_DATA
                                : ObjectType.SECRET_DATA);
        };
    }

    /** KMIP has no state that ends again. A suspended key stays Active, so that no client discards it. */
    public State state() {
        return switch (stored.status()
                .validity()
                .unconstrainedStateAt(call.keys().time().millis())) {
            case PRE_ACTIVE -> State.PRE_ACTIVE;
            case ACTIVE, RESTRICTED, SUSPENDED, DISABLED -> State.ACTIVE;
            case DEACTIVATED -> State.DEACTIVATED;
            case COMPROMISED -> State.COMPROMISED;
            case DESTROYED -> State.DESTROYED;
        };
    }

    /** The State that clients see. A key that has expired is not Active, although its expiry can still be moved. */
    State shownState() {
        boolean isExpired = AvailabilityRules.ofValidity(
                        stored.status().validity(), call.keys().time().millis())
                .contains(Obstacle.EXPIRED);
        return isExpired && stored.object().isKey() && state() == State.ACTIVE ? State.DEACTIVATED : state();
    }

    /** @param action the end of a sentence, such as {@code be activated} */
    public void requireState(String action, State... allowed) {
        if (!List.of(allowed).contains(state())) {
            throw ResultReason.WRONG_KEY_LIFECYCLE_STATE.because("The object is "
                    + state().name().toLowerCase(Locale.ROOT).replace('_', '-') + ", so it cannot " + action + ".");
        }
    }

    public void requireOnline() {
        if (stored.isArchived()) {
            throw ResultReason.OBJECT_ARCHIVED.because("The object is archived. Recover it first.");
        }
    }

    /** The Digest has no value here, because that takes a read of the object. */
    public List<Ttlv> attributes() {
        return Stream.concat(uncounted().stream(), usageLimit().map(UsageLimit::item).stream())
                .toList();
    }

    /** Reading a count makes the nodes return their reserved uses, so operations do without it. */
    private List<Ttlv> uncounted() {
        if (all == null) {
            all = new ServerAttributes(call.keys(), this).with(RecordedAttributes.withSchedule(stored, recorded));
        }
        return all;
    }

    public List<Ttlv> attributes(Tag tag) {
        if (tag == Tag.USAGE_LIMITS) {
            return usageLimit().map(UsageLimit::item).stream().toList();
        }
        // These are only ever recorded, and are needed often.
        boolean isRecorded = AttributeTable.is(tag, AttributeTable.Trait.MULTIPLE) && tag != Tag.LINK;
        return (isRecorded ? recorded : uncounted())
                .stream().filter(it -> it.is(tag)).toList();
    }

    public Optional<Ttlv> attribute(Tag tag) {
        return attributes(tag).stream().findFirst();
    }

    Optional<Ttlv> recorded(Tag tag) {
        return recorded.stream().filter(it -> it.is(tag)).findFirst();
    }

    /** Whether it was made through KMIP, and no client has fetched it. True can be out of date; see {@link #withExactFresh}. */
    public boolean isFresh() {
        return isRecordedAsFresh() && !stored.isFetched();
    }

    /** A client can create an object that is not fresh, and version 1.0.0 has recorded the first Get in the same way. */
    private boolean isRecordedAsFresh() {
        return recorded(Tag.FRESH).map(Ttlv::bool).orElse(stored.metadata().revision() > 0);
    }

    /** The object for an answer that shows Fresh. A Get through another node does not reach the cache of this one. */
    public KmipObject withExactFresh() {
        return isFresh() ? new KmipObject(call, objects.withExactFetch(stored).orElse(stored)) : this;
    }

    /**
     * Ends the freshness, if the caller may change the object. A failure does not fail the operation, because a machine
     * must get its key.
     */
    public void markFetched() {
        try {
            if (isFresh() && objects.isChangeable(stored)) {
                objects.markFetched(stored);
            }
        } catch (Refusal refusal) {
            LOG.debug("the first Get of an object was not recorded: {}", refusal.getMessage());
        }
    }

    public Optional<KeySpec> spec() {
        return KeyAlgorithms.specOf(new Key.Part(stored.handle(), stored.attributes()));
    }

    /** Whether the token keeps the value for its clients, and computes nothing with it. */
    public boolean isStoredOnly() {
        return stored.isStoredOnly()
                || (stored.objectClass() == ObjectClass.DATA
                        && recorded(VerbatimObject.FORM).isPresent());
    }

    /** The structure in which it was registered, without the value. */
    public Optional<Ttlv> form() {
        Optional<Ttlv> registered =
                recorded.stream().filter(it -> FORMS.contains(it.tag())).findFirst();
        if (registered.isPresent() || !stored.isStoredOnly()) {
            return registered;
        }
        // The token does not know what kind of key it has generated.
        Stream<Ttlv> declared =
                Stream.of(Tag.CRYPTOGRAPHIC_ALGORITHM, Tag.CRYPTOGRAPHIC_LENGTH).flatMap(it -> recorded(it).stream());
        return Optional.of(Tag.SYMMETRIC_KEY.of(Tag.KEY_BLOCK.of(
                Stream.concat(Stream.of(KeyFormatType.RAW.item()), declared).toList())));
    }

    /** Reads the value, which the audit log records. The caller closes it. */
    public ObjectValue material() {
        requireOnline();
        byte[] value = objects.read(stored);
        if (lacksParity()) {
            // FIPS 46-3: the last bit of each byte makes its parity odd.
            for (int i = 0; i < value.length; i++) {
                value[i] ^= (byte) (~Integer.bitCount(value[i] & 0xff) & 1);
            }
        }
        return ObjectValue.of(stored.objectClass(), spec().orElse(null), value, form());
    }

    /** Tells a client whether the uses that it plans are allowed. It may ask before it activates the object. */
    public void checkUsages(int mask) {
        int allowed = attribute(Tag.CRYPTOGRAPHIC_USAGE_MASK).map(Ttlv::integer).orElse(0);
        if ((mask & ~allowed) != 0 && !CryptographicUsageMask.UNRESTRICTED.isIn(allowed)) {
            throw ResultReason.INCOMPATIBLE_CRYPTOGRAPHIC_USAGE_MASK.because(
                    "The Cryptographic Usage Mask of the object does not allow this.");
        }
        if (state() != State.PRE_ACTIVE) {
            UsageMask.operations(mask).forEach(it -> objects.requireInPeriod(stored, it));
        }
    }

    /**
     * The attributes for an Export. Constraints that KMIP does not have become dates that restrict as much, so that an Import keeps them.
     */
    public List<Ttlv> exported() {
        VersionConstraints constraints = stored.constraints();
        Instant now = call.keys().time().instant();
        List<Ttlv> stricter = new ArrayList<>();
        if (state() == State.ACTIVE && constraints.notBeforeMillis() > now.toEpochMilli()) {
            stricter.add(State.PRE_ACTIVE.item());
            stricter.add(Tag.ACTIVATION_DATE.of(Instant.ofEpochMilli(constraints.notBeforeMillis())));
        } else if (stored.object().isKey()) {
            // The Protect Stop Date restricts an expired key. As Deactivated, it could never be extended again.
            stricter.add(state().item());
        }
        if (stored.status().record().constraints().ofKey().isDeletionProtected()) {
            stricter.add(RecordedAttributes.DELETION_PROTECTED);
        }
        if (constraints.minimum() != VersionConstraints.Minimum.MET
                && constraints.expiresMillis() > now.toEpochMilli()) {
            stricter.add(Tag.PROTECT_STOP_DATE.of(now));
        }
        return Stream.concat(
                        attributes().stream().filter(it -> stricter.stream().noneMatch(AttributeName.of(it)::names)),
                        stricter.stream())
                .toList();
    }

    /** Asks the token for the present count. */
    public Optional<UsageLimit> usageLimit() {
        return UsageLimit.of(call.keys(), stored, RecordedAttributes.usedElsewhere(recorded));
    }

    /** The same as a change has left it. */
    Optional<UsageLimit> usageLimitIn(Key changed) {
        return changed.selectedVersion().parts().stream()
                .filter(it -> it.handle().equals(stored.handle()))
                .flatMap(it -> it.limits().stream())
                .findFirst()
                .flatMap(it -> UsageLimit.of(it, RecordedAttributes.usedElsewhere(recorded)));
    }

    /** The index in KMIP 1.x of the instance at a position. */
    public int index(AttributeName name, int position) {
        return AttributeIndexes.of(recorded, name, position + 1).getLast();
    }

    /** How it was wrapped when it arrived, as a Key Wrapping Specification. */
    public Optional<Ttlv> registeredWrapping() {
        return recorded(RecordedAttributes.WRAPPING);
    }

    /** The token generates random bytes, because it does not know what kind of key this is. */
    public boolean lacksParity() {
        boolean isDes = recorded(Tag.CRYPTOGRAPHIC_ALGORITHM).stream().anyMatch(KeyAlgorithms::isDes);
        return isDes && stored.isStoredOnly() && stored.isGenerated();
    }

    public static Ttlv linkTo(LinkType type, String id) {
        return Tag.LINK.of(type.item(), Tag.LINKED_OBJECT_IDENTIFIER.of(id));
    }

    /**
     * Attributes that only inform, to be recorded together with another change. Empty if the object has them already, or
     * has no room for them: a revocation must stand without its reason.
     */
    Optional<ObjectChange.Note> note(List<Ttlv> attributes) {
        List<Ttlv> added =
                attributes.stream().filter(it -> !recorded.contains(it)).toList();
        try {
            return Optional.of(added)
                    .filter(it -> !it.isEmpty())
                    .map(it -> new ObjectChange.Note(stored, edited(next -> it.forEach(next::put))));
        } catch (Refusal | KmipError e) {
            LOG.debug("the attributes {} of an object are not recorded: {}", attributes, e.getMessage());
            return Optional.empty();
        }
    }

    /** The settings of the next version, which gets these attributes besides the inherited ones. They must not weaken it. */
    public ObjectSettings successor(List<Ttlv> attributes) {
        List<Ttlv> inherited = new ArrayList<>(recorded);
        inherited.removeIf(it -> !AttributeTable.is(it.tag(), AttributeTable.Trait.INHERITED));
        RecordedAttributes next = new RecordedAttributes(stored, inherited);
        attributes.forEach(this::checkProtection);
        attributes.forEach(next::put);
        return next.settings(stored.metadata().revision() + 1, true);
    }

    /** The same for the public key that the successor of a single private key gets. */
    public static ObjectSettings firstPublicKey(List<Ttlv> attributes) {
        RecordedAttributes next = new RecordedAttributes(ObjectClass.PUBLIC_KEY);
        attributes.forEach(next::put);
        return next.settings(1, true);
    }

    private void checkProtection(Ttlv attribute) {
        if ((attribute.equals(Tag.SENSITIVE.of(false)) && stored.isSensitive())
                || (attribute.equals(Tag.EXTRACTABLE.of(true)) && !stored.isExtractable())
                || (attribute.is(Tag.USAGE_LIMITS)
                        && !stored.limits().with(UsageLimit.parse(attribute, 0)).tighten(stored.limits()))) {
            throw ResultReason.ATTRIBUTE_READ_ONLY.because("The protection of an object cannot be weakened.");
        }
    }

    /** The settings that give the object other attributes, unless somebody else does so first. */
    ObjectSettings edited(Consumer<RecordedAttributes> edit) {
        RecordedAttributes next = new RecordedAttributes(stored, recorded);
        next.put(Tag.FRESH.of(isRecordedAsFresh()));
        next.put(Tag.LAST_CHANGE_DATE.of(call.keys().time().instant()));
        edit.accept(next);
        return next.settings(stored.metadata().revision() + 1, stored.isCurrent());
    }
}
