package io.craton.hsm.keys.managed;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Owner;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.key.ObjectRefusal;
import io.craton.hsm.core.key.SearchPage;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.keys.exchange.ReadableKey;
import io.craton.hsm.keys.lifecycle.KeyCreator;
import io.craton.hsm.keys.lifecycle.SuppliedKey;
import io.craton.hsm.keys.managed.ManagedObject.Source;
import io.craton.hsm.keys.secret.SecretVersion;
import io.craton.hsm.keys.secret.VersionedSecrets;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.token.TokenAccess;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds, stores and changes single objects, for protocols that know nothing of the parts and versions of a key. Methods
 * block at most until the caller's deadline, and throw a {@link Refusal}. Not thread-safe.
 */
public record ManagedObjects(KeyService keys) {
    /** Copies, and applications that do not see each other, can repeat a name. */
    private static final int MAX_NAMESAKES = 256;

    /**
     * Includes the visible objects with this unique ID, label or term of their metadata, oldest first. It asks the token as
     * it is read, and refuses to go on after {@link TokenAccess#scanEndNanos}.
     *
     * @param term empty for all objects
     */
    public Stream<ManagedObject> search(String term) {
        return from(term, page(term, FoundObjects.START), Source.SEARCH);
    }

    /**
     * The results of a {@link #search} that have a unique property. A repetition sends no request until the token changes
     * one of them.
     */
    public <T> List<T> lookUp(String term, Function<ManagedObject, T> view, Predicate<T> isWanted) {
        Source[] source = {Source.CACHE};
        SearchPage first = token().found(term, () -> {
            source[0] = Source.LOOKUP;
            return ask(term);
        });
        List<T> known = from(term, first, source[0])
                .map(view)
                .filter(isWanted)
                .limit(MAX_NAMESAKES)
                .toList();
        return known.isEmpty() && !first.hits().isEmpty()
                ? search(term).map(view).filter(isWanted).limit(MAX_NAMESAKES).toList()
                : known;
    }

    /**
     * The objects that a name means for the caller: those of its own owner, or else the shared ones, or else those of
     * other owners. So a grant for another owner does not let that one shadow a name.
     */
    public <T> Stream<T> nearest(List<T> namesakes, Function<T, ManagedObject> object) {
        if (namesakes.size() < 2) {
            return namesakes.stream();
        }
        Optional<AttributeValue> own = token().policy().ownerOfNewObjects(keys.slot());
        ToIntFunction<T> distance = it -> {
            Attributes attributes = object.apply(it).attributes();
            return attributes.get(AttributeType.VENDOR_OWNER).equals(own) ? 0 : Owner.isShared(attributes) ? 1 : 2;
        };
        int least = namesakes.stream().mapToInt(distance).min().orElseThrow();
        return namesakes.stream().filter(it -> distance.applyAsInt(it) == least);
    }

    /** Also replaces what this node has cached for the term. */
    private SearchPage ask(String term) {
        return token().ask(new KeyRequest.LookUp(token().scope(), Octets.utf8(term)));
    }

    private SearchPage page(String term, ObjectHandle after) {
        return token().ask(new KeyRequest.Search(token().scope(), Octets.utf8(term), after));
    }

    private Stream<ManagedObject> from(String term, SearchPage first, Source source) {
        return pages(term, first)
                .flatMap(page -> page.hits().stream())
                .map(it -> new ManagedObject(it, term, source))
                .filter(this::isManaged);
    }

    private Stream<SearchPage> pages(String term, SearchPage first) {
        long endNanos = token().scanEndNanos();
        return Stream.iterate(
                        Optional.of(first),
                        Optional::isPresent,
                        page -> page.filter(it -> !it.isLast()).map(it -> next(term, it, endNanos)))
                .map(Optional::orElseThrow);
    }

    private SearchPage next(String term, SearchPage previous, long endNanos) {
        if (endNanos - System.nanoTime() <= 0) {
            throw new Refusal(
                    ProblemKind.TOO_LARGE,
                    "The token has too many objects for this search. Search by identifier, name or a smaller group.");
        }
        return page(term, previous.reached());
    }

    /** Leaves out what other protocols have deleted, or keep only for themselves. */
    private boolean isManaged(ManagedObject it) {
        String name = it.key().name();
        if (it.objectClass() == ObjectClass.DATA) {
            return SecretVersion.of(it.version()).existsAt(keys.time().instant());
        }
        // Every application can read the certificates of issuers, but they are not its own.
        return it.objectClass() == ObjectClass.CERTIFICATE
                ? it.version().main().isKey() || token().policy().selects(keys.slot(), it.attributes())
                : it.objectClass().isKey() && !name.equals(NameRules.WRAPPING_KEY);
    }

    /**
     * The properties of a new key with these parts. They get the owner that the caller's grant names. Unless the settings
     * restrict it, the key is readable if the caller may export it, and otherwise never leaves the token.
     *
     * @throws Refusal NOT_ALLOWED if the settings ask for an extractable key that the caller may not export
     */
    public KeyProperties properties(String label, List<ObjectSettings> parts) {
        KeyProperties properties = KeyProperties.DEFAULT;
        for (ObjectSettings settings : parts) {
            Attributes.Builder part = settings.attributes().toBuilder()
                    .put(settings.objectClass())
                    .put(AttributeType.TOKEN, true)
                    .put(AttributeType.LABEL, Octets.utf8(label));
            token().policy().ownerOfNewObjects(keys.slot()).ifPresent(it -> part.put(AttributeType.VENDOR_OWNER, it));
            if (settings.isStoredOnly() && exposure(part.build()) != KeyProperties.Exposure.READABLE) {
                throw new Refusal(
                        ProblemKind.NOT_ALLOWED,
                        "The token cannot compute with such an object, and can only store it for its application. So the"
                                + " object must be extractable and not sensitive, and the application needs the right export.");
            }
            if (settings.objectClass().holdsKeyMaterial()) {
                properties = properties.withExposure(exposure(part.build()));
            }
            properties = properties.withPart(settings.objectClass(), part.build());
        }
        Stream<KeyEdit> ofKey = parts.stream()
                .flatMap(it -> it.edits().stream())
                .filter(it -> it instanceof KeyEdit.OfKey || it instanceof KeyEdit.RotationPeriod);
        return properties.with(strictest(parts)).with(ofKey.toList());
    }

    /**
     * Generates the next version with its settings in one change. The old one stays active as long as the schedule allows.
     *
     * @param parts none, or the private or secret key and then a public key. Where they share a date, the first stands.
     * @param names the new ones among the settings
     */
    public Key rotate(ManagedObject old, List<ObjectSettings> parts, List<KeyChange.RequireUnused> names) {
        List<KeyEdit> edits =
                parts.reversed().stream().flatMap(it -> it.edits().stream()).toList();
        return keys.rotation()
                .rotate(
                        KeyTarget.of(old.handle()),
                        VersionOptions.NEXT
                                .after(old.version().number())
                                .with(edits, Attributes.NONE)
                                .followedBy(List.copyOf(names)),
                        parts.isEmpty() ? Attributes.NONE : parts.getFirst().attributes(),
                        parts.size() < 2 ? Attributes.NONE : parts.getLast().attributes());
    }

    /** The parts of a version share their dates. */
    private static List<KeyEdit> strictest(List<ObjectSettings> parts) {
        VersionConstraints all = parts.stream()
                .map(it -> KeyEdits.applied(it.edits(), VersionConstraints.NONE, 0))
                .reduce(VersionConstraints.NONE, VersionConstraints::and);
        return all.equals(VersionConstraints.NONE)
                ? List.of()
                : List.of(new KeyEdit.Expires(all.expiresMillis()), new KeyEdit.ProcessStart(all.processStartMillis()));
    }

    private KeyProperties.Exposure exposure(Attributes key) {
        boolean mayExport = token().permits(Right.EXPORT, key);
        if (key.flag(AttributeType.EXTRACTABLE) && !mayExport) {
            throw new Refusal(
                    ProblemKind.NOT_ALLOWED, "The application needs the right export to create an extractable key.");
        }
        if (!mayExport || (key.has(AttributeType.EXTRACTABLE) && !key.flag(AttributeType.EXTRACTABLE))) {
            return KeyProperties.Exposure.NONE;
        }
        return key.flag(AttributeType.SENSITIVE) ? KeyProperties.Exposure.WRAPPED : KeyProperties.Exposure.READABLE;
    }

    /** As {@link KeyService#generate}, with a creation that has conditions. */
    public Key generate(String label, KeySpec spec, KeyProperties properties, KeyCreation creation) {
        return new KeyCreator(token()).generate(label, spec, properties, creation);
    }

    /**
     * Stores one object, so a private key gets no public key.
     *
     * @param spec of a secret key
     * @param value a secret key, data, PKCS#8, a SubjectPublicKeyInfo or an X.509 certificate; the caller wipes it
     */
    public Key store(
            String label,
            KeyProperties properties,
            KeyCreation creation,
            ObjectClass part,
            @Nullable KeySpec spec,
            byte[] value) {
        try (Template template = switch (part) {
            case SECRET_KEY ->
                SuppliedKey.ofValue(Objects.requireNonNull(spec), value.clone(), keys.secretMemory())
                        .template();
            case PRIVATE_KEY -> SuppliedKey.ofPkcs8(value, keys.secretMemory()).template();
            case PUBLIC_KEY -> Template.of(ObjectCreator.publicKey(Octets.copyOf(value)));
            // Without an ID, every application would see it as the certificate of an issuer.
            case CERTIFICATE ->
                ParsedCertificate.parse(Octets.copyOf(value))
                        .orElseThrow(() -> Refusal.malformed("The certificate is not X.509 in DER."))
                        .template(label, ObjectCreator.randomId());
            default -> data(value);
        }) {
            return store(label, properties, creation, template);
        }
    }

    private static Template data(byte[] value) {
        VersionedSecrets.checkSize(value.length);
        return Template.of(Attributes.builder()
                .put(ObjectClass.DATA)
                .put(AttributeType.PRIVATE, true)
                .put(AttributeType.VALUE, Octets.copyOf(value))
                .build());
    }

    private Key store(String label, KeyProperties properties, KeyCreation creation, Template value) {
        NameRules.check(label);
        ObjectClass part = value.attributes().objectClass().orElseThrow();
        Attributes chosen = value.attributes()
                .keyType()
                .map(type -> properties.attributes(label, part, type))
                .orElseGet(() -> properties.ofPart(part));
        Template whole =
                Template.of(value.attributes().toBuilder().putAll(chosen).build(), value.keyMaterial());
        return new ObjectCreator(token()).createKey(label, creation, List.of(whole));
    }

    /**
     * Reads the value as {@link #store} takes it, if the token reveals it. The audit log records that. The caller wipes it.
     */
    public byte[] read(ManagedObject object) {
        if (object.object().holdsKeyMaterial()) {
            try (ReadableKey key = ReadableKey.readInAnyState(keys, object.object())) {
                return key.encoded();
            } catch (Refusal refusal) {
                explainUnread(object);
                throw refusal;
            }
        }
        AttributeType value =
                object.objectClass() == ObjectClass.PUBLIC_KEY ? AttributeType.PUBLIC_KEY_INFO : AttributeType.VALUE;
        if (token().auditedValue(object.handle(), value)
                instanceof AttributeAnswer.Value(AttributeValue.Bytes(Octets bytes))) {
            return bytes.toByteArray();
        }
        explainUnread(object);
        throw keys.secrets().unreadable(object.version());
    }

    /** The token does not say why it withholds a value. */
    private void explainUnread(ManagedObject object) {
        requireAvailable(object);
        requireNotWithheld(object);
        Optional<KeyRule> rule =
                object.status().validity().checkActive(keys.time().millis());
        if (rule.equals(Optional.of(KeyRule.BELOW_MINIMUM_VERSION))
                && object.status().stateAt(keys.time().millis()) == KeyState.DISABLED) {
            throw refusal(rule.get(), "be read");
        }
    }

    /** Applies the token's rules of states and constraints to a use that it will not see, because a client makes it. */
    public void requireInPeriod(ManagedObject object, Operation operation) {
        if (!object.status().record().holds().isEmpty()) {
            requireAvailable(object);
        }
        Optional<KeyRule> rule = object.status()
                .validity()
                .checkOutsideUse(operation, keys.time().millis());
        if (rule.isPresent()) {
            throw refusal(rule.get(), KeyWording.word(operation));
        }
    }

    /** For the second object of a derivation, whose value is read: a secret, or the public key of the peer. */
    public void requireInput(ManagedObject object) {
        requireInPeriod(object, Operation.DERIVE);
        if (object.objectClass() == ObjectClass.DATA && !object.permits(Operation.DERIVE)) {
            throw refusal(KeyRule.OPERATION_NOT_PERMITTED, KeyWording.word(Operation.DERIVE));
        }
    }

    private static Refusal refusal(KeyRule rule, String action) {
        return Refusal.of(
                        rule.fault(),
                        "The object cannot " + action + ": the key rule " + rule.wireName()
                                + " forbids that (docs/concepts/key-policy.md).")
                .because(rule);
    }

    /** Explains a refusal to read a value, if the object's own attributes are the reason. */
    public static void requireNotWithheld(ManagedObject object) {
        if (!object.isExtractable()) {
            throw Refusal.of(
                    Fault.KEY_UNEXTRACTABLE,
                    "The object is not extractable. A key is extractable only if its application had the right export"
                            + " when it created the key.");
        }
        if (object.isSensitive()) {
            throw Refusal.of(
                    Fault.ATTRIBUTE_SENSITIVE, "The object is sensitive, so it never leaves the token in plain text.");
        }
    }

    /** Explains why the token withholds an object that is suspended or has a hold. Does nothing for others. */
    public static void requireAvailable(ManagedObject object) {
        KeyState recorded = KeyValidity.of(object.attributes()).recorded();
        if (recorded == KeyState.DISABLED) {
            throw TokenAccess.refusal(KeyRefusal.of(object.status().record().holds()));
        }

        if (recorded == KeyState.SUSPENDED) {
            throw Refusal.of(
                    Fault.KEY_FUNCTION_NOT_PERMITTED, "The key is suspended. An operator can activate it again.");
        }
    }

    /** Explains why the caller cannot give attributes to the object or to its successor. */
    public void requireChangeable(ManagedObject object) {
        if (!object.attributes().flag(AttributeType.MODIFIABLE)) {
            throw TokenAccess.refusal(KeyRefusal.NOT_MODIFIABLE);
        }
        if (!isChangeable(object)) {
            throw new Refusal(
                    ProblemKind.NOT_ALLOWED, "The application needs the rights create and destroy on the object.");
        }
    }

    /** Whether the caller's grants and the object allow a change of its attributes. */
    public boolean isChangeable(ManagedObject object) {
        return object.attributes().flag(AttributeType.MODIFIABLE)
                && token().permits(Right.CREATE, object.attributes())
                && token().permits(Right.DESTROY, object.attributes());
    }

    /** Whether the caller's grants allow destroying a new key with these {@link #properties}. */
    public boolean mayDestroy(KeyProperties properties, ObjectClass part) {
        return token().permits(Right.DESTROY, properties.ofPart(part));
    }

    /**
     * Makes changes of different objects with one command, all or none. Returns the key of the last object as they have
     * left it; empty if that is destroyed.
     *
     * @throws Refusal for which {@link #isOutdated} is true, if the changes must be prepared again
     */
    public Optional<Key> commit(List<ObjectChange> changes) {
        try {
            return commit(changes, true);
        } catch (Refusal refusal) {
            // A revocation must stand even if the token has no room for its reason.
            if (refusal.kind() == ProblemKind.FULL && changes.stream().anyMatch(ObjectChange::hasNotes)) {
                return commit(changes, false);
            }
            throw refusal;
        }
    }

    /** All objects are compared first, because the halves of a pair have a version in common. */
    private Optional<Key> commit(List<ObjectChange> changes, boolean withNotes) {
        List<KeyChange> steps = new ArrayList<>();
        changes.subList(0, changes.size() - 1)
                .forEach(it -> steps.add(new KeyChange.OfOther(it.target(), new KeyChange.All())));
        for (ObjectChange change : changes) {
            Predicate<ObjectHandle> getsNote = object -> withNotes
                    && changes.stream()
                            .noneMatch(
                                    it -> it != change && it.object().handle().equals(object));
            steps.add(new KeyChange.OfOther(KeyTarget.of(change.object().handle()), change.steps(getsNote)));
        }
        return keys.change(changes.getLast().target(), new KeyChange.All(steps)).key();
    }

    /** Whether a change was refused because another one has come between its reads and its commit. */
    public static boolean isOutdated(Refusal refusal) {
        return refusal.is(ObjectRefusal.OUTDATED)
                || refusal.is(ObjectRefusal.NAME_IN_DOUBT)
                || refusal.is(KeyRefusal.NO_SUCH_KEY);
    }

    /** The condition that no visible object has this unique ID, label or term. It needs no read. */
    public static KeyChange.RequireUnused unusedName(String name) {
        return new KeyChange.RequireUnused(Octets.utf8(name), FoundObjects.START, List.of());
    }

    /**
     * The condition that only the objects of a {@link #search} have the term, and that they have not changed since.
     *
     * @param check gets each of them, and throws if it has the term as its name
     */
    public KeyChange.RequireUnused unusedName(String name, Consumer<ManagedObject> check) {
        List<KeyChange.Revision> others = new ArrayList<>();
        ObjectHandle reached = FoundObjects.START;
        for (Iterator<SearchPage> pages = pages(name, page(name, reached)).iterator(); pages.hasNext(); ) {
            SearchPage page = pages.next();
            page.hits().stream()
                    .map(it -> new ManagedObject(it, name, Source.SEARCH))
                    .filter(this::isManaged)
                    .forEach(check);
            page.hits().stream()
                    .limit(KeyChange.RequireUnused.MAX_COMPARED - others.size())
                    .forEach(it -> others.add(KeyChange.Revision.of(it.key().selected(), it.attributes())));
            reached = page.reached();
        }
        return new KeyChange.RequireUnused(Octets.utf8(name), reached, others);
    }

    /** The object as the token has it now, if it still exists. */
    public Optional<ManagedObject> readAgain(ManagedObject object) {
        return search(object.uniqueId())
                .filter(it -> it.handle().equals(object.handle()))
                .findFirst();
    }

    /** The object with an exact {@link ManagedObject#isFetched}. No node is told when another one serves it. */
    public Optional<ManagedObject> withExactFetch(ManagedObject object) {
        if (object.isFetched() || object.source() == Source.SEARCH || object.wasNeverExtractable()) {
            return Optional.of(object);
        }
        Optional<ManagedObject> latest = readAgain(object);
        if (latest.filter(ManagedObject::isFetched).isPresent()) {
            var _ = ask(object.term());
        }
        return latest;
    }

    /** Records that a client has got the value. A cached object may lack an earlier record, which needs no commit. */
    public void markFetched(ManagedObject object) {
        boolean isMarked = object.isFetched()
                || (object.source() == Source.CACHE
                        && ask(object.term()).hits().stream()
                                .anyMatch(it ->
                                        it.isFetched() && it.key().selected().equals(object.handle())));
        if (!isMarked) {
            keys.change(KeyTarget.of(object.handle()), new KeyChange.MarkFetched());
        }
    }

    private TokenAccess token() {
        return keys.token();
    }
}
