package io.craton.hsm.actors.downing;

import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.journal.PersistedType;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The agreed state of the actor cluster's leases. Immutable.
 *
 * @param latest the latest hold of each lease, by lease name
 */
public record DowningLeases(SortedMap<String, DowningLease> latest) {
    public static final AgreedKind<DowningLeases, DowningLease> KIND = new AgreedKind<>(
            4,
            "actor-leases",
            new DowningLeases(new TreeMap<>()),
            DowningLeases::after,
            new PersistedType<>(
                    "actor-leases.state", DowningLeases.class, DowningLeasesCodec::encode, DowningLeasesCodec::decode),
            new PersistedType<>(
                    "actor-leases.event",
                    DowningLease.class,
                    DowningLeasesCodec::encodeHold,
                    DowningLeasesCodec::decodeHold));

    public DowningLeases {
        latest = Collections.unmodifiableSortedMap(new TreeMap<>(latest));
    }

    DowningLeases after(DowningLease hold) {
        SortedMap<String, DowningLease> next = new TreeMap<>(latest);
        next.put(hold.lease(), hold);
        return new DowningLeases(next);
    }

    /** Whether {@code owner} may acquire the lease: no other owner holds it, or the hold has expired. */
    boolean isFreeFor(String owner, String lease, long nowMillis) {
        DowningLease hold = latest.get(lease);
        return hold == null || hold.owner().equals(owner) || hold.untilMillis() <= nowMillis;
    }
}
