package io.craton.hsm.core.simulation;

import io.craton.hsm.core.leader.AppliedEvent;
import io.craton.hsm.core.lease.LeaseDurations;
import io.craton.hsm.core.lease.SearchGrant;
import io.craton.hsm.core.lease.SearchLedger;
import io.craton.hsm.core.lease.SearchTopics;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The leader's side of search leases, using the real ledger and topics. */
final class SearchGrantor {
    private final World world;
    private final Node node;
    private final TokenHost host;
    private final SearchLedger ledger;

    SearchGrantor(World world, Node node, TokenHost host, boolean isRestart) {
        this.world = world;
        this.node = node;
        this.host = host;
        long early = world.deviates(Deviation.EARLIER_SEARCH_LEASES_IGNORED)
                ? 2 * LeaseDurations.SEARCH_DURATION.toNanos()
                : 0;
        this.ledger = new SearchLedger(
                host.term(),
                node.clock().nanos() - early,
                isRestart && !world.deviates(Deviation.SEARCH_LEASE_AFTER_A_FAILED_WRITE),
                (to, it) -> node.send(Integer.parseInt(to), new Message.Invalidate(node.index(), it)));
    }

    void confirmed(Message.ConfirmInvalidation it) {
        ledger.confirmed(Integer.toString(it.node()), it.term(), it.version());
        ledger.release(node.clock().nanos());
    }

    void search(TokenState state, Message.LeaseSearch it) {
        if (!it.needsLease() && ledger.mayGrant(topicsOf(it.search()))) {
            answer(state, it, false);
        } else if (world.deviates(Deviation.SEARCH_LEASE_WITHOUT_CONFIRMATION)) {
            answer(state, it, true);
        } else {
            host.leader().whileLeading(now -> answer(now, it, true));
        }
    }

    private static List<Long> topicsOf(Message.Search search) {
        return SearchTopics.ofSearch(search.application(), SearchModel.template(search.label()));
    }

    private void answer(TokenState state, Message.LeaseSearch it, boolean isConfirmed) {
        Message.Search search = it.search();
        List<Long> topics = it.wantsToCache() ? topicsOf(search) : List.of();
        Optional<SearchGrant> grant = ledger.mayGrant(topicsOf(search))
                ? Optional.of(ledger.grant(
                        Integer.toString(it.node()),
                        isConfirmed,
                        topics,
                        node.clock().nanos()))
                : Optional.empty();
        host.reply(
                it.node(),
                new Message.Searched(it.ask(), SearchModel.result(state, search.application(), search.label()), grant));
    }

    /** Whether the events may be written now. Other workloads do not search, and do not wait. */
    boolean admits(List<AppliedEvent> events, Runnable again) {
        if (events.isEmpty() || world.workload() != World.Workload.SEARCHES) {
            return true;
        }
        boolean isHasty = world.deviates(Deviation.WRITTEN_BEFORE_INVALIDATED);
        if (!ledger.admits(
                () -> topics(events), isHasty ? () -> {} : again, node.clock().nanos())) {
            world.searches().countHeldChange();
            releaseLater();
            return isHasty && ledger.admits(Set::of, again, node.clock().nanos());
        }
        if (world.deviates(Deviation.SEARCH_LEASE_DURING_A_WRITE)) {
            ledger.written();
        }
        return true;
    }

    private void releaseLater() {
        host.schedule(Duration.ofMillis(10), () -> {
            ledger.release(node.clock().nanos());
            if (ledger.holdsChanges()) {
                releaseLater();
            }
        });
    }

    private Set<Long> topics(List<AppliedEvent> events) {
        Set<Long> topics = new HashSet<>();
        for (AppliedEvent it : events) {
            if (!isOverlooked(it.event())) {
                topics.addAll(SearchTopics.ofChange(
                        it.before(), it.event(), it.after(), object -> Optional.of(SearchModel.attributes(object))));
            }
        }
        return topics;
    }

    private boolean isOverlooked(TokenEvent event) {
        return event instanceof TokenEvent.ObjectsCreated && world.deviates(Deviation.CREATION_INVALIDATES_NOTHING)
                || event instanceof TokenEvent.LoggedIn && world.deviates(Deviation.LOGIN_INVALIDATES_NOTHING);
    }

    void written() {
        ledger.written();
    }
}
