package io.craton.hsm.core.simulation;

import io.craton.hsm.core.lease.LeaseTerms;
import io.craton.hsm.core.lease.SearchGrant;
import io.craton.hsm.core.lease.SearchLedger;
import io.craton.hsm.core.lease.SearchTopics;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** The leader's side of search leases, using the real ledger and topics. */
final class SearchGrantor {
    private final World world;
    private final Node node;
    private final long term;
    private final BooleanSupplier isAlive;
    private final SearchLedger ledger;
    private TokenState state;

    SearchGrantor(World world, Node node, long term, boolean isRestart, TokenState state, BooleanSupplier isAlive) {
        this.world = world;
        this.node = node;
        this.term = term;
        this.state = state;
        this.isAlive = isAlive;
        long early =
                world.deviates(Deviation.EARLIER_SEARCH_LEASES_IGNORED) ? 2 * LeaseTerms.SEARCH_DURATION.toNanos() : 0;
        this.ledger = new SearchLedger(
                term,
                node.clock().nanos() - early,
                isRestart && !world.deviates(Deviation.SEARCH_LEASE_AFTER_A_FAILED_WRITE),
                (to, it) -> node.send(Integer.parseInt(to), new Message.Invalidate(node.index(), it)));
    }

    void receive(Message.ForSearchGrantor message) {
        switch (message) {
            case Message.LeaseSearch it -> search(it);
            case Message.ConfirmInvalidation it -> {
                ledger.confirmed(Integer.toString(it.node()), it.term(), it.version());
                ledger.release(node.clock().nanos());
            }
        }
    }

    private void search(Message.LeaseSearch it) {
        if (!it.needsLease() && ledger.mayGrant()) {
            answer(it, false);
        } else if (world.deviates(Deviation.SEARCH_LEASE_WITHOUT_CONFIRMATION)) {
            answer(it, true);
        } else {
            node.raft().confirmLeadership(term, () -> answer(it, true));
        }
    }

    private void answer(Message.LeaseSearch it, boolean isConfirmed) {
        if (!isAlive.getAsBoolean()) {
            return;
        }
        Message.Search search = it.search();
        List<Long> topics = it.wantsToCache()
                ? SearchTopics.ofSearch(search.application(), SearchModel.template(search.label()))
                : List.of();
        Optional<SearchGrant> grant = ledger.mayGrant()
                ? Optional.of(ledger.grant(
                        Integer.toString(it.node()),
                        isConfirmed,
                        topics,
                        node.clock().nanos()))
                : Optional.empty();
        node.send(
                it.node(),
                new Message.Searched(it.ask(), SearchModel.result(state, search.application(), search.label()), grant));
    }

    /** Whether the events may be written now. Other workloads do not search, and do not wait. */
    boolean admits(List<TokenEvent> events, Runnable again) {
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
        node.after(10 * World.MILLI, _ -> {
            ledger.release(node.clock().nanos());
            if (ledger.holdsChanges()) {
                releaseLater();
            }
        });
    }

    private Set<Long> topics(List<TokenEvent> events) {
        Set<Long> topics = new HashSet<>();
        TokenState before = state;
        for (TokenEvent event : events) {
            TokenState after = TokenMachine.evolve(before, event);
            if (!isOverlooked(event)) {
                topics.addAll(SearchTopics.ofChange(
                        before, event, after, object -> Optional.of(SearchModel.attributes(object))));
            }
            before = after;
        }
        return topics;
    }

    private boolean isOverlooked(TokenEvent event) {
        return event instanceof TokenEvent.ObjectsCreated && world.deviates(Deviation.CREATION_INVALIDATES_NOTHING)
                || event instanceof TokenEvent.LoggedIn && world.deviates(Deviation.LOGIN_INVALIDATES_NOTHING);
    }

    /** The copy's write is committed, and has led to {@code now}. */
    void written(TokenState now) {
        state = now;
        ledger.written();
    }
}
