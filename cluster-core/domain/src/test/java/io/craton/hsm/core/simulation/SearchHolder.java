package io.craton.hsm.core.simulation;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lease.Invalidation;
import io.craton.hsm.core.lease.SearchCache;
import io.craton.hsm.core.lease.SearchGrant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** The holder's side of search leases, using the real cache. */
final class SearchHolder {
    /** @param earliest see {@link SearchModel#earliest}; empty for a renewal, whose result nobody sees */
    private record Asked(Message.Search search, OptionalLong earliest, long askedNanos) {}

    private final World world;
    private final Node node;
    private final SearchCache cache;
    private final Map<Long, Asked> asked = new HashMap<>();
    private Optional<Invalidation> latest = Optional.empty();

    SearchHolder(World world, Node node) {
        this.world = world;
        this.node = node;
        this.cache = new SearchCache(node.clock().nanos(), _ -> true);
    }

    void receive(Message.ForSearchHolder message) {
        switch (message) {
            case Message.Search it -> search(it);
            case Message.Searched it -> searched(it);
            case Message.Invalidate(int leader, Invalidation it) -> {
                cache.invalidate(it, node.clock().nanos());
                latest = Optional.of(it);
                node.send(leader, new Message.ConfirmInvalidation(node.index(), it.term(), it.toVersion()));
            }
        }
    }

    private static SearchCache.Search key(Message.Search it) {
        return new SearchCache.Search(it.application(), Octets.wrap(new byte[] {(byte) it.label()}));
    }

    private void search(Message.Search it) {
        long earliest = world.searches().earliest();
        Optional<List<ObjectHandle>> cached = cache.result(key(it), node.clock().nanos());
        boolean needsLease = cache.needsLease(node.clock().nanos());
        if (cached.isEmpty()) {
            boolean isCareless = world.deviates(Deviation.UNCONFIRMED_RESULT_USED_WITHOUT_A_LEASE);
            ask(it, OptionalLong.of(earliest), needsLease && !isCareless, cache.missed(key(it)));
            return;
        }
        world.searches().countCachedAnswer();
        world.searches().returned(earliest, it.application(), it.label(), cached.get());
        if (needsLease) {
            ask(it, OptionalLong.empty(), true, true);
        }
    }

    private void ask(Message.Search it, OptionalLong earliest, boolean needsLease, boolean wantsToCache) {
        long ask = world.nextUnique();
        asked.put(ask, new Asked(it, earliest, node.clock().nanos()));
        node.raft()
                .leaderHint()
                .ifPresent(leader ->
                        node.send(leader, new Message.LeaseSearch(node.index(), ask, it, needsLease, wantsToCache)));
    }

    private void searched(Message.Searched it) {
        Asked request = asked.remove(it.ask());
        if (request == null) {
            return;
        }
        Message.Search search = request.search();
        boolean isUsable =
                it.grant().map(grant -> accept(request, it.objects(), grant)).orElse(true);
        request.earliest().ifPresent(earliest -> {
            if (isUsable) {
                world.searches().returned(earliest, search.application(), search.label(), it.objects());
            } else {
                ask(search, request.earliest(), true, true);
            }
        });
    }

    private boolean accept(Asked request, List<ObjectHandle> objects, SearchGrant grant) {
        long now = node.clock().nanos();
        long from = world.deviates(Deviation.SEARCH_LEASE_COUNTED_FROM_THE_REPLY) ? now : request.askedNanos();
        SearchGrant seen = latest.filter(_ -> world.deviates(Deviation.OVERTAKEN_RESULT_CACHED))
                .filter(it -> it.term() == grant.term() && it.fromVersion() == grant.version())
                .map(it -> new SearchGrant(it.term(), it.toVersion(), grant.isConfirmed(), grant.topics()))
                .orElse(grant);
        boolean isUsable = cache.answered(key(request.search()), objects, seen, from);
        if (isUsable && !grant.isConfirmed()) {
            world.searches().countUnconfirmedAnswer();
        }
        return isUsable || world.deviates(Deviation.UNCONFIRMED_RESULT_USED_WITHOUT_A_LEASE);
    }
}
