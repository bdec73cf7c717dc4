package io.craton.hsm.keys;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.Availability;
import io.craton.hsm.core.key.AvailabilityRules;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyPage;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.key.ObjectPage;
import io.craton.hsm.core.key.ObjectQuery;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.key.Successor;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.time.ClusterTime;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Manages and uses the keys and secrets of one token for one principal. Every protocol other than PKCS#11 is an adapter
 * over this class. It is a client of {@link HsmService#ask}, so grants, rates, counters and the audit log apply to it as
 * to any application.
 *
 * <p>A caller finds a {@link Key} by its name and passes it to a change, which applies to the version that was
 * selected. Changes are safe to repeat after an unknown outcome: a key is created only if its name is free, and a version
 * is added only after the one that the caller has seen.
 *
 * <p>Methods block at most until the caller's deadline, and throw a {@link Refusal}. An instance is cheap, serves one
 * request, and is not thread-safe.
 */
public final class KeyService {
    /** The most keys that {@link #list} returns. They are held in memory. */
    public static final int MAX_LISTED = 10_000;

    /**
     * @param keys oldest first
     * @param isComplete false if the token has more than the limits allow, or than can be searched in time
     */
    public record Listing(List<Key> keys, boolean isComplete) {}

    private final TokenAccess token;
    private final ClusterTime time;

    private final KeyGrants grants;

    /** For a caller that neither rotates nor renames keys which applications use. */
    public KeyService(HsmService hsm, ClusterTime time, KeyCaller caller) {
        this(hsm, time, KeyGrants.NONE, caller);
    }

    /** @param hsm the audited service of the node */
    public KeyService(HsmService hsm, ClusterTime time, KeyGrants grants, KeyCaller caller) {
        this.grants = grants;
        this.token = new TokenAccess(hsm, caller);
        this.time = time;
    }

    /** For the other packages of this module. */
    public TokenAccess token() {
        return token;
    }

    public SlotId slot() {
        return token.scope().slot();
    }

    public String tokenLabel() {
        return token.label();
    }

    /** Where the token keeps its private and secret keys. Empty for a software token. */
    public Optional<DeviceBinding> device() {
        return token.device();
    }

    public ClusterTime time() {
        return time;
    }

    /** The selected version with its token, for messages: {@code the key "web" in token "payments"}. */
    public String inWords(Key key) {
        return KeyWords.of(key.selectedVersion()) + " in token " + token.name();
    }

    /**
     * Finds a key that the caller may see.
     *
     * @throws Refusal NOT_FOUND, or AMBIGUOUS_NAME if PKCS#11 applications have given several keys the name or ID
     */
    public Key find(KeySelector selector) {
        return lookUp(selector)
                .orElseThrow(() -> Refusal.of(
                        Fault.OBJECT_HANDLE_INVALID,
                        "Token " + token.name() + " has no key " + KeyWords.selection(selector) + "."));
    }

    /** As {@link #find}, but empty if there is no such key. */
    public Optional<Key> lookUp(KeySelector selector) {
        return lookUp(selector, false);
    }

    /** @param isForUse see {@link KeyRequest.Find} */
    Optional<Key> lookUp(KeySelector selector, boolean isForUse) {
        return token.noted(selector, askFor(selector, isForUse));
    }

    private Optional<Key> askFor(KeySelector selector, boolean isForUse) {
        try {
            return Optional.of(token.ask(new KeyRequest.Find(token.scope(), selector, isForUse)));
        } catch (Refusal refusal) {
            if (refusal.kind() == ProblemKind.AMBIGUOUS_NAME) {
                throw KeyScan.ambiguous(this, selector);
            }
            // The session and the slot can be missing too.
            if (refusal.is(KeyRefusal.NO_SUCH_KEY.fault())) {
                return Optional.empty();
            }
            throw refusal;
        }
    }

    /**
     * Lists keys, secrets and the objects that belong to none.
     *
     * @param search part of a label, ignoring case, or a whole ID in hexadecimal; empty for all keys
     */
    public Listing list(String search) {
        List<Key> keys = new ArrayList<>();
        boolean isComplete = list(search, keys::add);
        return new Listing(keys, isComplete);
    }

    /** As {@link #list(String)}, but holds only one page in memory. Returns whether the list is complete. */
    public boolean list(String search, Consumer<Key> each) {
        return KeyScan.list(this, search, each);
    }

    /** Whether the key can work now. This asks the token only if a usage limit is nearly used up. */
    public Availability availability(Key key) {
        return availabilityRules().of(key);
    }

    /** The same for one of its versions. */
    public Availability availability(Key.Version version) {
        return availabilityRules().of(version);
    }

    private AvailabilityRules availabilityRules() {
        return new AvailabilityRules(
                time.millis(), time.isAgreed(), token.isInApprovedMode(), token::deviceHealth, limits()::exactCounts);
    }

    /** One page of {@link #list}, after the handle that the previous page has reached. */
    public KeyPage page(String search, ObjectHandle after, int limit) {
        return token.ask(new KeyRequest.ListPage(token.scope(), search, after, limit));
    }

    /** Lists single objects. The page is short if it is the last, or if the time for a scan is over. */
    public ObjectPage objects(ObjectQuery query) {
        List<Key.Part> found = new ArrayList<>();
        ObjectPage last = token.scan(
                query.after(),
                after -> token.ask(new KeyRequest.ListObjects(
                        token.scope(),
                        new ObjectQuery(query.wanted(), query.labelPart(), after, query.limit() - found.size()))),
                page -> {
                    found.addAll(page.objects());
                    return found.size() < query.limit();
                });
        return new ObjectPage(found, last.reached(), last.isLast());
    }

    /** An object with all its public attributes, of which a {@link Key} has only the short ones. */
    public TokenObject object(ObjectHandle handle) {
        return token.object(handle);
    }

    /** @throws Refusal NAME_TAKEN if another key has the name or the ID */
    public Key generate(String name, KeySpec spec, KeyProperties properties) {
        NameRules.check(name);
        Function<ObjectClass, Template> part = it -> Template.of(spec.template(name, properties, it));
        ObjectHandle key = spec.type().isSecret()
                ? token.create(
                        name,
                        properties.creation(),
                        session -> new HsmRequest.GenerateKey(
                                session, spec.mechanism(), part.apply(ObjectClass.SECRET_KEY)))
                : token.create(
                                name,
                                properties.creation(),
                                session -> new HsmRequest.GenerateKeyPair(
                                        session,
                                        spec.mechanism(),
                                        part.apply(ObjectClass.PUBLIC_KEY),
                                        part.apply(ObjectClass.PRIVATE_KEY)))
                        .privateKey();
        return find(new KeySelector.WithHandle(key));
    }

    /**
     * Imports a key, with its public key if it is a private key. The caller closes the material.
     *
     * @throws Refusal NAME_TAKEN if another key has the name or the ID
     */
    public Key importKey(String name, SuppliedKey material, KeyProperties properties) {
        return importKey(name, material, properties, 1);
    }

    Key importKey(String name, SuppliedKey material, KeyProperties properties, int version) {
        NameRules.check(name);
        List<Template> parts = material.parts(token, it -> properties.attributes(name, it, material.type()));
        List<ObjectHandle> created = token.create(
                name,
                new KeyCreation(version, properties.edits()),
                session -> new HsmRequest.CreateObjects(session, new NewObjects(token).copies(parts)));
        return find(new KeySelector.WithHandle(created.getFirst()));
    }

    /**
     * Generates the next version for a protocol that cannot show a staged one, so it is refused if it would have to wait.
     *
     * @param defaultOverlap applies unless the key's schedule has one
     */
    public Key rotate(Key key, Duration defaultOverlap) {
        return rotate(key, key.overlapOr(defaultOverlap), Staging.REFUSE);
    }

    /** Generates the version after the selected one, which must be current. */
    public Key rotate(Key key, Duration overlap, Staging staging) {
        return rotate(key, overlap, staging, List.of());
    }

    /** @param edits of the new version */
    Key rotate(Key key, Duration overlap, Staging staging, List<KeyEdit> edits) {
        VersionOptions terms = terms(key, overlap, staging);
        return after(token.inSession(session -> new KeyRequest.Rotate(
                session, key.selected(), terms.ifVersion(), terms.overlapMillis(), terms.staging(), edits)));
    }

    /**
     * Every new version of a key gets its terms here. If an application would lose the key, the version is staged or
     * refused, unless an operator insists. The token decides the same for certificates, trust and limits.
     */
    VersionOptions terms(Key key, Duration overlap, Staging asked) {
        Key.Version seen = key.selectedVersion();
        // The token refuses and records a request without the right.
        boolean locksOut = token.permits(Right.LIFECYCLE, seen.main().attributes())
                && !grants.losingNextVersion(slot(), key).isEmpty();
        boolean isForced = asked == Staging.NEVER && token.user().isOperator();
        if (!locksOut || isForced) {
            return new VersionOptions(seen.number(), overlap.toMillis(), asked);
        }
        return switch (asked) {
            case IF_NEEDED, ALWAYS -> new VersionOptions(seen.number(), overlap.toMillis(), Staging.ALWAYS);
            case NEVER, REFUSE, REPLACE -> throw TokenAccess.refusal(KeyRefusal.NEEDS_STAGING);
        };
    }

    public KeyGrants grants() {
        return grants;
    }

    /**
     * Like {@link #rotate}, with a value that the caller gives and closes. The new version has the same attributes as a
     * generated one.
     */
    public Key addVersion(Key key, SuppliedKey material, Duration overlap, Staging staging) {
        return addVersion(key, material, overlap, staging, List.of());
    }

    Key addVersion(Key key, SuppliedKey material, Duration overlap, Staging staging, List<KeyEdit> edits) {
        Key.Version seen = key.selectedVersion();
        if (!seen.main().attributes().keyType().equals(Optional.of(material.type()))) {
            throw TokenAccess.refusal(KeyRefusal.OTHER_KIND);
        }
        VersionOptions terms = terms(key, overlap, staging);
        Successor like = successor(seen);
        List<Template> parts =
                material.parts(token, it -> it == ObjectClass.PUBLIC_KEY ? like.publicKey() : like.key());
        return after(token.inSession(session -> new KeyRequest.AddVersion(
                session,
                seen.handle(),
                terms.ifVersion(),
                terms.overlapMillis(),
                terms.staging(),
                new NewObjects(token).copies(parts),
                edits)));
    }

    Successor successor(Key.Version seen) {
        return Successor.of(
                        object(seen.handle()).attributes(),
                        seen.first(ObjectClass.PUBLIC_KEY)
                                .map(it -> object(it.handle()).attributes()),
                        NewObjects.randomId())
                .orElseThrow(() -> TokenAccess.refusal(KeyRefusal.NOT_ROTATABLE))
                .validFrom(time.today(), seen.totals().created().map(it -> LocalDate.ofEpochDay(it.day())));
    }

    /**
     * Makes the staged version current.
     *
     * @param force even if it lacks the certificate, the trust or the limits of the current version
     */
    public Key completeRotation(Key key, Duration overlap, boolean force) {
        return after(change(staged(key).handle(), new KeyChange.CompleteRotation(overlap.toMillis(), force)));
    }

    /**
     * Makes the {@linkplain #predecessor predecessor} current again. The present version is kept, and decrypts and verifies
     * like any previous one. Only for operators.
     */
    public Key undoRotation(Key key, Duration overlap) {
        return after(change(
                predecessor(key).handle(),
                new KeyChange.UndoRotation(key.current().number(), overlap.toMillis())));
    }

    /** @throws Refusal if the key has no older version */
    public static Key.Version predecessor(Key key) {
        return key.predecessor().orElseThrow(() -> TokenAccess.refusal(KeyRefusal.NOT_UNDOABLE));
    }

    /** Renames all versions and their parts in one change. Only for operators. */
    public Key rename(Key key, String name) {
        NameRules.check(name);
        return after(change(key.selected(), new KeyChange.Rename(name)));
    }

    /** @throws Refusal if the key has no staged version */
    public static Key.Version staged(Key key) {
        return key.inStage(Key.Stage.STAGED).orElseThrow(() -> TokenAccess.refusal(KeyRefusal.NOT_STAGED));
    }

    /**
     * Rotates the key regularly. This replaces an earlier schedule.
     *
     * @param first the time until the first rotation
     * @param isStaged whether every new version waits for {@link #completeRotation}
     */
    public Key scheduleRotation(Key key, Duration every, Duration first, Duration overlap, boolean isStaged) {
        return after(change(
                key.selected(),
                new KeyChange.SetSchedule(every.toMillis(), overlap.toMillis(), isStaged, first.toMillis())));
    }

    public Key unscheduleRotation(Key key) {
        Key changed = after(change(key.current().handle(), new KeyChange.RemoveSchedule()));
        if (changed.schedule().isPresent()) {
            throw Refusal.conflict("The key has just been rotated. Try again.");
        }
        return changed;
    }

    /** Has all versions destroyed after a waiting period, in which the key stays usable. */
    public Key scheduleDeletion(Key key, Duration delay) {
        return after(change(key.selected(), new KeyChange.ScheduleDeletion(delay.toMillis(), false)));
    }

    /** As {@link #scheduleDeletion}, and disables the key or secret until then. {@link #cancelDeletion} undoes both. */
    public Key softDelete(Key key, Duration delay) {
        return after(change(key.selected(), new KeyChange.ScheduleDeletion(delay.toMillis(), true)));
    }

    /** As {@link #softDelete}, but an application may end the waiting period with {@link #purge}. */
    public Key softDeleteUntilPurged(Key key, Duration retention) {
        return after(change(key.selected(), new KeyChange.ScheduleDeletion(retention.toMillis(), true, true)));
    }

    public void purge(Key key) {
        change(key.selected(), new KeyChange.Purge());
    }

    /**
     * Stops or resumes every use of a key or secret, on behalf of an application.
     *
     * @throws Refusal NOT_ALLOWED to enable what an operator has disabled
     */
    public Key setEnabled(Key key, boolean isEnabled) {
        return states().setHold(key, KeyHold.APPLICATION, !isEnabled);
    }

    /** As {@link #setEnabled}, for the selected version. */
    public Key setVersionEnabled(Key key, boolean isEnabled) {
        return states().setHold(key, KeyHold.VERSION, !isEnabled);
    }

    /** Undoes {@link #softDeleteUntilPurged}, and no other deletion. */
    public Key recover(Key key) {
        return after(change(key.selected(), new KeyChange.CancelDeletion(true)));
    }

    public Key cancelDeletion(Key key) {
        return after(change(key.selected(), new KeyChange.CancelDeletion()));
    }

    /** As {@link #cancelDeletion}, but the key stays disabled until {@link #setEnabled}. */
    public Key cancelDeletionAndDisable(Key key) {
        return after(change(key.selected(), new KeyChange.CancelDeletion(false, true)));
    }

    /**
     * Destroys the selected version, or all versions, with all parts in one change. Returns their handles. The token
     * protects the current version of several, and a key that waits for its deletion.
     */
    public List<ObjectHandle> destroy(Key key, boolean allVersions) {
        return change(key.selected(), new KeyChange.Destroy(allVersions)).objects();
    }

    /** @throws Refusal unless {@link #destroyObjects} could destroy all of them */
    public List<TokenObject> destroyable(List<ObjectHandle> handles) {
        List<TokenObject> objects = handles.stream().map(this::object).toList();
        if (!objects.stream().allMatch(it -> it.attributes().flag(AttributeType.DESTROYABLE))) {
            throw Refusal.of(Fault.ACTION_PROHIBITED, "An object is marked as not destroyable. Nothing was destroyed.");
        }
        return objects;
    }

    /** Destroys single objects. The first goes last, so that a key is still there to try again after a failure. */
    public void destroyObjects(List<TokenObject> objects) {
        objects.reversed()
                .forEach(it -> token.inSession(session -> new HsmRequest.DestroyObject(session, it.handle())));
    }

    public KeyOperations operations() {
        return new KeyOperations(this, MechanismChoice.DEFAULT, KeyOperations.CURRENT);
    }

    /** The public key of each version that has one, oldest first. */
    public List<PublishedKey> publicKeys(Key key) {
        return key.versions().stream()
                .flatMap(it -> PublishedKey.of(token, it).stream())
                .toList();
    }

    /** @param version {@link KeyOperations#CURRENT} for the current one */
    public PublishedKey publicKey(Key key, int version) {
        return PublishedKey.of(token, version(key, version))
                .orElseThrow(() -> Refusal.conflict(KeyWords.capitalized(inWords(key)) + " has no public key."));
    }

    Key.Version version(Key key, int number) {
        return (number == KeyOperations.CURRENT ? Optional.of(key.current()) : key.version(number))
                .orElseThrow(() -> new Refusal(
                        ProblemKind.NOT_FOUND, KeyWords.capitalized(inWords(key)) + " has no version " + number + "."));
    }

    public KeyConfiguration configuration() {
        return new KeyConfiguration(this);
    }

    public KeyStateChanges states() {
        return new KeyStateChanges(token, time);
    }

    public KeyLimitChanges limits() {
        return new KeyLimitChanges(token);
    }

    /** Applies all edits or none. Texts change for the whole key, and the constraints of a version for the selected one. */
    public Key edit(Key key, List<KeyEdit> edits) {
        return edits.isEmpty() ? key : after(change(key.selected(), new KeyChange.Edit(edits, false)));
    }

    /** As {@link #edit}, for protocols in which each version has texts of its own. */
    public Key editVersion(Key key, List<KeyEdit> edits) {
        return edits.isEmpty() ? key : after(change(key.selected(), new KeyChange.Edit(edits, true)));
    }

    public VersionedSecrets secrets() {
        return new VersionedSecrets(this);
    }

    private KeyChangeResult change(ObjectHandle key, KeyChange change) {
        return token.ask(new KeyRequest.Change(token.scope(), key, change));
    }

    /** Another request can destroy the key before the token describes it. */
    static Key after(KeyChangeResult change) {
        return change.key().orElseThrow(() -> TokenAccess.refusal(KeyRefusal.NO_SUCH_KEY));
    }

    /**
     * Adopts a key of the token's device, and returns its parts, the main one first.
     *
     * @param kept empty to keep all purposes
     */
    public List<ObjectHandle> adopt(String name, Octets label, Octets id, Attributes key, Set<KeyPurpose> kept) {
        Attributes.Builder changes =
                Attributes.builder().put(AttributeType.LABEL, Octets.wrap(name.getBytes(StandardCharsets.UTF_8)));
        Stream.of(KeyPurpose.values())
                .filter(it -> !kept.isEmpty() && !kept.contains(it) && it.isAllowedBy(key))
                .forEach(it -> it.put(changes, key.objectClass().orElseThrow(), false));
        return token.create(
                name, KeyCreation.DEFAULT, session -> new KeyRequest.Adopt(session, label, id, changes.build()));
    }
}
