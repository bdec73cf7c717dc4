package io.craton.hsm.core.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.catalog.ObjectCatalog;
import io.craton.hsm.core.catalog.Salt;
import io.craton.hsm.core.catalog.TokenTable;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyLifecycles;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.table.Table;
import io.craton.hsm.core.token.UnattendedState.ApplicationPin;
import io.craton.hsm.core.usage.ObjectCounts;
import io.craton.hsm.core.usage.UsageLedger;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The replicated state of the token in one slot. Immutable; only {@link TokenMachine#evolve} creates new states.
 * What grows with the number of objects is in {@link Table}s, so reading it may block on the disk (ADR 33).
 *
 * @param occupant empty until the token is initialised; see {@link #identity}
 * @param stored the {@link #objects}, and the deleted ones that are not erased yet
 * @param catalog follows from the objects, like {@code outlines} and {@code counts}
 * @param loginKey the data key, sealed under a secret that is not replicated and under the cluster key; present exactly
 *     while an application is logged in
 * @param stamp increased by every event that revokes something from lease holders
 * @param sessionCounter the number of the last session; kept if the token is initialised again, and moved by {@link SessionNumbering}
 * @param objectCounter the number of the last object; never decreases
 * @param initialization the request that last initialised the token, for retries
 * @param encryptions kept when the token is initialised again, because keys may be imported again
 * @param usage who created and used the objects
 */
public record TokenState(
        SlotId slot,
        Optional<Identity> occupant,
        Table<ObjectHandle, StoredObject> stored,
        Table<ObjectHandle, StoredObject> outlines,
        ObjectCatalog catalog,
        ObjectCounts counts,
        PSortedMap<ApplicationId, ApplicationState> applications,
        Optional<Octets> loginKey,
        long stamp,
        long sessionCounter,
        long objectCounter,
        Optional<Initialization> initialization,
        EncryptionLedger encryptions,
        UsageLedger usage,
        KeyLifecycles lifecycles) {

    /** @param content the digest of the request, as in {@link RecordedResult} */
    public record Initialization(RequestId request, Optional<Octets> content) {}

    /**
     * Label, serial, PINs and policy of an initialised token.
     *
     * @param minPinBytes the minimum length of new PINs; 0 if the token has none of its own
     * @param unattended empty if only the PINs open the data key
     * @param deletion present from the deletion of the token until it is erased or brought back
     */
    public record Identity(
            String label,
            String serial,
            PinRecord soPin,
            Optional<PinRecord> userPin,
            int minPinBytes,
            TokenPolicy policy,
            Optional<UnattendedState> unattended,
            Optional<TokenDeletion> deletion) {
        /** An attended token. */
        public Identity(
                String label,
                String serial,
                PinRecord soPin,
                Optional<PinRecord> userPin,
                int minPinBytes,
                TokenPolicy policy) {
            this(label, serial, soPin, userPin, minPinBytes, policy, Optional.empty(), Optional.empty());
        }

        Identity with(String newLabel, int newMinPinBytes, TokenPolicy newPolicy) {
            return new Identity(newLabel, serial, soPin, userPin, newMinPinBytes, newPolicy, unattended, deletion);
        }

        Identity with(Optional<UnattendedState> newUnattended, Optional<TokenDeletion> newDeletion) {
            return new Identity(label, serial, soPin, userPin, minPinBytes, policy, newUnattended, newDeletion);
        }

        Identity withPin(Role role, PinRecord pin) {
            return switch (role) {
                case SECURITY_OFFICER ->
                    new Identity(label, serial, pin, userPin, minPinBytes, policy, unattended, deletion);
                case USER ->
                    new Identity(label, serial, soPin, Optional.of(pin), minPinBytes, policy, unattended, deletion);
            };
        }

        public Optional<PinRecord> pin(Role role) {
            return switch (role) {
                case SECURITY_OFFICER -> Optional.of(soPin);
                case USER -> userPin;
            };
        }
    }

    /** A slot whose token was never initialised. */
    public static TokenState blank(SlotId slot) {
        return blank(slot, Salt.NONE);
    }

    /** The same, for a state that will be stored. */
    public static TokenState blank(SlotId slot, Salt salt) {
        return withoutObjects(
                slot,
                Optional.empty(),
                TreePMap.empty(),
                Optional.empty(),
                1,
                0,
                0,
                Optional.empty(),
                EncryptionLedger.empty(salt),
                UsageLedger.EMPTY,
                KeyLifecycles.EMPTY);
    }

    /** A state that gets its objects from {@link #withObjects}. */
    public static TokenState withoutObjects(
            SlotId slot,
            Optional<Identity> identity,
            PSortedMap<ApplicationId, ApplicationState> applications,
            Optional<Octets> loginKey,
            long stamp,
            long sessionCounter,
            long objectCounter,
            Optional<Initialization> initialization,
            EncryptionLedger encryptions,
            UsageLedger usage,
            KeyLifecycles lifecycles) {
        return new TokenState(
                slot,
                identity,
                TokenTable.OBJECTS.byHandle(),
                TokenTable.OUTLINES.byHandle(),
                ObjectCatalog.empty(encryptions.salt()),
                ObjectCounts.NONE,
                applications,
                loginKey,
                stamp,
                sessionCounter,
                objectCounter,
                initialization,
                encryptions,
                usage,
                lifecycles);
    }

    /** Empty unless the slot has a token that can be used. Without one, no object is visible and no session opens. */
    public Optional<Identity> identity() {
        return occupant.filter(it -> it.deletion().isEmpty());
    }

    public Optional<TokenDeletion> deletion() {
        return occupant.flatMap(Identity::deletion);
    }

    public Optional<ApplicationState> application(ApplicationId id) {
        return Optional.ofNullable(applications.get(id));
    }

    /** Names the token in a log message, for example {@code token "payments"}. */
    public String name() {
        return Wording.token(identity().map(Identity::label).orElse(""), slot.value());
    }

    public LiveObjects objects() {
        return new LiveObjects(stored, lifecycles.deleted());
    }

    public Optional<StoredObject> object(ObjectHandle handle) {
        return lifecycles.deleted().has(handle) ? Optional.empty() : stored.find(handle);
    }

    /**
     * As {@link #object}, but a long secret lacks its value, so it must not be written back. Describing a secret reads all
     * its versions, and their values would hold up the token for seconds.
     */
    public Optional<StoredObject> outline(ObjectHandle handle) {
        return lifecycles.deleted().has(handle) ? Optional.empty() : storedOutline(handle);
    }

    /** As {@link #outline}, also of a deleted object. */
    public Optional<StoredObject> storedOutline(ObjectHandle handle) {
        return outlines.find(handle).or(() -> stored.find(handle));
    }

    /** Whether the session is open and belongs to the application. */
    public boolean hasSession(ApplicationId id, SessionHandle session) {
        return application(id)
                .filter(app -> app.sessions().containsKey(session))
                .isPresent();
    }

    /** The application whose session it is, if it is open. */
    public Optional<ApplicationId> ownerOf(SessionHandle session) {
        return applications.entrySet().stream()
                .filter(app -> app.getValue().sessions().containsKey(session))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    public boolean isReadWrite(ApplicationId id, SessionHandle session) {
        return application(id).map(app -> app.sessions().get(session)).orElse(false);
    }

    public Optional<Role> login(ApplicationId id) {
        return application(id).flatMap(ApplicationState::login);
    }

    /** The token's own minimum length of new PINs; 0 if it has none. */
    public int minPinBytes() {
        return identity().map(Identity::minPinBytes).orElse(0);
    }

    public TokenPolicy policy() {
        return identity().map(Identity::policy).orElse(TokenPolicy.DEFAULT);
    }

    public Optional<DeviceBinding> device() {
        return lifecycles.devices().device();
    }

    public Optional<UnattendedState> unattended() {
        return identity().flatMap(Identity::unattended);
    }

    /** Whether the leader can open private objects. This does not say who may see them. */
    public boolean hasDataKey() {
        return loginKey.isPresent() || unattended().isPresent();
    }

    /** What replaces the user PIN for this owner, if anything. */
    public Optional<ApplicationPin> applicationPin(OwnerId owner) {
        return unattended().map(it -> it.pins().get(owner));
    }

    /** The one PIN that the token accepts from this owner for the role. Empty if it is not set, or is revoked. */
    public Optional<PinRecord> pin(Role role, OwnerId owner) {
        Optional<ApplicationPin> own = applicationPin(owner).filter(_ -> role == Role.USER);
        return own.isPresent() ? own.get().pin() : identity().flatMap(it -> it.pin(role));
    }

    /** Changes the PIN that {@link #pin} returns. */
    TokenState withPin(Role role, OwnerId owner, UnaryOperator<PinRecord> change) {
        Optional<ApplicationPin> own = applicationPin(owner).filter(_ -> role == Role.USER);
        return own.isPresent()
                ? withUnattended(unattended().map(it -> it.with(owner, own.get().changed(change))))
                : withPin(role, change);
    }

    /** Changes the user PIN or the SO PIN, if it is set. */
    TokenState withPin(Role role, UnaryOperator<PinRecord> change) {
        return identity()
                .flatMap(it -> it.pin(role).map(pin -> with(it.withPin(role, change.apply(pin)))))
                .orElse(this);
    }

    TokenState withUnattended(Optional<UnattendedState> changed) {
        return occupant.map(it -> with(it.with(changed, it.deletion()))).orElse(this);
    }

    public int sessionCount() {
        return applications.values().stream()
                .mapToInt(app -> app.sessions().size())
                .sum();
    }

    /**
     * The sessions that prevent the token from being initialised or deleted. A login without a PIN is made by a node,
     * which keeps its session open between requests, so it does not count.
     */
    public int blockingSessionCount() {
        return applications.values().stream()
                .filter(app -> !app.isWithoutPin())
                .mapToInt(app -> app.sessions().size())
                .sum();
    }

    /** Whether the process may open one more session. Its owner cannot take the last sessions and processes. */
    boolean hasRoomForSession(ApplicationId id) {
        OwnerId owner = id.owner();
        List<ApplicationState> own = applications.entrySet().stream()
                .filter(app -> app.getKey().owner().equals(owner))
                .map(Map.Entry::getValue)
                .toList();
        int ownSessions = own.stream().mapToInt(app -> app.sessions().size()).sum();
        return hasRoom(sessionCount(), ownSessions, TokenLimits.MAX_SESSIONS)
                && (applications.containsKey(id)
                        || hasRoom(applications.size(), own.size(), TokenLimits.MAX_APPLICATIONS));
    }

    private static boolean hasRoom(int all, int own, int limit) {
        return all < limit && own < limit - limit / TokenLimits.RESERVED_DIVISOR;
    }

    public int readWriteSessionCount() {
        return applications.values().stream()
                .mapToInt(app -> (int) app.sessions().values().stream()
                        .filter(readWrite -> readWrite)
                        .count())
                .sum();
    }

    public boolean somebodyIsLoggedIn() {
        return applications.values().stream().anyMatch(app -> app.login().isPresent());
    }

    /** The result of a request that was carried out before, if it is remembered. */
    public Optional<RecordedResult> resultOf(RequestId request) {
        Optional<Initialization> initialized =
                initialization.filter(it -> it.request().equals(request));
        if (initialized.isPresent()) {
            return initialized.map(it -> new RecordedResult(Result.NOTHING, it.content()));
        }
        return application(request.application()).map(app -> app.results().get(request.sequence()));
    }

    /** Whether the request is so old that it may have been carried out and its result forgotten. */
    boolean hasForgotten(RequestId request) {
        return application(request.application())
                .filter(app -> app.hasForgotten(request.sequence()))
                .isPresent();
    }

    TokenState with(Identity changed) {
        return copy(it -> it.identity = Optional.of(changed));
    }

    TokenState with(ApplicationId id, ApplicationState application) {
        return withApplications(applications.plus(id, application));
    }

    TokenState withApplications(PSortedMap<ApplicationId, ApplicationState> changed) {
        TokenState next = copy(it -> it.applications = changed);
        return next.somebodyIsLoggedIn() ? next : next.withLoginKey(Optional.empty());
    }

    TokenState withLoginKey(Optional<Octets> key) {
        return copy(it -> it.loginKey = key);
    }

    /** Adds or replaces objects. Their creators must be recorded first. */
    public TokenState withObjects(Collection<StoredObject> written) {
        return copy(it -> written.forEach(object -> it.put(object, it.objects.find(object.handle()))));
    }

    /** Like {@link #withObjects} without reading a record, for handles that have never been used. */
    TokenState withNewObjects(Collection<StoredObject> created) {
        return copy(it -> created.forEach(object -> it.put(object, Optional.empty())));
    }

    /** Also drops its statistics. */
    TokenState withoutObject(ObjectHandle handle) {
        return copy(it -> outline(handle).ifPresent(it::remove));
    }

    /** Takes an object out of the catalog, the counts and the statistics, but keeps its record. */
    TokenState withUnlisted(ObjectHandle handle) {
        return copy(it -> storedOutline(handle).ifPresent(it::unlist));
    }

    /** The reverse. The object's creator must be recorded first. */
    TokenState withListed(ObjectHandle handle) {
        return copy(it -> storedOutline(handle).ifPresent(it::list));
    }

    /** Drops the record of an object that is not listed. */
    TokenState withErased(ObjectHandle handle) {
        return copy(it -> it.erase(handle));
    }

    TokenState withObjectCounter(long counter) {
        return copy(it -> it.objectCounter = counter);
    }

    TokenState withSessionCounter(long counter) {
        return copy(it -> it.sessionCounter = counter);
    }

    /** Increases the stamp, which marks part of the lease holders' caches as stale. */
    TokenState restamped() {
        return copy(it -> it.stamp++);
    }

    TokenState withEncryptions(EncryptionLedger changed) {
        return copy(it -> it.encryptions = changed);
    }

    TokenState withUsage(UsageLedger changed) {
        return copy(it -> it.usage = changed);
    }

    public TokenState withLifecycles(KeyLifecycles changed) {
        return copy(it -> it.lifecycles = changed);
    }

    private TokenState copy(Consumer<Draft> change) {
        Draft it = new Draft();
        change.accept(it);
        return new TokenState(
                slot,
                it.identity,
                it.objects,
                it.outlines,
                it.catalog,
                it.counts,
                it.applications,
                it.loginKey,
                it.stamp,
                it.sessionCounter,
                it.objectCounter,
                initialization,
                it.encryptions,
                it.usage,
                it.lifecycles);
    }

    /** The next state while it is being changed. */
    private final class Draft {
        Optional<Identity> identity = occupant();
        Table<ObjectHandle, StoredObject> objects = stored();
        Table<ObjectHandle, StoredObject> outlines = outlines();
        ObjectCatalog catalog = catalog();
        ObjectCounts counts = counts();
        PSortedMap<ApplicationId, ApplicationState> applications = applications();
        Optional<Octets> loginKey = loginKey();
        long stamp = stamp();
        long sessionCounter = sessionCounter();
        long objectCounter = objectCounter();
        EncryptionLedger encryptions = encryptions();
        UsageLedger usage = usage();
        KeyLifecycles lifecycles = lifecycles();

        void put(StoredObject object, Optional<StoredObject> before) {
            ObjectHandle handle = object.handle();
            objects = before.isPresent() ? objects.plus(handle, object) : objects.plusNew(handle, object);
            if (!object.outline().isEmpty()) {
                outlines = outlines.plus(handle, object.outlined());
            } else if (before.isPresent()) {
                outlines = outlines.minus(handle);
            }
            if (!lifecycles.deleted().has(handle)) {
                catalog = catalog.with(handle, before.map(StoredObject::terms).orElse(Octets.EMPTY), object.terms());
                before.ifPresent(it -> count(it, -1));
                count(object, 1);
            }
        }

        void remove(StoredObject object) {
            unlist(object);
            erase(object.handle());
        }

        void list(StoredObject object) {
            count(object, 1);
            catalog = catalog.with(object.handle(), Octets.EMPTY, object.terms());
        }

        void unlist(StoredObject object) {
            count(object, -1);
            catalog = catalog.with(object.handle(), object.terms(), Octets.EMPTY);
            usage = usage.without(object.handle());
        }

        void erase(ObjectHandle handle) {
            objects = objects.minusPresent(handle);
            outlines = outlines.minus(handle);
        }

        private void count(StoredObject object, int sign) {
            counts = counts.plus(
                    sign,
                    object.isPrivate(),
                    object.material().isPresent(),
                    object.bytes(),
                    usage.creatorOf(object.handle()));
        }
    }
}
