package io.craton.hsm.keys;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.device.DeviceHealth;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.Availability;
import io.craton.hsm.core.key.AvailabilityRules;
import io.craton.hsm.core.key.DeletedPage;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyGroup;
import io.craton.hsm.core.key.KeyPage;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.key.ObjectPage;
import io.craton.hsm.core.key.ObjectQuery;
import io.craton.hsm.core.key.VersionDetails;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.secret.SecretStore;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.keys.lifecycle.AccessRequests;
import io.craton.hsm.keys.lifecycle.KeyCreator;
import io.craton.hsm.keys.lifecycle.KeyGrants;
import io.craton.hsm.keys.lifecycle.KeyLimitChanges;
import io.craton.hsm.keys.lifecycle.KeyRotation;
import io.craton.hsm.keys.lifecycle.KeyStateChanges;
import io.craton.hsm.keys.lifecycle.NamedKeys;
import io.craton.hsm.keys.lifecycle.SuppliedKey;
import io.craton.hsm.keys.secret.VersionedSecrets;
import io.craton.hsm.keys.token.KeyCaller;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.TokenAccess;
import io.craton.hsm.keys.token.TokenKeyAccess;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.keys.use.PublicKeyVersion;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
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
    public static final int MAX_LISTED = TokenKeyAccess.MAX_LISTED;

    /**
     * @param keys oldest first
     * @param isComplete false if the token has more than the limits allow, or than can be searched in time
     */
    public record Listing(List<Key> keys, boolean isComplete) {}

    private final TokenAccess token;
    private final TokenKeyAccess access;

    private final KeyGrants grants;

    /** For a caller that neither rotates nor renames keys which applications use. */
    public KeyService(HsmService hsm, ClusterTime time, KeyCaller caller) {
        this(hsm, time, KeyGrants.NONE, caller);
    }

    /** @param hsm the audited service of the node */
    public KeyService(HsmService hsm, ClusterTime time, KeyGrants grants, KeyCaller caller) {
        this(new TokenAccess(hsm, caller), time, grants);
    }

    private KeyService(TokenAccess token, ClusterTime time, KeyGrants grants) {
        this.grants = grants;
        this.token = token;
        this.access = new TokenKeyAccess(token, time);
    }

    /**
     * The service for a protocol whose names ignore case (ADR 70). A name also finds its other spellings, the token
     * refuses a new name that it has in any spelling, and a new name gets its {@link #spelling}.
     */
    public KeyService ignoringCase() {
        return new KeyService(token.ignoringCase(), time(), grants);
    }

    /** Selects what a name means in the caller's protocol. */
    public KeySelector.Named named(NameKind kind, String name) {
        return token.named(kind, name);
    }

    /** The label that a new key or secret with this name gets. */
    public String spelling(String name) {
        return token.ignoresCase() ? token.policy().spelling(slot(), name) : name;
    }

    /** Only for the packages of this module, which {@code ArchitectureTest} checks. */
    public TokenAccess token() {
        return token;
    }

    public SlotId slot() {
        return token.scope().slot();
    }

    public String tokenLabel() {
        return token.label();
    }

    public int keepDeletedDays() {
        return token.keepDeletedDays();
    }

    /** The token applies it to every request itself. */
    public TokenPolicy tokenPolicy() {
        return token.view().policy();
    }

    /** Where the token keeps its private and secret keys. Empty for a software token. */
    public Optional<DeviceBinding> device() {
        return token.device();
    }

    /** Whether the token's device answers, and which keys it has lost. Read once for each instance. */
    public DeviceHealth deviceHealth(DeviceBinding device) {
        return token.deviceHealth(device);
    }

    /** The protected memory for the value of a {@link SuppliedKey}. Stored secrets are in {@link #secrets}. */
    public SecretStore secretMemory() {
        return token.secretMemory();
    }

    /** Whether the caller's grants have the right on the current version. The token checks every request itself. */
    public boolean permits(Right right, Key key) {
        return token.permits(right, key.main().attributes());
    }

    /** Whether the caller may give an object this name. The token checks labels by itself, but not further names. */
    public boolean mayGiveName(String name) {
        return token.policy().mayGiveLabel(slot(), Octets.wrap(name.getBytes(StandardCharsets.UTF_8)));
    }

    public ClusterTime time() {
        return access.time();
    }

    /** The selected version with its token, for messages: {@code the key "web" in token "payments"}. */
    public String inWords(Key key) {
        return access.inWords(key);
    }

    /**
     * Finds a key that the caller may see.
     *
     * @throws Refusal NOT_FOUND, or AMBIGUOUS_NAME if PKCS#11 applications have given several keys the name or ID
     */
    public Key find(KeySelector selector) {
        return access.find(selector);
    }

    /** The key that an object belongs to, with that object selected. */
    public Key find(ObjectHandle part) {
        return access.find(part);
    }

    /** As {@link #find}, but empty if there is no such key. */
    public Optional<Key> lookUp(KeySelector selector) {
        return access.lookUp(selector);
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
        return access.list(search, each);
    }

    /** Whether the key can work now. This asks the token only if a usage limit is nearly used up. */
    public Availability availability(Key key) {
        Availability own = availabilityRules().of(key);
        return own.isEnabled() ? ofTarget(key.current()).orElse(own) : own;
    }

    /** The same for one of its versions. */
    public Availability availability(Key.Version version) {
        Availability own = availabilityRules().of(version);
        return own.isEnabled() ? ofTarget(version).orElse(own) : own;
    }

    /** An alias works only as far as its key does. Empty for anything else, and if the caller does not see that key. */
    private Optional<Availability> ofTarget(Key.Version alias) {
        return alias.main().aliasOf().flatMap(access::targetOfAlias).map(availabilityRules()::of);
    }

    private AvailabilityRules availabilityRules() {
        return new AvailabilityRules(
                time().millis(),
                time().isAgreed(),
                token.isInApprovedMode(),
                token::deviceHealth,
                limits()::exactCounts);
    }

    /** One page of {@link #list}, after the handle that the previous page has reached. */
    public KeyPage page(String search, ObjectHandle after, int limit) {
        return access.page(KeyGroup.ALL, search, after, limit);
    }

    /** The same for the keys of a group. */
    public KeyPage page(KeyGroup group, String search, ObjectHandle after, int limit) {
        return access.page(group, search, after, limit);
    }

    /**
     * Passes on the names of all keys, or of the secrets and subfolders in a folder; see {@link NamePage}.
     *
     * @throws Refusal if the time for a scan ends first
     */
    public void forEachName(NameKind kind, String folder, Consumer<String> each) {
        access.forEachName(kind, folder, each);
    }

    /** Reads pages from the start while {@code wantsMore} accepts them and time is left. Returns the last one read. */
    public KeyPage scan(String search, int pageSize, Predicate<KeyPage> wantsMore) {
        return token.scan(FoundObjects.START, after -> page(search, after, pageSize), wantsMore);
    }

    /** Lists single objects. The page is short if it is the last, or if the time for a scan is over. */
    public ObjectPage objects(ObjectQuery query) {
        return access.objects(query);
    }

    /** An object with all its public attributes, of which a {@link Key} has only the short ones. */
    public TokenObject object(ObjectHandle handle) {
        return token.object(handle);
    }

    /** @throws Refusal NAME_TAKEN if another key has the name or the ID */
    public Key generate(String name, KeySpec spec, KeyProperties properties) {
        return new KeyCreator(token).generate(spelling(name), spec, properties, properties.creation());
    }

    /**
     * Imports a key, with its public key if it is a private key. The caller closes the material.
     *
     * @throws Refusal NAME_TAKEN if another key has the name or the ID
     */
    public Key importKey(String name, SuppliedKey material, KeyProperties properties) {
        return new KeyCreator(token).importKey(spelling(name), material, properties, properties.creation());
    }

    public KeyGrants grants() {
        return grants;
    }

    /**
     * Finds the key, checks it and makes the change, all in one decision of the token's leader.
     *
     * @throws Refusal as {@link #find}, or with the reason of the precondition or step that has failed
     */
    public KeyChangeResult change(KeyTarget key, KeyChange change) {
        return access.send(key, change);
    }

    /** As {@link #change}, but empty if there is no such key. */
    public Optional<KeyChangeResult> changeIfPresent(KeyTarget key, KeyChange change) {
        return access.sendIfPresent(new KeyRequest.Change(token.scope(), key, change));
    }

    /** As {@link #change}, for a change that leaves the key. Returns it as this change has left it. */
    public Key changed(KeyTarget key, KeyChange change) {
        return access.change(key, change);
    }

    /** Renames all versions and their parts in one change. Only for operators. */
    public Key rename(Key key, String name) {
        NameRules.check(name);
        return access.change(key.selected(), new KeyChange.Rename(name));
    }

    /** Has all versions destroyed after a waiting period, in which the key stays usable. */
    public Key scheduleDeletion(Key key, Duration delay) {
        return access.change(key.selected(), new KeyChange.ScheduleDeletion(delay.toMillis(), false));
    }

    public Key cancelDeletion(Key key) {
        return access.change(key.selected(), new KeyChange.CancelDeletion());
    }

    /**
     * Destroys the selected version, or all versions, with all parts in one change. Returns their handles. The token
     * protects the current version of several, and a key that waits for its deletion.
     */
    public List<ObjectHandle> destroy(Key key, boolean allVersions) {
        return access.send(key.selected(), new KeyChange.Destroy(allVersions)).objects();
    }

    /** Reads what operators can bring back, until they want no more or the time for a scan is over. Returns the last page. */
    public DeletedPage deleted(Optional<String> name, ObjectHandle after, Predicate<DeletedPage> wantsMore) {
        return token.scan(after, from -> token.ask(new KeyRequest.ListDeleted(token.scope(), name, from)), wantsMore);
    }

    /** @throws Refusal unless {@link #destroyObjects} could destroy all of them */
    public List<TokenObject> requireDestroyable(List<ObjectHandle> handles) {
        List<TokenObject> objects = handles.stream().map(this::object).toList();
        if (!objects.stream().allMatch(it -> it.attributes().flag(AttributeType.DESTROYABLE))) {
            throw Refusal.of(Fault.ACTION_PROHIBITED, "An object is marked as not destroyable. Nothing was destroyed.");
        }
        return objects;
    }

    /** Destroys all these objects or none. There must be at least one. */
    public void destroyObjects(List<TokenObject> objects) {
        // The command is about the first object, which therefore goes last.
        List<KeyChange> each = objects.reversed().stream()
                .<KeyChange>map(it -> new KeyChange.OfOther(KeyTarget.of(it.handle()), new KeyChange.DestroyObject()))
                .toList();
        access.send(objects.getFirst().handle(), new KeyChange.All(each));
    }

    public KeyOperations operations() {
        return new KeyOperations(access);
    }

    /** The public key of each version that has one, oldest first. */
    public List<PublicKeyVersion> publicKeys(Key key) {
        return PublicKeyVersion.ofVersions(token, key);
    }

    /** @param version {@link KeyOperations#CURRENT} for the current one */
    public PublicKeyVersion publicKey(Key key, int version) {
        return PublicKeyVersion.of(
                        token, version == KeyOperations.CURRENT ? key.current() : access.version(key, version))
                .orElseThrow(() -> Refusal.conflict(KeyWording.capitalized(inWords(key)) + " has no public key."));
    }

    public VersionDetails details(Key.Version version) {
        return token.details(version);
    }

    public KeyRotation rotation() {
        return new KeyRotation(access, grants);
    }

    public NamedKeys namedKeys() {
        return new NamedKeys(access, rotation());
    }

    public KeyStateChanges states() {
        return new KeyStateChanges(access);
    }

    public KeyLimitChanges limits() {
        return new KeyLimitChanges(token);
    }

    /** Applies all edits or none. Texts change for the whole key, and the constraints of a version for the selected one. */
    public Key edit(Key key, List<KeyEdit> edits) {
        return access.edit(key, edits);
    }

    public AccessRequests accessRequests() {
        return new AccessRequests(access);
    }

    public VersionedSecrets secrets() {
        return new VersionedSecrets(access, this::spelling);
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
                name, KeyCreation.DEFAULT, new KeyRequest.Adopt(token.session(), label, id, changes.build()));
    }
}
