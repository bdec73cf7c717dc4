package io.craton.hsm.core.simulation;

import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.leader.Revocations;
import io.craton.hsm.core.lease.LeaseDurations;
import io.craton.hsm.core.lease.Revocation;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Grants leases and hands out keys, using the real {@link Revocations}. Part of one {@link TokenHost}. */
final class LeaseGrantor implements Revocations.Holders {
    private final World world;
    private final Node node;
    private final TokenHost host;
    private final boolean isRestart;
    private final List<String> everyone;
    private final Revocations revocations;
    private final Map<String, Long> latestGrants = new HashMap<>();

    LeaseGrantor(World world, Node node, TokenHost host, boolean isRestart) {
        this.isRestart = isRestart;
        this.world = world;
        this.node = node;
        this.host = host;
        long ready = node.clock().nanos();
        long from = world.deviates(Deviation.NO_QUIET_PERIOD) ? ready - 2 * LeaseDurations.DURATION.toNanos() : ready;
        this.everyone = world.nodes().stream().map(it -> name(it.index())).toList();
        this.revocations = new Revocations(host.term(), from, this, host);
    }

    private static String name(int node) {
        return Integer.toString(node);
    }

    Revocations revocations() {
        return revocations;
    }

    /** Call before the leader begins. */
    void open() {
        if (world.deviates(Deviation.EARLIER_LOSS_TAKEN_FOR_SETTLED)) {
            long stamp = host.committed().state().stamp();
            revocations.confirmed(name(node.index()), stamp, stamp);
        }
    }

    void renew(TokenState then, Message.Renew it) {
        if (!revocations.mayGrant(name(it.node()), it.heldStamp())) {
            return;
        }
        if (world.deviates(Deviation.GRANT_WITHOUT_CONFIRMATION)) {
            grant(it, then.stamp());
        } else {
            host.leader()
                    .whileLeading(
                            now -> grant(it, (world.deviates(Deviation.GRANT_OF_AN_OLD_STAMP) ? then : now).stamp()));
        }
    }

    private void grant(Message.Renew it, long stamp) {
        long held = world.deviates(Deviation.GRANT_COUNTS_AS_CONFIRMATION) ? stamp : it.heldStamp();
        if (host.isWriting() && world.deviates(Deviation.GRANT_DURING_A_WRITE_OVERLOOKED)) {
            host.reply(it.node(), new Message.Grant(it.ask(), host.term(), stamp, 0));
            return;
        }
        long number = revocations.granted(name(it.node()), held, stamp);
        latestGrants.put(name(it.node()), number);
        host.reply(it.node(), new Message.Grant(it.ask(), host.term(), stamp, number));
    }

    void givenBack(Message.GiveBack it) {
        String holder = name(it.node());
        if (world.deviates(Deviation.GIVEN_BACK_WHATEVER_WAS_GRANTED)) {
            revocations.givenBack(holder, host.term(), latestGrants.getOrDefault(holder, 0L));
        } else {
            revocations.givenBack(holder, it.term(), it.grant());
        }
    }

    /** An answer that reveals a revocation waits until it is settled, and then uses the state at that time. */
    void fetch(Message.Fetch it) {
        if (!world.deviates(Deviation.LOSS_SHOWN_BEFORE_SETTLED)
                && host.leader().defers(taken -> taken.isShownTo(it.application(), it.key()), _ -> fetch(it))) {
            return;
        }
        TokenHistory now = host.committed();
        Optional<KeyEntry> entry = now.state()
                .object(it.key())
                .filter(key -> mayUse(now, it.application(), key))
                .map(key -> KeyEntry.of(now, key, it.application()));
        world.invariants().shown(it.key(), now.epoch(it.key()));
        world.invariants().shown(it.application(), now.epoch(it.application()));
        host.reply(
                it.node(),
                new Message.Fetched(it.ask(), host.term(), now.state().stamp(), entry));
    }

    private static boolean mayUse(TokenHistory now, ApplicationId application, StoredObject key) {
        return !key.isPrivate() || now.state().login(application).equals(Optional.of(Role.USER));
    }

    void confirmed(Message.Confirm it) {
        revocations.confirmed(name(it.node()), it.stamp(), it.settledStamp());
    }

    @Override
    public List<String> nodes() {
        return everyone;
    }

    @Override
    public boolean isEligible(String holder) {
        return true;
    }

    @Override
    public boolean coversEarlierHolders(Set<String> heard) {
        return heard.containsAll(everyone);
    }

    @Override
    public OptionalLong predecessorsStoppedNanos() {
        return isRestart && !world.deviates(Deviation.RESTART_TAKEN_FOR_A_NEW_TERM)
                ? OptionalLong.empty()
                : node.raft().earlierTermsEndedNanos(host.term());
    }

    @Override
    public void revoke(String to, Revocation taken) {
        send(to, new Message.Revoke(node.index(), host.term(), taken));
        if (world.deviates(Deviation.SETTLED_TOLD_TOO_SOON)) {
            settled(to, taken.toStamp());
        }
    }

    @Override
    public void settled(String to, long stamp) {
        send(to, new Message.Settled(stamp));
    }

    /** Nobody uses keys of the idle token, and so nobody has a lease on it. */
    private void send(String to, Message message) {
        if (host.slot().equals(World.TOKEN)) {
            node.send(Integer.parseInt(to), message);
        }
    }
}
