package io.craton.hsm.core.simulation;

import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lease.HeldLease;
import io.craton.hsm.core.lease.LeaseDurations;
import io.craton.hsm.core.lease.Revocation;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The holder's side of the lease protocol, using the real lease: a cache of keys, and the operations that use them. */
final class Edge {
    private static final int MAX_ATTEMPTS = 3;

    private record Use(ApplicationId application, ObjectHandle key) {}

    /** @param attempts remaining attempts to get the key */
    private record Operation(Use use, int attempts) {
        Operation again() {
            return new Operation(use, attempts - 1);
        }
    }

    private final World world;
    private final Node node;
    private final Map<Long, Long> renewals = new HashMap<>();
    private final Map<Long, Operation> fetches = new HashMap<>();
    private final Map<Use, KeyEntry> cache = new HashMap<>();
    private final Encryptions encryptions;
    private final Allowances allowances;
    private final SearchHolder searches;
    private HeldLease lease;
    private long grant;
    private long settledStamp;

    /** No application has a session here until then. */
    private long idleUntil;

    Edge(World world, Node node) {
        this.world = world;
        this.node = node;
        this.encryptions = new Encryptions(world, node);
        this.allowances = new Allowances(world, node);
        this.searches = new SearchHolder(world, node);
        this.lease = HeldLease.none(node.clock().nanos());
    }

    void start() {
        node.after(world.between(0, LeaseDurations.RENEWAL.toNanos()), _ -> renewRegularly());
    }

    private void renewRegularly() {
        if (world.now() >= idleUntil && world.chance(40)) {
            idleUntil = world.now() + world.between(0, 2 * World.SECOND);
            giveBack();
        }
        if (world.now() >= idleUntil) {
            renew();
        }
        node.after(LeaseDurations.RENEWAL.toNanos(), _ -> renewRegularly());
    }

    private void renew() {
        long ask = world.nextUnique();
        renewals.put(ask, node.clock().nanos());
        long heldStamp = lease.stamp();
        node.delicately(0, _ -> toLeader(new Message.Renew(node.index(), ask, heldStamp)));
    }

    private void giveBack() {
        long held = grant;
        HeldLease before = lease;
        revise(before.givenBack(node.clock().nanos()), Set.of(), Set.of());
        if (world.deviates(Deviation.GRANT_TAKEN_AFTER_GIVING_BACK)) {
            lease = new HeldLease(lease.term(), lease.stamp(), lease.validUntilNanos(), before.askedAfterNanos());
        }
        node.delicately(0, _ -> toLeader(new Message.GiveBack(node.index(), before.term(), held)));
    }

    private void toLeader(Message message) {
        node.raft().leaderHint().ifPresent(leader -> node.send(leader, message));
    }

    void receive(Message.ForEdge message) {
        switch (message) {
            case Message.Grant it -> granted(it);
            case Message.Fetched it -> fetched(it);
            case Message.Revoke it -> revoked(it);
            case Message.Settled(long stamp) -> settledStamp = Math.max(settledStamp, stamp);
            case Message.Reserved it -> encryptions.reserved(it);
            case Message.ReservedForAnyKey it -> encryptions.reserved(it);
            case Message.UsesReserved it -> allowances.reserved(it);
            case Message.Encrypt it -> encryptions.encrypt(it);
            case Message.ForSearchHolder it -> searches.receive(it);
            case Message.Sign it -> begin(new Operation(new Use(it.application(), it.key()), MAX_ATTEMPTS));
        }
    }

    private void granted(Message.Grant it) {
        @Nullable Long asked = renewals.remove(it.ask());
        if (asked == null) {
            return;
        }
        long from = world.deviates(Deviation.LEASE_COUNTED_FROM_THE_REPLY)
                ? node.clock().nanos()
                : asked;
        HeldLease before = lease;
        revise(lease.granted(it.term(), it.stamp(), from), Set.of(), Set.of());
        if (lease != before) {
            grant = it.number();
        }
    }

    private void revoked(Message.Revoke it) {
        Revocation taken = it.taken();
        HeldLease before = lease;
        revise(
                lease.revoked(it.term(), taken.fromStamp(), taken.toStamp()),
                Set.copyOf(taken.objects()),
                Set.copyOf(taken.applications()));
        if (lease != before) {
            taken.loggedOut().forEach(node.host()::loggedOut);
        }
        if (lease.stamp() >= taken.toStamp()) {
            node.send(it.leader(), new Message.Confirm(node.index(), taken.toStamp(), settledStamp));
        }
    }

    private void revise(HeldLease.Revision revision, Set<ObjectHandle> keys, Set<ApplicationId> applications) {
        switch (revision.entries()) {
            case KEEP -> {}
            case DROP_NAMED ->
                cache.keySet().removeIf(use -> keys.contains(use.key()) || applications.contains(use.application()));
            case DROP_ALL -> cache.clear();
        }
        lease = revision.lease();
    }

    private void begin(Operation operation) {
        KeyEntry entry = usable(operation.use());
        if (entry != null) {
            if (!entry.signsAt(world.clusterMillis())) {
                return;
            }
            if (entry.isLimited() && !allowances.take(entry)) {
                if (operation.attempts() > 0) {
                    node.after(20 * World.MILLI, _ -> begin(operation.again()));
                }
                return;
            }
            long duration = world.chance(20) ? 3 * World.SECOND : 5 * World.MILLI;
            node.delicately(world.between(World.MILLI, duration), _ -> finish(operation, entry));
            return;
        }
        if (operation.attempts() > 0) {
            fetch(operation);
        }
    }

    private @Nullable KeyEntry usable(Use use) {
        return lease.isValidAt(node.clock().nanos()) ? cache.get(use) : null;
    }

    private void fetch(Operation operation) {
        if (!lease.isValidAt(node.clock().nanos())) {
            renew();
        }
        long ask = world.nextUnique();
        fetches.put(ask, operation);
        toLeader(new Message.Fetch(
                node.index(),
                ask,
                operation.use().application(),
                operation.use().key()));
    }

    private void fetched(Message.Fetched it) {
        Operation operation = fetches.remove(it.ask());
        if (operation == null || it.entry().isEmpty()) {
            return;
        }
        if (lease.covers(it.term(), it.stamp()) || world.deviates(Deviation.ENTRY_CACHED_UNSEEN)) {
            cache.put(operation.use(), it.entry().get());
        }
        node.after(world.between(0, 20 * World.MILLI), _ -> begin(operation.again()));
    }

    /** The signature is computed. Decides whether it may be returned. */
    private void finish(Operation operation, KeyEntry entry) {
        boolean stillMine = usable(operation.use()) == entry;
        if (stillMine || world.deviates(Deviation.NO_CHECK_AFTER_THE_OPERATION)) {
            world.invariants().signed(entry);
        }
    }
}
