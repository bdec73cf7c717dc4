package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Owner;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Key.Part;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.PartRecord;
import io.craton.hsm.core.lifecycle.Constraints;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.Requester;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which keys the objects of one creation belong to. Anyone can copy a public key or an ID, so a match is
 * recorded only if the creator is entitled to the existing object. Not thread-safe.
 */
final class PartDecisions {
    /** Bounds the work if very many objects have the same ID or public key. */
    private static final int MAX_CANDIDATES = 64;

    /**
     * @param grants as in {@link Requester}; they decide which existing keys the objects may join
     * @param cause empty without a session
     */
    record Creator(UserAndTime by, List<String> grants, Optional<TokenEvent.Cause> cause) {}

    private final TokenKeys keys;
    private final Creator creator;
    private final List<Part> created;

    /** By part. */
    private final Map<ObjectHandle, PartRecord> records = new TreeMap<>();

    private @Nullable AccessPolicy policy;

    private PartDecisions(TokenKeys keys, Creator creator, List<Part> created) {
        this.keys = keys;
        this.creator = creator;
        this.created = created;
    }

    /**
     * Creates objects for a creator who may write them, with the records of their parts.
     *
     * @param key present if the objects are a new key, whose label and ID must be free
     */
    static Decision<TokenEvent> create(
            TokenKeys keys, Creator creator, List<NewObject> objects, Optional<KeyCreation> key) {
        if (objects.size() > TokenLimits.MAX_OBJECTS_AT_ONCE) {
            return Decision.refused(Fault.ARGUMENTS_BAD);
        }
        if (keys.state().objects().size() + objects.size() > TokenLimits.MAX_OBJECTS) {
            return Decision.refused(Fault.DEVICE_MEMORY);
        }
        List<StoredObject> stored = keys.numbered(objects);
        PartDecisions parts = new PartDecisions(keys, creator, keys.read(stored));
        parts.relate();
        CopyDecisions copies = new CopyDecisions(keys);
        TokenEvent event =
                new TokenEvent.ObjectsCreated(creator.cause(), copies.unlinked(stored, parts.created), creator.by());
        Decision<TokenEvent> accepted = new Decision.Accepted<>(
                Stream.concat(Stream.of(event), parts.event().stream()).toList(),
                new Result.Objects(stored.stream().map(StoredObject::handle).toList()));
        return key.flatMap(parts::takenName)
                .or(() -> parts.claimedName().map(Decision::<TokenEvent>refused))
                .orElseGet(() ->
                        parts.constrained(key.orElse(KeyCreation.DEFAULT), copies.linked(accepted, parts.created)));
    }

    private Decision<TokenEvent> constrained(KeyCreation key, Decision<TokenEvent> accepted) {
        if (key.edits().isEmpty()) {
            return accepted;
        }
        Constraints constraints = new EditDecisions(keys, creator.by().atMillis())
                .ofNewVersion(Constraints.NONE, created.getFirst(), key.firstVersion(), key.edits());
        return KeyEdits.problem(constraints)
                .map(Decision::<TokenEvent>refused)
                .orElseGet(() -> scheduled(key, accepted.followedBy(EditDecisions.recording(created, constraints))));
    }

    private Decision<TokenEvent> scheduled(KeyCreation key, Decision<TokenEvent> accepted) {
        KeyAccess access = new KeyAccess(keys, new Requester(creator.by().user(), creator.grants(), Optional.empty()));
        ObjectHandle main = created.stream()
                .filter(it -> !isCompanion(it))
                .findFirst()
                .orElseGet(created::getFirst)
                .handle();
        return new ScheduleDecisions(access, new KeyClock(creator.by().atMillis(), false, 0))
                .withPeriod(accepted, main, key.edits());
    }

    /**
     * Whether a public key or certificate is that of a key. One that states no public key belongs by its ID. All parts of
     * a key have the same owner.
     */
    static boolean matches(Part companion, Part main) {
        boolean isCertificate = companion.is(ObjectClass.CERTIFICATE);
        if (!isCompanion(companion)
                || !Owner.isSame(companion.attributes(), main.attributes())
                || !(main.is(ObjectClass.PRIVATE_KEY) || (isCertificate && main.is(ObjectClass.PUBLIC_KEY)))) {
            return false;
        }
        return companion.bytes(AttributeType.PUBLIC_KEY_INFO).isEmpty()
                ? companion.bytes(AttributeType.ID).equals(main.bytes(AttributeType.ID))
                        && isNamedAlike(companion, main)
                : share(AttributeType.PUBLIC_KEY_INFO, companion, main);
    }

    private static boolean isCompanion(Part part) {
        return part.is(ObjectClass.PUBLIC_KEY) || part.is(ObjectClass.CERTIFICATE);
    }

    private static boolean share(AttributeType type, Part one, Part other) {
        return !one.bytes(type).isEmpty() && one.bytes(type).equals(other.bytes(type));
    }

    private static boolean isNamedAlike(Part one, Part other) {
        return share(AttributeType.ID, one, other) || share(AttributeType.LABEL, one, other);
    }

    /** Public keys first, so that certificates find them in their final place. */
    private void relate() {
        Stream.of(ObjectClass.PUBLIC_KEY, ObjectClass.CERTIFICATE)
                .flatMap(objectClass -> created.stream().filter(part -> part.is(objectClass)))
                .forEach(this::join);
        created.stream()
                .filter(part -> part.is(ObjectClass.PRIVATE_KEY) || part.is(ObjectClass.PUBLIC_KEY))
                .filter(part -> !records.containsKey(part.handle()) && !isJustGenerated(part))
                .forEach(this::adopt);
    }

    /** No older object can have the public key of a pair that this creation has generated. */
    private boolean isJustGenerated(Part key) {
        return created.size() == 2 && key.attributes().flag(AttributeType.LOCAL);
    }

    /** Records a new public key or certificate as a part of the best key that it matches. */
    private void join(Part companion) {
        best(companion, created.stream())
                .or(() -> best(
                        companion,
                        near(companion, ObjectClass.PRIVATE_KEY, ObjectClass.PUBLIC_KEY)
                                .filter(key -> isEntitled(companion, key))))
                .ifPresent(
                        key -> record(companion.handle(), mainOf(key.handle()), companion.is(ObjectClass.CERTIFICATE)));
    }

    /** If a key was copied or imported twice, the ID decides, and then the label. */
    private Optional<Part> best(Part companion, Stream<Part> candidates) {
        return candidates
                .filter(key -> matches(companion, key) && hasRoom(mainOf(key.handle()), 1))
                .filter(key -> isWanted(companion, key))
                .min(Comparator.comparing((Part key) -> !share(AttributeType.ID, companion, key))
                        .thenComparing(key -> !share(AttributeType.LABEL, companion, key))
                        .thenComparing(key -> !key.is(ObjectClass.PRIVATE_KEY)));
    }

    /** A second public key under another name is a key of its own. */
    private boolean isWanted(Part companion, Part key) {
        return companion.is(ObjectClass.CERTIFICATE)
                || isNamedAlike(companion, key)
                || companionsOf(mainOf(key.handle())).allMatch(PartRecord::isCertificate);
    }

    /** Gives a new key the public key and certificates that were stored before it. */
    private void adopt(Part key) {
        for (Part lone :
                near(key, ObjectClass.PUBLIC_KEY, ObjectClass.CERTIFICATE).toList()) {
            List<PartRecord> own = companionsOf(lone.handle()).toList();
            // A scheduled deletion has a version record, and must not spread to the new key.
            if (matches(lone, key)
                    && mainOf(lone.handle()).equals(lone.handle())
                    && keys.versions().of(lone.handle()).isEmpty()
                    && hasRoom(key.handle(), 1 + own.size())
                    && isWanted(lone, key)
                    && isEntitled(key, lone)) {
                record(lone.handle(), key.handle(), lone.is(ObjectClass.CERTIFICATE));
                own.forEach(it -> record(it.part(), key.handle(), it.isCertificate()));
            }
        }
    }

    /** The stored objects with the ID, the label or the public key of a new one. */
    private Stream<Part> near(Part object, ObjectClass... classes) {
        Octets info = object.bytes(AttributeType.PUBLIC_KEY_INFO);
        return Stream.concat(
                        Stream.of(AttributeType.ID, AttributeType.LABEL)
                                .map(type -> keys.having(type, object.bytes(type))),
                        Stream.of(classes).map(objectClass -> keys.withPublicKey(objectClass, info)))
                .flatMap(some -> some.limit(MAX_CANDIDATES))
                .distinct();
    }

    /** Whether the creator of {@code added} may make one key of it and of the version that {@code existing} is in. */
    private boolean isEntitled(Part added, Part existing) {
        ObjectHandle handle = mainOf(existing.handle());
        Optional<KeyUser> creator = keys.state().usage().creatorOf(handle);
        // Without the data key, the public key stands for its private key.
        Part main = keys.part(handle).orElse(existing);
        if (pins(added, main) && !permits(Set.of(Right.DESTROY), main.attributes())) {
            return false;
        }
        if (creator.equals(Optional.of(this.creator.by().user()))) {
            // The key may have been handed over since, and an application's name may have been used again.
            return permits(Set.of(Right.CREATE), main.attributes());
        }
        boolean hasPrivateKey =
                keys.state().object(handle).flatMap(StoredObject::material).isPresent();
        // Another application may have planted a public key or certificate, to be given the private key.
        boolean isGenuine = hasPrivateKey
                || creator.filter(KeyUser::isOperator).isPresent()
                || share(AttributeType.LABEL, added, main);
        return isGenuine && manages(main.attributes());
    }

    /** Whether a new public key or certificate would keep a key from being destroyed, or its certificate from renewal. */
    private static boolean pins(Part added, Part main) {
        return isCompanion(added)
                && !added.attributes().flag(AttributeType.DESTROYABLE)
                && main.attributes().flag(AttributeType.DESTROYABLE);
    }

    /** An application that may only create objects must not attach them to the keys of others. */
    private boolean manages(Attributes key) {
        return permits(Set.of(Right.CREATE), key) && (permits(Set.of(Right.DESTROY), key) || permits(Right.USE, key));
    }

    private boolean permits(Set<Right> oneOf, Attributes key) {
        if (policy == null) {
            policy = Requester.policyOf(creator.grants());
        }
        return policy.permitsOneOf(oneOf, keys.state().slot(), key);
    }

    private ObjectHandle mainOf(ObjectHandle object) {
        PartRecord record = records.get(object);
        if (record != null) {
            return record.main();
        }
        return isNew(object) ? object : keys.mainOf(object);
    }

    /** Nothing is stored about a new object, which saves reading records. */
    private boolean isNew(ObjectHandle object) {
        return created.stream().anyMatch(part -> part.handle().equals(object));
    }

    private Stream<PartRecord> companionsOf(ObjectHandle main) {
        List<PartRecord> stored = isNew(main) ? List.of() : keys.companionsOf(main);
        return Stream.concat(
                stored.stream().filter(it -> !records.containsKey(it.part())),
                records.values().stream().filter(it -> it.main().equals(main)));
    }

    private boolean hasRoom(ObjectHandle main, int more) {
        return companionsOf(main).count() + more < Key.MAX_PARTS;
    }

    /** A new public key gives the other parts a further holder, so they are recorded again. */
    private void record(ObjectHandle part, ObjectHandle main, boolean isCertificate) {
        if (!isCertificate) {
            companionsOf(main).toList().forEach(it -> records.put(it.part(), it));
        }
        records.put(part, new PartRecord(part, main, isCertificate));
    }

    private Optional<TokenEvent> event() {
        boolean revokes = !records.keySet().stream().allMatch(this::isNew);
        return records.isEmpty()
                ? Optional.empty()
                : Optional.of(new TokenEvent.PartsRecorded(List.copyOf(records.values()), revokes));
    }

    /** The rules for names that also bind PKCS#11, which may otherwise repeat a label. */
    private Optional<KeyRefusal> claimedName() {
        NameDecisions names = new NameDecisions(keys);
        return created.stream()
                .flatMap(part -> names.creationRefusal(part).stream())
                .findFirst();
    }

    /** Private objects have names too, so this needs the data key. */
    private Optional<Decision<TokenEvent>> takenName(KeyCreation key) {
        if (!keys.state().hasDataKey()) {
            return Optional.of(Decision.refused(KeyRefusal.NO_LOGIN));
        }
        Function<Part, Stream<Part>> labelled = part -> NameDecisions.rivals(
                part,
                key.ignoresCase()
                        ? keys.labelledInAnyCase(part.label())
                        : keys.having(AttributeType.LABEL, part.label()));
        return taken(labelled, KeyRefusal.NAME_TAKEN)
                .or(() -> taken(
                        part -> keys.having(AttributeType.ID, part.bytes(AttributeType.ID)), KeyRefusal.ID_TAKEN));
    }

    private Optional<Decision<TokenEvent>> taken(Function<Part, Stream<Part>> holders, KeyRefusal refusal) {
        // The certificates that come with a key have its names or those of CAs, which need not be unique.
        return created.stream()
                .filter(part ->
                        !part.is(ObjectClass.CERTIFICATE) || !created.getFirst().isKey())
                .flatMap(part -> holders.apply(part)
                        .filter(other -> !mainOf(other.handle()).equals(mainOf(part.handle())))
                        .map(other -> NameDecisions.taken(other, part, refusal)))
                .findFirst();
    }
}
