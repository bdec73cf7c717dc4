package io.craton.hsm.keys.managed;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Owner;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.key.RotationSchedule;
import io.craton.hsm.core.key.SearchPage;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Placeholder;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.keys.exchange.ReadableKey;
import io.craton.hsm.keys.lifecycle.SuppliedKey;
import io.craton.hsm.keys.secret.SecretVersion;
import io.craton.hsm.keys.secret.VersionedSecrets;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.token.TokenAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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
        return from(term, page(term, FoundObjects.START));
    }

    /**
     * The results of a {@link #search} that have a unique property. A repetition sends no request until the token changes an
     * object, so it does not find a second object that was created with the same property.
     */
    public <T> List<T> lookUp(String term, Function<ManagedObject, T> view, Predicate<T> isWanted) {
        SearchPage first =
                token().found(term, () -> token().ask(new KeyRequest.LookUp(token().scope(), KeyWording.utf8(term))));
        List<T> known = from(term, first)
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

    private SearchPage page(String term, ObjectHandle after) {
        return token().ask(new KeyRequest.Search(token().scope(), KeyWording.utf8(term), after));
    }

    private Stream<ManagedObject> from(String term, SearchPage first) {
        long endNanos = token().scanEndNanos();
        return Stream.iterate(
                        Optional.of(first),
                        Optional::isPresent,
                        page -> page.filter(it -> !it.isLast()).map(it -> next(term, it, endNanos)))
                .flatMap(page -> page.orElseThrow().hits().stream())
                .map(ManagedObject::new)
                .filter(this::isManaged);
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
            return !NameRules.isSetting(name)
                    && !Placeholder.standsForKey(it.attributes())
                    && SecretVersion.of(it.version()).existsAt(keys.time().instant());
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
                    .put(AttributeType.LABEL, KeyWording.utf8(label));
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
     */
    public Key rotate(ManagedObject old, List<ObjectSettings> parts) {
        Duration overlap = old.key().overlapOr(RotationSchedule.LONGEST_OVERLAP);
        List<KeyEdit> edits =
                parts.reversed().stream().flatMap(it -> it.edits().stream()).toList();
        return keys.rotation()
                .rotate(
                        old.key(),
                        keys.rotation()
                                .nextVersion(old.key(), overlap, Staging.REFUSE)
                                .with(edits, Attributes.NONE),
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

    /**
     * Stores one object, so a private key gets no public key.
     *
     * @param spec of a secret key
     * @param value a secret key, data, PKCS#8, a SubjectPublicKeyInfo or an X.509 certificate; the caller wipes it
     */
    public Key store(String label, KeyProperties properties, ObjectClass part, @Nullable KeySpec spec, byte[] value) {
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
            return store(label, properties, template);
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

    private Key store(String label, KeyProperties properties, Template value) {
        NameRules.check(label);
        ObjectClass part = value.attributes().objectClass().orElseThrow();
        Attributes chosen = value.attributes()
                .keyType()
                .map(type -> properties.attributes(label, part, type))
                .orElseGet(() -> properties.ofPart(part));
        Template whole =
                Template.of(value.attributes().toBuilder().putAll(chosen).build(), value.keyMaterial());
        return new ObjectCreator(token()).createKey(label, properties.creation(), List.of(whole));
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

    /** The token checks this again. This check only keeps a request with several changes from being done in part. */
    public void requireChangeable(ManagedObject object) {
        if (!object.attributes().flag(AttributeType.MODIFIABLE)) {
            throw TokenAccess.refusal(KeyRefusal.NOT_MODIFIABLE);
        }
        if (!isChangeable(object)) {
            throw new Refusal(
                    ProblemKind.NOT_ALLOWED, "The application needs the rights create and destroy on the object.");
        }
    }

    /** Whether the caller's grants and the object allow {@link #change}. */
    public boolean isChangeable(ManagedObject object) {
        return object.attributes().flag(AttributeType.MODIFIABLE)
                && token().permits(Right.CREATE, object.attributes())
                && token().permits(Right.DESTROY, object.attributes());
    }

    /**
     * Changes the attributes, and then the constraints and the schedule. Returns false, and changes nothing, if the metadata
     * has changed since the object was found.
     */
    public boolean change(ManagedObject object, ObjectSettings settings) {
        List<KeyEdit> edits = new ArrayList<>(settings.edits());
        if (!object.isCurrent()) {
            // The schedule is that of the current version.
            edits.removeIf(new KeyEdit.RotationPeriod(0)::equals);
            if (KeyEdits.periodMillis(edits).isPresent()) {
                throw TokenAccess.refusal(KeyRefusal.NOT_CURRENT);
            }
        }
        boolean isChanged = changeAttributes(object, settings);
        if (isChanged) {
            keys.edit(object.key(), edits);
        }
        return isChanged;
    }

    private boolean changeAttributes(ManagedObject object, ObjectSettings settings) {
        try {
            token().inSession(session ->
                    new HsmRequest.SetAttributes(session, object.handle(), Template.of(settings.attributes())));
            return true;
        } catch (Refusal refusal) {
            if (refusal.is(Fault.ATTRIBUTE_READ_ONLY)
                    && search(object.uniqueId())
                            .anyMatch(it -> it.handle().equals(object.handle())
                                    && !it.metadata().equals(object.metadata()))) {
                return false;
            }
            throw refusal;
        }
    }

    /** Leaves the other half of a pair as it is. */
    public void setState(ManagedObject object, KeyState to, String reason) {

        keys.states().setOfPart(object.key(), to, reason);
    }

    public void setArchived(ManagedObject object, boolean isArchived) {
        keys.states().setHold(object.key(), KeyHold.ARCHIVE, isArchived);
    }

    /** The token checks this again. This check only keeps a request with several changes from being done in part. */
    public void requireDestroyable(ManagedObject object) {
        if (object.version().holds().contains(KeyHold.OPERATOR)) {
            throw TokenAccess.refusal(KeyRefusal.DISABLED_BY_OPERATOR);
        }
        if (object.status().record().constraints().protectFromDeletion()) {
            throw TokenAccess.refusal(KeyRefusal.DELETION_PROTECTED);
        }
        if (!token().permits(Right.DESTROY, object.attributes())) {
            throw new Refusal(ProblemKind.NOT_ALLOWED, "The application needs the right destroy on the object.");
        }
        keys.requireDestroyable(List.of(object.handle()));
    }

    /** Destroys an object, and passes its label to another one if that frees it. */
    public void replace(ManagedObject old, ManagedObject next) {
        destroy(old);
        String label = old.object().label();
        if (NameRules.isValid(label)
                && keys.lookUp(KeySelector.name(NameKind.of(next.attributes()), label))
                        .isEmpty()) {
            Attributes named = Attributes.builder()
                    .put(AttributeType.LABEL, KeyWording.utf8(label))
                    .build();
            token().inSession(session -> new HsmRequest.SetAttributes(session, next.handle(), Template.of(named)));
        }
    }

    public void destroy(ManagedObject object) {
        keys.destroyObjects(List.of(object.object()));
    }

    private TokenAccess token() {
        return keys.token();
    }
}
