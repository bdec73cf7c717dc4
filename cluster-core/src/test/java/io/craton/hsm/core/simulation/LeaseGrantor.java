package io.craton.hsm.core.simulation;

import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.lease.LeaseLedger;
import io.craton.hsm.core.lease.LeaseTerms;
import io.craton.hsm.core.lease.Revocation;
import io.craton.hsm.core.lease.Settlement;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The leader's side of the lease protocol, using the real ledger and settlement. */
final class LeaseGrantor {
    private final World world;
    private final Node node;
    private final long term;
    private final Supplier<TokenHistory> chronicle;
    private final List<String> everyone;
    private final LeaseLedger ledger;
    private final Settlement settlement;
    private final Map<String, Long> latestGrants = new HashMap<>();

    LeaseGrantor(World world, Node node, long term, Supplier<TokenHistory> chronicle) {
        this.world = world;
        this.node = node;
        this.term = term;
        this.chronicle = chronicle;
        long ready = node.clock().nanos();
        long from = world.deviates(Deviation.NO_QUIET_PERIOD) ? ready - 2 * LeaseTerms.DURATION.toNanos() : ready;
        this.everyone = world.nodes().stream().map(it -> name(it.index())).toList();
        this.ledger = new LeaseLedger(heard -> heard.containsAll(everyone), from);
        this.settlement = new Settlement(ledger);
    }

    private static String name(int node) {
        return "n" + node;
    }

    /** The revocations of an earlier leader may not be settled yet. */
    void open() {
        if (!world.deviates(Deviation.EARLIER_LOSS_TAKEN_FOR_SETTLED)) {
            add(Revocation.everything(chronicle.get().state().stamp()));
        }
    }

    void renew(Message.Renew it, BooleanSupplier alive) {
        long stampThen = chronicle.get().state().stamp();
        if (world.deviates(Deviation.GRANT_WITHOUT_CONFIRMATION)) {
            grant(it, stampThen);
            return;
        }
        node.raft().confirmLeadership(term, () -> {
            if (alive.getAsBoolean()) {
                grant(it, stampThen);
            }
        });
    }

    private void grant(Message.Renew it, long stampThen) {
        long stamp = world.deviates(Deviation.GRANT_OF_AN_OLD_STAMP)
                ? stampThen
                : chronicle.get().state().stamp();
        long held = world.deviates(Deviation.GRANT_COUNTS_AS_CONFIRMATION) ? stamp : it.heldStamp();
        long number = ledger.granted(name(it.node()), held, node.clock().nanos());
        latestGrants.put(name(it.node()), number);
        node.send(it.node(), new Message.Grant(it.ask(), term, stamp, number));
        release();
    }

    void givenBack(Message.GiveBack it) {
        String holder = name(it.node());
        boolean anyGrant = world.deviates(Deviation.GIVEN_BACK_WHATEVER_WAS_GRANTED);
        if (anyGrant || it.term() == term) {
            long grant = anyGrant ? latestGrants.getOrDefault(holder, 0L) : it.grant();
            ledger.givenBack(holder, grant, node.clock().nanos());
            release();
        }
    }

    /** An answer that reveals a revocation waits until it is settled, and then uses the state at that time. */
    void fetch(Message.Fetch it) {
        if (!world.deviates(Deviation.LOSS_SHOWN_BEFORE_SETTLED)
                && settlement.defers(taken -> taken.isShownTo(it.application(), it.key()), () -> fetch(it))) {
            return;
        }
        TokenHistory now = chronicle.get();
        Optional<KeyEntry> entry = now.state()
                .object(it.key())
                .filter(key -> mayUse(now, it.application(), key))
                .map(key -> KeyEntry.of(now, key, it.application()));
        world.invariants().shown(it.key(), now.epoch(it.key()));
        world.invariants().shown(it.application(), now.epoch(it.application()));
        node.send(it.node(), new Message.Fetched(it.ask(), term, now.state().stamp(), entry));
    }

    private static boolean mayUse(TokenHistory now, ApplicationId application, StoredObject key) {
        return !key.isPrivate() || now.state().login(application).equals(Optional.of(Role.USER));
    }

    void confirmed(Message.Confirm it) {
        ledger.confirmed(name(it.node()), it.stamp());
        ledger.settled(it.settledStamp());
        release();
    }

    /** Notifies the holders of what these events revoked. */
    void announce(TokenHistory before, List<TokenEvent> events, long fromStamp, long toStamp) {
        if (toStamp == fromStamp) {
            return;
        }
        Set<ObjectHandle> keys = new LinkedHashSet<>();
        Set<ApplicationId> applications = new LinkedHashSet<>();
        TokenHistory at = before;
        for (TokenEvent event : events) {
            TokenHistory next = at.after(event);
            Set<Object> revoked = event instanceof TokenEvent.KeyEvent it
                    ? new HashSet<>(it.revoked())
                    : at.taken(event, next.state());
            for (Object taken : revoked) {
                switch (taken) {
                    case ObjectHandle key -> keys.add(key);
                    case ApplicationId application -> applications.add(application);
                    default -> throw new IllegalStateException("nothing else is taken: " + taken);
                }
            }
            at = next;
        }
        List<ApplicationId> loggedOut = List.copyOf(applications);
        add(new Revocation(fromStamp, toStamp, List.copyOf(keys), loggedOut, loggedOut));
    }

    private void add(Revocation taken) {
        settlement.add(taken);
        send(taken);
        if (world.deviates(Deviation.SETTLED_TOLD_TOO_SOON)) {
            tellSettled(taken.toStamp());
        }
    }

    void whenSettled(long stamp, Runnable answer) {
        settlement.whenSettled(stamp, answer);
        release();
    }

    /** Runs {@code answer} once all revocations so far are settled. */
    void whenShowable(Runnable answer) {
        if (world.deviates(Deviation.LOSS_SHOWN_BEFORE_SETTLED) || !settlement.defers(Revocation::isLoss, answer)) {
            answer.run();
        }
    }

    void tick() {
        release();
        settlement.unsettled().forEach(this::send);
    }

    /** Nobody uses keys of the idle token, and so nobody has a lease on it. */
    private boolean hasHolders() {
        return chronicle.get().state().slot().equals(World.TOKEN);
    }

    private void send(Revocation taken) {
        if (!hasHolders()) {
            return;
        }
        Set<String> names =
                ledger.unconfirmed(taken.toStamp(), everyone, node.clock().nanos());
        for (Node to : world.nodes()) {
            if (names.contains(name(to.index()))) {
                node.send(to.index(), new Message.Revoke(node.index(), term, taken));
            }
        }
    }

    private void release() {
        if (settlement.release(node.clock().nanos())) {
            tellSettled(ledger.settledStamp());
        }
    }

    private void tellSettled(long stamp) {
        if (!hasHolders()) {
            return;
        }
        world.nodes().forEach(to -> node.send(to.index(), new Message.Settled(stamp)));
    }
}
