package io.craton.hsm.core.lease;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Tracks the leases that a token's leader has granted in its term, and the holders that have not confirmed a
 * revocation. A revoking change is settled, and can be acknowledged, only when every other node has confirmed it or can
 * no longer hold a valid lease. A new leader does not know its predecessor's grants, so it must wait one full lease
 * duration after the last of them can have been asked for, or hear from every node. A settled change stays settled
 * under all later leaders.
 *
 * <p>Times are on the leader's monotonic clock. Not thread-safe: one token actor owns it.
 */
public final class LeaseLedger {
    /**
     * A node that may hold a lease.
     *
     * @param grant the number of its latest grant
     * @param expiresNanos for each stamp that was sent in a grant, when the last such grant ends
     * @param confirmedStamp the holder has applied all revocations up to this stamp
     * @param mayHoldEarlier whether it may hold a lease from a predecessor, with any stamp
     */
    private record Holder(
            long grant, PSortedMap<Long, Long> expiresNanos, long confirmedStamp, boolean mayHoldEarlier) {
        Holder heard(long stamp) {
            return new Holder(grant, expiresNanos, Math.max(confirmedStamp, stamp), mayHoldEarlier);
        }

        Holder granted(long number, long stamp, long nowNanos) {
            PSortedMap<Long, Long> valid = expiresNanos.minusAll(expiresNanos.entrySet().stream()
                    .filter(it -> nowNanos - it.getValue() >= 0)
                    .map(Map.Entry::getKey)
                    .toList());
            return new Holder(
                    number,
                    valid.plus(stamp, nowNanos + LeaseDurations.GRANTED.toNanos()),
                    confirmedStamp,
                    mayHoldEarlier);
        }
    }

    private final Predicate<Set<String>> coversEarlierHolders;
    private final Map<String, Holder> holders = new HashMap<>();
    private long quietUntilNanos;

    /**
     * Starts at the current nanosecond time, which is above the grant numbers of any earlier ledger in the same term.
     */
    private long grants;

    private long settledStamp;

    /**
     * @param coversEarlierHolders whether a set of nodes includes every node that may hold a lease from a predecessor;
     *     false if unknown
     * @param readyNanos the time since which only this ledger's owner has granted leases
     */
    public LeaseLedger(Predicate<Set<String>> coversEarlierHolders, long readyNanos) {
        this.coversEarlierHolders = coversEarlierHolders;
        this.quietUntilNanos = readyNanos + LeaseDurations.GRANTED.toNanos();
        this.grants = readyNanos;
    }

    /**
     * Records a grant. The holder counts from before its request, so its lease ends no later than the one recorded
     * here. The current stamp in the grant does not count as confirmed, because the grant may be lost.
     *
     * @param heldStamp the stamp in the holder's request; it has applied all revocations up to it
     * @param grantStamp the stamp in the grant
     * @return the number of the grant, with which it can be returned
     */
    public long granted(String node, long heldStamp, long grantStamp, long nowNanos) {
        long grant = ++grants;
        holders.put(node, heard(node, heldStamp).granted(grant, grantStamp, nowNanos));
        return grant;
    }

    /** Records that the node has returned all grants up to {@code grant}. It may still hold a later grant. */
    public void givenBack(String node, long grant, long nowNanos) {
        holders.computeIfPresent(
                node,
                (_, holder) -> holder.grant() == grant
                        ? new Holder(grant, TreePMap.empty(), holder.confirmedStamp(), false)
                        : holder);
    }

    /**
     * Records that the node has applied all revocations up to {@code stamp}. It may still hold a lease, even from a
     * predecessor.
     */
    public void confirmed(String node, long stamp) {
        holders.put(node, heard(node, stamp));
    }

    private Holder heard(String node, long stamp) {
        return holders.getOrDefault(node, new Holder(0, TreePMap.empty(), stamp, true))
                .heard(stamp);
    }

    /** Records that every lease of a predecessor was asked for before this time. */
    public void predecessorsStopped(long stoppedNanos) {
        long expired = stoppedNanos + LeaseDurations.GRANTED.toNanos();
        if (expired - quietUntilNanos < 0) {
            quietUntilNanos = expired;
        }
    }

    /** Records that this or an earlier leader has settled the change to {@code stamp}. */
    public void settled(long stamp) {
        settledStamp = Math.max(settledStamp, stamp);
    }

    /** The highest stamp known to be settled. */
    public long settledStamp() {
        return settledStamp;
    }

    /**
     * The nodes that may still use what the change to {@code stamp} revoked, as far as this leader knows.
     *
     * @param everyone the names of all nodes, each of which may hold a lease from a predecessor
     */
    public Set<String> unconfirmed(long stamp, Collection<String> everyone, long nowNanos) {
        Set<String> nodes = new HashSet<>();
        holders.forEach((node, holder) -> {
            if (blocks(holder, stamp, nowNanos)) {
                nodes.add(node);
            }
        });
        if (!knowsEveryHolder(nowNanos)) {
            everyone.stream().filter(node -> !holders.containsKey(node)).forEach(nodes::add);
        }
        return nodes;
    }

    /** Whether the change to {@code stamp} may be acknowledged and revealed. */
    public boolean isSettled(long stamp, long nowNanos) {
        return stamp <= settledStamp
                || knowsEveryHolder(nowNanos)
                        && holders.values().stream().noneMatch(holder -> blocks(holder, stamp, nowNanos));
    }

    private boolean knowsEveryHolder(long nowNanos) {
        return nowNanos - quietUntilNanos >= 0 || coversEarlierHolders.test(holders.keySet());
    }

    /**
     * Only grants from before the change count, because a later one makes its holder drop everything. Otherwise a node
     * that can send but not receive would hold the change back for as long as it asks for leases.
     */
    private boolean blocks(Holder holder, long stamp, long nowNanos) {
        if (holder.confirmedStamp() >= stamp) {
            return false;
        }
        return holder.mayHoldEarlier() && nowNanos - quietUntilNanos < 0
                || holder.expiresNanos().headMap(stamp).values().stream().anyMatch(expires -> nowNanos - expires < 0);
    }
}
