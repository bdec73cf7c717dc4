package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.DeletedObject;
import io.craton.hsm.core.key.Deletion;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Key.Part;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.PartRecord;
import io.craton.hsm.core.key.Rotation;
import io.craton.hsm.core.key.ScheduledDeletion;
import io.craton.hsm.core.key.VersionLedger;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.lifecycle.KeyCopies;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyStates;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.lifecycle.StateRecord;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.SearchDigests;
import io.craton.hsm.core.object.StableIdentity;
import io.craton.hsm.core.object.VersionLabels;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.token.EncryptionLedger;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.KeyUser;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The keys of a token in one state. It follows the ledgers and the reader's index, and never scans the objects. Its
 * parts have their stored attributes.
 */
public final class TokenKeys {
    /** A search with no other attributes asks for a kind of object, not for a particular one. */
    private static final Set<AttributeType> LIST_ATTRIBUTES =
            Set.of(AttributeType.CLASS, AttributeType.TOKEN, AttributeType.PRIVATE, AttributeType.CERTIFICATE_TYPE);

    /** The most objects with one name or public key that a lookup reads. */
    static final int MAX_MATCHES = 1_024;

    /** A search that has this many candidates tries its other terms. */
    private static final int MANY = 16;

    /** With more parts of staged and previous versions, a search for them follows its own term instead. */
    private static final int MAX_OTHERS = 16_384;

    static final ObjectHandle START = new ObjectHandle(0);

    private final TokenState state;
    private final ObjectReader reader;

    /** The last result of {@link #seriesOf}. One decision asks for the same key many times, and each time would be a scan. */
    private List<VersionRecord> lastSeries = List.of();

    public TokenKeys(TokenState state, ObjectReader reader) {
        this.state = state;
        // A step of a command must find the objects that the earlier steps have stored.
        this.reader = reader.in(state);
    }

    /** The keys as an event leaves them. */
    TokenKeys after(TokenEvent event) {
        TokenKeys next = new TokenKeys(TokenMachine.evolve(state, event), reader);
        if (next.versions().versions() == versions().versions()) {
            next.lastSeries = lastSeries;
        }
        return next;
    }

    public TokenState state() {
        return state;
    }

    public ObjectReader reader() {
        return reader;
    }

    /** The object, if it exists and is readable. A long secret lacks its value. */
    public Optional<Part> part(ObjectHandle handle) {
        return state.outline(handle).flatMap(reader::read).map(it -> new Part(handle, it));
    }

    /** A deleted object, without attributes if it is not readable. */
    Part deletedPart(ObjectHandle handle) {
        return new Part(
                handle, state.storedOutline(handle).flatMap(reader::read).orElse(Attributes.NONE));
    }

    /** The first label of what was deleted. Java gives only the certificate a label. */
    String nameOf(Deletion deletion) {
        Octets label = deletion.objects().stream()
                .limit(Key.MAX_PARTS)
                .map(it -> deletedPart(it).label())
                .filter(it -> !it.isEmpty())
                .findFirst()
                .orElse(Octets.EMPTY);
        // The current version of a secret can go alone, and then must not pass for the whole secret.
        Octets name = state.lifecycles()
                .deleted()
                .objects()
                .find(deletion.id())
                .flatMap(DeletedObject::version)
                .filter(it -> it.stage() == Key.Stage.CURRENT
                        && !versions().inSeries(it.series()).isEmpty())
                .map(it -> VersionLabels.labelOf(label, it.number()))
                .orElse(label);
        return new String(name.toByteArray(), StandardCharsets.UTF_8);
    }

    /** The readable objects with this CKA_LABEL or CKA_ID; none for an empty value. */
    Stream<Part> having(AttributeType type, Octets value) {
        return value.isEmpty()
                ? Stream.empty()
                : candidates(Attributes.builder().put(type, value).build(), START, false)
                        .flatMap(handle -> part(handle).stream())
                        .filter(part -> part.bytes(type).equals(value));
    }

    /** The readable objects that have this label with any capital letters. */
    Stream<Part> labelledInAnyCase(Octets label) {
        Octets lowerCase = label.toLowerCase();
        return label.isEmpty()
                ? Stream.empty()
                : reader.candidates(SearchDigests.ofAnyCase(label), START)
                        .flatMap(handle -> part(handle).stream())
                        .filter(part -> part.label().toLowerCase().equals(lowerCase));
    }

    /** Includes the readable objects after a handle that have these attributes, oldest first. */
    public Iterator<ObjectHandle> candidates(Attributes wanted, ObjectHandle after) {
        return candidates(wanted, after, false).iterator();
    }

    /** @param onlyOthers whether only the parts of staged and previous versions are needed */
    public Stream<ObjectHandle> candidates(Attributes wanted, ObjectHandle after, boolean onlyOthers) {
        List<List<Long>> choices = SearchDigests.choices(wanted);
        if (onlyOthers || choices.size() > 1) {
            for (List<Long> terms : choices) {
                List<ObjectHandle> first =
                        reader.candidates(terms, after).limit(MANY).toList();
                if (first.size() < MANY) {
                    return first.stream();
                }
            }
        }
        if (onlyOthers && (choices.isEmpty() || versions().others().size() <= MAX_OTHERS)) {
            return versions().others().after(after).map(Map.Entry::getKey);
        }
        return choices.isEmpty()
                ? state.objects().after(after).map(Map.Entry::getKey)
                : reader.candidates(choices.getFirst(), after);
    }

    /** Includes the objects after a handle that a search for the term finds, oldest first. */
    Iterator<ObjectHandle> withTerm(Octets term, ObjectHandle after) {
        return term.isEmpty()
                ? candidates(Attributes.NONE, after)
                : reader.candidates(SearchDigests.ofName(term), after).iterator();
    }

    /** The oldest readable objects of a class that state this public key; none for an empty value. */
    Stream<Part> withPublicKey(ObjectClass objectClass, Octets info) {
        return info.isEmpty()
                ? Stream.empty()
                : reader.candidates(List.of(SearchDigests.ofPublicKey(objectClass, info)), START)
                        .limit(MAX_MATCHES)
                        .flatMap(handle -> part(handle).stream())
                        .filter(part -> part.is(objectClass)
                                && part.bytes(AttributeType.PUBLIC_KEY_INFO).equals(info));
    }

    /** A forged backup can name a main part that does not exist. */
    Optional<PartRecord> recordOf(ObjectHandle part) {
        return state.lifecycles().parts().of(part).filter(it -> state.objects().containsKey(it.main()));
    }

    /** The main part of the version that the object belongs to. */
    ObjectHandle mainOf(ObjectHandle object) {
        return recordOf(object).map(PartRecord::main).orElse(object);
    }

    List<PartRecord> companionsOf(ObjectHandle main) {
        return state.lifecycles().parts().companionsOf(main);
    }

    /** All parts of a version, the main part first. */
    List<ObjectHandle> partsOf(ObjectHandle main) {
        return Stream.concat(Stream.of(main), companionsOf(main).stream().map(PartRecord::part))
                .toList();
    }

    /** The parts of a version without its certificates. */
    Stream<ObjectHandle> keysOf(ObjectHandle main) {
        return Stream.concat(
                Stream.of(main),
                companionsOf(main).stream().filter(it -> !it.isCertificate()).map(PartRecord::part));
    }

    /** The other keys of the version, whose grants also cover this public key or certificate. None for a main part. */
    public List<ObjectHandle> holdersOf(ObjectHandle object) {
        return recordOf(object).stream()
                .flatMap(it -> keysOf(it.main()))
                .filter(key -> !key.equals(object))
                .toList();
    }

    /**
     * The keys that a change of state covers, which is more than the parts of one version. A private or secret key also stands for its original
     * and its copies, and for every key with its public key, such as a second import. A public key alone proves nothing, so it covers
     * no other key. Private keys come before public ones, which any application could create in large numbers.
     */
    Stream<ObjectHandle> sharingValueWith(Part main) {
        if (main.attributes()
                .objectClass()
                .filter(ObjectClass::holdsKeyMaterial)
                .isEmpty()) {
            return keysOf(main.handle());
        }
        Octets info = main.bytes(AttributeType.PUBLIC_KEY_INFO);
        return Stream.of(
                        keysOf(main.handle()),
                        familyOf(main.handle()),
                        withPublicKey(ObjectClass.PRIVATE_KEY, info).map(Part::handle),
                        withPublicKey(ObjectClass.PUBLIC_KEY, info).map(Part::handle))
                .flatMap(Function.identity())
                .distinct();
    }

    /** The secret keys with the value of this one, such as a second import, itself included. */
    Stream<ObjectHandle> withValueOf(ObjectHandle key) {
        Optional<Octets> fingerprint = fingerprintOf(key);
        return fingerprint.stream()
                .flatMap(it -> reader.candidates(List.of(SearchDigests.ofValue(it)), START))
                .filter(other -> fingerprintOf(other).equals(fingerprint));
    }

    /** Reads the value only if some key of the token has reached the limit. */
    boolean hasUsedUpIvs(Part key) {
        EncryptionLedger counts = state.encryptions();
        return key.is(ObjectClass.SECRET_KEY)
                && counts.isAnyExhausted(TokenLimits.MAX_ENCRYPTIONS)
                && fingerprintOf(key.handle())
                        .filter(it -> counts.isExhausted(it, TokenLimits.MAX_ENCRYPTIONS))
                        .isPresent();
    }

    Optional<Octets> fingerprintOf(ObjectHandle key) {
        return state.outline(key).flatMap(reader::fingerprint);
    }

    /** Empty unless the object is a copy. */
    public Optional<ObjectHandle> originalOf(ObjectHandle object) {
        return state.lifecycles().duplicates().originalOf(object);
    }

    /** The original of an object, or the object itself, and then all copies of that. */
    Stream<ObjectHandle> familyOf(ObjectHandle object) {
        ObjectHandle original = originalOf(object).orElse(object);
        return Stream.concat(
                Stream.of(original), state.lifecycles().duplicates().copiesOf(original));
    }

    VersionLedger versions() {
        return state.lifecycles().versions();
    }

    /** The version that an object belongs to. One that a copy has separated from its series keeps its number. */
    VersionRecord versionOf(ObjectHandle object) {
        ObjectHandle main = mainOf(object);
        return versions()
                .of(main)
                .orElseGet(() -> VersionRecord.first(
                        main,
                        part(main)
                                .flatMap(it -> it.attributes().number(AttributeType.VENDOR_KEY_VERSION))
                                .orElse(1L)
                                .intValue()));
    }

    /** All versions of the key that an object belongs to, oldest first. */
    List<VersionRecord> seriesOf(ObjectHandle object) {
        VersionRecord member = versionOf(object);
        List<VersionRecord> series = lastSeries;
        if (!series.contains(member)) {
            series = versions().seriesOf(member);
            lastSeries = series;
        }
        return series;
    }

    Optional<VersionRecord> inStage(ObjectHandle object, Key.Stage stage) {
        return Optional.of(versionOf(object))
                .filter(it -> it.stage() == stage)
                .or(() -> seriesOf(object).stream()
                        .filter(it -> it.stage() == stage)
                        .findFirst());
    }

    /** Empty unless all parts are readable. */
    Optional<Rotation.Member> member(VersionRecord version) {
        List<ObjectHandle> handles = partsOf(version.key());
        List<Part> parts = handles.stream().flatMap(it -> part(it).stream()).toList();
        return parts.size() == handles.size() ? Optional.of(new Rotation.Member(version, parts)) : Optional.empty();
    }

    /** The attributes with the state, the limits and the original that the token keeps beside them. */
    public Attributes effective(Part part) {
        Attributes linked = originalOf(part.handle())
                .map(it -> KeyCopies.linked(part.attributes(), it))
                .orElse(part.attributes());
        return overlaid(
                part.handle(),
                state.lifecycles().limitsOf(part.handle()).limits().applyTo(linked),
                UnaryOperator.identity());
    }

    /** A copy has the recorded state and the end of its original, where those are stricter than its own. */
    private Attributes overlaid(ObjectHandle object, Attributes stored, UnaryOperator<StateRecord> view) {
        KeyStates states = state.lifecycles().states();
        Attributes own = view.apply(states.of(object)).addedTo(stored);
        return originalOf(object)
                .map(it -> KeyValidity.of(view.apply(states.of(it)).addedTo(attributesOf(it)))
                        .withoutStart()
                        .addedTo(own))
                .orElse(own);
    }

    /** None if the object is not readable. */
    private Attributes attributesOf(ObjectHandle object) {
        return part(object).map(Part::attributes).orElse(Attributes.NONE);
    }

    /** Why this user may not destroy one of these objects, whatever the grants. */
    Optional<KeyRefusal> protection(List<ObjectHandle> objects, KeyUser from) {
        return objects.stream()
                .flatMap(object -> state.lifecycles().protection(object, from.isOperator()).stream())
                .findFirst();
    }

    /** Whether an operator has disabled the key, and the requester is none. */
    boolean isHeldAgainst(ObjectHandle key, KeyUser by) {
        return !by.isOperator()
                && state.lifecycles().states().of(mainOf(key)).holds().contains(KeyHold.OPERATOR);
    }

    Optional<ScheduledDeletion> deletionOf(ObjectHandle object) {
        return state.lifecycles().deletionOf(object);
    }

    /** Present if an operator has scheduled the deletion of the key, and the requester is none. */
    Optional<KeyRefusal> deletionByOperator(ObjectHandle key, KeyUser by) {
        return deletionOf(key)
                .filter(it -> it.by().user().isOperator() && !by.isOperator())
                .map(_ -> KeyRefusal.DELETED_BY_OPERATOR);
    }

    /**
     * Why the version of an object, or its whole key, must not be destroyed now. The current version carries the name, so
     * it goes last or together with the others.
     */
    Optional<KeyRefusal> loss(ObjectHandle object, boolean allVersions, boolean isOperator) {
        if (!isOperator && deletionOf(object).isPresent()) {
            return Optional.of(KeyRefusal.WAITING_PERIOD);
        }
        return !allVersions && !isOfOtherVersion(object) && hasSeveralVersions(object)
                ? Optional.of(KeyRefusal.CURRENT_VERSION)
                : Optional.empty();
    }

    /** As {@link #loss}, for one object. The certificates of a key can always go, because that is how they are renewed. */
    Optional<KeyRefusal> lossOfObject(ObjectHandle object) {
        return recordOf(object).filter(PartRecord::isCertificate).isPresent()
                ? Optional.empty()
                : loss(object, false, false);
    }

    /** Needs no data key. */
    boolean hasSeveralVersions(ObjectHandle object) {
        return versions()
                .of(mainOf(object))
                .filter(it -> versions()
                                .bySeries()
                                .members(it.series().value())
                                .limit(2)
                                .count()
                        > 1)
                .isPresent();
    }

    /** The readable main parts with this {@link StableIdentity#uidOf UID}. */
    public Stream<Part> withUid(Octets uid) {
        return Stream.of(AttributeType.VENDOR_KEY_UID, AttributeType.UNIQUE_ID)
                .flatMap(type -> having(type, uid))
                .filter(part -> recordOf(part.handle()).isEmpty()
                        && StableIdentity.uidOf(part.attributes()).equals(uid));
    }

    /** Why a deletion that is due is not carried out. */
    Optional<KeyRefusal> obstacle(ObjectHandle object, ScheduledDeletion deletion, long epoch) {
        return deletion.inEpoch(epoch).isHeld()
                ? Optional.of(KeyRefusal.DELETION_HELD)
                : protection(
                        seriesOf(object).stream().map(VersionRecord::key).toList(),
                        deletion.by().user());
    }

    /** Everything that decides whether the object may be used. */
    KeyValidity validityOf(Part part) {
        return KeyValidity.of(effective(part)).with(constraintsOf(part.handle()));
    }

    /** The same for the token key that a session object is a copy of. One that no longer exists is disabled. */
    public KeyValidity validityOfSource(ObjectHandle key) {
        return state.objects().containsKey(key)
                ? validityOf(new Part(key, attributesOf(key))).withoutStart()
                : new KeyValidity(KeyState.DISABLED, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    /** What the state of the key would follow from without holds and constraints. Changes of state apply to this. */
    KeyValidity validityWithoutHolds(ObjectHandle key) {
        return KeyValidity.of(overlaid(key, attributesOf(key), StateRecord::withoutHolds));
    }

    /** The constraints of an object, and those of its original. */
    public VersionConstraints constraintsOf(ObjectHandle object) {
        VersionConstraints own = ownConstraintsOf(object);
        return originalOf(object).map(this::ownConstraintsOf).map(own::and).orElse(own);
    }

    private VersionConstraints ownConstraintsOf(ObjectHandle object) {
        StateRecord record = state.lifecycles().states().of(object);
        boolean awaitsDeletion =
                deletionOf(object).isPresent() && !record.holds().contains(KeyHold.DELETION) && mayBeKey(object);
        VersionConstraints own = awaitsDeletion
                ? record.constraints().ofVersion().awaitingDeletion()
                : record.constraints().ofVersion();
        return hasValue(object) || !mayBeKey(object) ? own : own.deleted();
    }

    private boolean mayBeKey(ObjectHandle object) {
        return attributesOf(object).objectClass().map(ObjectClass::isKey).orElse(true);
    }

    /** Whether the version of this part has its value. */
    boolean hasValue(ObjectHandle part) {
        return versions().versions().isEmpty()
                || versions().of(mainOf(part)).map(VersionRecord::hasValue).orElse(true);
    }

    /** Whether PKCS#11 and KMIP know it as an object. They know no aliases, and no versions without a value. */
    boolean isObject(Part part) {
        return part.aliasOf().isEmpty() && hasValue(part.handle());
    }

    /** Ignores the constraints, and the dates of a key that is not readable. */
    KeyState stateOf(ObjectHandle key, long nowMillis) {
        return KeyValidity.of(effective(part(key).orElseGet(() -> new Part(key, Attributes.NONE))))
                .stateAt(nowMillis);
    }

    /**
     * Whether a search finds the object. Together with an ID, the name of a key finds each of its versions, so a program
     * that has stored both still finds its key after a rotation.
     */
    public boolean matches(ObjectHandle object, Attributes attributes, Attributes wanted) {
        // A match would confirm a guess of a secret that may not be readable.
        if (wanted.has(AttributeType.VALUE)
                && attributes.objectClass().equals(Optional.of(ObjectClass.DATA))
                && !state.lifecycles().states().of(object).validity().alwaysRevealsValue()) {
            return false;
        }
        boolean isMatch = ObjectRules.isFoundBy(attributes, wanted)
                || (VersionLabels.namesVersion(wanted)
                        && VersionLabels.matchesByName(
                                attributes, versionOf(object).number(), wanted));
        return isMatch && isObject(new Part(object, attributes));
    }

    /** Whether the object belongs to a staged or previous version. */
    public boolean isOfOtherVersion(ObjectHandle object) {
        return versions().others().containsKey(object);
    }

    /**
     * Whether a search lists all certificates, and the object belongs to a staged or previous version. A Java server
     * picks any entry of that list, and would keep a previous version until it can no longer sign.
     */
    public boolean isLeftOutOfList(ObjectHandle object, Attributes wanted) {
        return isOfOtherVersion(object)
                && wanted.objectClass().equals(Optional.of(ObjectClass.CERTIFICATE))
                && LIST_ATTRIBUTES.containsAll(wanted.asMap().keySet());
    }

    /**
     * The cluster time from which searches no longer find a certificate, because its version is not current and is
     * deactivated, compromised or disabled. Programs that choose among all certificates would pick a key that cannot sign.
     *
     * @return {@link Long#MAX_VALUE} for every other object
     */
    public long hiddenFromMillis(ObjectHandle object) {
        return Optional.of(object)
                .filter(this::isOfOtherVersion)
                .flatMap(this::recordOf)
                .filter(PartRecord::isCertificate)
                .map(it -> state.lifecycles().states().of(it.main()).validity())
                .map(it -> it.recorded().mayBecome(KeyState.DEACTIVATED) ? it.endMillis() : Long.MIN_VALUE)
                .orElse(Long.MAX_VALUE);
    }

    /** The next objects of the token, with the handles that they will get. */
    List<StoredObject> numbered(List<NewObject> objects) {
        return IntStream.range(0, objects.size())
                .mapToObj(i -> objects.get(i).withHandle(ObjectHandle.ofToken(state.objectCounter() + 1 + i)))
                .map(reader::indexed)
                .toList();
    }

    /** The readable ones among objects that are not stored yet. */
    List<Part> read(List<StoredObject> objects) {
        return objects.stream()
                .flatMap(object -> reader.read(object).map(it -> new Part(object.handle(), it)).stream())
                .toList();
    }

    /** The keys of a version for which this end is scheduled. */
    List<ObjectHandle> endingWith(ObjectHandle main, StateChange end) {
        return keysOf(main)
                .filter(it ->
                        state().lifecycles().states().of(it).scheduledEnd().equals(Optional.of(end)))
                .toList();
    }
}
