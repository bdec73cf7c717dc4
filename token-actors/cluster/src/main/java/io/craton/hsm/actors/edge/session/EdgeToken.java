package io.craton.hsm.actors.edge.session;

import io.craton.hsm.actors.memory.FootprintCharge;
import io.craton.hsm.actors.memory.NodeMemory;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.FifoCache;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.lease.HeldLease;
import io.craton.hsm.core.lease.HeldLease.Entries;
import io.craton.hsm.core.lease.Revocation;
import io.craton.hsm.core.lease.SearchCache;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.crypto.seal.Sealer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The objects, names and logins of one token that this node caches under its lease. They may be used only while the lease is
 * valid, which is checked before each use and again before its result is returned. Reads take no lock.
 */
public final class EdgeToken {
    /** Maximum cached states of originals per token. */
    private static final int MAX_ORIGINALS = 8_192;

    private final SlotId slot;
    private final Sealer transit;
    private final NodeMemory memory;
    private final CachedObjects objects;

    /**
     * The applications that are logged in. Being logged out is not cached, because a login is confirmed without waiting
     * for other nodes.
     */
    private final Map<ApplicationId, Role> logins = new ConcurrentHashMap<>();

    /** The states of the token keys that session objects are copies of. */
    private final FifoCache<ObjectHandle, KeyStateGate.Original> originals = new FifoCache<>(MAX_ORIGINALS);

    /** What the applications that are logged in have found by name. Changed only under the lock of this. */
    private final Map<ApplicationId, KeyNameCache> names = new ConcurrentHashMap<>();

    private final SearchCache searches;

    private volatile HeldLease lease = HeldLease.none(System.nanoTime());

    /** The grant number of the last accepted renewal. Guarded by this. */
    private long grant;

    /** Once set, nothing is cached and no grant is accepted. Guarded by this. */
    private boolean closed;

    /** Comes with every renewal. A change of the policy revokes everything, which clears it. */
    private volatile @Nullable TokenPolicy policy;

    /** The stamp at which everything was last dropped. Replacing, relabelling or configuring the token causes that. */
    private volatile long clearedStamp;

    /** The stamp at which an object was last revoked, or everything. */
    private volatile long objectsStamp;

    private volatile long settledStamp;

    private volatile Optional<DeviceBinding> device = Optional.empty();

    /** The number of the session with which {@link #device} was learned. Guarded by this. */
    private long newestSession;

    /** When it was learned. Guarded by this. */
    private long learnedNanos = System.nanoTime();

    /** Identifies a grant to the leader that issued it. */
    public record Grant(long term, long number) {}

    public EdgeToken(SlotId slot, Sealer transit, NodeMemory memory) {
        this.slot = slot;
        this.transit = transit;
        this.memory = memory;
        this.objects = new CachedObjects(
                owner -> memory.forCachedObjects(owner, slot), object -> dropNamesWith(object.value()));
        this.searches = new SearchCache(System.nanoTime(), memory.forSearches(slot)::tryResize);
    }

    /** A new charge for a session or an operation of the application on this token. */
    FootprintCharge newCharge(ApplicationId application) {
        return memory.forSession(application.owner(), slot);
    }

    public SlotId slot() {
        return slot;
    }

    /** Valid for a caller whose session is on this node. It needs no lease, because replacing a token ends its sessions. */
    public Optional<DeviceBinding> device() {
        return device;
    }

    /**
     * Call it before the session can be used. Of overlapping requests, the one about a former token has the lower session
     * number. A request that began after the last answer is newer whatever its number, which a restore moves.
     */
    synchronized void noteDevice(SessionHandle session, Optional<DeviceBinding> ofToken, long askedNanos) {
        if (askedNanos - learnedNanos > 0 || session.counter() > newestSession) {
            learnedNanos = System.nanoTime();
            newestSession = session.counter();
            device = ofToken;
        }
    }

    /** The cached searches, which have a lease of their own. */
    public SearchCache searches() {
        return searches;
    }

    public long stamp() {
        return lease.stamp();
    }

    /** See {@code HsmService.stamp}. Either value is a stamp since which nothing that the application sees has changed. */
    public long stampFor(ApplicationId application) {
        return isUser(application) ? objectsStamp : stamp();
    }

    public boolean isLeased() {
        return lease.isValidAt(System.nanoTime());
    }

    /** Whether the token certainly has the label and policy that it had at a stamp. The lease is checked first. */
    public boolean isSameTokenAsAt(long stamp) {
        return isLeased() && clearedStamp <= stamp;
    }

    /** The object, if this node may use it for {@code application} now. */
    @Nullable
    EdgeObject usable(ObjectHandle handle, ApplicationId application) {
        EdgeObject object = objects.get(handle);
        return object != null && mayUse(object, application) ? object : null;
    }

    /** Whether {@code application} may (still) use the object and receive a result computed with it. */
    boolean mayUse(EdgeObject object, ApplicationId application) {
        return object.isLive() && isLeased() && (!object.isPrivate() || isUser(application));
    }

    /** The application's role, if this node knows it for certain. Empty if the leader must be asked. */
    Optional<Role> login(ApplicationId application) {
        return isLeased() ? Optional.ofNullable(logins.get(application)) : Optional.empty();
    }

    public boolean isUserUnderLease(ApplicationId application) {
        return isLeased() && isUser(application);
    }

    /** See {@code HsmService.cachedAnswer}. The lease is checked first, as in {@link #original}. */
    public KeyQuestion.@Nullable Answer cachedAnswer(
            ApplicationId application, KeyQuestion question, AccessPolicy grants) {
        HeldLease held = lease;
        long now = System.nanoTime();
        KeyNameCache cache = held.isValidAt(now) ? names.get(application) : null;
        return cache == null ? null : cache.get(question, grants, now);
    }

    private boolean isUser(ApplicationId application) {
        return logins.get(application) == Role.USER;
    }

    /** Applies a renewal that was requested at {@code askedNanos}. */
    public synchronized void renewed(TokenReply.Renewed reply, long askedNanos) {
        if (granted(reply.term(), reply.stamp(), reply.missed(), askedNanos)) {
            grant = reply.grant();
        }
        if (!closed && lease.covers(reply.term(), reply.stamp())) {
            policy = reply.policy();
        }
    }

    /** Returns whether the grant has changed the lease. */
    private boolean granted(long term, long stamp, List<Revocation> missed, long askedNanos) {
        if (closed) {
            return false;
        }
        missed.forEach(revocation -> revoked(term, revocation));
        HeldLease before = lease;
        apply(before.granted(term, stamp, askedNanos));
        return lease != before;
    }

    /** Drops everything and ends the lease. Returns the grant to release at the leader. */
    public synchronized Grant giveBack() {
        Grant latest = new Grant(lease.term(), grant);
        apply(lease.givenBack(System.nanoTime()));
        searches.clear();
        return latest;
    }

    /** Records that all revocations up to {@code stamp} have taken effect everywhere. */
    public synchronized void settled(long stamp) {
        settledStamp = Math.max(settledStamp, stamp);
    }

    public long settledStamp() {
        return settledStamp;
    }

    /**
     * Caches an object and applies its grant, if any. The object is kept only if nothing was revoked since the leader
     * read it.
     */
    synchronized void store(ApplicationId application, TokenReply.LeasedObject reply, long askedNanos) {
        if (reply.granted()) {
            granted(reply.term(), reply.stamp(), reply.missed(), askedNanos);
        }
        if (!lease.covers(reply.term(), reply.stamp())) {
            return;
        }
        keepLogin(application, reply.login());
        EdgeObject known = objects.get(reply.object());
        if (known != null
                && known.isAs(reply.uid(), reply.attributes())
                && known.validity().constraints().equals(reply.constraints())
                && known.isDeletionProtected() == reply.isDeletionProtected()
                && (known.limits().isEmpty() || known.countedAs(reply.object()).equals(reply.limitHolder()))
                && known.holders().equals(reply.holders())) {
            // The same key under a new lease: running operations continue.
            return;
        }
        EdgeObject object = new EdgeObject(
                slot,
                reply.uid(),
                reply.attributes(),
                reply.constraints(),
                reply.isDeletionProtected(),
                Optional.of(reply.limitHolder()),
                reply.holders(),
                reply.material(),
                transit);
        objects.put(application.owner(), reply.object(), object);
    }

    /**
     * Caches the object, and for an application also the answer. Returns false unless a valid lease covers the reply, which
     * may then be a deposed leader's, or older than a revocation.
     */
    public synchronized boolean storeIfLeased(
            Call call, KeyQuestion question, TokenReply.LookedUp reply, long askedNanos) {
        ApplicationId application = call.application();
        store(application, reply.object(), askedNanos);
        if (!isLeased() || !lease.covers(reply.object().term(), reply.object().stamp())) {
            return false;
        }
        // Nobody waits until this node knows of a login, so only the end of one is sure to drop these entries in time.
        if (isUser(application) && call.principal() instanceof Principal.Application) {
            keepAnswer(call, question, reply, askedNanos);
        }
        return true;
    }

    private void keepAnswer(Call call, KeyQuestion question, TokenReply.LookedUp reply, long askedNanos) {
        OwnerId owner = call.application().owner();
        ObjectHandle handle = reply.object().object();
        EdgeObject object = Objects.requireNonNull(objects.get(handle));
        KeyNameCache cache =
                names.computeIfAbsent(call.application(), _ -> new KeyNameCache(memory.forCachedNames(owner, slot)));
        cache.put(
                question,
                new CachedAnswer(reply, object, askedNanos),
                call.policy(),
                () -> objects.displaceOldest(owner));
        if (!object.isLive()) {
            cache.forget(handle.value());
        }
    }

    private void dropNamesWith(long mark) {
        names.values().forEach(cache -> cache.forget(mark));
    }

    private void dropLogin(ApplicationId application) {
        logins.remove(application);
        KeyNameCache cache = names.remove(application);
        if (cache != null) {
            cache.close();
        }
    }

    /** The token's policy, if this node knows it for certain. The lease is checked first, as in {@link #original}. */
    @Nullable
    TokenPolicy policy() {
        return isLeased() ? policy : null;
    }

    /** The recorded state of a key, if this node knows it for certain. */
    KeyStateGate.@Nullable Original original(ObjectHandle key) {
        // The lease is checked first: a new lease is set only after the entries that it does not cover are dropped.
        return isLeased() ? originals.get(key) : null;
    }

    /** Caches the recorded state of a key, in the same way as an object. */
    synchronized void store(TokenReply.LeasedKeyState reply, long askedNanos) {
        granted(reply.term(), reply.stamp(), reply.missed(), askedNanos);
        if (lease.covers(reply.term(), reply.stamp())) {
            originals.put(reply.key(), new KeyStateGate.Original(reply.validity(), reply.isLimited()));
        }
    }

    /** Caches the login that the leader reports for a session. */
    synchronized void store(ApplicationId application, TokenReply.SessionFacts reply) {
        if (lease.covers(reply.term(), reply.stamp())) {
            keepLogin(application, reply.login());
        }
    }

    private void keepLogin(ApplicationId application, Optional<Role> login) {
        login.ifPresent(role -> logins.put(application, role));
    }

    /**
     * Drops the revoked entries, after which the revocation may be confirmed. Returns false if it was already known.
     */
    public synchronized boolean revoked(long term, Revocation revocation) {
        HeldLease before = lease;
        HeldLease.Revision revision = before.revoked(term, revocation.fromStamp(), revocation.toStamp());
        if (revision.entries() == Entries.DROP_NAMED) {
            revocation.applications().forEach(this::dropLogin);
            revocation.marks().forEach(this::dropNamesWith);
            revocation.objects().forEach(originals::remove);
            revocation.objects().forEach(objects::remove);
            if (!revocation.objects().isEmpty()) {
                objectsStamp = revocation.toStamp();
            }
        }
        apply(revision);
        return lease != before;
    }

    private void apply(HeldLease.Revision revision) {
        if (revision.entries() == Entries.DROP_ALL) {
            names.keySet().forEach(this::dropLogin);
            objects.clear();
            logins.clear();
            originals.clear();
            policy = null;
            clearedStamp = revision.lease().stamp();
            objectsStamp = clearedStamp;
        }
        lease = revision.lease();
    }

    /** Reseals cached objects after the cluster key changes. The leader may have sealed them long ago. */
    public void reseal() {
        objects.all().forEach(EdgeObject::reseal);
    }

    /** Drops everything permanently, because this node is stopping. */
    public synchronized void close() {
        giveBack();
        closed = true;
    }
}
